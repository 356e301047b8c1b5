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
{{- if dig "enabled" true .Values.networkPolicy }}
{{- $name := include "binnacle.fullname" . }}
{{- $installed := (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace $name).spec | default dict }}
{{- /* Policies add up, so a new rule could lift an operator's denial. Unasked, an upgrade adds no policy, and egress
       stays as it is. Argo CD and "helm template" cannot tell an upgrade from a new release: they get nothing for a
       list, where a cluster answers even with an empty one. */}}
{{- if or .Values.networkPolicy.enabled $installed
      (and (not (include "binnacle.installed" .)) (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace "")) }}
{{- $asked := kindIs "bool" .Values.networkPolicy.allowExternalEgress }}
{{- $egress := or $asked (has "Egress" ($installed.policyTypes | default list)) }}
{{- $open := ternary .Values.networkPolicy.allowExternalEgress (has (dict) ($installed.egress | default list)) $asked }}
{{- if and .Values.networkPolicy.extraEgress (not $egress) }}
  {{- fail "networkPolicy.extraEgress needs networkPolicy.allowExternalEgress: set it to false or true" }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "binnacle.metadata" (list . "") }}
spec:
  podSelector: {matchLabels: {{ $release }}}
  policyTypes: [Ingress{{ if $egress }}, Egress{{ end }}]
  {{- if $egress }}
  egress:
    {{- if $open }}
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
  {{- end }}
  ingress:
    - ports: [{port: 2381}]
    - ports: [{port: 2380}]
      from: [{podSelector: {matchLabels: {{ $members }}}}]
    - ports: [{port: 2379}]
      {{- if not .Values.networkPolicy.allowExternal }}
      from:
        - podSelector: {matchLabels: {{ $release }}}
        - podSelector: {matchLabels: { {{- $name }}-client: "true"}}
      {{- end }}
    {{- range .Values.networkPolicy.extraIngress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
