package ui

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// PageRetention is the name of the retention page.
const PageRetention = "retention"

// Retention is the data of the retention page: retention periods by type, and legal holds.
type Retention struct {
	Frame
	Error            string
	Admin            bool   // the user may change the settings
	Two              bool   // erasure needs two-person approval
	Suspended        string // why erasure is suspended: "takeover", "copied_data_folder" or empty
	Rules            []RetentionRule
	Types, Countries []Option
	Holds            []HeldDocument
	Waiting          []HeldDocument // erasures that await a second approval
	Delayed          []doc.ErasureDelay

	Change *RetentionChange  // awaits the user's confirmation
	Titles map[string]string // of the document types, by name

	PreviewDay string // as entered
	Preview    *doc.RetentionPreview
	Expired    []HeldDocument // the first documents of Preview; At is their time of arrival

	Search    string // text with which the user looks for a document to put on hold
	Searched  bool
	Found     []HeldDocument // the first matches; At is their time of arrival
	MoreFound bool
}

// RuleFor returns the rule of the named type, or the zero rule if the type has none of its own.
func (r Retention) RuleFor(typeName string) RetentionRule {
	for _, rule := range r.Rules {
		if rule.Type == typeName {
			return rule
		}
	}
	return RetentionRule{}
}

// RetentionChange is a change of retention rules that shortens a period or erases more documents.
type RetentionChange struct {
	Action  string   // the path to which the form is submitted again
	Fields  []Option // of the form: Text is the name
	Rules   []doc.RetentionRule
	Preview doc.RetentionPreview
}

// RetentionRule is the retention period of one document type; "*" stands for all other types.
type RetentionRule struct {
	Type  string
	Title string
	Years int
	Days  int // if set, Years is 0, and Next counts the documents whose period ends within a day
	// erase documents automatically when their period has ended
	Erase            bool
	Over, Next       int    // documents whose period has ended, and those whose period ends this year
	OverTo           string // last arrival date of the documents in Over
	NextFrom, NextTo string // first and last arrival dates of the documents in Next
	// time of the next automatic erasure; zero if no stored document will become due
	ErasedAt time.Time
}

// HeldDocument is a document under legal hold, or one whose erasure has been requested.
type HeldDocument struct {
	ID, Name, Reason, By string
	At                   time.Time
}
