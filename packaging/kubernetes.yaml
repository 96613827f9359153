# Generated from the Helm chart by packaging/render-manifest. See docs/kubernetes.md for the steps.
apiVersion: v1
kind: Namespace
metadata:
  name: gossamer
  labels:
    # Required for hostNetwork, hostPID and hostPath.
    pod-security.kubernetes.io/enforce: privileged
---
# Source: gossamer/templates/voters.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossamer-voter
  namespace: gossamer
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gossamer-voter
---
# Source: gossamer/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gossamer
  namespace: gossamer
---
# Source: gossamer/templates/rbac.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: gossamer-voter
  namespace: gossamer
---
# Source: gossamer/templates/config.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: gossamer
  namespace: gossamer
data:
  gossamer.yaml: |
    alerting:
      receivers:
      - name: ops
        type: webhook
        url_file: /etc/gossamer/secrets/webhook-url
    api:
      anonymous_ingest: allow_from
      authentication: true
    network:
      secret_file: /etc/gossamer/secrets/secret
    probe:
      authentication:
        stage: require
    tls:
      peer:
        mode: required
---
# Source: gossamer/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gossamer:gossamer
rules:
  - { apiGroups: [""], resources: [pods, nodes, services], verbs: [list, watch] }
  # For kubernetes_sd_configs.
  - { apiGroups: [""], resources: [endpoints], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list, watch] }
  # For the kubelet.
  - { apiGroups: [""], resources: [nodes/stats, nodes/metrics], verbs: [get] }
---
# Source: gossamer/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: gossamer:gossamer-voter
rules:
  - { apiGroups: [""], resources: [pods, nodes, services], verbs: [list, watch] }
  # For kubernetes_sd_configs.
  - { apiGroups: [""], resources: [endpoints], verbs: [list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [networking.k8s.io], resources: [ingresses], verbs: [list, watch] }
  # For the leader.
  - { apiGroups: [""], resources: [events], verbs: [list, watch] }
  - { apiGroups: [apps], resources: [deployments, statefulsets, daemonsets, replicasets], verbs: [list, watch] }
  - { apiGroups: [batch], resources: [jobs, cronjobs], verbs: [list, watch] }
---
# Source: gossamer/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gossamer:gossamer
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "gossamer:gossamer" }
subjects:
  - { kind: ServiceAccount, name: gossamer, namespace: gossamer }
---
# Source: gossamer/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: gossamer:gossamer-voter
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "gossamer:gossamer-voter" }
subjects:
  - { kind: ServiceAccount, name: gossamer-voter, namespace: gossamer }
---
# Source: gossamer/templates/services.yaml
# Headless: its name resolves to the address of each pod.
apiVersion: v1
kind: Service
metadata:
  name: gossamer-peers
  namespace: gossamer
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gossamer
  ports:
    - { name: gossip, port: 7401 }
    - { name: http, port: 7405 }
---
# Source: gossamer/templates/services.yaml
# Headless: its name resolves to the address of each pod.
apiVersion: v1
kind: Service
metadata:
  name: gossamer-voters
  namespace: gossamer
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gossamer-voter
  ports:
    - { name: gossip, port: 7401 }
    - { name: http, port: 7405 }
