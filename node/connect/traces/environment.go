package traces

import (
	"cmp"
	"encoding/binary"
	"math"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// environment looks up the standard OTEL_* variables, like os.Getenv.
type environment func(name string) string

// privateNetworks are the addresses that an endpoint from the environment may have, besides public ones. Whoever sets
// a process's environment needs no protection against SSRF.
var privateNetworks = []string{"127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "::1", "fc00::/7"}

// exporterOption returns the variable OTEL_EXPORTER_OTLP_TRACES_name, or else the one for all signals.
func (env environment) exporterOption(name string) string {
	return cmp.Or(env("OTEL_EXPORTER_OTLP_TRACES_"+name), env("OTEL_EXPORTER_OTLP_"+name))
}

// endpoint returns the URL to which the environment sends traces, or "".
func (env environment) endpoint() string {
	address := env("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
	if base := env("OTEL_EXPORTER_OTLP_ENDPOINT"); address == "" && base != "" {
		return strings.TrimSuffix(base, "/") + "/v1/traces"
	}
	return address
}

// disabled reports whether the environment turns tracing off.
func (env environment) disabled() bool {
	exporters := strings.ToLower(env("OTEL_TRACES_EXPORTER"))
	return strings.EqualFold(env("OTEL_SDK_DISABLED"), "true") || exporters != "" && !strings.Contains(exporters, "otlp")
}

// preset returns the settings of the connection that the environment configures, if any. They hold no secret.
func (env environment) preset() (Traces, bool) {
	return Traces{Address: env.endpoint(), Private: privateNetworks}, env.endpoint() != "" && !env.disabled()
}

// invalidVariable returns the error for an environment variable that cannot be used.
func invalidVariable(name, expected string) error {
	return doc.NewCause("invalid_environment", "the environment variable %[1]s is invalid", "use a value such as %[2]s, and restart the node", name, expected)
}

// parsePairs parses a list such as "a=1,b=two%20words".
func parsePairs(list string) (pairs map[string]string, ok bool) {
	pairs = map[string]string{}
	for item := range strings.SplitSeq(list, ",") {
		if strings.TrimSpace(item) == "" {
			continue
		}
		key, encoded, found := strings.Cut(item, "=")
		value, err := url.PathUnescape(strings.TrimSpace(encoded))
		if key = strings.TrimSpace(key); !found || key == "" || err != nil {
			return nil, false
		}
		pairs[key] = value
	}
	return pairs, true
}

// resourceAttributes returns the attributes that describe this service.
func (env environment) resourceAttributes() (map[string]string, error) {
	attributes, ok := parsePairs(env("OTEL_RESOURCE_ATTRIBUTES"))
	if !ok {
		return nil, invalidVariable("OTEL_RESOURCE_ATTRIBUTES", "key=value,key=value")
	}
	attributes["service.name"] = cmp.Or(env("OTEL_SERVICE_NAME"), attributes["service.name"], "recto")
	return attributes, nil
}

// transport holds the options for requests to a collector.
type transport struct {
	target  outbound.Target
	header  http.Header
	timeout time.Duration
	gzip    bool
}

// applyTo sets the options that the OTEL_EXPORTER_OTLP_* variables give.
func (env environment) applyTo(t *transport) error {
	if protocol := env.exporterOption("PROTOCOL"); protocol != "" && protocol != "http/protobuf" {
		return invalidVariable("OTEL_EXPORTER_OTLP_PROTOCOL", "http/protobuf")
	}
	headers, ok := parsePairs(env.exporterOption("HEADERS"))
	if !ok {
		return invalidVariable("OTEL_EXPORTER_OTLP_HEADERS", "key=value,key=value")
	}
	for name, value := range headers {
		t.header.Set(name, value)
	}
	if text := env.exporterOption("TIMEOUT"); text != "" {
		ms, err := strconv.ParseUint(text, 10, 31)
		if err != nil {
			return invalidVariable("OTEL_EXPORTER_OTLP_TIMEOUT", "10000")
		}
		t.timeout = time.Duration(ms) * time.Millisecond //nolint:gosec // at most 31 bits
	}
	switch env.exporterOption("COMPRESSION") {
	case "gzip":
		t.gzip = true
	case "", "none":
	default:
		return invalidVariable("OTEL_EXPORTER_OTLP_COMPRESSION", "gzip")
	}
	if file := env.exporterOption("CERTIFICATE"); file != "" {
		pem, err := os.ReadFile(file)
		if err != nil {
			return doc.NewCause("invalid_environment", "cannot read the file that OTEL_EXPORTER_OTLP_CERTIFICATE names", "%[1]s", err.Error())
		}
		t.target.CA = string(pem)
	}
	return nil
}

// sampler decides which documents are traced.
type sampler struct {
	ratio       float64 // share of the traces that is exported
	parentBased bool    // follow the sampled flag of the uploader's traceparent header
}

// sampler returns the sampler that the environment selects. By default, every document is traced.
func (env environment) sampler() (sampler, error) {
	name, parentBased := strings.CutPrefix(strings.ToLower(env("OTEL_TRACES_SAMPLER")), "parentbased_")
	switch {
	case env.disabled():
		return sampler{}, nil
	case name == "", name == "always_on":
		return sampler{1, parentBased}, nil
	case name == "always_off":
		return sampler{0, parentBased}, nil
	case name != "traceidratio":
		return sampler{}, invalidVariable("OTEL_TRACES_SAMPLER", "parentbased_traceidratio")
	}
	ratio, err := strconv.ParseFloat(cmp.Or(env("OTEL_TRACES_SAMPLER_ARG"), "1"), 64)
	if err != nil || math.IsNaN(ratio) || ratio < 0 || ratio > 1 {
		return sampler{}, invalidVariable("OTEL_TRACES_SAMPLER_ARG", "0.25")
	}
	return sampler{ratio, parentBased}, nil
}

// samples reports whether the document r is traced. All revisions of a document get the same answer.
func (s sampler) samples(r doc.Record) bool {
	id, _, parent := traceIDs(r)
	if s.parentBased && parent != nil {
		flags, err := strconv.ParseUint(r.Traceparent[strings.LastIndexByte(r.Traceparent, '-')+1:], 16, 8)
		return err != nil || flags&1 == 1
	}
	return float64(binary.BigEndian.Uint64(id[8:])>>11) < s.ratio*(1<<53)
}
