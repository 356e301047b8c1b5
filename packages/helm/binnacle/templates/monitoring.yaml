{{- /* The rules count members by job, so each release has jobs of its own. */ -}}
{{- $job := print .Release.Namespace "/" (include "binnacle.fullname" .) "/" }}
{{- if .Values.metrics.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
{{ include "binnacle.metadata" (list . "") }}
    {{- with .Values.metrics.podMonitor.additionalLabels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "binnacle.release" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        - {sourceLabels: [__meta_kubernetes_pod_container_name], targetLabel: job, replacement: "{{ $job }}$1"}
        - {sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
{{- if .Values.metrics.prometheusRule.enabled }}
{{- range list "etcd" (and (or .Values.backup.store .Values.backup.existingClaim) "etcdbrctl") | compact }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "binnacle.metadata" (list $ (print "-" .)) }}
    {{- with $.Values.metrics.prometheusRule.additionalLabels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- $.Files.Get (print "rules/" . ".rules.yaml") | replace `job="` (print `job="` $job) | replace `job=~"` (print `job=~"` $job) | nindent 2 }}
{{- end }}
{{- end }}
