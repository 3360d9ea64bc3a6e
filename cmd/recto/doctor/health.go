package doctor

import (
	"context"
	"net/http"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/health"
)

// FetchHealth returns the health report of the node that c connects to.
func FetchHealth(ctx context.Context, c *client.Client) (report health.Report, err error) {
	err = c.Call(ctx, http.MethodGet, "/api/v1/health", nil, &report)
	return report, err
}

// verdicts maps the status of a health check to the verdict of a finding.
var verdicts = map[health.Status]Severity{health.OK: Good, health.Warning: Warn, health.Unknown: Warn, health.Critical: Bad}

// checkHealth returns the results of the running node's health checks, and a finding for each working connection.
func checkHealth(ctx context.Context, cfg config.Config) []Finding {
	access, err := node.LocalAccess(cfg.Data)
	var c *client.Client
	if err == nil {
		c, err = client.New(access.URL, access.Key, client.TLS{Fingerprint: access.Cert})
	}
	if err != nil {
		return []Finding{{Part: "health", Verdict: Warn, Text: err.Error()}}
	}
	defer c.Close()
	report, err := FetchHealth(ctx, c)
	findings := healthFindings(report)
	if err != nil {
		findings = append(findings, Finding{Part: "health", Verdict: Warn, Text: err.Error()})
	}
	connections, err := c.Connections(ctx)
	if err != nil {
		findings = append(findings, Finding{Part: "connections", Verdict: Warn, Text: err.Error()})
	}
	for _, connection := range connections {
		if connection.IsFailing() && len(report.Checks) > 0 {
			continue // the report has it
		}
		verdict := Good
		if connection.IsFailing() || connection.Cause != nil {
			verdict = Warn
		}
		findings = append(findings, Finding{Part: connection.Kind, Verdict: verdict, Text: connection.Name + ": " + connection.Text})
	}
	return findings
}

// healthFindings returns a finding for each problem in report, or one that summarises a report without problems.
func healthFindings(report health.Report) (findings []Finding) {
	for _, p := range report.Problems {
		part := string(p.Check)
		if p.Connection != nil {
			part = p.Connection.Kind
		}
		findings = append(findings, Finding{Part: part, Verdict: verdicts[p.Severity], Text: p.Message, Check: p.Check})
	}
	switch report.Status {
	case health.OK:
		findings = append(findings, Finding{Part: "health", Verdict: Good, Text: "all health checks of the cluster pass"})
	case health.Unknown:
		findings = append(findings, Finding{Part: "health", Verdict: Warn, Text: "the node is starting, or its checks hang: see the node's log"})
	}
	return findings
}
