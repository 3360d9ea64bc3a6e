{{- /* Refuses settings that cannot work, and dangerous changes to an existing installation, which helm template cannot look up. */}}
{{- $name := .Release.Name }}
{{- $namespace := .Release.Namespace }}
{{- $nodes := include "recto.maxNodes" . | int }}
{{- $setting := ternary "autoscaling.maxNodes" "nodes" (gt $nodes (int .Values.nodes)) }}

{{- if and (.Values.autoscaling).enabled (lt (int .Values.nodes) 3) }}
{{- fail "autoscaling.enabled needs nodes=3: one node would grow to two, which refuse uploads while either is down. Set nodes=3, or scale workers instead" }}
{{- end }}

{{- /* Only the lines before the first table count: [cluster] and [blob.s3] have keys of the same names. */}}
{{- $topLevel := first (regexSplit "(?m)^[ \t]*\\[" (.Values.config | default "") 2) | default "" }}
{{- with regexFind "(?m)^[ \t]*((data|listen)[ \t]*=|plain_http[ \t]*=[ \t]*true)" $topLevel }}
{{- fail (printf "config sets %s, with which no pod would become ready: the chart sets data and listen, and its probes use HTTPS. Remove that line" (regexFind "[a-z_]+" .)) }}
{{- end }}

{{- /* A node that is left out must have been removed: its pod is no longer ready, and its claim is being deleted. */}}
{{- range $i := untilStep $nodes 5 1 }}
{{- $pod := printf "%s-%d" $name $i }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" $namespace (printf "data-%s" $pod) }}
{{- $inUse := and $claim (not $claim.metadata.deletionTimestamp) }}
{{- range dig "status" "conditions" list (lookup "v1" "Pod" $namespace $pod) }}
{{- if and (eq .type "Ready") (eq .status "True") }}{{ $inUse = true }}{{ end }}
{{- end }}
{{- if $inUse }}
{{- fail (printf "%s=%d would stop %s, which may still be part of the cluster, and uploads would be refused. If you did not mean to shrink, pass your values again or add --reset-then-reuse-values. To shrink, first run `kubectl exec %s-0 -- recto nodes rm --wait POD` and then `kubectl delete pvc --wait=false data-POD` for each pod from %s-%d up" $setting $nodes $pod $name $name $nodes) }}
{{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" $namespace $name }}
{{- $disk := (first .spec.volumeClaimTemplates).spec }}
{{- $size := $disk.resources.requests.storage }}
{{- $class := $disk.storageClassName | default "" }}
{{- $old := include "recto.bytes" $size | int64 }}
{{- $new := include "recto.bytes" $.Values.disk.size | int64 }}
{{- if ne $class ($.Values.disk.class | default "") }}
{{- fail (printf "disk.class cannot change from %q to %q, because Kubernetes does not move volumes. Set the old class again, or restore a backup into a new release" $class ($.Values.disk.class | default "")) }}
{{- else if lt $new $old }}
{{- fail (printf "disk.size cannot shrink from %v to %v. Set disk.size=%v, or restore a backup into a new release" $size $.Values.disk.size $size) }}
{{- else if gt $new $old }}
{{- fail (printf "disk.size cannot change from %v to %v while the StatefulSet exists. To grow the disks, raise spec.resources.requests.storage of each claim data-%s-N, run `kubectl delete statefulset %s --cascade=orphan`, which leaves the pods running, and repeat this upgrade" $size $.Values.disk.size $name $name) }}
{{- end }}
{{- /* The new pods would wait for the old ones to accept the join secret, and the rollout would wait for the new pods. */}}
{{- if and (gt $nodes (int .spec.replicas)) .spec.replicas (not (has "--token=/run/join/secret" (first .spec.template.spec.containers).args)) }}
{{- fail (printf "the running nodes have no join secret yet, so new nodes could not join. Upgrade with nodes=%d first, wait for `kubectl rollout status statefulset/%s`, and then raise nodes" (int .spec.replicas) $name) }}
{{- end }}
{{- end }}
