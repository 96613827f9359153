{{- if .Values.example.enabled }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-example
  namespace: {{ .Release.Namespace }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Release.Name }}-example
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .Release.Name }}-example
    spec:
      automountServiceAccountToken: false
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      containers:
        - name: shop
          image: {{ quote .Values.image }}
          {{- with .Values.imagePullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command: [java, -Xmx64m, -cp, /opt/gossamer/lib/*, io.gossamer.cli.example.ExampleApplication]
          # Copy these variables to your own pods. On IPv6 nodes, write [$(HOST_IP)].
          env:
            - name: HOST_IP
              valueFrom:
                fieldRef: { fieldPath: status.hostIP }
            - name: OTEL_EXPORTER_OTLP_ENDPOINT
              value: http://$(HOST_IP):{{ ternary 4318 7405 .Values.agents.standardPorts }}
            - name: OTEL_EXPORTER_OTLP_PROTOCOL
              value: http/protobuf
            - name: OTEL_SERVICE_NAME
              value: shop
          resources:
            requests: { cpu: 10m, memory: 128Mi }
          securityContext:
            {{- include "gossamer.restricted" . | nindent 12 }}
{{- end }}
