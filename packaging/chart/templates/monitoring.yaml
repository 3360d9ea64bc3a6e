{{- if (.Values.monitoring).enabled }}
{{- $name := .Release.Name }}
{{- $selector := include "recto.selector" (list . "node") | fromJson }}
{{- $labels := merge dict (.Values.monitoring.labels | default dict) $selector }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  selector: {matchLabels: {{ toJson $selector }}}
  endpoints:
    - port: https
      scheme: https
      interval: 10s
      authorization: {credentials: {name: {{ .Values.monitoring.secret | default "recto-prometheus" | quote }}, key: key}}
      {{- if .Values.monitoring.tlsConfig }}
      tlsConfig: {{ toJson .Values.monitoring.tlsConfig }}
      {{- else }}
      tlsConfig:
        serverName: {{ $name }}.{{ .Release.Namespace }}.svc
        ca: {secret: {name: {{ include "recto.tlsSecret" . }}, key: ca.crt}}
      {{- end }}
{{- with .Values.monitoring.rules }}
{{- /* The operator names the job after the Service. */}}
{{- $rules := replace "job=\"recto\"" (printf "job=%q" $name) . | fromYaml }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  groups: {{ required "monitoring.rules holds no rule groups: use --set-file monitoring.rules=alerts.yml" $rules.groups | toJson }}
{{- end }}
{{- end }}
