package api

import (
	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/schemas"
	"github.com/recto-edge/recto/node/doc"
)

// Filters are the parameters that say which documents are meant, the same as those of the
// list. Request.Documents reads them.
func Filters() []Query {
	out := []Query{
		{"q", "words that must all occur in name, id and values, or on the pages; those in quotes stand side by side", openapi3.NewStringSchema().WithMaxLength(200)},
		{"state", "only documents in this state", openapi3.NewStringSchema().WithEnum(schemas.Enum(doc.States)...)},
		{"type", "only documents of this type", pathParams["type"].schema},
		{"channel", "only documents that came this way", openapi3.NewStringSchema().WithMaxLength(64)},
		{"reviewed", "only documents that a person has looked at", openapi3.NewBoolSchema()},
	}
	for _, p := range listParams() {
		if p.name != "order" { // has to be that of the ids, so that a file can go on
			out = append(out, Query{p.name, p.about, p.schema})
		}
	}
	return out
}

// Documents says which documents the request means.
func (r *Request) Documents() (doc.Query, error) { return r.c.listQuery() }
