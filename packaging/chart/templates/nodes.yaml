{{- if not (has (int .Values.nodes) (list 1 3 5)) }}{{ fail "nodes: use 1, 3 or 5" }}{{ end }}
{{- $name := .Release.Name }}
{{- $labels := dict "app.kubernetes.io/name" "recto" "app.kubernetes.io/instance" $name "app.kubernetes.io/component" "node" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  recto.toml: |
    data = "/data"
    listen = ":8420"
    {{- .Values.config | nindent 4 }}
---
# For people and programs: only nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  selector: {{ toJson $labels }}
  ports: [{name: https, port: 8420}]
---
# For nodes and workers: each node by its name, also before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{ toJson $labels }}
  ports: [{name: members, port: 8421}, {name: log, port: 8422}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {{ toJson $labels }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  replicas: {{ .Values.nodes }}
  serviceName: {{ $name }}-nodes
  podManagementPolicy: Parallel # after a power cut no node is ready without others
  minReadySeconds: 60           # an upgraded node first catches up
  selector: {matchLabels: {{ toJson $labels }}}
  template:
    metadata:
      labels: {{ toJson $labels }}
      annotations: {config: {{ sha256sum .Values.config | quote }}}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 65532, runAsGroup: 65532, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}
      affinity: # two nodes on one machine would fail together
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {{ toJson $labels }}}}
      containers:
        - name: recto
          image: {{ .Values.image }}
          args: # the first node founds the cluster unless one exists; every other start with an empty volume needs a token
            - up
            - --config=/etc/recto/recto.toml
            - --name=$(POD)
            - --peer-listen=:8421
            - --peer-advertise=$(POD).{{ $name }}-nodes:8421
            # All five possible nodes, so that changing their number restarts no pod.
            - --join={{ range $i := until 5 }}{{ if $i }},{{ end }}{{ $name }}-{{ $i }}.{{ $name }}-nodes:8421{{ end }}
            - --token=/run/tokens/$(POD)
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          ports: [{name: https, containerPort: 8420}, {name: members, containerPort: 8421}, {name: log, containerPort: 8422}]
          startupProbe: {httpGet: {path: /healthz, port: https, scheme: HTTPS}, periodSeconds: 5, failureThreshold: 360}
          livenessProbe: {httpGet: {path: /healthz, port: https, scheme: HTTPS}, periodSeconds: 20, timeoutSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: https, scheme: HTTPS}, periodSeconds: 5, timeoutSeconds: 5}
          resources: {{ toJson .Values.resources.nodes }}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/recto}
            - {name: tokens, mountPath: /run/tokens}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        - {name: tokens, secret: {secretName: {{ $name }}-tokens, optional: true}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.disk.size }}}}
        {{- with .Values.disk.class }}
        storageClassName: {{ . }}
        {{- end }}
