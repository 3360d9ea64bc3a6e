package ui

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Explanation shows why a field has its value, and why the value is accepted or unverified.
type Explanation struct {
	Name, Kind    string // of the field
	Verified      bool   // accepted, and not only because the document was approved
	Approved      bool   // a reviewer was shown the value, and approved the document
	Confidence    float64
	Rule          string // the rule that decided, or the evidence that is missing: a key below "evidence" in the messages
	Candidates    []Candidate
	Findings      []Evidence
	Reconstructed bool // the value was stored without evidence
}

// Candidate is a value that a reader found. By completes the message key "explain.by_".
type Candidate struct {
	By, Value string
	Chosen    bool
}

// Evidence is one sentence of an Explanation.
type Evidence struct {
	Key           string  // below "evidence" in the messages
	Check         string  // the name of the check, for a sentence that covers several checks
	Effect        string  // supports, contradicts, doubts …
	Value         string  // the value that the sentence refers to; empty: the chosen value
	Threshold     float64 // the confidence that acceptance requires; 0: the sentence is not about a threshold
	NewConfidence float64 // 0: unchanged
	Superseded    bool
}

// evidence returns the sentence with the given key below "evidence". A sentence that covers several checks names check.
func (m messages) evidence(key, check string) (string, error) {
	if key = "evidence." + key; strings.Contains(m[key], "%s") {
		return m.text(key, m.check(check))
	}
	return m.text(key)
}

// inkSentences maps each check of a value's ink to the message key of its failure.
var inkSentences = map[string]string{
	doc.CheckLegible: "evidence.illegible", doc.CheckNotStruck: "evidence.struck-out",
	doc.CheckEntryRead: "evidence.entry-unread", doc.CheckSignatureSeen: "evidence.signature-unseen",
}

// InkDoubt returns the message key of the doubt about the ink of f, or "" if there is none. Of several doubts it
// returns one that is more specific than poor legibility.
func InkDoubt(f doc.Field) (key string) {
	if !f.NeedsImage() {
		return ""
	}
	for _, check := range f.FailedChecks {
		if sentence, ok := inkSentences[check]; ok && (key == "" || check != doc.CheckLegible) {
			key = sentence
		}
	}
	return key
}

// why returns the sentence for a failed check.
func (m messages) why(check string) (string, error) {
	if key, ok := inkSentences[check]; ok {
		return m.text(key)
	}
	for _, key := range []string{check + "_failed", check} { // some checks are named after their reason
		if m["evidence."+key] != "" {
			return m.evidence(key, check)
		}
	}
	if strings.Contains(check, "=") {
		return m.evidence("equation_failed", check)
	}
	return m.evidence("other_failed", check)
}
