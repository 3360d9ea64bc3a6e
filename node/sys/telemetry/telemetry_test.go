package telemetry_test

import (
	"bytes"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/sys/telemetry"
)

func TestMetrics_TwoNodesInOneProcess(t *testing.T) {
	t.Parallel()
	for range 2 { // a second registry must not collide with the first
		m := telemetry.NewMetrics()
		m.RegisterGauges(telemetry.Gauges{
			QueueDepth:  func() map[string]float64 { return map[string]float64{"norm": 3} },
			ByState:     func() map[string]float64 { return map[string]float64{"done": 2} },
			Refused:     func() map[string]float64 { return map[string]float64{"archive": 1} },
			CacheHits:   func() float64 { return 1 },
			CacheMisses: func() float64 { return 0 },
		})
		m.CountProcessed("done", "receipt", 2)
		m.CountUpload("http", true)
		m.ObserveStage("ocr", time.Second)
		got, err := m.Registry.Gather()
		if err != nil {
			t.Fatal(err)
		}
		names := map[string]bool{}
		for _, f := range got {
			names[f.GetName()] = true
		}
		for _, want := range []string{"recto_documents_total", "recto_arrivals_total", "recto_reading_seconds", "recto_queue_depth", "recto_documents", "recto_refused_documents", "recto_cache_hits_total", "recto_pages_total"} {
			if !names[want] {
				t.Errorf("metric %s is missing", want)
			}
		}
	}
}

// TestWhatIsWatchedIsThere: the alert rules and the dashboard name only metrics that a node has.
func TestWhatIsWatchedIsThere(t *testing.T) {
	t.Parallel()
	one := func() map[string]float64 { return map[string]float64{"x": 1} }
	m := telemetry.NewMetrics()
	m.RegisterGauges(telemetry.Gauges{QueueDepth: one, ByState: one, Refused: one, Unanswered: one, CacheHits: func() float64 { return 1 }, CacheMisses: func() float64 { return 1 }})
	m.RegisterConnections(func() map[string]map[[2]string]float64 {
		return map[string]map[[2]string]float64{"up": {{"a", "b"}: 1}, "waiting": {{"a", "b"}: 1}}
	})
	m.CountProcessed("done", "receipt", 2)
	m.CountUpload("http", true)
	m.ObserveStage("ocr", time.Second)
	m.CountLLMRequest("gpt", "answered", 1, 1, 1)
	m.CountLLMStep(2, "gpt", "answered", 1)
	m.RegisterGroup("recto_backups_", "backups", map[string]string{"age_seconds": "."}, func() map[string]map[string]float64 {
		return map[string]map[string]float64{"age_seconds": {"nightly": 1}}
	})
	m.RegisterGroup("recto_postgres_", "unit", map[string]string{"behind": "."}, func() map[string]map[string]float64 {
		return map[string]map[string]float64{"behind": {"revisions": 1}}
	})
	got, err := m.Registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	there := map[string]bool{}
	for _, f := range got {
		if strings.HasPrefix(f.GetName(), "recto_") {
			there[f.GetName()] = true
		}
	}
	for _, g := range health.Gauges {
		there[g.Name] = true
	}
	named := regexp.MustCompile(`recto_[a-z_]+`)
	for _, file := range []string{"packaging/monitoring/alerts.yml", "packaging/monitoring/dashboard.json"} {
		raw, err := os.ReadFile("../../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range named.FindAllString(string(raw), -1) {
			name = strings.TrimSuffix(name, "_bucket")
			if !there[name] {
				t.Errorf("%s names %s, which no node has", file, name)
			}
		}
	}
}

func TestNewLogger(t *testing.T) {
	t.Parallel()
	var buf bytes.Buffer
	log := telemetry.NewLogger(&buf, "json", "warn")
	log.Info("not this")
	log.Warn("this", slog.String("component", "test"))
	if got := buf.String(); strings.Contains(got, "not this") || !strings.Contains(got, `"component":"test"`) {
		t.Errorf("log: %s", got)
	}
}
