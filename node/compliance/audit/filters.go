package audit

import (
	"slices"
	"strings"
)

// recordedFilters lists the query parameters whose values the audit log records. None takes text from a document.
var recordedFilters = []string{
	"action", "after", "archive", "batch", "bills", "bucket", "channel", "complete", "document", "format", "from", "id",
	"issued_from", "issued_to", "language", "limit", "month", "order", "readable", "reviewed", "rows", "skip", "state",
	"status", "sure", "table", "template", "to", "type", "unreviewed",
}

// maskedFilters lists the query parameters of which the audit log records only that they were used.
var maskedFilters = []string{"about", "least", "most", "name", "q", "reference", "tag", "vendor"}

// DescribeFilters returns the listed parameters of a URL's query, without search terms: erasure removes a name from the
// documents, but never from the audit log.
func DescribeFilters(query string) string {
	var kept []string
	for parameter := range strings.SplitSeq(query, "&") {
		switch name, value, _ := strings.Cut(parameter, "="); {
		case slices.Contains(recordedFilters, name):
			kept = append(kept, parameter)
		case slices.Contains(maskedFilters, name) && value != "":
			kept = append(kept, name+"=hidden")
		}
	}
	return strings.Join(kept, "&")
}
