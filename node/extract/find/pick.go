package find

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// pick gives the fields of a document as type t: exact sources first, then what
// the words say about fields no exact source knows.
func pick(t doc.Type, f read.Facts, pages []doc.Page, k lesson.Knowledge, at *masterdata.MasterData) (out fields.Extraction, warnings []doc.Warning) {
	var fs []doc.Field
	switch {
	case isExact(t, f) && t.Name == types.Invoice:
		fs = einvoice.Reconcile(f.Invoice, pages)
		return fields.Extraction{Fields: fs, Sender: SenderFromFields(at, t, fs)}, nil
	case isExact(t, f):
		if len(f.MRZ) == 0 {
			return out, []doc.Warning{doc.NewWarning(doc.WarnMRZMissing)}
		}
		out.Fields, warnings = completeMRZ(t, f.MRZ, pages)
		return out, warnings
	}
	reading := doc.Reading{Pages: pages}
	out = fields.Extract(reading, t, k, at)
	if rest, left := withoutUnrelatedSlip(reading, f.Codes, out.Fields); left {
		out = fields.Extract(rest, t, k, at)
	}
	fs = out.Fields
	unconfirmUnrelatedPayee(f.Codes, fs)
	doubtPayeeAsSeller(f.Codes, fs, pages)
	for _, exact := range slices.Concat(f.Invoice, usableCodeFields(f.Codes, fs), f.Form) {
		fs = overrule(fs, t, exact)
	}
	for i, f := range fs { // also an account that only a payment code states
		if f.Type == doc.IBAN && len(f.FailedChecks) == 0 && slices.Contains(out.Match.ConfirmedAccounts(t), f.Value) {
			accept.Record(&fs[i], accept.ReviewedAccount)
		}
	}
	if t.OpenKeys {
		fs = append(open(reading, f, fs), fs...)
	}
	out.Fields = fs
	return out, warnings
}

// overrule puts an exact value in the place of the picked one for the same
// field; a field that t does not know stays out.
func overrule(fs []doc.Field, t doc.Type, exact doc.Field) []doc.Field {
	i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool {
		return s.Name == exact.Name || slices.Contains(s.Aliases, exact.Name)
	})
	if i < 0 {
		return fs
	}
	if exact.Name = t.Fields[i].Name; exact.Source == doc.FromForm {
		if exact = asMeant(exact, lookup.FieldOrZero(fs, exact.Name), t.Fields[i]); exact.Value == "" {
			return fs // the page says it in words
		}
	}
	if t.Fields[i].Repeated { // one value more
		fs = slices.DeleteFunc(fs, func(x doc.Field) bool { return x.Name == exact.Name && x.Value == exact.Value })
		return append(fs, exact)
	}
	picked := lookup.Field(fs, exact.Name)
	if picked == nil {
		return append(fs, exact)
	}
	switch same, weak := picked.Value == exact.Value, exact.Confidence < accept.MinExactConfidence; {
	case weak && !same && (slices.Contains(picked.Checks, "sum") || isPageConfirmed(*picked)):
		accept.RecordValue(picked, accept.PageOutweighs, exact.Value, exact.Confidence)
		return fs // a code for payment says what is due, which is less than the total where something was paid
	case isFromPaymentCode(exact) && exact.Type == doc.Money && !weak && outweighsCode(*picked, exact):
		return fs
	case weak && same && isPageConfirmed(*picked):
		return fs // the page says so, too, and proves it
	case same && exact.Box == nil: // seen on the page too
		exact.Page, exact.Box, exact.Raw = picked.Page, picked.Box, picked.Raw
	}
	if slices.Contains(picked.FailedChecks, lesson.NewPaymentPhrase) { // concerns the document, wherever the value comes from
		accept.Check(&exact, lesson.NewPaymentPhrase, false)
	}
	if picked.Value == exact.Value && accept.Has(*picked, accept.LayoutConfirmed) { // a filled-in form shows its values as text
		accept.Record(&exact, accept.LayoutConfirmed)
	}
	accept.Propose(picked, exact)
	return fs
}

// asMeant gives what was filled into a form as a value of the field; none where it is no such value.
// picked is the value that was read from the words of the page.
func asMeant(f, picked doc.Field, spec doc.FieldSpec) doc.Field {
	f.Type = spec.Type
	if forms.IsCheckboxField(spec) && (f.Value == "true" || f.Value == "false") {
		f.Value = "" // which words the box has stands beside it
		return f
	}
	parsed, ok := value.Parse(spec.Type, f.Value, value.Hints{})
	if f.Value = parsed.Value; ok && spec.Type == doc.Number {
		f.Unit = parsed.Unit
	}
	if f.Value != picked.Value || slices.ContainsFunc(picked.FailedChecks, accept.ConcernsReading) { // otherwise the page settles the doubts
		fields.RecordDoubts(&f, parsed.Doubts)
	}
	return f
}

// unverifiedConfidence is the confidence of a value that the page neither confirms nor contradicts, which leads to
// a review.
const unverifiedConfidence = 0.6

// isPageConfirmed reports whether other evidence on the page, such as amounts that add up, confirms the field's
// value. This is recorded as the check page.Proven.
func isPageConfirmed(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }
