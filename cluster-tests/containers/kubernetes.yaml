apiVersion: v1
kind: Namespace
metadata: {name: SITE}
---
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData: {password: app}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 3306, targetPort: 3306}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: blog:1
          command: [mariadbd]
          resources: {requests: {cpu: 40m, memory: 16Mi}, limits: {memory: 512Mi}}
          readinessProbe: {exec: {command: [mariadb, -e, SELECT 1]}, timeoutSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: app}
spec: {selector: {app: app}, ports: [{port: 9000, targetPort: 9000}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: 1
  selector: {matchLabels: {app: app}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: app}}
    spec:
      containers:
        - name: app
          image: blog:1
          command: [php-fpm, -F, -c, /etc/php.ini, -y, /etc/php-fpm.conf]
          env: [{name: DB_HOST, value: db}, {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]
          resources: {requests: {cpu: 60m}}
          readinessProbe: {tcpSocket: {port: 9000}, periodSeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: 80, nodePort: PORT}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  strategy: {type: RollingUpdate}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: blog:1
          command: [nginx]
          resources: {requests: {cpu: 40m}}
          readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}
