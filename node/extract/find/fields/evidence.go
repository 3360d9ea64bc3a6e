package fields

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// propose returns f, which may be a zero Field, after another reader has proposed candidate for it.
func propose(f, candidate doc.Field) doc.Field {
	accept.Propose(&f, candidate)
	return f
}

// withChecks returns f with the named checks recorded as passed.
func withChecks(f doc.Field, names ...string) doc.Field {
	for _, name := range names {
		accept.Check(&f, name, true)
	}
	return f
}

// withEvidence returns f with evidence for the given reasons.
func withEvidence(f doc.Field, reasons ...*accept.Reason) doc.Field {
	for _, r := range reasons {
		accept.Record(&f, r)
	}
	return f
}
