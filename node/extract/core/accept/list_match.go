package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// ListMatch is the evidence from a rule that compares a value with an entry of a reference list.
var ListMatch = define(Reason{Code: "list-match", By: doc.ByCheck, Effect: doc.EffectSupports, check: "list-match",
	Text: "This value and another printed value match the same entry of a reference list."})

// WithListMatches returns fs, the fields of a document of type t, with ListMatch on exactly the named fields, and reports
// whether that changes anything. If isApproved is set, a value that loses its match keeps the approval. It does not modify fs.
func WithListMatches(t doc.Type, fs []doc.Field, names []string, isApproved bool) (out []doc.Field, isChanged bool) {
	out = fs
	for i, f := range fs {
		isMatched := slices.Contains(names, f.Name)
		if isMatched == slices.Contains(f.Checks, ListMatch.check) {
			continue
		}
		if !isChanged {
			out, isChanged = slices.Clone(fs), true
		}
		if isMatched {
			Record(&f, ListMatch)
		} else {
			Withdraw(&f, ListMatch.check)
		}
		if out[i] = Decide(t, []doc.Field{f})[0]; isApproved && f.Accepted && !out[i].Accepted {
			Record(&f, Approved)
			out[i] = Decide(t, []doc.Field{f})[0]
		}
	}
	return out, isChanged
}
