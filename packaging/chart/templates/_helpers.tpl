{{/* With --reuse-values, a release has none of the values that were added since its chart. Templates must allow for that. */}}

{{/* recto.selector returns the immutable labels of a component as JSON. Arguments: the root context, the component. */}}
{{- define "recto.selector" -}}
{{ dict "app.kubernetes.io/name" "recto" "app.kubernetes.io/instance" (first .).Release.Name "app.kubernetes.io/component" (last .) | toJson }}
{{- end }}

{{- define "recto.image" -}}
{{ .Values.image | default (printf "recto:%s" .Chart.AppVersion) | quote }}
{{- end }}

{{/* recto.addresses returns the comma-separated cluster addresses of all nodes. */}}
{{- define "recto.addresses" -}}
{{ range $i := until (int .Values.nodes) }}{{ if $i }},{{ end }}{{ $.Release.Name }}-{{ $i }}.{{ $.Release.Name }}-nodes:8421{{ end }}
{{- end }}

{{/* recto.maxNodes returns the highest number of nodes that the values allow. */}}
{{- define "recto.maxNodes" -}}
{{ if (.Values.autoscaling).enabled }}{{ max .Values.nodes (.Values.autoscaling.maxNodes | default 5) }}{{ else }}{{ int .Values.nodes }}{{ end }}
{{- end }}

{{/*
recto.replicas returns the StatefulSet's replicas, or nothing to leave them to the autoscaler. An existing installation
repeats its current number, because Kubernetes resets an omitted field to 1. Without a StatefulSet, the claims count.
*/}}
{{- define "recto.replicas" -}}
{{- $current := lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name }}
{{- if not (.Values.autoscaling).enabled }}
{{- int .Values.nodes }}
{{- else if $current }}
{{- int $current.spec.replicas }}
{{- else }}
{{- $claimed := "" }}
{{- range $i := until (include "recto.maxNodes" . | int) }}
{{- if lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $.Release.Name $i) }}{{ $claimed = add1 $i }}{{ end }}
{{- end }}
{{- $claimed }}
{{- end }}
{{- end }}

{{/* recto.podSpec returns the fields that all pods share. Arguments: the root context, the component's values. */}}
{{- define "recto.podSpec" -}}
automountServiceAccountToken: false
enableServiceLinks: false # Kubernetes would set variables such as RECTO_PORT, which look like settings
securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
{{- with (first .).Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- range $field, $value := pick (last .) "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
{{- if $value }}
{{ $field }}: {{ toJson $value }}
{{- end }}
{{- end }}
{{- end }}

{{/* recto.stations returns the enabled protocols for scanners and their container ports as JSON. */}}
{{- define "recto.stations" -}}
{{- $enabled := dict }}
{{- range $protocol, $port := dict "smtp" 2525 "sftp" 2222 "ftps" 2121 }}
{{- if get $.Values.service $protocol }}{{ $_ := set $enabled $protocol $port }}{{ end }}
{{- end }}
{{- toJson $enabled }}
{{- end }}

{{/* recto.passivePorts returns the data ports of FTPS, separated by spaces. */}}
{{- define "recto.passivePorts" -}}
{{- if .Values.service.ftps }}
{{- $range := regexFindAll "[0-9]+" (regexFind "(?m)^[^#\n]*passive_ports *= *[\"'][0-9]+-[0-9]+" (.Values.config | default "") | splitList "=" | last) 2 }}
{{- $ports := ternary (untilStep (int (first $range)) (int (add1 (last $range))) 1) list (eq (len $range) 2) }}
{{- if or (not $ports) (gt (len $ports) 100) }}
{{- fail "service.ftps needs between 1 and 100 data ports: set passive_ports = \"2122-2131\" and host under [station] in config" }}
{{- end }}
{{- join " " $ports }}
{{- end }}
{{- end }}

{{/* recto.bytes converts a quantity such as 100Gi to a number, because Kubernetes rewrites 1024Mi as 1Gi. */}}
{{- define "recto.bytes" -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 }}
{{- mulf (regexFind "^[0-9.]+" (toString .)) (get $units (regexFind "[A-Za-z]*$" (toString .))) | int64 }}
{{- end }}

{{/* recto.tlsSecret returns the name of the Secret with the nodes' HTTPS certificate and its authority. It is empty if none is set, and neither Prometheus nor KEDA needs one. */}}
{{- define "recto.tlsSecret" -}}
{{- $forPrometheus := and (.Values.monitoring).enabled (not (.Values.monitoring).tlsConfig) }}
{{- $forKEDA := and (gt (int .Values.workers.most) 0) (eq (.Values.workers.autoscaler | default "keda") "keda") }}
{{- if .Values.tlsSecret }}
{{- .Values.tlsSecret }}
{{- else if or $forPrometheus $forKEDA }}
{{- printf "%s-https" .Release.Name }}
{{- end }}
{{- end }}
