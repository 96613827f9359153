{{- range $suffix, $app := dict "peers" .Release.Name "voters" (printf "%s-voter" .Release.Name) }}
---
# Headless: its name resolves to the address of each pod.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.Release.Name }}-{{ $suffix }}
  namespace: {{ $.Release.Namespace }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: {{ $app }}
  ports:
    - { name: gossip, port: 7401 }
    - { name: http, port: 7405 }
{{- end }}
