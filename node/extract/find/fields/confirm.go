package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/sums"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Values that the page itself confirms are accepted regardless of the threshold learned from other vendors.

// Minimum confidences at which a single occurrence confirms a value, provided that the page has no competing
// candidate.
const (
	minDateConfidence       = 0.9 // for a date's words, and for a date without a label
	minAddedTotalConfidence = 0.6 // for a total that the amounts above it add up to
)

// confirmFields cross-checks the extracted fields fs against other evidence on the page, such as amounts that add
// up. It updates fs in place and returns it. A confirmed field gets the check page.Proven, and a doubtful one gets
// page.Derived. A failed sum check is cleared if the page explains the difference, for example by a rounding line.
func (r *reader) confirmFields(t doc.Type, fs []doc.Field) []doc.Field {
	if len(t.Needed) == 0 {
		return fs
	}
	r.found = fs
	for i, f := range fs {
		if slices.Equal(f.FailedChecks, []string{validate.Sum}) && r.sumMismatchExplained(f) {
			accept.Record(&fs[i], accept.SumExplained)
		}
	}
	for range 3 { // the net amount and the amount due depend on a confirmed total, and discounts on the net amount
		for i, f := range fs {
			if len(f.FailedChecks) > 0 || isConfirmed(f) {
				continue
			}
			if reason, confirmed := r.pageConfirms(f); confirmed {
				accept.Record(&fs[i], reason)
			}
		}
	}
	for i, f := range fs {
		if slices.Contains(f.Checks, page.FoundOnPage) && !isConfirmed(f) && !slices.Contains(f.Checks, lesson.FromVendor) && r.isDoubtful(f) {
			accept.Record(&fs[i], accept.WeakContext)
		}
		if f.Type == doc.Currency && r.isInvoice() && r.isUsualCurrency(f.Value) {
			accept.Record(&fs[i], accept.UsualCurrency)
		}
		if r.fieldIndex(f.Name) == r.checks.Due && r.sums.Payment == sums.Stamped && isConfirmed(f) {
			accept.Record(&fs[i], accept.PaymentStated)
		}
		if r.sums.Payment == sums.Hinted && !isConfirmed(f) && r.fieldIndex(f.Name) == r.checks.Due {
			accept.Record(&fs[i], accept.PaymentHinted)
		}
	}
	return fs
}

// extractedField returns the value extracted for the field at index i of the document type, or a zero Field if
// there is none or i is -1.
func (r *reader) extractedField(i int) doc.Field {
	for _, f := range r.found {
		if i >= 0 && f.Name == r.page.Fields[i].Name {
			return f
		}
	}
	return doc.Field{}
}

// fieldWithRole returns the value extracted for the field with the given role, or a zero Field if there is none.
func (r *reader) fieldWithRole(role doc.Role) doc.Field {
	return r.extractedField(r.page.FieldWithRole(role))
}

// specOf returns the definition of f in the document type.
func (r *reader) specOf(f doc.Field) doc.FieldSpec {
	spec, _ := r.page.Type.Field(f.Name)
	return spec
}

// isConfirmed reports whether f is marked as confirmed by the page.
func isConfirmed(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }

// minorUnits returns the amount of f in hundredths.
func minorUnits(f doc.Field) int64 {
	n, _ := value.Minor(f.Value)
	return n
}

// isDoubtful reports whether the page gives reason to doubt the value of f, regardless of the model's confidence.
func (r *reader) isDoubtful(f doc.Field) bool {
	switch spec := r.specOf(f); {
	case isDay(spec):
		_, doubted := r.confirmDate(r.page.Type, r.found, f)
		return doubted
	case isTotal(spec):
		p := r.crossCheckTotal(f)
		p.largest = false // an advertised prize is the largest amount too
		return p.count() == 0
	case f.Type == doc.Money:
		net, tax, _ := r.netTaxGross()
		return tax.Name != "" && (f.Name == net.Name || f.Name == tax.Name) && !value.IsZeroAmount(tax.Value) && !r.isTotalTax(tax) // two prices rather than net and tax
	default:
		return isNumber(spec) && (r.maybeMisread(f) || isWrapped(f.Value))
	}
}

// pageConfirms reports whether other evidence on the page confirms the extracted value f, and by which cross-check.
// That depends on the kind of field: a total, for example, is confirmed by amounts that add up to it.
func (r *reader) pageConfirms(f doc.Field) (*accept.Reason, bool) {
	spec, printed := r.specOf(f), slices.Contains(f.Checks, page.FoundOnPage)
	switch {
	case isTotal(spec):
		return accept.TotalConfirmed, (printed || r.isCalculated(f) && accept.Has(f, accept.Inferred)) && r.totalConfirmed(f)
	case f.Type == doc.Money:
		return accept.AmountConfirmed, r.amountConfirmed(f) && !r.isServiceCharge(f)
	case f.Type == doc.Currency && (r.numbersOnly || r.page.HasEarlierTotalCurrency(f.Value)):
		return nil, false
	case f.Type == doc.Currency:
		return accept.CurrencyConfirmed, r.page.ConfirmsCurrency(f.Value) && !r.mayMeanUSD(f.Value) ||
			r.isUsualCurrency(f.Value) || r.isDomesticCurrency(f.Value) || printed && r.isDocumentCurrency(f)
	case !printed:
		return nil, false
	case f.Type == doc.IBAN:
		return accept.PayeeAccount, slices.Contains(f.Checks, "iban") && r.ibanConfirmed(f.Value)
	case isDay(spec):
		confirmed, _ := r.confirmDate(r.page.Type, r.found, f)
		return accept.DateConfirmed, confirmed && isUnambiguousDate(f.Raw) && !value.HasTwoDays(f.Raw)
	case isNumber(spec):
		return accept.NumberConfirmed, r.numberConfirmed(f)
	case spec.Role() == doc.RoleSellerName:
		return accept.SellerConfirmed, r.party.ConfirmsSellerName(f.Value)
	case spec.Role() == doc.RoleCustomer && r.page.Type.Name == types.PurchaseOrder:
		return accept.SellerConfirmed, r.hasClearWords(f) && r.party.ConfirmsRecipientName(r.fieldIndex(f.Name), f.Value)
	case r.isHeaderField(spec):
		return accept.PlainLabel, r.hasPlainLabel(f) && r.isPlausibleHeaderValue(f)
	}
	return nil, false
}

