# Build the image from packaging/Dockerfile and push it to your registry.
image: gossamer:local
imagePullPolicy: ""
imagePullSecrets: []

# An existing Secret, mounted at /etc/gossamer/secrets. Its key `secret` is the mesh secret. The chart does not generate
# one, because a new value at a later upgrade would split the mesh.
secretName: gossamer

# Every daemon's configuration file; config/gossamer.yaml lists the keys. A change restarts the pods one at a time.
config:
  network:
    secret_file: /etc/gossamer/secrets/secret
  api:
    # Reading needs a token. A node's own pods, and the networks in tracing.allow_from, may send telemetry without one.
    authentication: true
    anonymous_ingest: allow_from
  tls:
    peer:
      mode: required
  probe:
    authentication:
      stage: require
  alerting:
    # At least one is required. `gossamer config apply` overrides them without a restart.
    receivers:
      - name: ops
        type: webhook
        url_file: /etc/gossamer/secrets/webhook-url

# What the daemons may read. docs/kubernetes.md says what each gives and exposes.
access:
  api: true
  kubelet: true
  logs: true
  processes: true
  fileSystems: true
  cgroups: true
  # Measure the calls between programs from the nodes' packets. docs/calls.md says what is read.
  calls: false

# One daemon per node, on the host network. They never vote, so nodes may come and go.
agents:
  hostPath: /var/lib/gossamer
  # Directories of the node that access.fileSystems does not show: the container runtime's socket, and the pods' volumes with their Secrets.
  # On k0s and MicroK8s, the chart adds their own paths.
  hiddenPaths: [/run, /var/lib/kubelet/pods]
  # Listen on 4317, 4318 and 9411. Turn it off if a collector already uses these on the nodes.
  standardPorts: true
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - operator: Exists
  # Fargate and virtual nodes cannot run a DaemonSet, and its pods would stay pending there.
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - { key: eks.amazonaws.com/compute-type, operator: NotIn, values: [fargate] }
              - { key: type, operator: NotIn, values: [virtual-kubelet] }
  # Where SELinux is enforced, host paths need a type that may read them, such as {type: spc_t}.
  seLinuxOptions: {}
  # Set None where the node's / is not a shared mount. File systems that are mounted later are then not watched.
  mountPropagation: HostToContainer
  # Set it, for example to system-node-critical, so that an agent also starts on a full node.
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  # Further variables, such as [{name: https_proxy, value: "http://proxy:3128"}].
  env: []
  # No CPU limit: throttling delays probes.
  resources:
    requests: { cpu: 100m, memory: 384Mi }
    limits: { memory: 1536Mi }

# The Raft voters. The first three found the group, and only together.
voters:
  replicas: 3
  storage: 10Gi
  storageClassName: ""
  nodeSelector:
    kubernetes.io/os: linux
  tolerations: []
  # Added to their preference for separate nodes. A podAntiAffinity replaces that.
  affinity: {}
  priorityClassName: ""
  podLabels: {}
  podAnnotations: {}
  # Further variables, such as [{name: https_proxy, value: "http://proxy:3128"}].
  env: []
  resources:
    requests: { cpu: 250m, memory: 512Mi }
    limits: { memory: 1536Mi }

# A small instrumented application that shows the settings a pod needs.
example:
  enabled: false
