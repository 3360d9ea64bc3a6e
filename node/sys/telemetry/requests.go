package telemetry

import (
	"cmp"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// unmatchedRoute is the route label of requests that reach no route. Their paths would give unlimited series.
const unmatchedRoute = "unmatched"

// requestMetrics holds the metrics of the HTTP server.
type requestMetrics struct {
	count    *prometheus.CounterVec
	duration *prometheus.HistogramVec
}

// newRequestMetrics registers the metrics of the HTTP server in registry.
func newRequestMetrics(registry *prometheus.Registry) requestMetrics {
	m := requestMetrics{
		count: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "recto_http_requests_total", Help: "HTTP requests, by method, route and response status.",
		}, []string{"method", "route", "status"}),
		duration: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "recto_http_request_duration_seconds", Help: "Time until the response begins, by method and route.",
			Buckets: []float64{0.01, 0.05, 0.25, 1, 2.5, 10, 30, 120, 600},
		}, []string{"method", "route"}),
	}
	registry.MustRegister(m.count, m.duration)
	return m
}

// ObserveRequest records an HTTP request. route is the pattern that it matched, or "" if there is none.
func (m *Metrics) ObserveRequest(method, route string, status int, took time.Duration) {
	route = cmp.Or(route, unmatchedRoute)
	m.requests.count.WithLabelValues(method, route, strconv.Itoa(status)).Inc()
	m.requests.duration.WithLabelValues(method, route).Observe(took.Seconds())
}
