package doc

import (
	"slices"
	"strings"
	"time"
)

// Rule is a condition that the values of a document must meet.
type Rule struct {
	Check   string `json:"check"`   // an expression, such as start <= end
	Message string `json:"message"` // what a reviewer reads if the condition is not met
}

// RuleFailure is a rule that a document does not pass. It contains no value of the document or of a list.
type RuleFailure struct {
	// ID changes with the rule and with each value that the rule reads, so that an overruling covers nothing else.
	ID string `json:"id"`
	Rule
	Fields []string `json:"fields,omitempty"` // the fields that the rule reads
	// Cause states why the rule could not be evaluated. It is empty if the condition is false.
	Cause string `json:"cause,omitempty"`
	// List and KeyField are set if the list has no entry for the value of the field.
	List     string `json:"list,omitempty"`
	KeyField string `json:"key_field,omitempty"`
}

// Field returns the field to check first, or "".
func (f RuleFailure) Field() string {
	if key, _, _ := strings.Cut(f.KeyField, "."); key != "" || len(f.Fields) == 0 {
		return key
	}
	return f.Fields[0]
}

// Text returns the rule's message, followed by the cause if there is one.
func (f RuleFailure) Text() string { return strings.TrimSpace(f.Message + " " + f.Cause) }

// Overrule is a reviewer's request to accept a document despite a failed rule.
type Overrule struct {
	ID     string `json:"id"` // of the RuleFailure
	Reason string `json:"reason"`
}

// Overruling records that a reviewer accepted a document despite a failed rule.
type Overruling struct {
	Overrule
	Rule
	By string    `json:"by"`
	At time.Time `json:"at"`
}

// Overrulings returns the overrulings that apply to r.
func (r Record) Overrulings() []Overruling {
	if r.Safeguards == nil {
		return nil
	}
	return r.Safeguards.Overruled
}

// OpenRuleFailures returns the failed rules of r that no reviewer has overruled.
func (r Record) OpenRuleFailures() []RuleFailure {
	if r.Result == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Result.FailedRules), func(f RuleFailure) bool {
		return slices.ContainsFunc(r.Overrulings(), func(o Overruling) bool { return o.ID == f.ID })
	})
}

func areRulesOverruled(r Record, _ ReviewHold) bool {
	return len(r.Overrulings()) > 0 && len(r.OpenRuleFailures()) == 0
}
