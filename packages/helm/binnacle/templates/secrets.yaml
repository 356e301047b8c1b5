{{- $name := include "binnacle.fullname" . }}
{{- with .Values.auth.rbac.rootPassword }}
---
apiVersion: v1
kind: Secret
{{ include "binnacle.metadata" (list $ "") }}
data:
  {{ quote $.Values.auth.rbac.existingSecretPasswordKey }}: {{ b64enc . | quote }}
{{- end }}
{{- range $side, $tls := pick .Values.auth "client" "peer" }}
{{- with $tls.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "binnacle.metadata" (list $ (print "-" $side)) }}
spec:
  secretName: {{ $name }}-{{ $side }}
  issuerRef: {{ toJson . }}
  subject: {organizations: [{{ quote $name }}]} # a common name would be a user
  privateKey: {algorithm: ECDSA}
  usages: [digital signature, server auth, client auth]
  dnsNames:
    - "*.{{ include "binnacle.domain" $ }}"
    {{- if eq $side "client" }}
    - localhost
    - {{ quote $name }}
    {{- range list "" ".svc" (print ".svc." $.Values.clusterDomain) }}
    - {{ $name }}.{{ $.Release.Namespace }}{{ . }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
