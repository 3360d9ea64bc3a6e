// Package telemetry sets up what is seen of a node from outside: the logger and
// the metrics. It owns no global state: loggers, registries and metrics are made
// here and handed in. It never sees document content.
package telemetry

import (
	"io"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
)

// NewLogger makes a structured logger that writes to w in format "text" or
// "json" at level debug, info, warn or error; anything else means text and info.
func NewLogger(w io.Writer, format, level string) *slog.Logger {
	var lv slog.Level
	if err := lv.UnmarshalText([]byte(level)); err != nil {
		lv = slog.LevelInfo
	}
	opts := &slog.HandlerOptions{Level: lv}
	if format == "json" {
		return slog.New(slog.NewJSONHandler(w, opts))
	}
	return slog.New(slog.NewTextHandler(w, opts))
}

// Metrics are the counters of one node.
type Metrics struct {
	Registry *prometheus.Registry

	documents *prometheus.CounterVec
	arrivals  *prometheus.CounterVec
	stage     *prometheus.HistogramVec
	pages     prometheus.Counter
	questions *prometheus.CounterVec
	tokens    *prometheus.CounterVec
	money     *prometheus.CounterVec
}

// Gauges are read each time metrics are asked for.
type Gauges struct {
	QueueDepth  func() map[string]float64 // waiting documents by priority
	CacheHits   func() float64
	CacheMisses func() float64
	ByState     func() map[string]float64 // documents by state
	Refused     func() map[string]float64 // documents that are put aside, by who refused them
	Unanswered  func() map[string]float64 // documents that wait for the answer of a model, by what for
}

// Floats gives counts as figures.
func Floats[K ~string](counts map[K]int) map[string]float64 {
	out := map[string]float64{}
	for name, n := range counts {
		out[string(name)] = float64(n)
	}
	return out
}

// NewMetrics makes a registry with the process's own metrics and Recto's. They are served as Prometheus's text, in which
// recto_documents and recto_documents_total are two names; OpenMetrics, which takes them for one, stays off.
func NewMetrics() *Metrics {
	m := &Metrics{
		Registry: prometheus.NewRegistry(),
		documents: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_documents_total", Help: "Documents processed, by outcome and document type.",
		}, []string{"outcome", "type"}),
		arrivals: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_arrivals_total", Help: "Uploads acknowledged, by channel and by whether the same file was received before.",
		}, []string{"channel", "duplicate"}),
		stage: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "recto_reading_seconds", Help: "Processing time per document, by stage.",
			Buckets: prometheus.ExponentialBuckets(0.005, 2.5, 10),
		}, []string{"stage"}),
		pages: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "recto_pages_total", Help: "Pages processed.",
		}),
		questions: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_questions_total", Help: "LLM requests, by model and outcome. Refused requests were never sent.",
		}, []string{"model", "outcome"}),
		tokens: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_question_tokens_total", Help: "Tokens of LLM requests, by model and kind: asked (input) or answered (output).",
		}, []string{"model", "kind"}),
		money: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_question_money_total", Help: "Cost of LLM requests by model, in the currency of the LLM settings.",
		}, []string{"model"}),
	}
	m.Registry.MustRegister(m.documents, m.arrivals, m.stage, m.pages, m.questions, m.tokens, m.money,
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return m
}

// Settled counts a document that reached an outcome (a state's name) with pages pages.
func (m *Metrics) Settled(outcome, docType string, pages int) {
	m.documents.WithLabelValues(outcome, docType).Inc()
	m.pages.Add(float64(pages))
}

// Arrived counts an acknowledged delivery.
func (m *Metrics) Arrived(channel string, duplicate bool) {
	dup := "no"
	if duplicate {
		dup = "yes"
	}
	m.arrivals.WithLabelValues(channel, dup).Inc()
}

// Asked counts a question to a language model; micros are millionths of money.
func (m *Metrics) Asked(model, outcome string, tokensIn, tokensOut int, micros int64) {
	m.questions.WithLabelValues(model, outcome).Inc()
	m.tokens.WithLabelValues(model, "asked").Add(float64(tokensIn))
	m.tokens.WithLabelValues(model, "answered").Add(float64(tokensOut))
	m.money.WithLabelValues(model).Add(float64(micros) / 1e6)
}

