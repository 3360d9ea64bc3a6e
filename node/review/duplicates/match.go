package duplicates

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/doc/lookalike"
	"github.com/recto-edge/recto/node/doctypes/docidentity"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// numberReusePeriod is the time after which a supplier may reuse an invoice number. Many suppliers restart their
// numbering each year.
const numberReusePeriod = 300 * 24 * time.Hour

// documentFacts holds the values of a document that duplicate detection compares.
type documentFacts struct {
	doc.Facts
	docType string
	rule    docidentity.Rule
	series  string
	// the number is accepted, not unverified
	numberAccepted bool
	numberUnique   bool     // see docidentity.Rule.HasUniqueNumber
	numberFromOCR  bool     // characters of the number may be misread
	accounts       []string // the bank accounts on the invoice; the index has none
	items          []lineItem
	times          []clockTime
	hasTimes       bool // times was loaded
}

// sellerFacts returns f without a tax ID that does not identify the seller.
func (b *Service) sellerFacts(f doc.Facts) doc.Facts {
	if f.TaxID != "" && b.cfg.MasterData != nil && !b.cfg.MasterData().IdentifiesSeller(f.TaxID, f.Vendor) {
		f.TaxID = ""
	}
	return f
}

// factsOf returns the values of r that duplicate detection compares.
func (b *Service) factsOf(r doc.Record) documentFacts {
	rule, _ := docidentity.RuleOf(r.Result)
	p := documentFacts{
		Facts: b.sellerFacts(rule.Facts(r.Result)), docType: r.Result.Type, rule: rule,
		series: invoiceno.Of(r.Result).Series, numberUnique: rule.HasUniqueNumber(r.Result),
	}
	if rule.Uses(docidentity.Rows) {
		p.items = lineItemsOf(r.Result)
	}
	p.accounts = slices.Concat(r.Result.Values("iban"), r.Result.Values("account_number"), r.Result.OtherAccounts)
	p.accounts = slices.DeleteFunc(p.accounts, func(account string) bool { return account == "" })
	if f := r.Result.Field(r.Result.FactField("number")); f != nil && f.Value != "" {
		p.numberAccepted, p.numberFromOCR = f.Accepted, f.Source == doc.FromOCR
	}
	return p
}

// asFinished returns p as the facts of a finished document. The number of a finished invoice counts as accepted.
func (p documentFacts) asFinished() documentFacts {
	if p.docType == doc.TypeBooked {
		p.numberAccepted = p.Number != ""
	}
	return p
}

// number returns the invoice number with its series.
func (p documentFacts) number() invoiceno.Number {
	return invoiceno.Number{Series: p.series, Text: p.Number}
}

// duplicateSigns checks whether p and o appear to be the same document, by the rule of their type. If so, it returns
// the names of the attributes that match. It returns nil if the evidence is too weak to ask a reviewer. assumed lists
// attributes that count as matching, because they are not loaded yet.
func (p documentFacts) duplicateSigns(o documentFacts, assumed ...string) []string {
	number, total := p.sameNumber(o), p.sameTotal(o)
	if p.Credit != o.Credit || !number && (!total || p.hasOtherNumber(o)) || !p.closeInTime(o) {
		return nil // before the slow name comparison: hundreds of invoices a day may share an amount
	}
	seller, clock, items := p.compareSupplier(o), compareLists(p.times, o.times, clockTime.matches), compareLineItems(p.items, o.items)
	sameUniqueNumber := number && p.numberUnique && o.numberUnique
	if seller == supplierDifferent || !sameUniqueNumber && (clock == differentValue || items == differentValue) {
		return nil
	}
	var signs []string
	for _, s := range []struct {
		holds bool
		name  string
	}{
		{number, docidentity.Number},
		{seller == supplierSame, docidentity.Issuer},
		{p.Issued != "" && p.Issued == o.Issued, docidentity.Date},
		{total, docidentity.Total},
		{clock == equalValue, docidentity.Time},
		{items == equalValue, docidentity.Rows},
	} {
		if s.holds || slices.Contains(assumed, s.name) {
			signs = append(signs, s.name)
		}
	}
	if !p.rule.IsMetBy(signs...) {
		return nil
	}
	return signs
}

// hasOtherNumber reports whether p and o have reliable numbers that cannot be readings or spellings of one number.
func (p documentFacts) hasOtherNumber(o documentFacts) bool {
	isReliable := p.numberAccepted && o.numberAccepted || p.docType != doc.TypeBooked && p.hasNearbyNumber(o)
	return isReliable && !p.numberMayBeMisread(o) && !p.number().Variants().Match(o.number().Variants())
}

// hasNearbyNumber reports whether p and o have unique numbers that differ at most in their last two characters, as
// those of two tickets that were bought in one minute do.
func (p documentFacts) hasNearbyNumber(o documentFacts) bool {
	a, b := doc.NumberKey(p.Number), doc.NumberKey(o.Number)
	return p.numberUnique && o.numberUnique && len(a) == len(b) && a[:len(a)-2] == b[:len(b)-2]
}

// mayMatchIndexed reports whether a finished document with the indexed facts f is worth loading.
func (p documentFacts) mayMatchIndexed(f doc.Facts) bool {
	indexed := documentFacts{Facts: f, docType: p.docType, numberFromOCR: true}.asFinished()
	assumed := []string{docidentity.Time, docidentity.Rows}
	if p.rule.IssuerField != "" {
		assumed = append(assumed, docidentity.Issuer)
	}
	return p.duplicateSigns(indexed, assumed...) != nil || p.mayMatchWithSeries(indexed)
}

