package ui

import "time"

// exampleHealth returns health checks with a critical problem of a node and a failing connection.
func exampleHealth() Health {
	postgres := &Connection{Kind: "postgres", State: "trouble", Since: time.Now(), Why: "no answer", Waits: 3, Of: "changes"}
	return Health{
		Checks:   []HealthCheck{{"nodes", "ok"}, {"disk", "critical"}, {"connections", "warning"}, {"queue", "unknown"}},
		Problems: []HealthProblem{{Check: "disk", Critical: true, Message: "full"}, {Check: "connections", Connection: postgres}},
	}
}
