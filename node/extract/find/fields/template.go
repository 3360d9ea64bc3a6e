package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file combines the two readers of a document in a known layout. The template's values come first, and the
// rules fill its gaps. A value is confirmed by either route:
//   - the template is certain of it, and the document differs from the confirmed ones in nothing that matters;
//   - the page confirms it by the rules, and the template does not contradict it.

// ByTemplate is the extraction method of a value that a layout template read.
const ByTemplate = accept.MethodTemplate

// Confidence in a value that a template read.
const (
	certainTemplateConfidence  = 0.97
	doubtfulTemplateConfidence = 0.7
)

// usesTemplate reports whether the document is read with a template. Of scans, only the invoices of an identified
// supplier and forms are: on receipts and photographs the trained models do better.
func (r *reader) usesTemplate() bool {
	return (!r.match.IsScan() || r.isInvoice() && r.match.Certain || template.IsForm(r.page.Type)) &&
		slices.ContainsFunc(r.match.Samples, (*template.Sample).HasValues)
}

// usesTemplateAlone reports whether a template replaces vendor memory. On a scan, vendor memory finds the values whose
// anchors OCR has misread.
func (r *reader) usesTemplateAlone() bool { return r.usesTemplate() && !r.match.IsScan() }

// recalledVendor returns the vendor memory that re-ranks the rules' candidates, or nil. Beside a template the rules
// run without it, as an independent second reader.
func (r *reader) recalledVendor(k lesson.Knowledge) *lesson.VendorMemory {
	if r.usesTemplateAlone() {
		return nil
	}
	return k.Memory.Vendor(r.match)
}

// layoutTable reads a table by the rules, and repeats the corrections that reviewers made in the document's layout.
func (r *reader) layoutTable(spec doc.FieldSpec, totals items.Totals) (doc.Field, bool) {
	f, found := r.table(spec, totals)
	if corrections := r.match.TableLesson(spec.Name); corrections != nil {
		if corrected, ok := tablelayout.NewReader(r.page, spec).Apply(corrections, f); ok {
			r.markTaught(spec.Name)
			return withChecks(corrected, lesson.FromTemplate), true
		}
	}
	return f, found
}

// readTemplate reads the document with its template, or returns nil. fs are the fields that the rules extracted.
func (r *reader) readTemplate(t doc.Type, fs []doc.Field) *template.Reading {
	if !r.usesTemplate() || lesson.ReadsByExamples(t) {
		return nil
	}
	rules := template.Rules{}
	for _, f := range fs {
		rules[f.Name] = template.RuleValue{Value: f.Value, Confirmed: isConfirmed(f) && len(f.FailedChecks) == 0}
	}
	return r.match.ReadValues(t, r.page.Hints, rules)
}

// applyLayout returns the rules' fields fs combined with what reviewers confirmed and corrected for the supplier. It
// sets r.changes. reading is nil if no template was used.
func (r *reader) applyLayout(t doc.Type, fs []doc.Field, reading *template.Reading) []doc.Field {
	r.found = slices.Clone(fs)
	for _, spec := range t.Fields {
		if spec.Type == doc.Table || spec.Repeated {
			continue
		}
		old := fieldNamed(fs, spec.Name)
		if f := r.combine(spec, old, reading); f.Value != "" {
			fs = setField(t, fs, f)
		} else if old.Value != "" {
			fs = slices.DeleteFunc(fs, func(o doc.Field) bool { return o.Name == spec.Name })
		}
	}
	fs = r.withLearnedDeduction(t, withoutReassignedDeductions(t, fs))
	fs = r.withoutLearnedPayment(t, fs)
	if len(r.match.Samples) > 0 {
		r.changes = r.match.Compare(template.Document{Type: t, Hints: r.page.Hints, Fields: fs, Known: r.knownText(fs)}, reading)
	}
	fs = slices.DeleteFunc(fs, func(f doc.Field) bool { return r.isStrayAmount(r.specOf(f), f, reading) })
	amountChanged := slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool {
		return spec.Type == doc.Money && fieldNamed(fs, spec.Name).Value != fieldNamed(r.found, spec.Name).Value
	})
	if reading != nil {
		fs = recheckAmounts(t, fs, reading, amountChanged)
		if r.match.Certain && !template.IsForm(t) { // a layout alone proves too little: the same software prints for many issuers
			r.vouch(t, fs, reading)
		}
	}
	for i, f := range fs {
		if isTotal(r.specOf(f)) && r.isInvoice() && r.findChange(template.NewPaymentPhrase, f.Name) != nil {
			fs[i] = withEvidence(f, accept.NewPaymentPhrase)
		} else if reading != nil && r.isUnusualDue(f, reading) {
			fs[i] = withEvidence(f, accept.UnusualAmountDue)
		} else if reading != nil && f.Name == reading.ExplainedDue && accept.Has(f, accept.TemplateVouches) {
			fs[i] = withEvidence(f, accept.UsualAmountDue)
		}
	}
	return fs
}

