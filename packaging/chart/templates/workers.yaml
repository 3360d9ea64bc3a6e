{{- if int .Values.workers.most }}
{{- $name := .Release.Name }}
{{- $labels := include "recto.selector" (list . "worker") | fromJson }}
{{- $keda := eq (.Values.workers.autoscaler | default "keda") "keda" }}
# The autoscaler sets the replicas. Each has its own Deployment, because scaling by CPU cannot start from KEDA's 0.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}{{ if not $keda }}-cpu{{ end }}-workers
spec:
  selector: {matchLabels: {{ toJson $labels }}}
  template:
    metadata:
      labels: {{ merge dict $labels (.Values.workers.podLabels | default dict) | toJson }}
      {{- with .Values.workers.podAnnotations }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 75 # a worker finishes for up to a minute, and gives back the rest
      {{- include "recto.podSpec" (list . .Values.workers) | nindent 6 }}
      containers:
        - name: recto
          image: {{ include "recto.image" . }}
          args:
            - nodes
            - worker
            - --join={{ include "recto.addresses" . }}
            - --cache=/data
            - --log-format=json
          env:
            - {name: RECTO_TOKEN, valueFrom: {secretKeyRef: {name: {{ .Values.workers.secret }}, key: token}}}
            {{- range .Values.workers.env }}
            - {{ toJson . }}
            {{- end }}
          {{- with .Values.workers.envFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          resources: {{ toJson .Values.resources.workers }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            {{- range .Values.workers.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: data, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        {{- range .Values.workers.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
{{- if $keda }}
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: {{ $name }}-workers
spec:
  secretTargetRef:
    - {parameter: token, name: {{ .Values.workers.secret }}, key: key}
    - {parameter: ca, name: {{ include "recto.tlsSecret" . }}, key: ca.crt}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ $name }}-workers
spec:
  scaleTargetRef: {name: {{ $name }}-workers}
  minReplicaCount: 0
  maxReplicaCount: {{ .Values.workers.most }}
  triggers:
    - type: metrics-api
      authenticationRef: {name: {{ $name }}-workers}
      metadata:
        url: https://{{ $name }}.{{ .Release.Namespace }}.svc:8420/api/v1/queue
        valueLocation: waiting
        targetValue: {{ .Values.workers.waiting | quote }}
        authMode: bearer
{{- end }}
{{- end }}
