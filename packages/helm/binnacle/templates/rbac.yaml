{{- $name := include "binnacle.fullname" . | quote }}
{{- $account := include "binnacle.serviceAccount" . }}
{{- if .Values.serviceAccount.create }}
---
apiVersion: v1
kind: ServiceAccount
{{- $own := dict "name" $account "annotations" .Values.serviceAccount.annotations }}
metadata: {{ merge $own (include "binnacle.metadata" (list . "") | fromYaml).metadata | toJson }}
automountServiceAccountToken: false
{{- end }}
{{- if .Values.rbac.create }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "binnacle.metadata" (list . "") }}
rules: [{apiGroups: [apps], resources: [statefulsets], resourceNames: [{{ $name }}], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "binnacle.metadata" (list . "") }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects: [{kind: ServiceAccount, name: {{ quote $account }}, namespace: {{ quote .Release.Namespace }}}]
{{- end }}
