{{- $name := include "binnacle.fullname" . | quote -}}
apiVersion: v1
kind: ServiceAccount
{{ include "binnacle.metadata" (list . "") }}
  annotations: {{ toJson .Values.serviceAccount.annotations }}
automountServiceAccountToken: false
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
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}]
