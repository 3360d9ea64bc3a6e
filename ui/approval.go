package ui

import (
	"regexp"
	"strings"
)

// Approval is the data of the two-person approval page.
type Approval struct {
	Frame
	Error string
	Saved bool
	Rules []ApprovalRule
}

// ApprovalRule holds the two-person approval limits of one document type.
type ApprovalRule struct {
	Type, Title string
	HasTotal    bool            // the type has a field to compare with the limits
	Stored      string          // describes the stored limits, such as "5000 EUR, 3000"; empty: one approval is enough
	Limits      []CurrencyLimit // the rows of the form; the last row is empty
	Threshold   string          // the limit for all other currencies; empty: none
	Open        bool            // the limits are unfolded
}

// CurrencyLimit is the amount from which a document in one currency needs two approvals.
type CurrencyLimit struct{ Currency, Amount string }

var limitAmount = regexp.MustCompile(`\b\d+(\.\d+)?\b`)

// approvalLimits formats a description of limits, such as "5000 EUR, 3000", for reading.
func (m messages) approvalLimits(limits string) string {
	if limits == "" {
		return m["approval.one"]
	}
	return limitAmount.ReplaceAllStringFunc(strings.ReplaceAll(limits, ", ", " · "), m.amount)
}
