package api

import (
	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/schemas"
	"github.com/recto-edge/recto/node/doc"
)

// Filters returns the query parameters that select documents, the same as for the document list. Request.Documents
// parses them.
func Filters() []Query {
	out := []Query{
		{"q", "words that must all occur in name, id and values, or on the pages; those in quotes stand side by side", openapi3.NewStringSchema().WithMaxLength(200)},
		{"state", "only documents in this state", openapi3.NewStringSchema().WithEnum(schemas.Enum(doc.States)...)},
		{"type", "only documents of this type", pathParams["type"].schema},
		{"channel", "only documents that came this way", openapi3.NewStringSchema().WithMaxLength(64)},
		{"reviewed", "only documents that a person has looked at", openapi3.NewBoolSchema()},
	}
	for _, p := range listParams() {
		if p.name != "order" { // exports are ordered by ID, so that they can be resumed
			out = append(out, Query{p.name, p.about, p.schema})
		}
	}
	return out
}

// Documents parses the request's filter parameters into a document query.
func (r *Request) Documents() (doc.Query, error) { return r.c.listQuery() }
