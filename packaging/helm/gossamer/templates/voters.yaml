{{- $name := printf "%s-voter" .Release.Name }}
{{- $role := dict "root" . "role" .Values.voters "account" $name }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
spec:
  serviceName: {{ .Release.Name }}-voters
  replicas: {{ .Values.voters.replicas }}
  podManagementPolicy: Parallel
  # The other voters take turns to dial a restarted one at its new address, for up to 25 s. It must then catch up.
  minReadySeconds: 45
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: {{ $name }}
        {{- with .Values.voters.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        {{- with .Values.voters.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        checksum/config: {{ toYaml .Values.config | sha256sum }}
    spec:
      {{- include "gossamer.pod" $role | nindent 6 }}
      securityContext:
        fsGroup: 7401
        fsGroupChangePolicy: OnRootMismatch
      # Preferences only: a cluster with fewer usable nodes than voters must still get its mesh.
      affinity:
        {{- with .Values.voters.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not (.Values.voters.affinity).podAntiAffinity }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: {{ $name }}
        {{- end }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $name }}
        {{- end }}
      containers:
        - {{ include "gossamer.container" $role | indent 10 | trim }}
          env:
            {{- include "gossamer.env" . | nindent 12 }}
            - name: GOSSAMER_NODE__NAME
              valueFrom:
                fieldRef: { fieldPath: metadata.name }
            # The volume's root belongs to root; the daemon needs a directory of its own.
            - name: GOSSAMER_NODE__DATA_DIR
              value: /var/lib/gossamer/data
            # The agent on the same host watches it.
            - name: GOSSAMER_HOST__WATCH
              value: "false"
            - name: GOSSAMER_RAFT__FOUNDERS
              value: {{ $name }}-0,{{ $name }}-1,{{ $name }}-2
            {{- with .Values.voters.env }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            {{- include "gossamer.ports" . | nindent 12 }}
      volumes:
        {{- include "gossamer.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.voters.storageClassName }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.voters.storage }} }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $name }}
