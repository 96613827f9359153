{{- $alerting := .Values.config.alerting | default dict }}
{{- if not (or $alerting.receivers $alerting.webhooks) }}
{{- fail "config.alerting.receivers is empty, so alerts would reach nobody. See docs/notifications.md." }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
data:
  gossamer.yaml: |
    {{- toYaml .Values.config | nindent 4 }}
