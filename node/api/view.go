package api

import (
	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api/openapi"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

const shortView = "short"

// ViewParameter returns the query parameter that [Request.WantsShortView] reads.
func ViewParameter() Query {
	return Query{
		Name: openapi.ViewParameter, Schema: openapi3.NewStringSchema().WithEnum("full", shortView),
		About: "With short, each result has the schema ShortResult: the values, the verdict and the payment instruction, " +
			"without the evidence. Default: full.",
	}
}

// WantsShortView reports whether the request asks for doc.ShortResult in place of the usual response.
func (r *Request) WantsShortView() bool { return r.Query(openapi.ViewParameter) == shortView }

// ShortView returns the short view of rec, without the documents that the caller may not see.
func (r *Request) ShortView(rec doc.Record) doc.ShortResult {
	rec.Behind = r.c.isBehind
	short := r.c.s.ports.ShortView(r.c.ctx, r.c.resolveFormer(rec))
	if accessscope.FromContext(r.c.ctx).IsRestricted() {
		visible := r.c.alone(rec)
		short.Parent, short.Children = visible.Parent, visible.Children
	}
	return short
}
