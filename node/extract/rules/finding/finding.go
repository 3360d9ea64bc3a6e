// Package finding detects what holds a document for review whatever its values are: a stamp or note that cancels it,
// and a request for an advance payment. The words that it looks for are locale data.
package finding

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxEvidence bounds the text of a finding, in characters.
const maxEvidence = 120

// document is an invoice, receipt or notice with the fields that were extracted from it.
type document struct {
	*layout.Text
	result *doc.Result
}

// Find returns the reasons to hold a document for review whatever its values are: a cancellation stamp or note,
// and a request for an advance payment. Each reason quotes the text that shows it.
func Find(pages []doc.Page, fields []doc.Field) []doc.ReviewReason {
	d := document{layout.Arrange(doc.Reading{Pages: pages}), &doc.Result{Fields: fields}}
	var out []doc.ReviewReason
	add := func(code doc.ReasonCode, evidence string) {
		if text := clip(evidence); text != "" {
			out = append(out, doc.ReviewReason{Code: code, Value: text})
		}
	}
	add(doc.ReasonCancelled, d.cancellation())
	add(doc.ReasonAdvancePayment, d.advanceRequest())
	return out
}

// clip returns evidence with single spaces, and no longer than maxEvidence.
func clip(evidence string) string {
	text := []rune(strings.Join(strings.Fields(evidence), " "))
	return string(text[:min(len(text), maxEvidence)])
}

// field returns the value of the first of the named fields that has one.
func (d document) field(names ...string) string {
	for _, name := range names {
		if f := d.result.Field(name); f != nil && f.Value != "" {
			return f.Value
		}
	}
	return ""
}

// firstPage returns the rows of the first page.
func (d document) firstPage() []*layout.Row {
	if end := slices.IndexFunc(d.Rows, func(r *layout.Row) bool { return r.Page > 0 }); end >= 0 {
		return d.Rows[:end]
	}
	return d.Rows
}

// mentions returns the text of the first row of the first page that has a word from the locale word list k, or "".
func (d document) mentions(k locale.Kind) string {
	for _, r := range d.firstPage() {
		if locale.Has(k, r.Text) {
			return r.Text
		}
	}
	return ""
}

// size returns the height of a box relative to the usual text of the row's page.
func (d document) size(r *layout.Row, b doc.Box) float64 {
	return float64(b.H()) / float64(max(1, d.Heights[r.Page]))
}

// hasAmount reports whether a row has an amount with decimals that is not part of a date.
func hasAmount(r *layout.Row) bool {
	return slices.ContainsFunc(r.Tokens, func(t layout.Token) bool {
		number := strings.TrimFunc(t.Text, func(r rune) bool { return !value.IsDigit(r) })
		at := strings.LastIndexAny(number, ".,")
		return at > 0 && len(number)-at == 3 && strings.Count(number, number[at:at+1]) == 1
	})
}
