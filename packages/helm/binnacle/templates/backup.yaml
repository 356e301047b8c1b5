{{- if or .Values.backup.store .Values.backup.existingClaim }}
{{- $tls := .Values.auth.client }}
{{- $endpoints := list }}
{{- range until (int .Values.replicaCount) }}
  {{- $host := printf "%s-%d.%s" (include "binnacle.fullname" $) . (include "binnacle.domain" $) }}
  {{- $endpoints = append $endpoints (print (include "binnacle.scheme" $tls) "://" $host ":2379") }}
{{- end }}
{{- $args := list "snapshot" (print "--endpoints=" (join "," $endpoints)) "--metrics-address=0.0.0.0:2381" }}
{{- $files := list "ca.crt" }}
{{- if $tls.secureTransport }}
  {{- $args = append $args "--cacert=/etc/binnacle/client/ca.crt" }}
{{- end }}
{{- if $tls.enableAuthentication }}
  {{- $files = list "ca.crt" "tls.crt" "tls.key" }}
  {{- $args = concat $args (list "--cert=/etc/binnacle/client/tls.crt" "--key=/etc/binnacle/client/tls.key") }}
{{- end }}
{{- if .Values.auth.rbac.create }}
  {{- $args = concat $args (list "--etcd-username=root" "--etcd-password-file=/etc/binnacle/password/root") }}
{{- end }}
{{- $args = concat $args .Values.backup.extraArgs -}}
apiVersion: apps/v1
kind: Deployment
{{ include "binnacle.metadata" (list . "-backup") }}
spec:
  replicas: {{ min 1 .Values.replicaCount }}
  strategy: {type: Recreate} # a store has one writer
  selector:
    matchLabels: {{- include "binnacle.backups" . | nindent 6 }}
  template:
    metadata:
      labels: {{ merge (include "binnacle.backups" . | fromYaml) .Values.podLabels | toJson }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "binnacle.pod" . | nindent 6 }}
      containers:
        - name: etcdbrctl
          ports: [{name: metrics, containerPort: 2381}]
          {{- include "binnacle.etcdbrctl" (list . .Values.backup $args) | nindent 10 }}
            {{- range list (and $tls.secureTransport "client") (and .Values.auth.rbac.create "password") | compact }}
            - {name: {{ . }}, mountPath: /etc/binnacle/{{ . }}}
            {{- end }}
      volumes:
        - {name: scratch, emptyDir: {}}
        {{- include "binnacle.storeVolumes" (list . .Values.backup) | indent 8 }}
        {{- if $tls.secureTransport }}
        {{- include "binnacle.certificateVolume" (concat (list . "client") $files) | nindent 8 }}
        {{- end }}
        {{- if .Values.auth.rbac.create }}
        {{- include "binnacle.passwordVolume" . | nindent 8 }}
        {{- end }}
{{- end }}
