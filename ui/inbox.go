package ui

import (
	"html/template"
	"net/url"
)

// InboxCriteria holds the search text and the filters of the inbox. An empty field selects all documents.
type InboxCriteria struct {
	Text, Supplier, Reason, Assignee string
	Overdue                          bool
}

// InboxOptions holds the values that the filters of the inbox offer.
type InboxOptions struct {
	Suppliers, Reasons, Assignees, Types []Option
	Deadlines                            bool // a waiting document has a deadline
}

// InboxSummary describes a reviewer's inbox on the overview.
type InboxSummary struct {
	Waiting, Mine, Others int           // as in Queue
	Reasons               []ReasonCount // the most serious reason first
}

// ReasonCount is the number of documents that await review for one reason.
type ReasonCount struct {
	WaitReason
	Count int
}

// FilterValues returns the filter as URL parameters.
func (w Way) FilterValues() url.Values {
	yes, c := map[bool]string{true: "true"}, w.Criteria
	return queryValues("q", c.Text, "supplier", c.Supplier, "reason", c.Reason, "assignee", c.Assignee,
		"type", w.Only, "overdue", yes[c.Overdue], "mine", yes[w.Mine], "sample", yes[w.Sample])
}

// EncodedFilter returns the filter as the value of the form field "filter". It is empty if nothing is filtered.
func (w Way) EncodedFilter() string { return w.FilterValues().Encode() }

// Query returns the filter as a URL query string.
func (w Way) Query() template.URL {
	if encoded := w.EncodedFilter(); encoded != "" {
		return template.URL("?" + encoded)
	}
	return ""
}

// InboxLink returns the address of the inbox with this filter. A spot check leads back to the whole inbox.
func (w Way) InboxLink() template.URL {
	if w.Sample {
		return "/review"
	}
	return "/review" + w.Query()
}
