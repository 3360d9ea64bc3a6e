package ui

import "time"

func exampleAudit(frame Frame) Audit {
	return Audit{
		Frame: frame, Name: "anna", Document: "a.pdf", Action: "review", From: "2026-11-01", To: "2026-11-30", More: true, Check: &AuditLogCheck{Deeds: 2, Problems: []string{"n1: entry 3 comes where 2 should"}},
		Kinds: []Option{{Value: "review", Selected: true}}, People: []string{"anna"},
		Deeds: []AuditEvent{{At: time.Now(), Name: "anna", Action: "review.approve", ID: "x", Document: "a.pdf", From: "10.0.0.9"}, {At: time.Now(), Name: "carl", Action: "key.create", About: "copier", Detail: "station", Refused: true},
			{At: time.Now(), Name: "anna", Action: "document.search", Detail: "2", Found: []string{"x", "y"}}},
	}
}