// combine returns a field from the rules' answer old, which may be empty, and the template's. The result has no
// value if the field is to be left out.
func (r *reader) combine(spec doc.FieldSpec, old doc.Field, reading *template.Reading) doc.Field {
	var v template.Value
	if reading != nil {
		v = reading.Values[spec.Name]
	}
	if v.Value != old.Value && party.IsOthersTaxNumber(r.page.Site, spec, v.Value, r.match.Supplier) {
		return old // an approval taught the number before it was known not to be the seller's
	}
	if v.Value != "" && template.Same(spec.Type, v.Value, old.Value) && !r.match.IsRejected(spec, v.Value) {
		if old.Method == BySupplier {
			return withChecks(old, lesson.FromTemplate)
		}
		return withTemplateAgreement(old, v)
	}
	wrong := r.isKnownError(spec, old)
	if r.match.Supplier == "" && old.Model != "" && reading != nil && (len(reading.Doubts) > 0 || !v.Certain || !wrong) {
		v = template.Value{} // the samples may be another issuer's, so they replace a model's value only to repeat a correction
	}
	switch {
	case v.Value != "" && !r.match.IsRejected(spec, v.Value) && (wrong || !r.rulesPrevail(spec, old, v, reading)):
		f := r.templateField(spec, v, old)
		if f.Box != nil {
			f = withChecks(f, accept.FoundOnPage)
		} else {
			f = withEvidence(f, accept.Inferred)
		}
		f = propose(old, withChecks(f, lesson.FromTemplate, lesson.FromVendor))
		objects := isConfirmed(old) && len(old.FailedChecks) == 0 || old.Value != "" && v.Box.Empty() && spec.Type == doc.Money
		if objects && !wrong && !isSenderName(spec) && !differsByRounding(f, old) {
			f = withEvidence(f, accept.TemplateDisagrees)
		}
		return f
	case wrong && reading != nil && reading.Source.Lacks(spec.Name):
		return doc.Field{}
	case wrong && isSenderName(spec) && r.match.Supplier != "":
		return propose(old, r.confirmedName(spec, old))
	case wrong && spec.Type == doc.IBAN:
		return r.confirmedAccount(spec, old)
	case wrong:
		return withEvidence(old, accept.CorrectedBefore)
	case v.Value != "" && old.Value != "":
		accept.RecordValue(&old, accept.TemplateYields, v.Value, templateConfidence(v))
	}
	return old
}

// isKnownError reports whether a reviewer has replaced the rules' value f, or a value in its place, in this layout.
func (r *reader) isKnownError(spec doc.FieldSpec, f doc.Field) bool {
	return f.Value != "" && (r.match.IsRejected(spec, f.Value) || r.match.RepeatsError(spec, f.Value, r.page.Hints))
}

// withTemplateAgreement returns the rules' field f with the evidence that the template read the same value v.
func withTemplateAgreement(f doc.Field, v template.Value) doc.Field {
	confidence := 0.0
	if v.Certain && f.Model == "" {
		confidence = certainTemplateConfidence
	}
	accept.RecordValue(&f, accept.TemplateAgrees, v.Value, confidence)
	if f.Method = ByTemplate; f.Model != "" {
		return f // a model's confidence is calibrated, and stays subject to the threshold for new suppliers
	}
	return withChecks(f, lesson.FromVendor)
}

func templateConfidence(v template.Value) float64 {
	if v.Certain {
		return certainTemplateConfidence
	}
	return doubtfulTemplateConfidence
}

// rulesPrevail reports whether the rules' value old is kept although the template read v. A name from the supplier
// list is kept. So is a value of a field that the rules extracted correctly on the sample, if the template is
// uncertain or the two only end a text at different places.
func (r *reader) rulesPrevail(spec doc.FieldSpec, old doc.Field, v template.Value, reading *template.Reading) bool {
	if old.Method == BySupplier && isConfirmed(old) {
		return true
	}
	if r.findsOtherDue(spec, old, reading) {
		return true
	}
	if old.Value == "" || old.Box == nil || isSenderName(spec) || !reading.Source.RulesRight[spec.Name] {
		return false
	}
	isText := spec.Type == doc.Text || spec.Type == doc.Name || spec.Type == doc.Address
	return isText && old.Box.Overlaps(v.Box) || !v.Certain && (isText || isConfirmed(old))
}

// differsByRounding reports whether one of two amounts is the other rounded to whole units.
func differsByRounding(f, old doc.Field) bool {
	const unit = 100
	difference := minorUnits(f) - minorUnits(old)
	return f.Type == doc.Money && (minorUnits(f)%unit == 0 || minorUnits(old)%unit == 0) && -unit < difference && difference < unit
}

