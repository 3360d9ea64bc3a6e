{{- $secret := include "recto.tlsSecret" . }}
{{- if and $secret (not .Values.tlsSecret) }}
{{- $service := printf "%s.%s.svc" .Release.Name .Release.Namespace }}
{{- if or (regexMatch "(?m)^[ \t]*tls_cert[ \t]*=" (.Values.config | default "")) (contains "RECTO_TLS_CERT" (toJson .Values.env)) }}
{{- fail (printf "Prometheus or KEDA cannot verify the certificate that tls_cert names. Set tlsSecret instead, to a Secret with tls.crt, tls.key and ca.crt for %s" $service) }}
{{- end }}
{{- $data := dig "data" (dict) (lookup "v1" "Secret" .Release.Namespace $secret) }}
{{- if not $data }}
{{- $authority := genCA (printf "%s authority" $service) 3650 }}
{{- $certificate := genSignedCert $service (list "127.0.0.1") (list $service .Release.Name "localhost") 3650 $authority }}
{{- $data = dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
# One certificate for all nodes, which Prometheus and KEDA verify. The authority's key is discarded.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $secret }}
  labels: {{ include "recto.selector" (list . "node") }}
type: kubernetes.io/tls
data: {{ toJson $data }}
{{- end }}
