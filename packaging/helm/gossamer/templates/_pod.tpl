{{/* Not empty if an access is on. Takes a list of the root and a key of .Values.access, which `--reuse-values` may leave unset. */}}
{{- define "gossamer.may" -}}
{{ if dig (last .) true ((first .).Values.access | default dict) }}true{{ end }}
{{- end }}

{{/* Pod settings that agents and voters share. Takes a dict of root, account and role, which is .Values.agents or .Values.voters. */}}
{{- define "gossamer.pod" -}}
{{ if include "gossamer.may" (list .root "api") -}}
serviceAccountName: {{ .account }}
{{- else -}}
automountServiceAccountToken: false
{{- end }}
enableServiceLinks: false
{{- with .root.Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .role.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
nodeSelector: {{ toJson .role.nodeSelector }}
tolerations: {{ toJson .role.tolerations }}
{{- end }}

{{- define "gossamer.volumes" -}}
- name: config
  configMap: { name: {{ .Release.Name }} }
- name: secrets
  secret: { secretName: {{ quote .Values.secretName }} }
{{- end }}

{{/* The daemon's container, up to its own variables and ports. */}}
{{- define "gossamer.container" -}}
name: gossamer
image: {{ quote .root.Values.image }}
{{- with .root.Values.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
startupProbe:
  httpGet: { path: /livez, port: http }
  timeoutSeconds: 5
  failureThreshold: 60
livenessProbe:
  httpGet: { path: /livez, port: http }
  timeoutSeconds: 5
  # Restarting a daemon that is only slow would add to the load of its node.
  failureThreshold: 30
readinessProbe:
  httpGet: { path: /readyz, port: http }
  timeoutSeconds: 5
resources: {{ toJson .role.resources }}
securityContext:
  {{- include "gossamer.restricted" . | nindent 2 }}
volumeMounts:
  - { name: data, mountPath: /var/lib/gossamer }
  - { name: config, mountPath: /etc/gossamer/config, readOnly: true }
  - { name: secrets, mountPath: /etc/gossamer/secrets, readOnly: true }
{{- end }}

{{- define "gossamer.restricted" -}}
runAsNonRoot: true
allowPrivilegeEscalation: false
capabilities: { drop: [ALL] }
seccompProfile: { type: RuntimeDefault }
{{- end }}

{{/* Voters also look for agents, so that they join an existing mesh instead of founding another. */}}
{{- define "gossamer.env" -}}
- name: GOSSAMER_CONFIG
  value: /etc/gossamer/config/gossamer.yaml
- name: GOSSAMER_NETWORK__JOIN
  value: {{ .Release.Name }}-voters.{{ .Release.Namespace }}.svc,{{ .Release.Name }}-peers.{{ .Release.Namespace }}.svc
- name: GOSSAMER_NETWORK__ADVERTISE
  valueFrom:
    fieldRef: { fieldPath: status.podIP }
{{- if include "gossamer.may" (list . "api") }}
- name: GOSSAMER_KUBERNETES__NODE
  valueFrom:
    fieldRef: { fieldPath: spec.nodeName }
{{- end }}
{{- end }}

{{- define "gossamer.ports" -}}
- { name: gossip-udp, containerPort: 7401, protocol: UDP }
- { name: gossip, containerPort: 7401 }
- { name: stamp, containerPort: 7402, protocol: UDP }
- { name: raft, containerPort: 7403 }
- { name: grpc, containerPort: 7404 }
- { name: http, containerPort: 7405 }
{{- end }}
