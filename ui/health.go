package ui

import "slices"

// Health holds the results of the health checks. It is empty for a user who may not see them.
type Health struct {
	Checks   []HealthCheck
	Problems []HealthProblem // critical problems first

	Encryption []Encryption
}

// Encryption reports the encryption at rest of one place, as in package health.
type Encryption struct{ Subject, Name, State, Method string }

// HealthCheck is the result of one health check.
type HealthCheck struct {
	Name   string
	Status string // ok, warning, critical, unknown or not_set_up
}

// HealthProblem is a fault that a health check found.
type HealthProblem struct {
	Check      string
	Critical   bool
	Message    string      // the cause and the remedy, in English
	Connection *Connection // the failing connection, if the problem concerns one
	Entry      string      // the entry of the settings menu that shows Connection
}

// Colour returns the document state whose colour is used to display the check's status.
func (c HealthCheck) Colour() string {
	switch c.Status {
	case "ok":
		return "done"
	case "warning":
		return "held"
	case "critical":
		return "failed"
	}
	return "queued"
}

// Severity returns the problem's severity: warning or critical.
func (p HealthProblem) Severity() string {
	if p.Critical {
		return "critical"
	}
	return "warning"
}

// ProblemsOf returns the problems that the named check found.
func (h Health) ProblemsOf(check string) []HealthProblem {
	return slices.DeleteFunc(slices.Clone(h.Problems), func(p HealthProblem) bool { return p.Check != check })
}

// SettingsPath returns the URL path of the page on which the failing connection is configured.
func (p HealthProblem) SettingsPath() string { return SettingsPath(p.Entry) }
