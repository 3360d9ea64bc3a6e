package telemetry

import (
	"strings"

	"github.com/prometheus/client_golang/prometheus"
)

// Gauge describes a gauge metric.
type Gauge struct {
	Name   string
	Labels []string
	Help   string
}

// SetGauge reports the value of the named gauge for the given label values.
type SetGauge func(name string, value float64, labels ...string)

// RegisterSet registers gauges whose values measure reports at each scrape. If measure reports a series twice, as
// for two nodes with one name, the first value counts.
func (m *Metrics) RegisterSet(gauges []Gauge, measure func(SetGauge)) {
	s := gaugeSet{descs: map[string]*prometheus.Desc{}, measure: measure}
	for _, g := range gauges {
		s.descs[g.Name] = prometheus.NewDesc(g.Name, g.Help, g.Labels, nil)
	}
	m.Registry.MustRegister(s)
}

// RegisterVersion registers the metric that names this node and its version.
func (m *Metrics) RegisterVersion(node, version, commit string) {
	info := Gauge{"recto_build_info", []string{"node", "version", "commit"}, "Always 1. The labels give the name and version of the node that is scraped."}
	m.RegisterSet([]Gauge{info}, func(set SetGauge) { set(info.Name, 1, node, version, commit) })
}

// gaugeSet is a Prometheus collector for gauges that are measured together.
type gaugeSet struct {
	descs   map[string]*prometheus.Desc // by metric name
	measure func(SetGauge)
}

// Describe implements prometheus.Collector.
func (s gaugeSet) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range s.descs {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (s gaugeSet) Collect(ch chan<- prometheus.Metric) {
	reported := map[string]bool{} // a duplicate series would fail the whole scrape
	s.measure(func(name string, value float64, labels ...string) {
		for i, label := range labels {
			labels[i] = strings.ToValidUTF8(label, "\uFFFD")
		}
		if series := name + "\x00" + strings.Join(labels, "\x00"); !reported[series] {
			reported[series] = true
			ch <- prometheus.MustNewConstMetric(s.descs[name], prometheus.GaugeValue, value, labels...)
		}
	})
}
