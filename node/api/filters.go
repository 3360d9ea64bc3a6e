package api

import (
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/doc"
)

// Filters returns the query parameters that select documents, in the list and in exports. Request.Documents parses
// them.
func Filters() []Query {
	text := openapi3.NewStringSchema().WithMaxLength(100)
	return []Query{
		{"q", "Words that must all occur in the name, ID, field values or page text. Quotation marks enclose a phrase.", openapi3.NewStringSchema().WithMaxLength(200)},
		{"state", "Only documents in this state.", openapi3.NewStringSchema().WithEnum(openapi.Enum(doc.States)...)},
		{"type", "Only documents of this type.", openapi.PathSchema("type")},
		{"channel", "Only documents that arrived through this channel, such as http, folder or cli.", openapi3.NewStringSchema().WithMaxLength(64)},
		{"reviewed", "If true, only documents that a person has reviewed.", openapi3.NewBoolSchema()},
		{"from", "Only documents received on or after this date (YYYY-MM-DD, UTC).", text},
		{"to", "Only documents received on or before this date (YYYY-MM-DD, UTC).", text},
		{"bucket", "Only documents imported from the bucket with this name.", text},
		{"tag", "Only documents with this tag.", text},
		{"reference", "Only documents that were uploaded with exactly this reference.", openapi.ReferenceSchema()},
		{"vendor", "Only documents whose issuer's name contains this text.", text},
		{"issued_from", "Only documents dated on or after this date (YYYY-MM-DD).", text},
		{"issued_to", "Only documents dated on or before this date (YYYY-MM-DD).", text},
		{"least", "Minimum gross amount, such as 1234.50.", text},
		{"most", "Maximum gross amount, such as 1234.50.", text},
	}
}

// DocumentQuery parses the request's filter parameters into a document query.
func (r *Request) DocumentQuery() (doc.Query, error) { return r.c.listQuery() }

// listQuery parses the query parameters of the document list, for both the API and the page.
func (c *call) listQuery() (doc.Query, error) {
	q := doc.Query{
		Text: c.Query("q"), State: doc.State(c.Query("state")), Type: c.Query("type"), Channel: c.Query("channel"), Bucket: c.Query("bucket"), Tag: c.Query("tag"), Reviewed: c.QueryBool("reviewed"),
		ByFacts: doc.ByFacts{Vendor: c.Query("vendor"), IssuedFrom: c.Query("issued_from"), IssuedTo: c.Query("issued_to"), Least: c.Query("least"), Most: c.Query("most")},
		Order:   doc.Order(c.Query("order")), Cursor: c.Query("cursor"), Limit: c.QueryInt("limit"), CountTo: c.QueryInt("count"),
	}
	q.Reference = c.Query("reference")
	var err error
	if q.Since, err = parseDateOffset(c.Query("from"), 0); err != nil {
		return q, err
	}
	q.Until, err = parseDateOffset(c.Query("to"), 1)
	return q, err
}

// parseDateOffset parses date, which has the format YYYY-MM-DD, and adds the given number of days. The result is
// at midnight UTC. An empty date yields the zero time.
func parseDateOffset(date string, days int) (time.Time, error) {
	if date == "" {
		return time.Time{}, nil
	}
	t, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return t, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", date)
	}
	return t.AddDate(0, 0, days), nil
}
