# Turns on every optional object.
autoCompactionRetention: 10000000
auth:
  rbac: {create: true, rootPassword: "a: {b}"}
  client: {secureTransport: true, enableAuthentication: true, issuerRef: {name: clients}}
  peer: {secureTransport: true, existingSecret: peers}
backup: {store: "s3://backups/main", existingSecret: keys, extraEnvVarsSecret: login}
restore: {id: monday, toRevision: 2000000001}
global: {imagePullSecrets: [one, {name: two}]}
networkPolicy:
  enabled: true
  allowExternal: false
  allowExternalEgress: false
  extraIngress: [{ports: [{port: 15090}]}]
  extraEgress: [{ports: [{port: 6443}]}]
metrics:
  podMonitor: {enabled: true, additionalLabels: {release: monitoring}}
  prometheusRule: {enabled: true}