// Stage records the time one stage of reading took.
func (m *Metrics) Stage(stage string, d time.Duration) {
	m.stage.WithLabelValues(stage).Observe(d.Seconds())
}

// Watch registers gauges read from their owners at each scrape.
func (m *Metrics) Watch(g Gauges) {
	m.Registry.MustRegister(&labelled{
		desc: prometheus.NewDesc("recto_queue_depth", "Documents waiting to be processed, by priority.", []string{"priority"}, nil), read: g.QueueDepth,
	}, &labelled{
		desc: prometheus.NewDesc("recto_documents", "Stored documents, by state.", []string{"state"}, nil), read: g.ByState,
	}, &labelled{
		desc: prometheus.NewDesc("recto_refused_documents", "Documents that could not be copied and are being retried, by destination.", []string{"to"}, nil), read: g.Refused,
	}, &labelled{
		desc: prometheus.NewDesc("recto_documents_unanswered", "Documents waiting for an LLM response, by reason.", []string{"for"}, nil), read: g.Unanswered,
	}, prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "recto_cache_hits_total", Help: "Lookups that found their result in the cache.",
	}, g.CacheHits), prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "recto_cache_misses_total", Help: "Lookups that did not find their result in the cache.",
	}, g.CacheMisses))
}

// Connections registers how connections to other systems are: by figure, then by kind and name.
func (m *Metrics) Connections(read func() map[string]map[[2]string]float64) {
	m.Registry.MustRegister(connections{read, map[string]*prometheus.Desc{
		"up":      prometheus.NewDesc("recto_connection_up", "1 if a connection to another system is healthy or paused, 0 if it needs attention.", []string{"kind", "name"}, nil),
		"waiting": prometheus.NewDesc("recto_connection_waiting", "Messages, changes or files queued for a connection, or -1 if the number is unknown.", []string{"kind", "name"}, nil),
	}})
}

type connections struct {
	read  func() map[string]map[[2]string]float64
	descs map[string]*prometheus.Desc
}

// Describe implements prometheus.Collector.
func (c connections) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range c.descs {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (c connections) Collect(ch chan<- prometheus.Metric) {
	for figure, values := range c.read() {
		for of, v := range values {
			ch <- prometheus.MustNewConstMetric(c.descs[figure], prometheus.GaugeValue, v, of[0], of[1])
		}
	}
}

// Group registers gauges with one label that are read at once: by name behind the prefix,
// then by label.
func (m *Metrics) Group(prefix, label string, help map[string]string, read func() map[string]map[string]float64) {
	g := &group{read: read, descs: map[string]*prometheus.Desc{}}
	for name, about := range help {
		g.descs[name] = prometheus.NewDesc(prefix+name, about, []string{label}, nil)
	}
	m.Registry.MustRegister(g)
}

type group struct {
	descs map[string]*prometheus.Desc
	read  func() map[string]map[string]float64
}

// Describe implements prometheus.Collector.
func (g *group) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range g.descs {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (g *group) Collect(ch chan<- prometheus.Metric) {
	for name, values := range g.read() {
		for label, v := range values {
			ch <- prometheus.MustNewConstMetric(g.descs[name], prometheus.GaugeValue, v, label)
		}
	}
}

// labelled is a collector of one gauge with one label.
type labelled struct {
	desc *prometheus.Desc
	read func() map[string]float64
}

// Describe implements prometheus.Collector.
func (l *labelled) Describe(ch chan<- *prometheus.Desc) { ch <- l.desc }

// Collect implements prometheus.Collector.
func (l *labelled) Collect(ch chan<- prometheus.Metric) {
	if l.read == nil {
		return
	}
	for label, v := range l.read() {
		ch <- prometheus.MustNewConstMetric(l.desc, prometheus.GaugeValue, v, label)
	}
}
