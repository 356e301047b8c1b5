{{- $members := include "binnacle.members" . | fromYaml | toJson }}
{{- $release := include "binnacle.release" . | fromYaml | toJson }}
{{- if .Values.pdb.create }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "binnacle.metadata" (list . "") }}
spec:
  maxUnavailable: {{ eq (int .Values.replicaCount) 2 | ternary 0 1 }} # two members need both votes
  selector: {matchLabels: {{ $members }}}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "binnacle.metadata" (list . "") }}
spec:
  podSelector: {matchLabels: {{ $release }}}
  policyTypes: [Ingress, Egress]
  egress:
    {{- if dig "allowExternalEgress" true .Values.networkPolicy }}
    - {}
    {{- else }}
    - ports: [{port: 53, protocol: UDP}, {port: 53}]
    - ports: [{port: 2379}, {port: 2380}]
      to: [{podSelector: {matchLabels: {{ $members }}}}]
    {{- range required "networkPolicy.extraEgress must let the pods reach the API server, and any backup store"
          (.Values.networkPolicy.extraEgress | default "") }}
    - {{ toJson . }}
    {{- end }}
    {{- end }}
  ingress:
    - ports: [{port: 2381}]
    - ports: [{port: 2380}]
      from: [{podSelector: {matchLabels: {{ $members }}}}]
    - ports: [{port: 2379}]
      {{- if not .Values.networkPolicy.allowExternal }}
      from:
        - podSelector: {matchLabels: {{ $release }}}
        - podSelector: {matchLabels: { {{- include "binnacle.fullname" . }}-client: "true"}}
      {{- end }}
    {{- range .Values.networkPolicy.extraIngress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
