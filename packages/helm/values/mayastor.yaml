# What Mayastor's chart of October 2024 sets for its etcd, but for images and the details of its storage class.
auth:
  rbac: {allowNoneAuthentication: true, create: false, enabled: false}
autoCompactionMode: revision
autoCompactionRetention: 100
client: {secureTransport: false}
clusterDomain: cluster.local
debug: false
enabled: true
externalUrl: ''
extraEnvVars:
- {name: ETCD_QUOTA_BACKEND_BYTES, value: '8589934592'}
localpvScConfig: {enabled: true}
nodeSelector: {}
peer: {secureTransport: false}
persistence: {enabled: true, reclaimPolicy: Delete, size: 2Gi, storageClass: mayastor-etcd-localpv}
podAntiAffinityPreset: hard
podLabels: {app: etcd, openebs.io/logging: 'true'}
priorityClassName: ''
removeMemberOnContainerTermination: false
replicaCount: 3
service:
  nodePorts: {clientPort: 31379, peerPort: ''}
  port: 2379
  type: ClusterIP
tolerations: []
volumePermissions:
  enabled: true
  image: {repository: unused}
