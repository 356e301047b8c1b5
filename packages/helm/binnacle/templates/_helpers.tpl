{{/* Names and selectors are those of Bitnami's chart 12, since a StatefulSet's cannot change. */}}
{{- define "binnacle.fullname" -}}
{{- $name := .Values.nameOverride | default "etcd" -}}
{{- $joined := contains $name .Release.Name | ternary .Release.Name (print .Release.Name "-" $name) -}}
{{- .Values.fullnameOverride | default $joined -}}
{{- end -}}

{{- define "binnacle.release" -}}
app.kubernetes.io/name: {{ .Values.nameOverride | default "etcd" | quote }}
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end -}}

{{- define "binnacle.members" -}}
{{ include "binnacle.release" . }}
app.kubernetes.io/component: etcd
{{- end -}}

{{- define "binnacle.backups" -}}
{{ include "binnacle.release" . }}
app.kubernetes.io/component: etcdbrctl
{{- end -}}

{{/* Takes the root and the name's suffix. It ends with the labels, so that more can follow. */}}
{{- define "binnacle.metadata" -}}
{{- $root := first . -}}
metadata:
  name: {{ print (include "binnacle.fullname" $root) (last .) | quote }}
  namespace: {{ quote $root.Release.Namespace }}
  labels:
    {{- include "binnacle.release" $root | nindent 4 }}
    app.kubernetes.io/managed-by: {{ $root.Release.Service }}
{{- end -}}

{{- define "binnacle.domain" -}}
{{ include "binnacle.fullname" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end -}}

{{/* Takes auth.client or auth.peer. */}}
{{- define "binnacle.scheme" -}}
{{ ternary "https" "http" .secureTransport }}
{{- end -}}

{{/* Takes the root, and image or backup.image. */}}
{{- define "binnacle.image" -}}
{{- $root := first . -}}
{{- with $root.Values.global.imageRegistry | default $root.Values.image.registry }}{{ . }}/{{ end -}}
{{ (last .).repository }}:{{ $root.Values.image.tag | default $root.Chart.AppVersion }}
{{- with (last .).digest }}@{{ . }}{{ end -}}
{{- end -}}

{{/* What all containers share. Takes the root, and the values that hold the image and the resources. */}}
{{- define "binnacle.container" -}}
{{- $root := first . -}}
image: {{ include "binnacle.image" (list $root (last .).image) | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
resources: {{ toJson (last .).resources }}
terminationMessagePolicy: FallbackToLogsOnError
{{- if $root.Values.containerSecurityContext.enabled }}
securityContext: {{ omit $root.Values.containerSecurityContext "enabled" | toJson }}
{{- end }}
{{- end -}}

{{/* What all pods share. The links of a Service called "etcd" would be ETCD_… variables. */}}
{{- define "binnacle.pod" -}}
serviceAccountName: {{ include "binnacle.fullname" . | quote }}
enableServiceLinks: false
{{- if .Values.podSecurityContext.enabled }}
securityContext: {{ omit .Values.podSecurityContext "enabled" | toJson }}
{{- end }}
{{- with concat (.Values.global.imagePullSecrets | default list) .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - {{ kindIs "string" . | ternary (dict "name" .) . | toJson }}
  {{- end }}
{{- end }}
{{- range $key, $value := pick .Values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end -}}

{{/* Takes the root, "client" or "peer", and the files, which get these names whatever the Secret calls them. */}}
{{- define "binnacle.certificateVolume" -}}
{{- $side := index . 1 -}}
{{- $tls := get (first .).Values.auth $side -}}
{{- $keys := dict "tls.crt" $tls.certFilename "tls.key" $tls.certKeyFilename "ca.crt" $tls.caFilename -}}
- name: {{ $side }}
  secret:
    secretName: {{ $tls.existingSecret | default (print (include "binnacle.fullname" (first .)) "-" $side) | quote }}
    items:
      {{- range slice . 2 | compact }}
      - {key: {{ and $tls.existingSecret (get $keys .) | default . | quote }}, path: {{ . }}}
      {{- end }}
{{- end -}}

{{- define "binnacle.passwordVolume" -}}
- name: password
  secret:
    secretName: {{ .Values.auth.rbac.existingSecret | default (include "binnacle.fullname" .) | quote }}
    items: [{key: {{ quote .Values.auth.rbac.existingSecretPasswordKey }}, path: root}]
{{- end -}}

{{/* A container of etcdbrctl. Takes the root and its arguments, and ends with the mounts, so that more can follow. */}}
{{- define "binnacle.etcdbrctl" -}}
{{- $backup := (first .).Values.backup -}}
{{ include "binnacle.container" (list (first .) $backup) }}
command: [etcdbrctl]
args:
  {{- range concat (last .) (list (print "--store=" ($backup.store | default "/backups"))) $backup.storeArgs }}
  - {{ quote . }}
  {{- end }}
{{- with $backup.extraEnvVarsSecret }}
envFrom: [{secretRef: {name: {{ quote . }}}}]
{{- end }}
volumeMounts:
  - {name: scratch, mountPath: /tmp}
  {{- if $backup.existingClaim }}
  - {name: backups, mountPath: /backups}
  {{- end }}
  {{- if $backup.existingSecret }}
  - {name: store, mountPath: /etc/binnacle/store}
  {{- end }}
{{- end -}}

{{- define "binnacle.storeVolumes" -}}
{{- with .Values.backup.existingClaim }}
- {name: backups, persistentVolumeClaim: {claimName: {{ quote . }}}}
{{- end }}
{{- with .Values.backup.existingSecret }}
- {name: store, secret: {secretName: {{ quote . }}}}
{{- end }}
{{- end -}}
