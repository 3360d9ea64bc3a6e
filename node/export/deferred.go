package export

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/types"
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
	return withLastColumn(tables, t, reviewDeferred, func(r doc.Record) string {
		if r.IsReviewDeferred() {
			return "true"
		}
		return ""
	})
}

// withLastColumn appends a text column to the table of documents of the type t. Its name gets a prefix if a field has it.
func withLastColumn(tables []table, t doc.Type, name string, valueOf func(doc.Record) string) []table {
	docs := &tables[0]
	rows, width := docs.rows, len(docs.columns)
	if _, taken := t.Field(name); taken {
		name = "document_" + name
	}
	docs.columns = append(docs.columns, column{name, kindText})
	docs.rows = func(r doc.Record, unverified map[string]bool) []row {
		out := rows(r, unverified)
		for len(out[0].values) < width { // finishRow fills the list of unverified values
			out[0].add("", false)
		}
		out[0].add(valueOf(r), false)
		return out
	}
	return tables
}
