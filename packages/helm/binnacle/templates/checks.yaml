{{- /* Rules between values, for which the schema could not name the remedy. Renders nothing. */ -}}
{{- $auth := .Values.auth }}
{{- $backup := .Values.backup }}
{{- $name := include "binnacle.fullname" . }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" $name) }}
  {{- fail (print "the name " $name " must be a letter and up to 51 letters, digits or dashes: set fullnameOverride") }}
{{- end }}

{{- /* On etcd's image, each new pod would found a cluster of its own. */}}
{{- $image := print .Values.image.repository ":" (.Values.image.tag | default .Chart.AppVersion) }}
{{- if not (contains "binnacle" $image) }}
  {{- fail (print "the image " $image " lacks 'binnacle' in its name: set image.repository and image.tag") }}
{{- end }}

{{- range $side, $tls := pick $auth "client" "peer" }}
  {{- $sources := list $tls.existingSecret $tls.issuerRef | compact }}
  {{- if and $tls.secureTransport (ne (len $sources) 1) }}
    {{- fail (print "auth." $side ".secureTransport needs either existingSecret or issuerRef") }}
  {{- else if and (not $tls.secureTransport) (or $sources $tls.enableAuthentication) }}
    {{- fail (print "auth." $side " asks for certificates: set its secureTransport too") }}
  {{- end }}
{{- end }}

{{- $passwords := list $auth.rbac.rootPassword $auth.rbac.existingSecret | compact }}
{{- if not $auth.rbac.create }}
  {{- if or $passwords $auth.rbac.enabled (not (dig "allowNoneAuthentication" true $auth.rbac)) }}
    {{- fail "auth.rbac asks for authentication: set auth.rbac.create too" }}
  {{- end }}
{{- else if ne (len $passwords) 1 }}
  {{- fail "auth.rbac.create needs either rootPassword or existingSecret" }}
{{- end }}
{{- if and (or $auth.rbac.create $auth.client.enableAuthentication) (not $auth.peer.secureTransport) }}
  {{- fail "authenticating clients needs auth.peer.secureTransport: a new member proves itself by its certificate" }}
{{- end }}

{{- /* What protects in Bitnami's chart must not be dropped in silence. A release of this chart never had it. */}}
{{- $installed := include "binnacle.installed" . | default "{}" | fromJson }}
{{- if not $installed }}
  {{- $takeover := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
  {{- if and $takeover $auth.client.secureTransport $auth.client.caFilename (not $auth.client.enableAuthentication) }}
    {{- fail (print "auth.client.caFilename alone demands no certificate of clients, unlike in Bitnami's chart: "
          "set auth.client.enableAuthentication to true, or remove caFilename") }}
  {{- end }}
{{- end }}

{{- if and (not .Values.persistence.enabled) (eq (int .Values.replicaCount) 2) (ne (int $installed.replicas) 2) }}
  {{- fail "without persistence, two members never regain their quorum once a pod is lost: set replicaCount to 3" }}
{{- end }}
{{- range $path, $resources := dict "resources" .Values.resources "backup.resources" $backup.resources }}
  {{- range $kind, $limit := ($resources).limits }}
    {{- $request := get ($resources.requests | default dict) $kind | default 0 }}
    {{- if and $limit (gt (subf (include "binnacle.number" $request) (include "binnacle.number" $limit)) 0.0) }}
      {{- fail (printf "the request of %v exceeds the limit of %v: raise %s.limits.%s" $request $limit $path $kind) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- if and $backup.store $backup.existingClaim }}
  {{- fail "set either backup.store or backup.existingClaim" }}
{{- end }}
{{- with .Values.restore }}
  {{- if or (not .id) (gt (len (omit . "id" "extraArgs" "store" "existingClaim")) 1) }}
    {{- fail "restore needs an id, and at most one of toTime, toRevision, latest, fromSnapshot and fromMember" }}
  {{- else if and .store .existingClaim }}
    {{- fail "set either restore.store or restore.existingClaim" }}
  {{- else if and .fromSnapshot (not .existingClaim) }}
    {{- fail "restore.fromSnapshot needs restore.existingClaim, the volume that holds the file" }}
  {{- else if and (or .toTime .toRevision .latest)
        (not (or .store .existingClaim $backup.store $backup.existingClaim)) }}
    {{- fail "a restore from a backup needs backup.store, restore.store or the existingClaim of either" }}
  {{- else if and (hasKey . "fromMember") .extraArgs }}
    {{- fail "restore.fromMember takes no extraArgs" }}
  {{- else if and $.Values.replicaCount (ge (int .fromMember) (int $.Values.replicaCount)) }}
    {{- fail "restore.fromMember must be below replicaCount. If that restore is over, keep only its id" }}
  {{- end }}
{{- end }}

{{- if and .Values.metrics.prometheusRule.enabled (not .Values.metrics.podMonitor.enabled) }}
  {{- fail "metrics.prometheusRule needs metrics.podMonitor.enabled" }}
{{- end }}
{{- range $key, $_ := include "binnacle.members" . | fromYaml }}
  {{- if hasKey $.Values.podLabels $key }}
    {{- fail (print "remove " $key " from podLabels: the chart selects its pods by it") }}
  {{- end }}
{{- end }}
{{- $settings := include "binnacle.settings" . | fromYaml }}
{{- range .Values.extraEnvVars }}
  {{- if or (hasKey $settings .name) (regexMatch "^ETCD_(NAME|CONFIG_FILE|INITIAL_CLUSTER.*)$" .name) }}
    {{- fail (print "remove " .name " from extraEnvVars: the chart derives it from its other values") }}
  {{- end }}
{{- end }}
