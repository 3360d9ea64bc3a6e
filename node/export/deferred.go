package export

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/types"
)

// reviewDeferred names the column, and the status, that mark a document which was delivered before its review.
const reviewDeferred = "review_deferred"

// StatusWord returns the word, in the group of states, by which exports for people show the status of r.
func StatusWord(r doc.Record) string {
	if r.IsReviewDeferred() {
		return reviewDeferred
	}
	return string(listing.StatusOf(r))
}

// withDeferredColumn appends the column review_deferred to the table of documents, if documents of the type t can be
// delivered before their review. An export of all types has a t without a name.
func withDeferredColumn(tables []table, t doc.Type) []table {
	if t.Name != "" && !types.IsCustom(t) {
		return tables
	}
	docs := &tables[0]
	name, rows, width := reviewDeferred, docs.rows, len(docs.columns)
	if _, taken := t.Field(name); taken {
		name = "document_" + name
	}
	docs.columns = append(docs.columns, column{name, kindText})
	docs.rows = func(r doc.Record, unverified map[string]bool) []row {
		out := rows(r, unverified)
		for len(out[0].values) < width { // finishRow fills the list of unverified values
			out[0].add("", false)
		}
		mark := ""
		if r.IsReviewDeferred() {
			mark = "true"
		}
		out[0].add(mark, false)
		return out
	}
	return tables
}
