# What APISIX's chart 2.14.0 sets for its etcd, but for images.
auth:
  rbac: {create: false, rootPassword: ''}
  tls: {certFilename: '', certKeyFilename: '', enabled: false, existingSecret: '', sni: '', verify: true}
autoCompactionMode: periodic
autoCompactionRetention: 1h
containerSecurityContext: {enabled: false}
enabled: true
prefix: /apisix
replicaCount: 3
service: {port: 2379}
timeout: 30
