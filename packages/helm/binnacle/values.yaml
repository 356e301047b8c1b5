# Where Bitnami's etcd chart has the same setting, the name is Bitnami's. A name that the schema lacks fails the render.

replicaCount: 3
# Set it once the cluster runs, unless you have a backup.store.
# If all volumes are lost, the pods then wait for a restore and do not begin empty.
forbidFounding: false
# Objects are called RELEASE-etcd, or RELEASE if that contains "etcd".
nameOverride: ""
fullnameOverride: ""
clusterDomain: cluster.local

global: # shared with other charts, so other names pass here, and have no effect
  imageRegistry: ""
  imagePullSecrets: []
  defaultStorageClass: ""
  compatibility:
    openshift:
      adaptSecurityContext: auto # leaves out user and group on OpenShift; "force" always does, "disabled" never

image:
  registry: localhost/binnacle
  repository: etcd
  tag: "" # the chart's appVersion
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

logLevel: info
autoCompactionMode: ""
autoCompactionRetention: ""
extraEnvVars: [] # any other ETCD_… or BINNACLE_… setting
extraVolumes: []
extraVolumeMounts: []

# A member sizes itself by its memory limit.
resources:
  requests: {cpu: 100m}
  limits: {memory: 512Mi}

persistence:
  enabled: true
  storageClass: "" # "-" is no class
  accessMode: ReadWriteOnce
  size: 8Gi

auth:
  rbac:
    create: false # a new cluster gets the user root, and authentication. Needs peer.secureTransport
    rootPassword: ""
    existingSecret: "" # in place of rootPassword
    existingSecretPasswordKey: etcd-root-password
  client:
    secureTransport: false
    # enableAuthentication: true makes clients show a certificate. Needs peer.secureTransport
    existingSecret: ""
    certFilename: cert.pem
    certKeyFilename: key.pem
    caFilename: "" # ca.crt. The backup trusts it. Unlike in Bitnami's chart, it demands no certificate of clients
    issuerRef: {} # of cert-manager, in place of existingSecret and the file names
  peer: # any certificate of this CA counts as a member's
    secureTransport: false
    existingSecret: ""
    certFilename: cert.pem
    certKeyFilename: key.pem
    caFilename: ca.crt
    issuerRef: {}

# Either store or existingClaim turns backups on.
backup:
  store: "" # such as s3://backups/etcd-main
  existingClaim: ""
  extraEnvVarsSecret: "" # its keys become variables, such as AWS_ACCESS_KEY_ID
  existingSecret: "" # its keys become files in /etc/binnacle/store
  storeArgs: [] # for backups and restores, such as --encryption-key-file=/etc/binnacle/store/keys
  extraArgs: [] # for backups only, such as --keep-daily=14
  image: {repository: etcdbrctl, digest: ""}
  resources:
    requests: {cpu: 50m, memory: 256Mi}
    limits: {memory: 512Mi}

# Happens once for each id. Beside the id, give toTime, toRevision, "latest: true", fromSnapshot or fromMember.
# It reads its own store or existingClaim, which start no backup, or else those above. The Secrets are those above.
# Afterwards, keep only the id. Its extraArgs go to "etcdbrctl restore".
restore: {}

service:
  type: ClusterIP
  port: 2379
  nodePorts: {clientPort: ""}
  annotations: {}
serviceAccount:
  create: true
  name: "" # that of the other objects
  annotations: {}
rbac:
  create: true # a Role that lets the pods read their StatefulSet
pdb:
  create: true
networkPolicy: # lets only members reach the peer port
  # enabled: true or false. Without it, "helm install" adds the policy. An upgrade, Argo CD and "helm template" add none
  allowExternal: true # if false, clients need the label RELEASE-etcd-client: "true"
  # allowExternalEgress: true lets the pods dial anywhere, also where traffic is denied by default. With false, they
  # reach only DNS, the members and extraEgress, which must have the API server. Without it, egress stays as it is
  extraIngress: []
  extraEgress: []
metrics: # for the Prometheus operator. The rules need the monitor
  podMonitor: {enabled: false, additionalLabels: {}}
  prometheusRule: {enabled: false, additionalLabels: {}}

podLabels: {} # these two also go to the backup's pod
podAnnotations: {}
podAntiAffinityPreset: soft # "hard" allows one member on a node; "" is no preference
affinity: {} # in place of the preset
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
terminationGracePeriodSeconds: 70 # leaving the cluster may take 50

# Six hours: a large store takes long to load, and a restart would only begin again. A start that fails exits.
startupProbe: {enabled: true, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 10800}
livenessProbe: {enabled: true, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
readinessProbe: {enabled: true, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 3}

podSecurityContext:
  enabled: true
  runAsUser: 1001
  runAsGroup: 1001
  fsGroup: 1001
  fsGroupChangePolicy: OnRootMismatch
containerSecurityContext:
  enabled: true
  runAsNonRoot: true
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
