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

{{/* The spec of the StatefulSet that this chart has installed before, as JSON. "helm template" never finds one. */}}
{{- define "binnacle.installed" -}}
{{- $spec := (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "binnacle.fullname" .)).spec | toJson -}}
{{- if contains "BINNACLE_STATEFULSET" $spec }}{{ $spec }}{{ end -}}
{{- end -}}

{{/* Takes a quantity, such as 512Mi or 100m. */}}
{{- define "binnacle.number" -}}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) -}}
{{- $factors := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 -}}
{{ mulf (trimSuffix $unit (toString .)) (get $factors $unit | default 1) }}
{{- end -}}

{{/* Takes the root and a security context. OpenShift assigns the ids, but an installed release keeps its own. */}}
{{- define "binnacle.securityContext" -}}
{{- $root := first . -}}
{{- $context := omit (last .) "enabled" -}}
{{- $adapt := dig "compatibility" "openshift" "adaptSecurityContext" "auto" $root.Values.global -}}
{{- if or (eq $adapt "force") (and (eq $adapt "auto") ($root.Capabilities.APIVersions.Has "security.openshift.io/v1")
      (not (contains "runAsUser" (include "binnacle.installed" $root)))) -}}
  {{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" -}}
{{- end -}}
securityContext: {{ toJson $context }}
{{- end -}}

{{- define "binnacle.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (include "binnacle.fullname" .) }}
{{- end -}}

{{/* Not empty if replacing one pod would cost the data or the quorum for good. */}}
{{- define "binnacle.fragile" -}}
{{ if and (not .Values.persistence.enabled) (has (int .Values.replicaCount) (list 1 2)) }}true{{ end }}
{{- end -}}

{{/* What all containers share. Takes the root, and the values that hold the image and the resources. */}}
{{- define "binnacle.container" -}}
{{- $root := first . -}}
image: {{ include "binnacle.image" (list $root (last .).image) | quote }}
imagePullPolicy: {{ $root.Values.image.pullPolicy }}
resources: {{ toJson (last .).resources }}
terminationMessagePolicy: FallbackToLogsOnError
{{- if $root.Values.containerSecurityContext.enabled }}
{{ include "binnacle.securityContext" (list $root $root.Values.containerSecurityContext) }}
{{- end }}
{{- end -}}

{{/*
What all pods share. A member reads its StatefulSet with the account, and a store may take it as a login. The links of
a Service called "etcd" would be ETCD_… variables.
*/}}
{{- define "binnacle.pod" -}}
serviceAccountName: {{ include "binnacle.serviceAccount" . | quote }}
automountServiceAccountToken: true
enableServiceLinks: false
{{- if .Values.podSecurityContext.enabled }}
{{ include "binnacle.securityContext" (list . .Values.podSecurityContext) }}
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

{{/*
A container of etcdbrctl. Takes the root, the values that name the store or its claim, and the arguments.
It ends with the mounts, so that more can follow. If those values say "optional", it starts without the Secrets too.
*/}}
{{- define "binnacle.etcdbrctl" -}}
{{- $backup := (first .).Values.backup -}}
{{- $source := index . 1 -}}
{{ include "binnacle.container" (list (first .) $backup) }}
command: [etcdbrctl]
args:
  {{- range concat (last .) (list (print "--store=" ($source.store | default "/backups"))) $backup.storeArgs }}
  - {{ quote . }}
  {{- end }}
{{- with $backup.extraEnvVarsSecret }}
envFrom: [{secretRef: {name: {{ quote . }}{{ if $source.optional }}, optional: true{{ end }}}}]
{{- end }}
volumeMounts:
  - {name: scratch, mountPath: /tmp}
  {{- if $source.existingClaim }}
  - {name: backups, mountPath: /backups}
  {{- end }}
  {{- if $backup.existingSecret }}
  - {name: store, mountPath: /etc/binnacle/store}
  {{- end }}
{{- end -}}

{{/* Takes the root, and the values that name the store or its claim. */}}
{{- define "binnacle.storeVolumes" -}}
{{- with (last .).existingClaim }}
- {name: backups, persistentVolumeClaim: {claimName: {{ quote . }}}}
{{- end }}
{{- with (first .).Values.backup.existingSecret }}
- {name: store, secret: {secretName: {{ quote . }}{{ if (last $).optional }}, optional: true{{ end }}}}
{{- end }}
{{- end -}}
