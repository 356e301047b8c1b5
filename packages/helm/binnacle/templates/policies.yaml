{{- $members := include "binnacle.members" . | fromYaml | toJson }}
{{- if .Values.pdb.create }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "binnacle.metadata" (list . "") }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ $members }}}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "binnacle.metadata" (list . "") }}
spec:
  podSelector: {matchLabels: {{ $members }}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 2381}]
    - ports: [{port: 2380}]
      from: [{podSelector: {matchLabels: {{ $members }}}}]
    - ports: [{port: 2379}]
      {{- if not .Values.networkPolicy.allowExternal }}
      from:
        - podSelector: {matchLabels: {{ include "binnacle.release" . | fromYaml | toJson }}}
        - podSelector: {matchLabels: { {{- include "binnacle.fullname" . }}-client: "true"}}
      {{- end }}
{{- end }}
