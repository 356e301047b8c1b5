{{- $auth := .Values.auth }}
{{- $members := include "binnacle.members" . | fromYaml }}
{{- $settings := include "binnacle.settings" . | fromYaml }}
{{- $tools := include "binnacle.toolSettings" . | fromYaml }}
{{- range .Values.extraEnvVars }}{{ $tools = omit $tools .name }}{{ end }}
{{- $restore := .Values.restore | default dict }}
{{- $source := or (and (or $restore.store $restore.existingClaim) $restore) .Values.backup }}
{{- $fromBackup := or $restore.toTime $restore.toRevision $restore.latest $restore.fromSnapshot }}
{{- /* With a restore's id no pod founds anyway. A backup's claim may fit only one node, so the members cannot look. */}}
{{- $checksStore := and .Values.backup.store (not .Values.backup.existingClaim) (not $restore.id) }}
{{- $marker := "/tmp/forbid-founding" }}
{{- if $checksStore }}
  {{- $_ := set $settings "BINNACLE_FORBID_FOUNDING_FILE" $marker }}
  {{- /* A member must start even if the store's Secrets are gone. */}}
  {{- $source = dict "store" .Values.backup.store "optional" true }}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "binnacle.metadata" (list . "") }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "binnacle.fullname" . }}-headless
  podManagementPolicy: Parallel
  {{- $installed := include "binnacle.installed" . }}
  {{- if and (include "binnacle.fragile" .) (contains `"partition":0` $installed) }}
  {{- /* OnDelete allows no partition, and a server-side apply cannot remove one that the API server has filled in. */}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: {{ .Values.replicaCount }}}}
  {{- else if include "binnacle.fragile" . }}
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else if not .Values.persistence.enabled }}
  updateStrategy: {type: RollingUpdate} # if it is named, no partition is filled in
  {{- end }}
  selector:
    matchLabels: {{ toJson $members }}
  template:
    metadata:
      labels: {{ merge (dict) $members .Values.podLabels | toJson }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "binnacle.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.topologySpreadConstraints }}
      topologySpreadConstraints: {{ toJson . }}
      {{- end }}
      {{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $members) }}
      {{- if .Values.affinity }}
      affinity: {{ toJson .Values.affinity }}
      {{- else if .Values.podAntiAffinityPreset }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.podAntiAffinityPreset "hard" }}
          requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $apart }}]
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ toJson $apart }}}]
          {{- end }}
      {{- end }}
      {{- with and (or $fromBackup (hasKey $restore "fromMember")) $restore }}
      {{- $once := list "--name=$(ETCD_NAME)" (print "--data-dir=" $settings.ETCD_DATA_DIR) (print "--once=" .id)
            (print "--only-on=" $settings.BINNACLE_STATEFULSET "-" (int .fromMember)) }}
      initContainers:
        - name: restore
          env: [{name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          {{- if $fromBackup }}
          {{- $moment := "--latest" }}
          {{- with .toTime }}{{ $moment = print "--to-time=" . }}{{ end }}
          {{- with .toRevision }}{{ $moment = print "--to-revision=" (int64 .) }}{{ end }}
          {{- with .fromSnapshot }}{{ $moment = print "--snapshot-file=/backups/" . }}{{ end }}
          {{- $peer := print "--initial-advertise-peer-urls=" $settings.ETCD_INITIAL_ADVERTISE_PEER_URLS }}
          {{- $log := print "--wal-dir=" $settings.ETCD_DATA_DIR "/member/wal" }}
          {{- /* Only a release that is backed up where it restores from takes that store over. */}}
          {{- $own := and (eq ($source.store | default "") $.Values.backup.store)
                (eq ($source.existingClaim | default "") $.Values.backup.existingClaim) }}
          {{- if not $own }}{{ $once = append $once "--accept=false" }}{{ end }}
          {{- $args := concat (list "restore" "--mark-compacted" $moment $peer $log) $once (.extraArgs | default list) }}
          {{- include "binnacle.etcdbrctl" (list $ $source $args) | nindent 10 }}
          {{- else }}
          {{- include "binnacle.container" (list $ $.Values) | nindent 10 }}
          command: [binnacle, recover]
          args: {{ append $once (print "--peer-urls=" $settings.ETCD_INITIAL_ADVERTISE_PEER_URLS) | toJson }}
          volumeMounts:
            - {name: scratch, mountPath: /tmp}
          {{- end }}
            - {name: data, mountPath: /var/lib/etcd}
      {{- end }}
      {{- if $checksStore }}
      initContainers:
        - name: check-founding
          env: [{name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          {{- $args := list "check-founding" "--name=$(ETCD_NAME)" (print "--statefulset=" $settings.BINNACLE_STATEFULSET)
                (print "--data-dir=" $settings.ETCD_DATA_DIR) (print "--marker=" $marker) }}
          {{- include "binnacle.etcdbrctl" (list . $source $args) | nindent 10 }}
            - {name: data, mountPath: /var/lib/etcd, readOnly: true}
      {{- end }}
      containers:
        - name: etcd
          {{- include "binnacle.container" (list . .Values) | nindent 10 }}
          env:
            - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            {{- range $name, $value := merge $tools $settings }}
            - {name: {{ $name }}, value: {{ quote $value }}}
            {{- end }}
            {{- range .Values.extraEnvVars }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - {name: client, containerPort: 2379}
            - {name: peer, containerPort: 2380}
            - {name: metrics, containerPort: 2381}
          {{- range $kind, $path := dict "startupProbe" "/livez" "livenessProbe" "/livez" "readinessProbe" "/readyz" }}
          {{- $probe := get $.Values $kind }}
          {{- if $probe.enabled }}
          {{ $kind }}: {{ set (omit $probe "enabled") "httpGet" (dict "path" $path "port" "metrics") | toJson }}
          {{- end }}
          {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/etcd}
            - {name: scratch, mountPath: /tmp}
            {{- range list (and $auth.client.secureTransport "client") (and $auth.peer.secureTransport "peer")
                  (and $auth.rbac.create "password") | compact }}
            - {name: {{ . }}, mountPath: /etc/binnacle/{{ . }}}
            {{- end }}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: scratch, emptyDir: {}}
        {{- if $auth.client.secureTransport }}
        {{- $authority := and $auth.client.enableAuthentication "ca.crt" }}
        {{- include "binnacle.certificateVolume" (list . "client" "tls.crt" "tls.key" $authority) | nindent 8 }}
        {{- end }}
        {{- if $auth.peer.secureTransport }}
        {{- include "binnacle.certificateVolume" (list . "peer" "tls.crt" "tls.key" "ca.crt") | nindent 8 }}
        {{- end }}
        {{- if $auth.rbac.create }}
        {{- include "binnacle.passwordVolume" . | nindent 8 }}
        {{- end }}
        {{- if or $fromBackup $checksStore }}
        {{- include "binnacle.storeVolumes" (list . $source) | indent 8 }}
        {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  {{- if not .Values.persistence.enabled }}
        - {name: data, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
    - apiVersion: v1 # the API server adds these two, and Argo CD would see a difference
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [{{ .Values.persistence.accessMode }}]
        resources: {requests: {storage: {{ quote .Values.persistence.size }}}}
        {{- with or .Values.global.storageClass .Values.persistence.storageClass .Values.global.defaultStorageClass }}
        storageClassName: {{ trimPrefix "-" . | quote }}
        {{- end }}
  {{- end }}
