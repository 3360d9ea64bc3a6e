package fields

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// The page and the settings outrank what reviews have taught. One comparison serves both the reviewer who enters a
// value, and the later documents on which a template or vendor memory repeats that correction.

// Contradiction grades how strongly a document or the settings contradict a value.
type Contradiction int

// The grades of contradiction.
const (
	// Uncontradicted means that nothing speaks against the value.
	Uncontradicted Contradiction = iota
	// Disputed means that the page supports another value. The page may mislead, so two reviews overrule it.
	Disputed
	// Refuted means that the page also explains the value as something else, or rules it out.
	Refuted
	// OwnCompany means that the value makes one of the organisation's own companies the seller.
	OwnCompany
)

// Baseline is what a document and the settings show without any review.
type Baseline struct {
	Type       doc.Type
	Fields     []doc.Field // as extracted
	Pages      []doc.Page
	MasterData *masterdata.MasterData // may be nil
}

// Check compares a field of taught, the document's fields after a correction, with the baseline. shown is the
// baseline's value, or the name of the organisation's company.
func (b Baseline) Check(name string, taught []doc.Field) (c Contradiction, shown string) {
	spec, _ := b.Type.Field(name)
	f, old := fieldNamed(taught, name), fieldNamed(b.Fields, name)
	if spec.Name == "" || spec.Type == doc.Table || spec.Type == doc.IBAN || spec.Repeated || template.Same(spec.Type, f.Value, old.Value) {
		return Uncontradicted, ""
	}
	if own := party.OwnCompanyAsSeller(b.MasterData, spec, f.Value); own != nil && !b.isIntercompany(own, taught) {
		return OwnCompany, own.Name
	}
	if old.Value == "" || isVariant(f, old) {
		return Uncontradicted, ""
	}
	if spec.Role() == doc.RoleDocumentKind {
		if accept.Has(old, accept.Heading) && doc.IsCreditCode(f.Value) != doc.IsCreditCode(old.Value) && f.Value != selfBilledCode {
			return Disputed, cmp.Or(old.Raw, old.Value)
		}
		return Uncontradicted, ""
	}
	confirmed, owner := accept.IsConfirmedByPage(old) || isClearlyRead(spec, old), b.ownerOf(f, taught)
	unprinted := spec.Type == doc.Currency && b.printsOnly(old.Value, f.Value)
	switch {
	case confirmed && (owner != nil || unprinted):
		return Refuted, old.Value
	case unprinted: // the printed currency may belong to an exchange rate or to a bank account
		return Disputed, old.Value
	case f.Value == "" && b.repeatsTotal(old):
	case minorUnits(f) == 0 && b.isReassigned(old, taught):
	case spec.Type == doc.Name: // a supplier has several names, and reviewers choose among them
	case confirmed, owner != nil && spec.Required:
		return Disputed, old.Value
	}
	return Uncontradicted, ""
}

// isClearlyRead reports whether f is a document's number or date, and the rules have found it on the page with high
// confidence. No arithmetic can confirm these values.
func isClearlyRead(spec doc.FieldSpec, f doc.Field) bool {
	const minConfidence = 0.9
	return (isNumber(spec) || isDay(spec) && !value.HasTwoDays(f.Raw)) && f.Confidence >= minConfidence && len(f.FailedChecks) == 0 &&
		slices.Contains(f.Checks, accept.FoundOnPage) && !slices.Contains(f.Checks, lesson.FromVendor)
}

// isIntercompany reports whether the buyer among the fields fs is another of the organisation's companies than seller.
func (b Baseline) isIntercompany(seller *masterdata.Company, fs []doc.Field) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		spec, _ := b.Type.Field(f.Name)
		buyer := b.MasterData.CompanyByName(f.Value)
		return spec.Role() == doc.RoleBuyerName && buyer != nil && buyer != seller
	})
}

// isVariant reports whether two fields have the same value in a longer and a shorter form, or rounded.
func isVariant(f, old doc.Field) bool {
	if f.Value == "" || f.Type == doc.Money {
		return f.Value != "" && differsByRounding(f, old)
	}
	x, y := value.Squash(f.Value), value.Squash(old.Value)
	return strings.Contains(x, y) || strings.Contains(y, x)
}

// ownerOf returns the other field to which the page assigns the value of f, or nil. A payment reference often
// repeats the document's number. Amounts are often equal too, so only an amount counts that taught takes away from
// its field.
func (b Baseline) ownerOf(f doc.Field, taught []doc.Field) *doc.Field {
	for i, o := range b.Fields {
		if o.Name == f.Name || o.Type != f.Type || o.Name == "payment_reference" || !template.Same(f.Type, o.Value, f.Value) {
			continue
		}
		if now := fieldNamed(taught, o.Name).Value; f.Type != doc.Money || accept.IsConfirmedByPage(o) && now != "" && now != o.Value {
			return &b.Fields[i]
		}
	}
	return nil
}

