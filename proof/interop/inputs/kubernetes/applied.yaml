# These are applied on the client's side, so an annotation repeats each of them, the Secret's value included.
apiVersion: v1
kind: Secret
metadata: {name: applied}
stringData: {token: not-a-real-token-a, spare: not-a-real-token-b}
---
apiVersion: shop.example/v1
kind: Widget
metadata: {name: bolt}
spec: {colour: red, size: 50%, weight: 0.5, serial: 9007199254740993, tiny: 1.0e-7, parts: [{"n": 1}, [], {}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  strategy: {rollingUpdate: {maxSurge: 50%, maxUnavailable: 0}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      securityContext: {runAsUser: 0, runAsNonRoot: false}
      volumes: [{name: settings, configMap: {name: settings}}, {name: scratch, emptyDir: {}}]
      containers:
      - name: web
        image: images.example/web:1.0
        env:
        - {name: MODE, value: "true"}
        - {name: EMPTY, value: ""}
        - {name: PASSWORD, valueFrom: {secretKeyRef: {key: password, name: plain, optional: false}}}
        - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
        envFrom: [{configMapRef: {name: settings}}]
        lifecycle: {preStop: {sleep: {seconds: 0}}}
        livenessProbe: {httpGet: {path: /alive, port: http}}
        readinessProbe: {tcpSocket: {port: 8080}}
        ports: [{containerPort: 8080, name: http}]
        resources: {limits: {cpu: "1.5", memory: 1Gi}, requests: {cpu: 100m, memory: 128Mi}}
        volumeMounts: [{mountPath: /etc/web, name: settings, readOnly: true}]
---
apiVersion: v1
kind: Pod
metadata: {name: too-big}
spec:
  serviceAccountName: web
  containers: [{name: big, image: "images.example/big:1", resources: {limits: {memory: 40Gi}}}]
