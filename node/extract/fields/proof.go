package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// What a page proves by itself needs no promise that was learned from other vendors. docs/benchmarks.md says how often
// each kind of proof is wrong.

// Confidences from which one place is enough, where nothing else on the page could be meant.
const (
	sureDay    = 0.9 // of its words, and of a day that stands at no caption
	sureNumber = 0.95
	addedTotal = 0.6 // of one to which the amounts over it add up
)

// prove notes on the fields of a document that was read which of them its page proves.
func (r *reader) prove(t doc.Type, fs []doc.Field) []doc.Field {
	if len(t.Needed) == 0 {
		return fs
	}
	r.found = fs
	for i, f := range fs {
		if slices.Equal(f.FailedChecks, []string{check.Sum}) && r.explained(f) {
			fs[i].Checks, fs[i].FailedChecks = append(f.Checks, check.Sum), nil
		}
	}
	for range 2 { // what is due follows from a total that is proven
		for i, f := range fs {
			if len(f.FailedChecks) == 0 && !isProven(f) && r.proves(f) {
				fs[i].Checks = append(f.Checks, page.Proven)
			}
		}
	}
	for i, f := range fs {
		if k := slices.Index(f.Checks, page.FoundOnPage); k >= 0 && !isProven(f) && !slices.Contains(f.Checks, lesson.FromVendor) && r.doubts(f) {
			fs[i].Checks = append(slices.Delete(f.Checks, k, k+1), page.Derived) // it stands there, and that it is the answer is only inferred
		}
	}
	return fs
}

// answer gives what was found for field i; a field without a name where nothing was, and for -1.
func (r *reader) answer(i int) doc.Field {
	for _, f := range r.found {
		if i >= 0 && f.Name == r.page.Fields[i].Name {
			return f
		}
	}
	return doc.Field{}
}

func (r *reader) hinted(hint string) doc.Field { return r.answer(r.page.FieldHinted(hint)) }

func (r *reader) specOf(f doc.Field) doc.FieldSpec {
	spec, _ := r.page.Type.Field(f.Name)
	return spec
}

func isProven(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }

// minor gives the amount of a field in hundredths.
func minor(f doc.Field) int64 {
	n, _ := value.Minor(f.Value)
	return n
}

// doubts says whether a page speaks against a value, however sure the model is that chose it.
func (r *reader) doubts(f doc.Field) bool {
	switch spec := r.specOf(f); {
	case isDay(spec):
		_, doubted := r.dayProven(r.page.Type, r.found, f)
		return doubted
	case isTotal(spec):
		p := r.totalProofs(f)
		p.most = false // it is so of a prize, too
		return p.count() == 0
	case f.Type == doc.Money:
		net, tax, _ := r.taxed()
		return tax.Name != "" && (f.Name == net.Name || f.Name == tax.Name) && tax.Value != "0.00" && !r.isTax(tax) // two prices
	default:
		return isNumber(spec) && r.maybeMisread(f)
	}
}

func (r *reader) proves(f doc.Field) bool {
	spec, printed := r.specOf(f), slices.Contains(f.Checks, page.FoundOnPage)
	switch {
	case isTotal(spec):
		return printed && r.totalProven(f)
	case f.Type == doc.Money:
		return r.partProven(f) && !r.isService(f)
	case f.Type == doc.Currency:
		return r.page.MoneyProven(f.Value) && !r.dollarsAbroad(f.Value) || r.moneyKnown(f.Value) || printed && r.currencyOfAll(f)
	case !printed:
		return false
	case f.Type == doc.IBAN:
		return slices.Contains(f.Checks, "iban") && r.accountProven(f.Value)
	case isDay(spec):
		proven, _ := r.dayProven(r.page.Type, r.found, f)
		return proven && plainDay(f.Raw)
	case isNumber(spec):
		return f.Confidence >= sureNumber && !isVAT(f.Value) && r.inHead(f) && r.captioned(f) && !r.maybeMisread(f)
	case spec.Hint == "seller name":
		return r.party.Proven(f.Value, f.Confidence)
	}
	return false
}

// Bounds of a number that its caption proves.
const (
	leastDigits  = 3
	ownCaption   = 0.5  // in the first half of the captions: the others lead to other numbers too
	muchStronger = 0.3  // than the caption of another number
	bareCaption  = 0.55 // below it stand the last captions, which all kinds of numbers have: "Number"
	exactCaption = 1
	nearCaption  = 0.85 // of a total with another word before its own: "Takeout total"
)

// currencyOfAll says whether a caption names this currency and no other one does, or the document's total has its sign,
// which no other currency has, and nothing on the page has another's.
func (r *reader) currencyOfAll(f doc.Field) bool {
	if i := r.fieldNamed(f.Name); i >= 0 {
		if c, others := r.atCaptions(i, f.Value, func(string) bool { return true }); c != nil && !others {
			return true
		}
	}
	total := r.hinted("largest")
	return r.page.AmountsSay(f.Value) && r.anyAmount(func(c page.Candidate) bool {
		text := r.text(c)
		return c.Value == total.Value && slices.ContainsFunc(value.FindCurrencies(text, value.Hints{}), func(sign value.Found) bool {
			return sign.Value == f.Value && len(value.SharedSign(text[sign.Start:sign.End])) == 0
		})
	})
}

// dollarsAbroad says whether a page has only a sign that other money shares, and goes to another country: who bills abroad in "$" may mean those
// of the United States.
func (r *reader) dollarsAbroad(currency string) bool {
	home := locale.Country(r.party.BuyerCountry())
	if currency == "USD" || home == nil || len(home.Currencies) == 0 || home.Currencies[0].Code == currency {
		return false
	}
	shared := false
	for _, rw := range r.page.Layout.Rows {
		for _, c := range value.FindCurrencies(rw.Text, value.Hints{}) {
			others := value.SharedSign(rw.Text[c.Start:c.End])
			if len(others) == 0 && c.Value == currency {
				return false
			}
			shared = shared || c.Value == "USD" || slices.Contains(others, "USD")
		}
	}
	return shared
}

func (r *reader) fieldNamed(name string) int {
	return slices.IndexFunc(r.page.Fields, func(s doc.FieldSpec) bool { return s.Name == name })
}

// atCaptions gives the place where a value stands at a caption that only field i has, nil for none, and whether another value
// that fits does so too. One under a caption says nothing against one beside its own, nor does one at a much weaker caption.
func (r *reader) atCaptions(i int, v string, fits func(string) bool) (own *page.Scored, others bool) {
	var at []page.Scored
	for _, c := range r.choices.Of(i) {
		if c.Relation == page.NoLabel || c.Between > 0 || c.Label < exactCaption || c.Strength < ownCaption ||
			locale.Begins("less", r.text(c.Candidate)) || c.Value != v && r.refersBack(c.Candidate) { // "less part invoice 4711"
			continue
		}
		if c.Value == v && (own == nil || c.Relation < own.Relation) {
			own = &c
		}
		at = append(at, c)
	}
	return own, own != nil && slices.ContainsFunc(at, func(c page.Scored) bool {
		return c.Value != v && fits(c.Value) && c.Relation <= own.Relation && c.Strength > own.Strength-muchStronger && (c.Strength >= bareCaption || own.Strength < bareCaption)
	})
}