// isReassigned reports whether taught has the deduction old as another kind of deduction. A sum confirms only the
// amount of a deduction, not its kind.
func (b Baseline) isReassigned(old doc.Field, taught []doc.Field) bool {
	return slices.ContainsFunc(taught, func(f doc.Field) bool {
		return isSameDeduction(b.Type, old, f) && f.Value != fieldNamed(b.Fields, f.Name).Value
	})
}

// repeatsTotal reports whether f is an amount that adds nothing to the total: zero, or the total again.
func (b Baseline) repeatsTotal(f doc.Field) bool {
	return f.Type == doc.Money && (minorUnits(f) == 0 || slices.ContainsFunc(b.Fields, func(o doc.Field) bool {
		spec, _ := b.Type.Field(o.Name)
		return isTotal(spec) && o.Name != f.Name && o.Value == f.Value
	}))
}

// printsOnly reports whether the pages name a currency unambiguously, and have no sign that could mean the other.
func (b Baseline) printsOnly(currency, other string) (printed bool) {
	for _, p := range b.Pages {
		for _, w := range p.Words {
			for _, c := range value.FindCurrencies(w.Text, value.Hints{}) {
				shared := value.CurrenciesForSign(w.Text[c.Start:c.End])
				if c.Value == other || slices.Contains(shared, other) {
					return false
				}
				printed = printed || c.Value == currency && len(shared) == 0
			}
		}
	}
	return printed
}

// unaidedFields returns the fields that the rules extract without vendor memory, or nil if vendor memory has no
// effect on the rules. Receipts are left out, because their labels are too sparse to contradict a review.
func (r *reader) unaidedFields(t doc.Type, k lesson.Knowledge) []doc.Field {
	if !r.isInvoice() || r.recalledVendor(k) == nil {
		return nil
	}
	k.Memory = nil
	return r.confirmFields(t, r.applyMasterData(t, r.pick(t, k)))
}

// checkLessons compares fs, which include what reviews have taught, with unaided, the fields without any review.
// A refuted value gives way to the page's. Both a refuted and a disputed value hold the document.
func (r *reader) checkLessons(t doc.Type, fs, unaided []doc.Field) []doc.Field {
	baseline, taught := Baseline{t, unaided, r.page.Layout.Pages, r.page.Site}, fs
	for _, spec := range t.Fields {
		f, old := fieldNamed(taught, spec.Name), fieldNamed(unaided, spec.Name)
		c, _ := baseline.Check(spec.Name, taught)
		if isSenderName(spec) && r.match.Supplier != "" { // vendor memory acts on the learned name even where the page lacks it
			learned := doc.Field{Name: spec.Name, Type: spec.Type, Value: r.match.Supplier}
			if byName, _ := baseline.Check(spec.Name, setField(t, taught, learned)); byName == OwnCompany {
				c = OwnCompany
			}
		}
		switch {
		case c == Uncontradicted && r.isOtherSeller(spec, f, old):
			fs = setField(t, fs, withEvidence(old, accept.OtherIssuer))
		case c == Uncontradicted,
			c != OwnCompany && isNumber(spec) && r.match.IsRejected(spec, old.Value), // a document's own number does not repeat
			c == Disputed && r.isTaughtTwice(spec):
		case c == Disputed && f.Value != "":
			fs = setField(t, fs, withEvidence(f, accept.TemplateDisagrees))
		case old.Value == "":
			fs = slices.DeleteFunc(slices.Clone(fs), func(o doc.Field) bool { return o.Name == spec.Name })
		default:
			if f.Value != "" && c != OwnCompany {
				accept.RecordValue(&old, accept.TemplateYields, f.Value, doubtfulTemplateConfidence)
			}
			fs = setField(t, fs, withEvidence(old, accept.ReviewContradicted))
		}
	}
	return fs
}

// isOtherSeller reports whether the page confirms a seller's name, old, that differs from the learned name f and
// that no confirmed document of the supplier has shown.
func (r *reader) isOtherSeller(spec doc.FieldSpec, f, old doc.Field) bool {
	return isSenderName(spec) && f.Value != "" && accept.IsConfirmedByPage(old) && !isVariant(f, old) &&
		!r.match.IsRejected(spec, old.Value) && r.match.IsNewText(old.Value)
}

// isTaughtTwice reports whether two reviews in the document's layout have confirmed a value that the rules miss.
func (r *reader) isTaughtTwice(spec doc.FieldSpec) bool {
	reviews := 0
	for _, s := range r.match.Samples {
		if right, known := s.RulesRight[spec.Name]; known && !right {
			reviews++
		}
	}
	return reviews >= 2
}
