// Package telemetry sets up a node's logger and Prometheus metrics. It has no global state: loggers, registries
// and metrics are created here and passed to their users. It never handles document content.
package telemetry

import (
	"io"
	"log/slog"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
)

// NewLogger returns a structured logger that writes to w. format is "text" or "json", and level is debug, info,
// warn or error; other values mean text and info.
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

// Metrics holds the Prometheus registry and counters of one node.
type Metrics struct {
	Registry *prometheus.Registry

	documents *prometheus.CounterVec
	arrivals  *prometheus.CounterVec
	stage     *prometheus.HistogramVec
	pages     prometheus.Counter
	questions *prometheus.CounterVec
	tokens    *prometheus.CounterVec
	money     *prometheus.CounterVec
	steps     *prometheus.CounterVec
	stepCost  *prometheus.CounterVec
	requests  requestMetrics
}

// Gauges holds the callbacks that supply gauge values at each metrics scrape.
type Gauges struct {
	QueueDepth  func() map[string]float64 // waiting documents by priority
	CacheHits   func() float64
	CacheMisses func() float64
	ByState     func() map[string]float64 // documents by state
	Refused     func() map[string]float64 // documents set aside, by the sink that rejected them
	Unanswered  func() map[string]float64 // documents that await an LLM response, by what they wait for
}

// Floats converts a map of integer counts to the float64 values that gauges use.
func Floats[K ~string](counts map[K]int) map[string]float64 {
	out := map[string]float64{}
	for name, n := range counts {
		out[string(name)] = float64(n)
	}
	return out
}

// NewMetrics returns Metrics with a registry for Recto's metrics and those of the Go runtime and the process. They
// must be served in the Prometheus text format: OpenMetrics treats recto_documents and recto_documents_total as
// the same name.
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
			Name: "recto_questions_total", Help: "LLM requests, by model and outcome: answered, failed, or refused_REASON for requests that were never sent.",
		}, []string{"model", "outcome"}),
		tokens: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_question_tokens_total", Help: "Tokens of LLM requests, by model and kind: asked (input) or answered (output).",
		}, []string{"model", "kind"}),
		money: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_question_money_total", Help: "Cost of LLM requests by model, in the currency of the LLM settings.",
		}, []string{"model"}),
		steps: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_llm_step_requests_total", Help: "LLM requests by step of the route (1 for the first), model and outcome: answered or failed. Evaluations do not count.",
		}, []string{"step", "model", "outcome"}),
		stepCost: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_llm_step_cost_total", Help: "Cost of LLM requests by step of the route and model, in the currency of the LLM settings.",
		}, []string{"step", "model"}),
	}
	m.Registry.MustRegister(m.documents, m.arrivals, m.stage, m.pages, m.questions, m.tokens, m.money, m.steps, m.stepCost,
		collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	m.requests = newRequestMetrics(m.Registry)
	return m
}

// CountProcessed counts a document whose processing has ended, and its pages. outcome is the name of the state that it
// reached.
func (m *Metrics) CountProcessed(outcome, docType string, pages int) {
	m.documents.WithLabelValues(outcome, docType).Inc()
	m.pages.Add(float64(pages))
}

// CountUpload counts an acknowledged upload on a channel. duplicate is true if the same file had been received before.
func (m *Metrics) CountUpload(channel string, duplicate bool) {
	dup := "no"
	if duplicate {
		dup = "yes"
	}
	m.arrivals.WithLabelValues(channel, dup).Inc()
}

// CountLLMRequest counts an LLM request with its outcome, tokens and cost. micros is in millionths of the currency unit.
func (m *Metrics) CountLLMRequest(model, outcome string, tokensIn, tokensOut int, micros int64) {
	m.questions.WithLabelValues(model, outcome).Inc()
	m.tokens.WithLabelValues(model, "asked").Add(float64(tokensIn))
	m.tokens.WithLabelValues(model, "answered").Add(float64(tokensOut))
	m.money.WithLabelValues(model).Add(float64(micros) / 1e6)
}

