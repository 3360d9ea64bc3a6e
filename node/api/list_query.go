package api

import (
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/schemas"
	"github.com/recto-edge/recto/node/doc"
)

// listParams returns the document list's query parameters other than text, state, type and channel.
func listParams() []param {
	text := openapi3.NewStringSchema().WithMaxLength(100)
	return []param{
		query("from", "received on this day (UTC) or later: 2026-11-23", text),
		query("to", "received on this day or before", text),
		query("bucket", "taken from the bucket of this name", text),
		query("tag", "has this tag", text),
		query("vendor", "occurs in the name of who made the document out", text),
		query("issued_from", "dated this day or later", text),
		query("issued_to", "dated this day or before", text),
		query("least", "gross amount, at least: 1234.50", text),
		query("most", "gross amount, at most", text),
		query("order", "newest first when left out", openapi3.NewStringSchema().WithEnum(schemas.Enum(doc.Orders)...)),
	}
}

// listQuery parses the query parameters of the document list, for both the API and the page.
func (c *call) listQuery() (doc.Query, error) {
	q := doc.Query{
		Text: c.Query("q"), State: doc.State(c.Query("state")), Type: c.Query("type"), Channel: c.Query("channel"), Bucket: c.Query("bucket"), Tag: c.Query("tag"), Reviewed: c.QueryBool("reviewed"),
		ByFacts: doc.ByFacts{Vendor: c.Query("vendor"), IssuedFrom: c.Query("issued_from"), IssuedTo: c.Query("issued_to"), Least: c.Query("least"), Most: c.Query("most")},
		Order:   doc.Order(c.Query("order")), Cursor: c.Query("cursor"), Limit: c.QueryInt("limit"), CountTo: c.QueryInt("count"),
	}
	var err error
	if q.Since, err = parseDateOffset(c.Query("from"), 0); err != nil {
		return q, err
	}
	q.Until, err = parseDateOffset(c.Query("to"), 1)
	return q, err
}

// parseDateOffset parses a YYYY-MM-DD date and returns midnight UTC of that date plus later days. An empty string
// yields the zero time.
func parseDateOffset(s string, later int) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	t, err := time.Parse(time.DateOnly, s)
	if err != nil {
		return t, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", s)
	}
	return t.AddDate(0, 0, later), nil
}
