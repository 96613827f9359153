# One daemon per Kubernetes node, on the host network. See docs/install.md for the steps.
apiVersion: v1
kind: Namespace
metadata:
  name: gossamer
  labels:
    # Required for hostNetwork and hostPath.
    pod-security.kubernetes.io/enforce: privileged
---
# Headless: its name resolves to the address of every daemon.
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
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: gossamer
  namespace: gossamer
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: gossamer
  # One pod at a time, with time for a voter to catch up, keeps the quorum.
  minReadySeconds: 20
  updateStrategy:
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossamer
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      automountServiceAccountToken: false
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
      initContainers:
        # The kubelet creates the host directory as root.
        - name: data-owner
          image: gossamer:local
          command: [chown, "7401:7401", /var/lib/gossamer]
          securityContext:
            runAsUser: 0
            capabilities: { drop: [ALL], add: [CHOWN] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
      containers:
        - name: gossamer
          image: gossamer:local
          env:
            - name: GOSSAMER_NETWORK__JOIN
              value: gossamer-peers.gossamer.svc
            # Pods send traces to port 7404 (OTLP/gRPC) or 7405 of status.hostIP. Narrow this to your pod network.
            - name: GOSSAMER_TRACING__ALLOW_FROM
              value: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
            - name: GOSSAMER_NETWORK__ADVERTISE
              valueFrom:
                fieldRef: { fieldPath: status.hostIP }
            - name: GOSSAMER_NETWORK__SECRET
              valueFrom:
                secretKeyRef: { name: gossamer, key: secret }
          ports:
            - { name: gossip-udp, containerPort: 7401, protocol: UDP }
            - { name: gossip, containerPort: 7401 }
            - { name: stamp, containerPort: 7402, protocol: UDP }
            - { name: raft, containerPort: 7403 }
            - { name: grpc, containerPort: 7404 }
            - { name: http, containerPort: 7405 }
          startupProbe:
            httpGet: { path: /livez, port: http }
            failureThreshold: 30
          livenessProbe:
            httpGet: { path: /livez, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            timeoutSeconds: 5
          # No CPU limit: throttling delays probes.
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: 1536Mi }
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          volumeMounts:
            - { name: data, mountPath: /var/lib/gossamer }
      volumes:
        - name: data
          hostPath: { path: /var/lib/gossamer, type: DirectoryOrCreate }
