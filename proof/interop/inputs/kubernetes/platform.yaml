# Many kinds, with the values that an encoder of JSON or YAML gets wrong most easily. All of them are invented.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
spec: {podCIDR: 198.51.100.0/24}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.shop.example}
spec:
  group: shop.example
  names: {kind: Widget, plural: widgets, singular: widget}
  scope: Namespaced
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              colour:
                type: string
                default: grey
                enum: [grey, red, blue]
              size: {x-kubernetes-int-or-string: true}
              weight: {type: number, minimum: 0.5}
            x-kubernetes-preserve-unknown-fields: true
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    subresources:
      status: {}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  annotations: {note: A long line of plain words that goes on well past the eightieth column so that a YAML writer
      has to decide where it folds the text.}
binaryData: {blob: AAEC//79}
data:
  "123": "123"
  B: upper
  _x: underscore
  a10: ten
  a2: two
  clock: "1:30"
  colon: "a: b"
  day: "2026-01-02"
  emoji: ship 🚢
  empty: ""
  float: "1e3"
  hash: "a #b"
  lead: " space first"
  markup: <script>document.title='broken'</script><img src=x onerror="document.title='broken'">
  octal: "0o17"
  "on": "yes"
  quote: it's "so"
  tab: "a\tb"
  text: "first\nsecond\n"
  text-kept: "first\n\n\n"
  text-open: "first\nsecond"
  text-trailing-space: "first \nsecond\n"
  tilde: "~"
  unicode: Grüße 日本語
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers:
          - {name: report, image: 'images.example/report:1'}
          priorityClassName: batch-low
          restartPolicy: OnFailure
  schedule: '*/15 3 1 1 *'
  successfulJobsHistoryLimit: 0
  suspend: true
  timeZone: Etc/UTC
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: disk.shop.example}
spec:
  attachRequired: false
  podInfoOnMount: true
  tokenRequests:
  - {audience: '', expirationSeconds: 600}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: gpu}
spec:
  config:
  - opaque:
      driver: gpu.shop.example
      parameters: {mode: shared, slices: 4}
  selectors:
  - cel: {expression: device.driver == "gpu.shop.example"}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  behavior:
    scaleDown: {stabilizationWindowSeconds: 0}
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 70}
  - type: Pods
    pods:
      metric: {name: orders}
      target: {type: AverageValue, averageValue: 1500m}
  minReplicas: 2
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: edge
  rules:
  - host: '*.shop.example'
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: web
            port: {name: http}
  tls:
  - hosts: [www.shop.example]
    secretName: site
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: edge}
spec: {controller: shop.example/edge}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec:
  backoffLimit: 0
  template:
    spec:
      containers:
      - name: migrate
        image: images.example/migrate:7
        args: [--to, '42']
      restartPolicy: Never
---
apiVersion: v1
kind: LimitRange
metadata: {name: defaults}
spec:
  limits:
  - type: Container
    max: {cpu: '4'}
    default: {cpu: 500m, memory: 256Mi}
    defaultRequest: {cpu: 50m, memory: 64M}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: fence}
spec:
  egress:
  - {}
  ingress:
  - ports:
    - {protocol: TCP, port: http}
    - {protocol: TCP, port: 8000, endPort: 8100}
    from:
    - namespaceSelector: {}
    - ipBlock:
        cidr: 192.0.2.0/24
        except: [192.0.2.128/25]
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ledger-disk}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1536Mi}
  csi:
    driver: disk.shop.example
    volumeAttributes: {tier: cold}
    volumeHandle: vol-17
  storageClassName: slow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec:
  maxUnavailable: 0
  selector:
    matchLabels: {app: web}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: batch-low}
description: 'Night work: may wait'
preemptionPolicy: Never
value: -10
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: budget}
spec:
  hard: {limits.memory: 64G, pods: '50', requests.storage: 1Ti}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects:
- {kind: ServiceAccount, name: web, namespace: shop}
- {kind: User, apiGroup: rbac.authorization.k8s.io, name: zoë@shop.example}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules:
- verbs: [get, list]
  apiGroups: ['']
  resources: [pods, pods/log]
- verbs: ['*']
  apiGroups: ['*']
  resources: [configmaps]
  resourceNames: [settings]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
automountServiceAccountToken: false
imagePullSecrets:
- {name: pull}
---
apiVersion: v1
kind: Service
metadata: {name: ledger}
spec:
  clusterIP: None
  ports:
  - {protocol: TCP, port: 5432, targetPort: 5432}
  selector: {app: ledger}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  ports:
  - {name: http, protocol: TCP, port: 80, targetPort: http}
  - {name: stats, protocol: TCP, port: 9100, targetPort: 9100}
  selector: {app: web}
  sessionAffinity: ClientIP
  type: NodePort
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ledger}
spec:
  replicas: 1
  selector:
    matchLabels: {app: ledger}
  serviceName: ledger
  template:
    metadata:
      labels: {app: ledger}
    spec:
      containers:
      - name: db
        image: images.example/ledger:14
        volumeMounts:
        - {name: data, mountPath: /data}
        readinessProbe:
          exec:
            command: [sh, -c, test -e /data/ready]
          timeoutSeconds: 1
          periodSeconds: 10
          successThreshold: 1
          failureThreshold: 3
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
      storageClassName: slow
      volumeMode: Filesystem
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: slow}
allowVolumeExpansion: false
mountOptions: [noatime]
parameters: {iops: '300'}
provisioner: kubernetes.io/no-provisioner
reclaimPolicy: Retain
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: few-replicas}
spec:
  matchConstraints:
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - resourceNames: [web]
      operations: [CREATE, UPDATE]
      apiGroups: [apps]
      apiVersions: [v1]
      resources: [deployments]
      scope: '*'
    matchPolicy: Equivalent
  validations:
  - {expression: object.spec.replicas <= 5 && object.spec.replicas > 0, message: too many}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: audit}
webhooks:
- name: audit.shop.example
  clientConfig:
    service: {namespace: shop, name: nobody, path: /check, port: 443}
    caBundle: dGVzdA==
  rules:
  - operations: [CREATE]
    apiGroups: [unused.example]
    apiVersions: [v1]
    resources: [things]
    scope: '*'
  failurePolicy: Ignore
  matchPolicy: Equivalent
  namespaceSelector: {}
  objectSelector: {}
  sideEffects: None
  timeoutSeconds: 10
  admissionReviewVersions: [v1]
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: zoe}
spec:
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  request: "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISU1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RGVtOWxNRmt3RXdZ\
    SEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRApRZ0FFYVFyeCtxcDhPaUUyVGF3V1hRUlZaTldFMFcyNG1PdDBWTU1uVVB2TDJiQk55\
    UkRMU3JvV3EyOFBYYVlTCjhZU2tTV0p2V3BQUGdTdU83NDVDaCt0Wk1xQUFNQW9HQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNKQXRl\
    YWpGNGMKRG9mSWVhcFR6YUREYkM5NGxSLzN3b1BBOUQxRTZia24wd0lnRjdJOUxnYmlWdEM4aFdpMnIvSURrOGpQMFBQVwpJN1Mz\
    Q3QxTG1CVlUzd009Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo="