// templateField returns the field for a value that the template read. The rules' value old becomes an alternative.
func (r *reader) templateField(spec doc.FieldSpec, v template.Value, old doc.Field) doc.Field {
	f := doc.Field{Name: spec.Name, Value: v.Value, Raw: v.Raw, Type: spec.Type, Unit: old.Unit, Confidence: templateConfidence(v),
		Source: layout.SourceAt(r.page.Layout.Pages[v.Page], v.Box), Method: ByTemplate}
	if !v.Box.Empty() {
		f.Page, f.Box = r.page.PageNumber(v.Page), &v.Box
	}
	if spec.Type == doc.Money {
		f.Currency = r.page.Hints.Currency
	}
	if old.Value != "" {
		f.Alternatives = []doc.Alternative{{Value: old.Value, Confidence: min(old.Confidence, 1-f.Confidence)}}
	}
	return f
}

// confirmedName replaces old, a supplier's name in a form that a reviewer corrected, by the corrected name. It
// serves documents that no template reads, such as scanned receipts.
func (r *reader) confirmedName(spec doc.FieldSpec, old doc.Field) doc.Field {
	f := r.templateField(spec, template.Value{Value: r.match.Supplier, Certain: r.match.Certain}, old)
	f.Raw, f.Page, f.Box = old.Raw, old.Page, old.Box
	if f = withChecks(withEvidence(f, accept.Inferred), lesson.FromVendor); r.match.Certain {
		f = withEvidence(f, accept.KnownName)
	}
	return f
}

// confirmedAccount replaces old, an account that a reviewer corrected, by the confirmed account if that is printed
// too. Whether the account can be trusted is decided as for any extracted account.
func (r *reader) confirmedAccount(spec doc.FieldSpec, old doc.Field) doc.Field {
	for _, s := range r.match.Samples {
		if places := r.page.Places(doc.IBAN, s.Value(spec.Name)); len(places) > 0 && places[0].Value != old.Value {
			f := r.page.NewCell(spec, places[0], doubtfulTemplateConfidence, ByTemplate)
			if f = withChecks(f, page.FoundOnPage); r.ibanConfirmed(f.Value) {
				f = withEvidence(f, accept.PayeeAccount)
			}
			return propose(old, f)
		}
	}
	return withEvidence(old, accept.CorrectedBefore)
}

// recheckAmounts repeats the arithmetic checks after a template has read the amounts. If it changed an amount, the
// rules' confirmation of the others no longer holds.
func recheckAmounts(t doc.Type, fs []doc.Field, reading *template.Reading, changed bool) []doc.Field {
	currency := ""
	if i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Type == doc.Currency && f.Method == ByTemplate }); i >= 0 {
		currency = fs[i].Value
	}
	asRead := !slices.ContainsFunc(reading.Balanced, func(name string) bool { return fieldNamed(fs, name).Value != reading.Values[name].Value })
	for i := range fs {
		if fs[i].Type != doc.Money {
			continue
		}
		if currency != "" {
			fs[i].Currency = currency
		}
		balanced := asRead && len(reading.Doubts) == 0 && slices.Contains(reading.Balanced, fs[i].Name)
		if changed || balanced {
			validate.ResetSumChecks(fs[i : i+1])
		}
		if changed {
			accept.Withdraw(&fs[i], accept.Proven)
		}
		if balanced && !validate.HoldsByConstruction(t, fs, fs[i].Name) {
			fs[i] = withChecks(fs[i], validate.Sum)
		}
	}
	return validate.Fields(t, fs)
}

// vouch confirms the values that are required for automatic approval and of which the template is certain. Other
// values may have been approved unseen. It confirms none if the document differs from its samples, or lacks a
// required value that the newest sample had. A difference in the amounts concerns only the amounts.
func (r *reader) vouch(t doc.Type, fs []doc.Field, reading *template.Reading) {
	lacksAmount := false
	for _, spec := range t.Fields {
		readsLater := spec.Type == doc.IBAN || spec.Role() == doc.RoleDocumentKind
		if slices.Contains(t.Needed, spec.Name) && !readsLater && reading.Source.Value(spec.Name) != "" && !validate.HasField(fs, spec.Name) {
			if spec.Type != doc.Money {
				return
			}
			lacksAmount = true
		}
	}
	for i, f := range fs {
		if reading.IsDoubted(f.Type) || lacksAmount && f.Type == doc.Money || !slices.Contains(t.Needed, f.Name) || len(f.FailedChecks) > 0 {
			continue
		}
		if reading.Values[f.Name].Certain && slices.Contains(f.Checks, lesson.FromTemplate) && r.isReadReliably(f, reading) {
			accept.Record(&fs[i], accept.TemplateVouches)
		}
	}
}

// fieldNamed returns the first field with the given name, or a zero Field.
func fieldNamed(fs []doc.Field, name string) doc.Field {
	if i := slices.IndexFunc(fs, func(f doc.Field) bool { return f.Name == name }); i >= 0 {
		return fs[i]
	}
	return doc.Field{}
}

// findChange returns the change of a kind that concerns the named field, or nil.
func (r *reader) findChange(kind template.ChangeKind, field string) *template.Change {
	if i := slices.IndexFunc(r.changes, func(c template.Change) bool { return c.Kind == kind && c.Field == field }); i >= 0 {
		return &r.changes[i]
	}
	return nil
}
