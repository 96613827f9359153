{{- $role := dict "root" . "role" .Values.agents "account" .Release.Name }}
{{- $logs := and (include "gossamer.may" (list . "api")) (include "gossamer.may" (list . "logs")) }}
{{- $fileSystems := include "gossamer.may" (list . "fileSystems") }}
{{- $cgroups := include "gossamer.may" (list . "cgroups") }}
{{- $calls := (.Values.access).calls }}
{{- $hidden := list }}
{{- if $fileSystems }}
{{- $hidden = dig "hiddenPaths" (list "/run" "/var/lib/kubelet/pods") .Values.agents }}
{{- /* Only where they exist, because the kubelet creates a hidden path. */}}
{{- if contains "k0s" .Capabilities.KubeVersion.Version }}
{{- $hidden = append $hidden "/var/lib/k0s/kubelet/pods" | uniq }}
{{- end }}
{{- range (lookup "v1" "Node" "" "").items }}
{{- if contains "k0s" (dig "status" "nodeInfo" "kubeletVersion" "" .) }}
{{- $hidden = append $hidden "/var/lib/k0s/kubelet/pods" | uniq }}
{{- else if dig "metadata" "labels" "microk8s.io/cluster" "" . }}
{{- $hidden = concat $hidden (list "/var/snap/microk8s/common/run" "/var/snap/microk8s/common/var/lib/kubelet/pods") | uniq }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ .Release.Name }}
  minReadySeconds: 20
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 10%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ .Release.Name }}
        {{- with .Values.agents.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        {{- with .Values.agents.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        checksum/config: {{ toYaml .Values.config | sha256sum }}
        # A daemon that is stopped before its node is removed raises no alert.
        cluster-autoscaler.kubernetes.io/enable-ds-eviction: "true"
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- if include "gossamer.may" (list . "processes") }}
      hostPID: true
      {{- end }}
      {{- with .Values.agents.affinity }}
      affinity: {{ toJson . }}
      {{- end }}
      {{- if or $logs .Values.agents.seLinuxOptions }}
      securityContext:
        {{- if $logs }}
        # Containers' logs belong to the group root.
        supplementalGroups: [0]
        {{- end }}
        {{- with .Values.agents.seLinuxOptions }}
        seLinuxOptions: {{ toJson . }}
        {{- end }}
      {{- end }}
      {{- include "gossamer.pod" $role | nindent 6 }}
      initContainers:
        # The kubelet creates the host directory as root.
        - name: data-owner
          image: {{ quote .Values.image }}
          {{- with .Values.imagePullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command: [chown, "7401:7401", /var/lib/gossamer]
          securityContext:
            runAsUser: 0
            capabilities: { drop: [ALL], add: [CHOWN] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
            {{- range $i, $path := $hidden }}
            # This makes the kubelet create {{ $path }}, which must exist to be covered.
            - { name: hidden-{{ $i }}, mountPath: /hidden/{{ $i }}, readOnly: true }
            {{- end }}
      containers:
        - {{ include "gossamer.container" $role | indent 10 | trim }}
            {{- if $cgroups }}
            - { name: sys, mountPath: /host/sys, readOnly: true }
            {{- end }}
            {{- if $fileSystems }}
            - { name: root, mountPath: /host/root, readOnly: true, mountPropagation: {{ .Values.agents.mountPropagation | default "HostToContainer" }} }
            {{- end }}
            {{- range $hidden }}
            - { name: cover, mountPath: {{ printf "/host/root%s" . | quote }}, readOnly: true }
            {{- end }}
            {{- if $logs }}
            - { name: logs, mountPath: /var/log/pods, readOnly: true }
            {{- end }}
            {{- if $calls }}
            - { name: options, mountPath: /run/gossamer }
            - { name: calls, mountPath: /run/gossamer-calls, readOnly: true }
            {{- end }}
          env:
            {{- include "gossamer.env" . | nindent 12 }}
            - name: GOSSAMER_NODE__EPHEMERAL
              value: "true"
            {{- if $cgroups }}
            # A container's own /sys shows no other control groups, and a throttled pod would look like a busy host.
            - name: GOSSAMER_HOST__SYSFS
              value: /host/sys
            {{- end }}
            {{- if $fileSystems }}
            - name: GOSSAMER_HOST__ROOT
              value: /host/root
            {{- end }}
            {{- if $logs }}
            - name: GOSSAMER_KUBERNETES__LOGS
              value: /var/log/pods
            {{- end }}
            {{- if not (include "gossamer.may" (list . "kubelet")) }}
            - name: GOSSAMER_KUBERNETES__KUBELET
              value: "false"
            {{- end }}
            {{- if $calls }}
            - name: RUNTIME_DIRECTORY
              value: /run/gossamer
            {{- end }}
            - name: GOSSAMER_TRACING__STANDARD_PORTS
              value: {{ quote .Values.agents.standardPorts }}
            {{- with .Values.agents.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- include "gossamer.ports" . | nindent 12 }}
            {{- if .Values.agents.standardPorts }}
            - { name: otlp-grpc, containerPort: 4317 }
            - { name: otlp-http, containerPort: 4318 }
            - { name: zipkin, containerPort: 9411 }
            {{- end }}
        {{- if $calls }}
        # Kubernetes gives capabilities only to root. So setpriv starts as root, and leaves the helper another user than the agent and only NET_RAW.
        - name: calls
          image: {{ quote .Values.image }}
          {{- with .Values.imagePullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          command: [setpriv, --reuid=7403, --regid=7401, --clear-groups, --inh-caps=+net_raw, --ambient-caps=+net_raw, gossamer]
          args: [calls-helper, --directory, /run/gossamer-calls, --options, /run/gossamer/calls-options]
          resources:
            requests: { cpu: 10m, memory: 64Mi }
            limits: { memory: 192Mi }
          securityContext:
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL], add: [NET_RAW, SETUID, SETGID] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: options, mountPath: /run/gossamer, readOnly: true }
            - { name: calls, mountPath: /run/gossamer-calls }
            # This keeps the service account's token out.
            - { name: no-token, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true }
        {{- end }}
      volumes:
        {{- include "gossamer.volumes" . | nindent 8 }}
        {{- if $calls }}
        - name: options
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        - name: calls
          emptyDir: { medium: Memory, sizeLimit: 32Mi }
        - name: no-token
          emptyDir: {}
        {{- end }}
        - name: data
          hostPath: { path: {{ quote .Values.agents.hostPath }}, type: DirectoryOrCreate }
        {{- if $cgroups }}
        - name: sys
          hostPath: { path: /sys, type: Directory }
        {{- end }}
        {{- if $fileSystems }}
        - name: root
          hostPath: { path: /, type: Directory }
        - name: cover
          emptyDir: {}
        {{- end }}
        {{- range $i, $path := $hidden }}
        - name: hidden-{{ $i }}
          hostPath: { path: {{ quote $path }}, type: DirectoryOrCreate }
        {{- end }}
        {{- if $logs }}
        - name: logs
          hostPath: { path: /var/log/pods }
        {{- end }}
