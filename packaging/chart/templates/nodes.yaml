{{- $name := .Release.Name }}
{{- $labels := include "recto.selector" (list . "node") | fromJson }}
{{- $stations := include "recto.stations" . | fromJson }}
{{- $config := .Values.config | default "" }}
{{- $secret := .Values.existingSecret | default (printf "%s-join" $name) }}
{{- $tls := include "recto.tlsSecret" . }}
{{- $minReady := .Values.minReadySeconds | default 60 | int }}
{{- /* Two nodes on one machine would fail together. */}}
{{- $spread := dict "requiredDuringSchedulingIgnoredDuringExecution" (list (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $labels))) }}
{{- $affinity := deepCopy (.Values.affinity | default dict) }}
{{- if not (hasKey $affinity "podAntiAffinity") }}{{ $_ := set $affinity "podAntiAffinity" $spread }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
data:
  # Here and not in the pod template, so that changing the number of nodes restarts no pod.
  join: {{ include "recto.addresses" . | quote }}
  recto.toml: |
    data = "/data"
    listen = ":8420"
    {{- $config | nindent 4 }}
{{- if not .Values.existingSecret }}
---
# Nodes read this secret each time they use it, so a new value restarts nothing and locks no node out.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $secret }}
  labels: {{ toJson $labels }}
data:
  secret: {{ dig "data" "secret" (printf "rcs1.%s" (randAlphaNum 43) | b64enc) (lookup "v1" "Secret" .Release.Namespace $secret) }}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ toJson $labels }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ toJson $labels }}
spec:
  {{- with include "recto.replicas" . }}
  replicas: {{ . }}
  {{- end }}
  serviceName: {{ $name }}-nodes
  podManagementPolicy: Parallel # after a power cut no node is ready without others
  minReadySeconds: {{ $minReady }}
  selector: {matchLabels: {{ toJson $labels }}}
  template:
    metadata:
      labels: {{ merge dict $labels (.Values.podLabels | default dict) | toJson }}
      annotations: {{ merge (dict "config" (sha256sum $config)) (.Values.podAnnotations | default dict) | toJson }}
    spec:
      terminationGracePeriodSeconds: 60
      {{- include "recto.podSpec" (list . (set (pick .Values "priorityClassName" "nodeSelector" "tolerations") "affinity" $affinity)) | nindent 6 }}
      containers:
        - name: recto
          image: {{ include "recto.image" . }}
          args:
            - up
            - --config=/etc/recto/recto.toml
            - --name=$(POD)
            - --peer-listen=:8421
            - --peer-advertise=$(POD).{{ $name }}-nodes:8421
            - --join=$(JOIN)
            - --token=/run/join/secret
            {{- range $protocol, $port := $stations }}
            - --{{ $protocol }}=0.0.0.0:{{ $port }}
            {{- end }}
          env:
            - {name: RECTO_CONFIG, value: /etc/recto/recto.toml} # for commands that run with kubectl exec
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: JOIN, valueFrom: {configMapKeyRef: {name: {{ $name }}, key: join}}}
            {{- with .Values.trustedProxies }}
            - {name: RECTO_TRUSTED_PROXIES, value: {{ join "," . | quote }}}
            {{- end }}
            {{- if $tls }}
            - {name: RECTO_TLS_CERT, value: /run/https/tls.crt}
            - {name: RECTO_TLS_KEY, value: /run/https/tls.key}
            {{- end }}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          {{- with .Values.envFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          ports:
            - {name: https, containerPort: 8420}
            - {name: members, containerPort: 8421}
            - {name: log, containerPort: 8422}
            {{- range $protocol, $port := $stations }}
            - {name: {{ $protocol }}, containerPort: {{ $port }}}
            {{- end }}
          startupProbe: {httpGet: {path: /healthz, port: https, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 360}
          livenessProbe: {httpGet: {path: /healthz, port: https, scheme: HTTPS}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe:
            httpGet: {path: /readyz, port: https, scheme: HTTPS}
            periodSeconds: 5
            timeoutSeconds: 5
            {{- if and (gt (int .Values.nodes) 1) (semverCompare "<1.34.0-0" .Capabilities.KubeVersion.Version) }}
            # These versions ignore minReadySeconds in the rollout of parallel pods, so the probe waits instead.
            successThreshold: {{ div (add $minReady 4) 5 | add1 }}
            {{- end }}
          resources: {{ toJson .Values.resources.nodes }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/recto}
            - {name: join, mountPath: /run/join, readOnly: true}
            {{- if $tls }}
            - {name: https, mountPath: /run/https, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: join, secret: {secretName: {{ $secret }}, items: [{key: secret, path: secret}]}}
        {{- if $tls }}
        - {name: https, secret: {secretName: {{ $tls }}}}
        {{- end }}
        - {name: tmp, emptyDir: {}}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
  volumeClaimTemplates: # immutable, like the selector
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.disk.size }}}}
        {{- with .Values.disk.class }}
        storageClassName: {{ . }}
        {{- end }}
