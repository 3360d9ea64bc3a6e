package api

import (
	"strconv"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
)

// Filters returns the query parameters that select documents, in the list and in exports. Request.Documents parses
// them.
func Filters() []Query {
	text := openapi3.NewStringSchema().WithMaxLength(100)
	return []Query{
		{"q", "Words that must all occur in the name, ID, field values or page text. Quotation marks enclose a phrase.", openapi3.NewStringSchema().WithMaxLength(200)},
		{"state", "Only documents in this state.", openapi3.NewStringSchema().WithEnum(openapi.Enum(doc.States)...)},
		{"role", "Only stored documents with this role. Without it, state=failed omits replaced documents.", openapi3.NewStringSchema().WithEnum(openapi.Enum(doc.DocumentRoles)...)},
		{"type", "Only documents of this type.", openapi.PathSchema("type")},
		{"channel", "Only documents that arrived through this channel, such as http, folder or cli.", openapi3.NewStringSchema().WithMaxLength(64)},
		{"reviewed", "If true, only documents that a person has reviewed.", openapi3.NewBoolSchema()},
		{"from", "Only documents received on or after this date (YYYY-MM-DD, UTC) or time (RFC 3339).", text},
		{"to", "Only documents received on or before this date (YYYY-MM-DD, UTC), or before this time (RFC 3339).", text},
		{"bucket", "Only documents imported from the bucket with this name.", text},
		{"tag", "Only documents with this tag.", text},
		{"reference", "Only documents that were uploaded with exactly this reference.", openapi.ReferenceSchema()},
		{"vendor", "Only documents whose issuer's name contains this text, regardless of case and accents. Separate alternatives by a vertical bar between spaces.", text},
		{"issued_from", "Only documents dated on or after this date (YYYY-MM-DD).", text},
		{"issued_to", "Only documents dated on or before this date (YYYY-MM-DD).", text},
		{"least", "Minimum gross amount, such as 1234.50.", text},
		{"most", "Maximum gross amount, such as 1234.50.", text},
	}
}

// DocumentQuery parses the request's filter parameters into a document query.
func (r *Request) DocumentQuery() (doc.Query, error) {
	q, err := ParseFilters(r.Query)
	q.Cursor, q.Limit, q.CountTo = r.Query("cursor"), r.QueryInt("limit"), r.QueryInt("count")
	return q, err
}

// ParseFilters parses the filters and the sort order of the document list. get returns the value of a parameter.
func ParseFilters(get func(name string) string) (doc.Query, error) {
	reviewed, _ := strconv.ParseBool(get("reviewed")) // absent means false
	q := doc.Query{
		Text: get("q"), State: doc.State(get("state")), Type: get("type"), Channel: get("channel"), Bucket: get("bucket"), Tag: get("tag"),
		Reviewed: reviewed,
		ByFacts:  doc.ByFacts{Vendor: get("vendor"), IssuedFrom: get("issued_from"), IssuedTo: get("issued_to"), Least: get("least"), Most: get("most")},
		Order:    doc.Order(get("order")),
	}
	q.Reference, q.Role = get("reference"), doc.DocumentRole(get("role"))
	var err error
	for _, amount := range []*string{&q.Least, &q.Most} {
		if *amount == "" || doc.IsDecimal(*amount) {
			continue
		}
		if *amount, err = entered.ParseAmount(*amount, entered.Notation{}); err != nil {
			return q, err
		}
	}
	if q.Since, err = parseBound(get("from"), 0); err != nil {
		return q, err
	}
	q.Until, err = parseBound(get("to"), 1)
	return q, err
}

// parseBound parses one end of a period. A date yields its midnight UTC plus the given number of days, a time in
// RFC 3339 yields itself, and an empty text yields the zero time.
func parseBound(date string, days int) (time.Time, error) {
	if date == "" {
		return time.Time{}, nil
	}
	if t, err := time.Parse(time.RFC3339, date); err == nil {
		return t.UTC(), nil
	}
	t, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return t, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", date)
	}
	return t.AddDate(0, 0, days), nil
}