// Thresholds for confirming a value by its label.
const (
	minNumberDigits       = 3
	specificLabelStrength = 0.5  // first half of a field's labels; the rest also precede other numbers
	labelStrengthMargin   = 0.3  // margin over the label of another number
	genericLabelStrength  = 0.55 // weaker labels are generic, such as "Number"
	exactLabelMatch       = 1
	nearLabelMatch        = 0.85 // a total's label with an extra word: "Takeout total"
)

// isDocumentCurrency reports whether the extracted currency f applies to the whole document. This is true if f is
// the only currency that has a label. It is also true if the total is printed with an unambiguous symbol for f and
// no amount has another currency's symbol.
func (r *reader) isDocumentCurrency(f doc.Field) bool {
	if i := r.fieldIndex(f.Name); i >= 0 {
		if c, others := r.findAtLabel(i, f.Value, func(string) bool { return true }); c != nil && !others {
			return true
		}
	}
	total := r.fieldWithRole(doc.RoleTotal)
	return r.page.AllCurrencyMarksMatch(f.Value) && r.anyAmount(func(c page.Candidate) bool {
		text := r.text(c)
		return c.Value == total.Value && slices.ContainsFunc(value.FindCurrencies(text, value.Hints{}), func(sign value.Found) bool {
			return sign.Value == f.Value && len(value.CurrenciesForSign(text[sign.Start:sign.End])) == 0
		})
	})
}

// isDomesticCurrency reports whether the seller's and the buyer's addresses are both printed and in one country, which
// uses currency, and the page names no other currency. An ambiguous symbol such as "$" then means that currency.
func (r *reader) isDomesticCurrency(currency string) bool {
	i := slices.IndexFunc(r.page.Fields, func(s doc.FieldSpec) bool {
		return s.Role().Party() == doc.PartyBuyer && s.Type == doc.Country
	})
	seller, buyer := r.fieldWithRole(doc.RoleSellerCountry), r.extractedField(i)
	isPrinted := func(f doc.Field) bool { return f.Box != nil && slices.Contains(f.Checks, page.FoundOnPage) }
	country := locale.Country(seller.Value)
	if country == nil || seller.Value != buyer.Value || !isPrinted(seller) || !isPrinted(buyer) || *seller.Box == *buyer.Box {
		return false
	}
	return country.CurrencyCode() == currency && !r.page.NamesOtherCurrency(currency) &&
		!slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
			return slices.ContainsFunc(value.FindCurrencies(rw.Text, value.Hints{}), func(sign value.Found) bool {
				return sign.Value != currency && !slices.Contains(value.CurrenciesForSign(rw.Text[sign.Start:sign.End]), currency)
			})
		})
}

// mayMeanUSD reports whether the extracted currency, such as "CAD", might really be US dollars. This is the case
// if the page shows only an ambiguous symbol such as "$" and the buyer's country uses a different currency. A
// supplier that bills abroad in "$" may mean US dollars.
func (r *reader) mayMeanUSD(currency string) bool {
	home := locale.Country(r.party.BuyerCountry())
	if currency == "USD" || home == nil || len(home.Currencies) == 0 || home.Currencies[0].Code == currency {
		return false
	}
	shared := false
	for _, rw := range r.page.Layout.Rows {
		for _, c := range value.FindCurrencies(rw.Text, value.Hints{}) {
			others := value.CurrenciesForSign(rw.Text[c.Start:c.End])
			if len(others) == 0 && c.Value == currency {
				return false
			}
			shared = shared || c.Value == "USD" || slices.Contains(others, "USD")
		}
	}
	return shared
}

// fieldIndex returns the index of the named field in the document type, or -1.
func (r *reader) fieldIndex(name string) int {
	return slices.IndexFunc(r.page.Fields, func(s doc.FieldSpec) bool { return s.Name == name })
}

// findAtLabel looks for the value want next to a label that is specific to one field, such as "Invoice no.". field
// is an index into the document type's fields. match is the occurrence found, or nil.
//
// conflict reports whether a different value has such a label too. Only values for which plausible returns true
// can conflict. A value does not conflict if its label is much weaker, or if it is below its label while match is
// beside one.
func (r *reader) findAtLabel(field int, want string, plausible func(string) bool) (match *page.Scored, conflict bool) {
	var labelled []page.Scored
	for _, c := range r.choices.Candidates(field) {
		if c.Relation == page.NoLabel || c.Between > 0 || c.Label < exactLabelMatch || c.Strength < specificLabelStrength ||
			locale.HasPrefix("less", r.text(c.Candidate)) || c.Value != want && r.refersBack(c.Candidate) { // "less part invoice 4711"
			continue
		}
		if c.Value == want && (match == nil || c.Relation < match.Relation) {
			match = &c
		}
		labelled = append(labelled, c)
	}
	return match, match != nil && slices.ContainsFunc(labelled, func(c page.Scored) bool {
		return c.Value != want && plausible(c.Value) && c.Relation <= match.Relation && c.Strength > match.Strength-labelStrengthMargin && (c.Strength >= genericLabelStrength || match.Strength < genericLabelStrength)
	})
}
