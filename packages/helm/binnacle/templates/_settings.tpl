{{/* A member's variables. None depends on replicaCount, so scaling restarts nobody. */}}
{{- define "binnacle.settings" -}}
{{- $client := include "binnacle.scheme" .Values.auth.client -}}
{{- $peer := include "binnacle.scheme" .Values.auth.peer -}}
BINNACLE_STATEFULSET: {{ include "binnacle.fullname" . | quote }}
ETCD_DATA_DIR: /var/lib/etcd/data
ETCD_LOG_LEVEL: {{ .Values.logLevel }}
ETCD_LISTEN_CLIENT_URLS: {{ $client }}://0.0.0.0:2379
ETCD_LISTEN_PEER_URLS: {{ $peer }}://0.0.0.0:2380
ETCD_LISTEN_METRICS_URLS: http://0.0.0.0:2381
ETCD_ADVERTISE_CLIENT_URLS: {{ $client }}://$(ETCD_NAME).{{ include "binnacle.domain" . }}:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS: {{ $peer }}://$(ETCD_NAME).{{ include "binnacle.domain" . }}:2380
{{- with .Values.autoCompactionMode }}
ETCD_AUTO_COMPACTION_MODE: {{ . }}
{{- end }}
{{- with .Values.autoCompactionRetention }}
ETCD_AUTO_COMPACTION_RETENTION: {{ kindIs "string" . | ternary . (int64 .) | quote }}
{{- end }}
{{- if .Values.auth.client.secureTransport }}
ETCD_CERT_FILE: /etc/binnacle/client/tls.crt
ETCD_KEY_FILE: /etc/binnacle/client/tls.key
{{- end }}
{{- if .Values.auth.client.enableAuthentication }}
ETCD_TRUSTED_CA_FILE: /etc/binnacle/client/ca.crt
ETCD_CLIENT_CERT_AUTH: "true"
{{- end }}
{{- if .Values.auth.peer.secureTransport }}
ETCD_PEER_CERT_FILE: /etc/binnacle/peer/tls.crt
ETCD_PEER_KEY_FILE: /etc/binnacle/peer/tls.key
ETCD_PEER_TRUSTED_CA_FILE: /etc/binnacle/peer/ca.crt
ETCD_PEER_CLIENT_CERT_AUTH: "true"
ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION: "true" # a new pod's address has no reverse name yet
{{- end }}
{{- if .Values.auth.rbac.create }}
BINNACLE_ROOT_PASSWORD_FILE: /etc/binnacle/password/root
{{- end }}
{{- if .Values.forbidFounding }}
BINNACLE_FORBID_FOUNDING: "true"
{{- end }}
{{- with .Values.restore }}
BINNACLE_RESTORE_ID: {{ quote .id }}
{{- end }}
{{- end -}}

{{/* For commands behind "kubectl exec". A Secret need not have a CA, but all members show this one certificate. */}}
{{- define "binnacle.toolSettings" -}}
{{- if .Values.auth.client.secureTransport }}
ETCDCTL_ENDPOINTS: https://$(ETCD_NAME).{{ include "binnacle.domain" . }}:2379
{{- if .Values.auth.client.enableAuthentication }}
ETCDCTL_CACERT: /etc/binnacle/client/ca.crt
ETCDCTL_CERT: /etc/binnacle/client/tls.crt
ETCDCTL_KEY: /etc/binnacle/client/tls.key
{{- else }}
ETCDCTL_CACERT: /etc/binnacle/client/tls.crt
{{- end }}
{{- end }}
{{- end -}}
