package api

import (
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/ui"
)

// healthView returns the results of the health checks for a page. It is empty if the caller may not read the status,
// or has a limited access scope: problems count and name documents of all types.
func (c *call) healthView() (view ui.Health) {
	if c.s.ports.Health == nil || !c.who.May(auth.StatusRead) || c.limited() {
		return view
	}
	report := c.s.ports.Health()
	for _, result := range report.Checks {
		check := ui.HealthCheck{Name: string(result.Name), Status: string(result.Status)}
		if result.NotSetUp {
			check.Status = "not_set_up"
		}
		view.Checks = append(view.Checks, check)
	}
	for _, e := range report.Encryption {
		view.Encryption = append(view.Encryption, ui.Encryption(e))
	}
	for _, p := range report.Problems {
		problem := ui.HealthProblem{Check: string(p.Check), Critical: p.Severity == health.Critical, Message: p.Message}
		if p.Connection != nil {
			connection := ConnectionView(*p.Connection)
			problem.Connection, problem.Entry = &connection, c.settingsEntryOf(connection.Kind)
		}
		view.Problems = append(view.Problems, problem)
	}
	return view
}

// settingsEntryOf returns the entry of the settings menu that shows the connections of a kind.
func (c *call) settingsEntryOf(kind string) string {
	for _, section := range c.s.cfg.Sections {
		if section.Name == kind {
			return section.Group
		}
	}
	return map[string]string{doc.KindModel: "models", doc.KindFolder: "inputs"}[kind]
}