// mayMatchWithSeries reports whether indexed, whose series is unknown, would be a suspected duplicate of p in the
// series with which the number of p begins.
func (p documentFacts) mayMatchWithSeries(indexed documentFacts) bool {
	indexed.series = p.number().SplitSeries().Series
	return indexed.series != "" && p.duplicateSigns(indexed) != nil
}

// sameNumber reports whether p and o have the same invoice number, apart from separators, zero padding and a series
// that only one of them states. If either number comes from OCR, letters that resemble digits count as equal.
func (p documentFacts) sameNumber(o documentFacts) bool {
	if !p.number().Keys().Match(o.number().Keys()) {
		return false
	}
	equal := func(a, b string) bool {
		a, b = lookalike.Fold(strings.ToUpper(a)), lookalike.Fold(strings.ToUpper(b))
		return stripNumber(a) == stripNumber(b) || invoiceno.Unpadded(a) == invoiceno.Unpadded(b)
	}
	return p.numberFromOCR || o.numberFromOCR || equal(p.Number, o.Number) || equal(p.number().String(), o.number().String())
}

// stripNumber returns an invoice number in upper case, without separators and leading zeros.
func stripNumber(number string) string {
	return strings.TrimLeft(strings.Map(func(r rune) rune {
		if value.IsAlnum(r) {
			return r
		}
		return -1
	}, strings.ToUpper(number)), "0")
}

// ocrConfusions lists pairs of characters that OCR confuses, in addition to those that NumberKey merges. Adjacent
// digits such as 5 and 6 are excluded, because consecutive invoice numbers differ in them.
var ocrConfusions = []string{"17", "38", "08", "5S", "8B", "2Z", "6G", "06", "4A", "39", "0D", "0Q", "UV", "1T", "7T"}

// numberMayBeMisread reports whether the invoice numbers of p and o could be the same number, truncated or with up
// to two OCR errors.
func (p documentFacts) numberMayBeMisread(o documentFacts) bool {
	a, b := doc.NumberKey(p.number().String()), doc.NumberKey(o.number().String())
	if a == b {
		return true
	}
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(a) >= 4 && strings.HasSuffix(b, a) {
		return true // the longer number includes a prefix or year
	}
	if !p.numberFromOCR && !o.numberFromOCR || len(a) != len(b) || len(a) < 4 {
		return false
	}
	wrong := 0
	for i := range len(a) {
		if a[i] != b[i] {
			if wrong++; !slices.ContainsFunc(ocrConfusions, func(c string) bool { return c == a[i:i+1]+b[i:i+1] || c == b[i:i+1]+a[i:i+1] }) {
				return false
			}
		}
	}
	return wrong <= 2
}

// sameTotal reports whether p and o have the same total and no conflicting currencies.
func (p documentFacts) sameTotal(o documentFacts) bool {
	return p.DateTotalKey() != "" && p.DateTotalKey() == o.DateTotalKey() && (p.Currency == o.Currency || p.Currency == "" || o.Currency == "")
}

// closeInTime reports whether p and o were issued less than numberReusePeriod apart, or either date is unknown.
func (p documentFacts) closeInTime(o documentFacts) bool {
	a, err := time.Parse(time.DateOnly, p.Issued)
	b, err2 := time.Parse(time.DateOnly, o.Issued)
	return err != nil || err2 != nil || a.Sub(b).Abs() < numberReusePeriod
}

// supplierMatch is the result of comparing the suppliers of two documents.
type supplierMatch int

const (
	supplierUnclear supplierMatch = iota
	supplierSame
	supplierDifferent
)

// compareSupplier determines whether p and o come from the same supplier, by supplier number, then tax ID, then
// name. Different names alone never prove different suppliers, because a name may be misread or be a brand.
func (p documentFacts) compareSupplier(o documentFacts) supplierMatch {
	if p.Supplier != "" && o.Supplier != "" { // both are in the organisation's supplier list
		if p.Supplier == o.Supplier {
			return supplierSame
		}
		return supplierDifferent
	}
	if p.TaxID != "" && o.TaxID != "" {
		isVAT := value.HasVATFormat(p.TaxID) && value.HasVATFormat(o.TaxID)
		if value.Compact(p.TaxID) == value.Compact(o.TaxID) && (isVAT || !p.hasOtherNameAndAccount(o)) {
			return supplierSame
		}
		if isVAT && value.Distance(p.TaxID, o.TaxID, 1) > 1 {
			return supplierDifferent
		}
	}
	if masterdata.RelatedNames(p.Vendor, o.Vendor) {
		return supplierSame
	}
	return supplierUnclear
}

// hasOtherNameAndAccount reports whether p and o have unrelated names and different bank accounts. A company number
// that both show is then more likely the buyer's than that of one seller.
func (p documentFacts) hasOtherNameAndAccount(o documentFacts) bool {
	isShared := func(a string) bool {
		return slices.ContainsFunc(o.accounts, func(b string) bool { return masterdata.SameAccount(a, b) })
	}
	return p.Vendor != "" && o.Vendor != "" && len(p.accounts) > 0 && len(o.accounts) > 0 &&
		!slices.ContainsFunc(p.accounts, isShared) && !masterdata.RelatedNames(p.Vendor, o.Vendor)
}