// CountLLMStep counts an LLM request towards a step of a route of models, in addition to CountLLMRequest.
func (m *Metrics) CountLLMStep(step int, model, outcome string, micros int64) {
	m.steps.WithLabelValues(strconv.Itoa(step), model, outcome).Inc()
	m.stepCost.WithLabelValues(strconv.Itoa(step), model).Add(float64(micros) / 1e6)
}

// ObserveStage records the duration of one stage of processing a document.
func (m *Metrics) ObserveStage(stage string, d time.Duration) {
	m.stage.WithLabelValues(stage).Observe(d.Seconds())
}

// RegisterGauges registers the gauges in g, whose callbacks are called at each scrape.
func (m *Metrics) RegisterGauges(g Gauges) {
	m.Registry.MustRegister(&labelled{
		desc: prometheus.NewDesc("recto_queue_depth", "Documents waiting to be processed, by priority.", []string{"priority"}, nil), read: g.QueueDepth,
	}, &labelled{
		desc: prometheus.NewDesc("recto_documents", "Stored documents, by state.", []string{"state"}, nil), read: g.ByState,
	}, &labelled{
		desc: prometheus.NewDesc("recto_refused_documents", "Documents that could not be copied and are being retried, by destination.", []string{"to"}, nil), read: g.Refused,
	}, &labelled{
		desc: prometheus.NewDesc("recto_documents_unanswered", `Documents whose LLM requests are postponed, by what they wait for: "an answer" (the model's response) or "money" (budget). Only the leader reports it.`, []string{"for"}, nil), read: g.Unanswered,
	}, prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "recto_cache_hits_total", Help: "Lookups that found their result in the cache.",
	}, g.CacheHits), prometheus.NewCounterFunc(prometheus.CounterOpts{
		Name: "recto_cache_misses_total", Help: "Lookups that did not find their result in the cache.",
	}, g.CacheMisses))
}

// RegisterConnections registers the Prometheus gauges for connections to external systems. read is called at each scrape.
// The outer key of its result is the metric, "up" or "waiting". The inner key is a connection's kind and name.
func (m *Metrics) RegisterConnections(read func() map[string]map[[2]string]float64) {
	m.Registry.MustRegister(connections{read, map[string]*prometheus.Desc{
		"up":      prometheus.NewDesc("recto_connection_up", "1 if a connection to another system is healthy or paused, 0 if it needs attention.", []string{"kind", "name"}, nil),
		"waiting": prometheus.NewDesc("recto_connection_waiting", "Messages, changes or files queued for a connection, or -1 if the number is unknown.", []string{"kind", "name"}, nil),
	}})
}

// connections is a Prometheus collector for the gauges of connections to external systems.
type connections struct {
	// returns the values by metric name, then by the connection's kind and name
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
	for metric, values := range c.read() {
		for labels, v := range values {
			ch <- prometheus.MustNewConstMetric(c.descs[metric], prometheus.GaugeValue, v, labels[0], labels[1])
		}
	}
}

// RegisterGroup registers several Prometheus gauges whose values are read together. help maps each gauge's short name to
// its help text; the full name is prefix plus the short name. label names the single label that every gauge has.
// read is called once per scrape, and returns the values by short name and then by label value.
func (m *Metrics) RegisterGroup(prefix, label string, help map[string]string, read func() map[string]map[string]float64) {
	g := &group{read: read, descs: map[string]*prometheus.Desc{}}
	for name, about := range help {
		g.descs[name] = prometheus.NewDesc(prefix+name, about, []string{label}, nil)
	}
	m.Registry.MustRegister(g)
}

// group is a Prometheus collector for several gauges with one label that are read together.
type group struct {
	descs map[string]*prometheus.Desc
	// returns the values by gauge name, then by label value
	read func() map[string]map[string]float64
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
