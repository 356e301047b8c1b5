# What Milvus's chart 5.0.19 sets for its etcd, but for images.
auth:
  rbac: {create: false, enabled: false}
  token: {enabled: false}
autoCompactionMode: revision
autoCompactionRetention: '1000'
enabled: true
extraEnvVars:
- {name: ETCD_QUOTA_BACKEND_BYTES, value: '4294967296'}
- {name: ETCD_HEARTBEAT_INTERVAL, value: '500'}
- {name: ETCD_ELECTION_TIMEOUT, value: '2500'}
livenessProbe: {enabled: true, timeoutSeconds: 10}
name: etcd
pdb: {create: false}
persistence: {accessMode: ReadWriteOnce, enabled: true, size: 10Gi, storageClass: null}
readinessProbe: {enabled: true, periodSeconds: 20, timeoutSeconds: 10}
replicaCount: 3
service: {peerPort: 2380, port: 2379, type: ClusterIP}
