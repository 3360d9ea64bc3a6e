package client

import (
	"net/url"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// filterQuery encodes the filters and the order of q, for lists and exports.
func filterQuery(q doc.Query) url.Values {
	values := url.Values{}
	for name, value := range map[string]string{
		"q": q.Text, "state": string(q.State), "type": q.Type, "channel": q.Channel, "bucket": q.Bucket, "tag": q.Tag,
		"vendor": q.Vendor, "issued_from": q.IssuedFrom, "issued_to": q.IssuedTo, "least": q.Least, "most": q.Most,
		"role": string(q.Role), "reference": q.Reference, "from": formatBound(q.Since), "to": formatBound(q.Until), "order": string(q.Order),
	} {
		if value != "" {
			values.Set(name, value)
		}
	}
	if q.Reviewed {
		values.Set("reviewed", "true")
	}
	return values
}

// formatBound formats one end of a period, or returns "" for an open end.
func formatBound(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339Nano)
}

// dateOf returns midnight UTC of the date that t has in its own time zone.
func dateOf(t time.Time) time.Time {
	if t.IsZero() {
		return t
	}
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC)
}
