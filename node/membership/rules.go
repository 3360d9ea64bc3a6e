package membership

import (
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
)

// skillRules is the capability of a node that judges documents by the rules of their types, and has deadlines and filing.
const skillRules = "rules"

// CheckRules returns a Conflict error if another node would finish documents that fail a rule, drop the deadline of
// a type that it saves, or file nothing.
func (m *Members) CheckRules() error {
	if slices.ContainsFunc(m.otherNodes(), func(o cluster.Member) bool { return !slices.Contains(o.Skills, skillRules) }) {
		return doc.Errorf(doc.Conflict, "cannot save rules, deadlines or filings while a node runs an earlier release: upgrade all nodes first")
	}
	return nil
}

// skillIdentifyingFields is the capability of a node that finds duplicates by the identifying fields of a type.
const skillIdentifyingFields = "identifying-fields"

// CheckIdentifyingFields returns a Conflict error if another node would finish the duplicates of a type with such fields.
func (m *Members) CheckIdentifyingFields() error {
	if slices.ContainsFunc(m.otherNodes(), func(o cluster.Member) bool { return !slices.Contains(o.Skills, skillIdentifyingFields) }) {
		return doc.Errorf(doc.Conflict, "cannot save identifying fields while a node runs an earlier release: upgrade all nodes first")
	}
	return nil
}