---
# Source: gossamer/templates/agents.yaml
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gossamer
  namespace: gossamer
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gossamer
  minReadySeconds: 20
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 10%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossamer
      annotations:
        checksum/config: bac6ee97731a14cf5cf5e06d20f45fcb61e5ed52b67bc9a4e9bb069ac81153e8
        # A daemon that is stopped before its node is removed raises no alert.
        cluster-autoscaler.kubernetes.io/enable-ds-eviction: "true"
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      hostPID: true
      affinity: {"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"eks.amazonaws.com/compute-type","operator":"NotIn","values":["fargate"]},{"key":"type","operator":"NotIn","values":["virtual-kubelet"]}]}]}}}
      securityContext:
        # Containers' logs belong to the group root.
        supplementalGroups: [0]
      serviceAccountName: gossamer
      enableServiceLinks: false
      nodeSelector: {"kubernetes.io/os":"linux"}
      tolerations: [{"operator":"Exists"}]
      initContainers:
        # The kubelet creates the host directory as root.
        - name: data-owner
          image: "gossamer:local"
          command: [chown, "7401:7401", /var/lib/gossamer]
          securityContext:
            runAsUser: 0
            capabilities: { drop: [ALL], add: [CHOWN] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
            # This makes the kubelet create /run, which must exist to be covered.
            - { name: hidden-0, mountPath: /hidden/0, readOnly: true }
            # This makes the kubelet create /var/lib/kubelet/pods, which must exist to be covered.
            - { name: hidden-1, mountPath: /hidden/1, readOnly: true }
      containers:
        - name: gossamer
          image: "gossamer:local"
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
          resources: {"limits":{"memory":"1536Mi"},"requests":{"cpu":"100m","memory":"384Mi"}}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
            - { name: config, mountPath: /etc/gossamer/config, readOnly: true }
            - { name: secrets, mountPath: /etc/gossamer/secrets, readOnly: true }
            - { name: sys, mountPath: /host/sys, readOnly: true }
            - { name: root, mountPath: /host/root, readOnly: true, mountPropagation: HostToContainer }
            - { name: cover, mountPath: "/host/root/run", readOnly: true }
            - { name: cover, mountPath: "/host/root/var/lib/kubelet/pods", readOnly: true }
            - { name: logs, mountPath: /var/log/pods, readOnly: true }
          env:
            - name: GOSSAMER_CONFIG
              value: /etc/gossamer/config/gossamer.yaml
            - name: GOSSAMER_NETWORK__JOIN
              value: gossamer-voters.gossamer.svc,gossamer-peers.gossamer.svc
            - name: GOSSAMER_NETWORK__ADVERTISE
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            - name: GOSSAMER_KUBERNETES__NODE
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
            - name: GOSSAMER_NODE__EPHEMERAL
              value: "true"
            # A container's own /sys shows no other control groups, and a throttled pod would look like a busy host.
            - name: GOSSAMER_HOST__SYSFS
              value: /host/sys
            - name: GOSSAMER_HOST__ROOT
              value: /host/root
            - name: GOSSAMER_KUBERNETES__LOGS
              value: /var/log/pods
            - name: GOSSAMER_TRACING__STANDARD_PORTS
              value: "true"
          ports:
            - { name: gossip-udp, containerPort: 7401, protocol: UDP }
            - { name: gossip, containerPort: 7401 }
            - { name: stamp, containerPort: 7402, protocol: UDP }
            - { name: raft, containerPort: 7403 }
            - { name: grpc, containerPort: 7404 }
            - { name: http, containerPort: 7405 }
            - { name: otlp-grpc, containerPort: 4317 }
            - { name: otlp-http, containerPort: 4318 }
            - { name: zipkin, containerPort: 9411 }
      volumes:
        - name: config
          configMap: { name: gossamer }
        - name: secrets
          secret: { secretName: "gossamer" }
        - name: data
          hostPath: { path: "/var/lib/gossamer", type: DirectoryOrCreate }
        - name: sys
          hostPath: { path: /sys, type: Directory }
        - name: root
          hostPath: { path: /, type: Directory }
        - name: cover
          emptyDir: {}
        - name: hidden-0
          hostPath: { path: "/run", type: DirectoryOrCreate }
        - name: hidden-1
          hostPath: { path: "/var/lib/kubelet/pods", type: DirectoryOrCreate }
        - name: logs
          hostPath: { path: /var/log/pods }
---
# Source: gossamer/templates/voters.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gossamer-voter
  namespace: gossamer
spec:
  serviceName: gossamer-voters
  replicas: 3
  podManagementPolicy: Parallel
  # The other voters take turns to dial a restarted one at its new address, for up to 25 s. It must then catch up.
  minReadySeconds: 45
  selector:
    matchLabels:
      app.kubernetes.io/name: gossamer-voter
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossamer-voter
      annotations:
        checksum/config: bac6ee97731a14cf5cf5e06d20f45fcb61e5ed52b67bc9a4e9bb069ac81153e8
    spec:
      serviceAccountName: gossamer-voter
      enableServiceLinks: false
      nodeSelector: {"kubernetes.io/os":"linux"}
      tolerations: []
      securityContext:
        fsGroup: 7401
        fsGroupChangePolicy: OnRootMismatch
      # Preferences only: a cluster with fewer usable nodes than voters must still get its mesh.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: gossamer-voter
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gossamer-voter
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gossamer-voter
      containers:
        - name: gossamer
          image: "gossamer:local"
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
          resources: {"limits":{"memory":"1536Mi"},"requests":{"cpu":"250m","memory":"512Mi"}}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
            - { name: config, mountPath: /etc/gossamer/config, readOnly: true }
            - { name: secrets, mountPath: /etc/gossamer/secrets, readOnly: true }
          env:
            - name: GOSSAMER_CONFIG
              value: /etc/gossamer/config/gossamer.yaml
            - name: GOSSAMER_NETWORK__JOIN
              value: gossamer-voters.gossamer.svc,gossamer-peers.gossamer.svc
            - name: GOSSAMER_NETWORK__ADVERTISE
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            - name: GOSSAMER_KUBERNETES__NODE
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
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
              value: gossamer-voter-0,gossamer-voter-1,gossamer-voter-2
          ports:
            - { name: gossip-udp, containerPort: 7401, protocol: UDP }
            - { name: gossip, containerPort: 7401 }
            - { name: stamp, containerPort: 7402, protocol: UDP }
            - { name: raft, containerPort: 7403 }
            - { name: grpc, containerPort: 7404 }
            - { name: http, containerPort: 7405 }
      volumes:
        - name: config
          configMap: { name: gossamer }
        - name: secrets
          secret: { secretName: "gossamer" }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
