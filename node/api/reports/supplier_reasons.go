package reports

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// latestPerSupplier is the number of a supplier's documents whose reasons are reported. Older documents do not show
// why the next one will wait.
const latestPerSupplier = 5

// SupplierReasons explains why the latest documents of a supplier waited for review.
type SupplierReasons struct {
	Name      string           `json:"name"`
	Documents int              `json:"documents"` // the latest documents, at most latestPerSupplier
	Waited    int              `json:"waited"`    // of those, the ones that needed review
	Reasons   []SupplierReason `json:"reasons"`   // most frequent first
}

// SupplierReason is one reason why documents of a supplier waited for review.
type SupplierReason struct {
	Code      doc.ReasonCode `json:"code"`
	Field     string         `json:"field,omitempty"`
	Text      string         `json:"text"`      // an English sentence
	Documents int            `json:"documents"` // that waited for this reason
	Unchanged int            `json:"unchanged"` // of those, the ones that were finished with the field's value as extracted
	Example   doc.ID         `json:"example"`   // the latest of the documents

	cause cause
}

// cause identifies a reason for review more closely than its code does.
type cause struct {
	code            doc.ReasonCode
	field           string
	evidence, check string // why a value is unverified: a key of accept.Sentences, and the check that the sentence names
	text            string // the English text of the evidence or warning
}

// latestDocuments holds the latest documents of one supplier.
type latestDocuments struct {
	count  int
	waited []listing.Entry
}

// latestBySupplier maps a supplier's name to its latest documents.
type latestBySupplier map[string]*latestDocuments

// add counts a document. Documents must be added newest first.
func (l latestBySupplier) add(name string, e listing.Entry, waited bool) {
	if l[name] == nil {
		l[name] = &latestDocuments{}
	}
	if s := l[name]; s.count < latestPerSupplier {
		if s.count++; waited {
			s.waited = append(s.waited, e)
		}
	}
}

// mostWaiting returns the names of the suppliers with waiting documents, those with the most first, and the documents.
func (l latestBySupplier) mostWaiting() (names []string, documents []listing.Entry) {
	names = slices.DeleteFunc(slices.Collect(maps.Keys(l)), func(name string) bool { return len(l[name].waited) == 0 })
	slices.SortFunc(names, func(a, b string) int { return cmp.Or(len(l[b].waited)-len(l[a].waited), cmp.Compare(a, b)) })
	names = names[:min(len(names), maxVendorLines)]
	for _, name := range names {
		documents = append(documents, l[name].waited...)
	}
	return names, documents
}

// explain returns the reasons of the named suppliers, without their sentences. It leaves out the suppliers whose
// documents have no recorded reason.
func (l latestBySupplier) explain(names []string, past map[doc.ID]pastReview) []SupplierReasons {
	out := []SupplierReasons{}
	for _, name := range names {
		s := SupplierReasons{Name: name, Documents: l[name].count}
		for _, e := range l[name].waited {
			s.Waited += min(1, len(past[e.ID].causes)) // a document may be reviewed without having waited
			for _, c := range past[e.ID].causes {
				at := slices.IndexFunc(s.Reasons, func(r SupplierReason) bool { return r.cause == c })
				if at < 0 {
					at, s.Reasons = len(s.Reasons), append(s.Reasons, SupplierReason{Code: c.code, Field: c.field, Example: e.ID, cause: c})
				}
				if s.Reasons[at].Documents++; past[e.ID].unchanged[c.field] {
					s.Reasons[at].Unchanged++
				}
			}
		}
		slices.SortStableFunc(s.Reasons, func(a, b SupplierReason) int { return b.Documents - a.Documents })
		if len(s.Reasons) > 0 {
			out = append(out, s)
		}
	}
	slices.SortStableFunc(out, func(a, b SupplierReasons) int { return b.Waited - a.Waited })
	return out
}

// causeOf returns the cause of a reason for review. result is the extraction result at the time, or nil.
func causeOf(reason doc.ReviewReason, result *doc.Result) cause {
	c := cause{code: reason.Code}
	if !reason.Code.IsControl() {
		c.field = reason.Field
	}
	if reason.Code == doc.ReasonWarning {
		c.text = reason.Value
	}
	if reason.Code != doc.ReasonUnverifiedField || result == nil {
		return c
	}
	at := slices.IndexFunc(result.Fields, func(f doc.Field) bool { return f.Name == reason.Field && !f.Accepted })
	if at < 0 {
		return c
	}
	explanation := accept.Explain(result.Fields[at])
	if explanation.Rule.Code != "" {
		c.evidence, c.text = explanation.Rule.Key(), explanation.Rule.Text
	}
	for _, effect := range []doc.Effect{doc.EffectDoubts, doc.EffectContradicts} { // a contradiction outranks a doubt
		for _, f := range explanation.Evidence {
			if f.Effect == effect && !f.Superseded {
				c.evidence, c.check, c.text = f.Key, f.Reason, f.Text
			}
		}
	}
	return c
}
