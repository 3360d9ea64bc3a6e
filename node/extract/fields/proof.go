package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// What a page proves by itself needs no promise that was learned from other vendors. docs/benchmarks.md says how often
// each kind of proof is wrong.

// Confidences from which one place is enough, where nothing else on the page could be meant.
const (
	datedDay   = 0.9 // of a day that stands at no caption
	clearDay   = 0.9 // of its words
	sureNumber = 0.95
	addedTotal = 0.6 // of one to which the amounts over it add up
)

// prove notes on the fields of a document that was read which of them its page proves.
func (r *reader) prove(t doc.Type, fs []doc.Field) []doc.Field {
	if len(t.Needed) == 0 {
		return fs
	}
	r.explainSums(t, fs)
	for range 2 { // what is due follows from a total that is proven
		for i := range fs {
			f := &fs[i]
			if len(f.FailedChecks) == 0 && !slices.Contains(f.Checks, page.Proven) && r.proves(t, fs, *f) {
				f.Checks = append(f.Checks, page.Proven)
			}
		}
	}
	for i := range fs {
		if f := &fs[i]; !slices.Contains(f.Checks, page.Proven) && !slices.Contains(f.Checks, lesson.FromVendor) && r.doubts(t, fs, *f) {
			f.Checks = slices.DeleteFunc(f.Checks, func(c string) bool { return c == page.FoundOnPage })
			f.Checks = append(f.Checks, "derived") // it stands there, and that it is the answer is only inferred
		}
	}
	return fs
}

// doubts says whether a page speaks against a value, however sure the model is that chose it.
func (r *reader) doubts(t doc.Type, fs []doc.Field, f doc.Field) bool {
	spec, _ := t.Field(f.Name)
	if !slices.Contains(f.Checks, page.FoundOnPage) {
		return false
	}
	switch {
	case f.Type == doc.Date && spec.Hint == "first":
		_, doubted := r.dayProven(t, fs, f)
		return doubted
	case f.Type == doc.Money && spec.Hint == "largest":
		p := r.totalProofs(t, fs, f)
		p.most = false // it is so of a prize, too
		return p.count() == 0
	case f.Type == doc.Money:
		net, tax, _, ok := check.TaxCheck(t)
		k := slices.IndexFunc(fs, func(o doc.Field) bool { return ok && o.Name == t.Fields[tax].Name })
		return k >= 0 && (f.Name == t.Fields[net].Name || f.Name == fs[k].Name) && fs[k].Value != "0.00" && !r.isTax(fs[k]) // two prices
	case f.Type == doc.Identifier && spec.Required:
		return r.maybeMisread(f)
	}
	return false
}

func (r *reader) proves(t doc.Type, fs []doc.Field, f doc.Field) bool {
	spec, _ := t.Field(f.Name)
	printed := slices.Contains(f.Checks, page.FoundOnPage)
	switch {
	case f.Type == doc.Money && spec.Hint == "largest":
		return printed && r.totalProven(t, fs, f)
	case f.Type == doc.Money:
		return r.partProven(t, fs, f) && !r.isService(f)
	case f.Type == doc.Currency:
		return r.page.MoneyProven(f.Value) && !r.dollarsAbroad(f.Value) || r.moneyKnown(f.Value) || printed && r.currencyOfAll(t, fs, f)
	case !printed:
		return false
	case f.Type == doc.IBAN:
		return slices.Contains(f.Checks, "iban") && r.accountProven(f.Value)
	case f.Type == doc.Date && spec.Hint == "first":
		proven, _ := r.dayProven(t, fs, f)
		return proven && plainDay(f.Raw)
	case f.Type == doc.Identifier && spec.Required:
		return f.Confidence >= sureNumber && !isVAT(f.Value) && (r.inHead(t, fs, f) || r.alsoInHead(t, fs, f)) && r.captioned(f) && !r.maybeMisread(f)
	case spec.Hint == "seller name":
		return r.party.Proven(spec, f.Value, f.Confidence)
	}
	return false
}

// isVAT says whether a number is one for the tax on sales, with the letters of its country and check digits that hold.
func isVAT(number string) bool {
	holds, known := value.CheckVAT(value.Compact(number))
	return holds && known && value.HasLetters(number[:min(2, len(number))], 2)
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

// inHead says whether a value stands above the document's total, wherever that is printed first. Below it come the numbers of
// card slips, deposits and earlier documents, under the same captions.
func (r *reader) inHead(t doc.Type, fs []doc.Field, f doc.Field) bool {
	return f.Box != nil && r.overTotal(t, fs, f.Page-1, *f.Box)
}

// alsoInHead says whether a number that was read off a payment slip or the next page stands as a word above the total, too.
func (r *reader) alsoInHead(t doc.Type, fs []doc.Field, f doc.Field) bool {
	number := value.Compact(f.Value)
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Tokens, func(w layout.Token) bool {
			return value.Compact(w.Text) == number && r.overTotal(t, fs, rw.Page, w.Box)
		})
	})
}

func (r *reader) overTotal(t doc.Type, fs []doc.Field, on int, box doc.Box) bool {
	return !slices.ContainsFunc(fs, func(o doc.Field) bool {
		spec, _ := t.Field(o.Name)
		above, below, others := false, false, false
		for _, c := range r.page.Candidates {
			is, over := c.Value == o.Value, c.Page < on || c.Page == on && c.Box[1] < box[1]
			if c.Type == doc.Money {
				above, below, others = above || is && over, below || is && !over, others || !is && over && c.Decimals == 2
			}
		}
		return spec.Hint == "largest" && above && (others || !below) // many bills begin with what they come to
	})
}

// plainDay says whether a text can be nothing but a day: its month is named, or its parts have the same mark between them.
// "1 -2.99" is a quantity and a price.
func plainDay(raw string) bool {
	if _, letters := value.Counts(raw); letters > 2 {
		return true
	}
	marks := strings.Map(func(r rune) rune {
		if strings.ContainsRune("./-", r) {
			return r
		}
		return -1
	}, strings.TrimRight(raw, "./- "))
	return len(marks) == 2 && marks[0] == marks[1]
}

// currencyOfAll says whether a caption names this currency and no other one does, or the document's total has its sign,
// which no other currency has, and nothing on the page has another's.
func (r *reader) currencyOfAll(t doc.Type, fs []doc.Field, f doc.Field) bool {
	if i := r.fieldNamed(f.Name); i >= 0 {
		if c, others := r.atCaptions(i, f.Value, func(string) bool { return true }); c != nil && !others {
			return true
		}
	}
	return r.page.AmountsSay(f.Value) && slices.ContainsFunc(fs, func(o doc.Field) bool {
		spec, _ := t.Field(o.Name)
		return spec.Hint == "largest" && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
			return c.Type == doc.Money && c.Value == o.Value && r.signed(c.Row, f.Value)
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

// signed says whether a row has a sign or the code of a currency that no other has.
func (r *reader) signed(row int, currency string) bool {
	text := r.page.Layout.Rows[row].Text
	return slices.ContainsFunc(value.FindCurrencies(text, value.Hints{}), func(c value.Found) bool {
		return c.Value == currency && len(value.SharedSign(text[c.Start:c.End])) == 0
	})
}

func (r *reader) fieldNamed(name string) int {
	return slices.IndexFunc(r.page.Fields, func(s doc.FieldSpec) bool { return s.Name == name })
}

// captioned says whether a number stands right beside or under a caption that only its field has, as no other does, and is
// whole.
func (r *reader) captioned(f doc.Field) bool {
	isNumber := func(s string) bool {
		d, _ := value.Counts(s)
		return d >= leastDigits
	}
	i := r.fieldNamed(f.Name)
	if i < 0 || !isNumber(f.Value) {
		return false
	}
	c, others := r.atCaptions(i, f.Value, isNumber)
	if c != nil { // "Cust. No.: 4711" under "Invoice 08.26" has a caption of its own
		rw := r.page.Layout.Rows[c.Row]
		if strings.Contains(f.Value, ":") || c.Relation == page.Below && c.At.From > rw.Cells[rw.Tokens[c.At.From].Cell].From {
			return false
		}
	}
	return c != nil && !others && endsAt(r.page.Layout.Rows[c.Row], c.At) && !r.otherwiseCaptioned(i, *c)
}

// otherwiseCaptioned says whether words between a caption and its value make it the caption of something else: "Number KSeF: …".
func (r *reader) otherwiseCaptioned(i int, c page.Scored) bool {
	if c.Relation != page.RightOf {
		return false
	}
	rw, end := r.page.Layout.Rows[c.Row], -1
	for _, m := range r.page.OnLabels(rw) {
		if m.Field == i && m.At.To <= c.At.From {
			end = max(end, m.At.To)
		}
	}
	if end < 0 {
		return false
	}
	_, letters := value.Counts(rw.TextOf(layout.Span{From: end, To: c.At.From}))
	return letters > 2 && strings.Contains(rw.TextOf(layout.Span{From: end, To: c.At.From}), ":")
}

// takenOff begins a line about what was invoiced before: "less part invoice 4711".
var takenOff = locale.NewPattern(`(?i)^\W*{less}(?:\W|$)`)

// atCaptions gives the place where a value stands at a caption that only field i has, nil for none, and whether another value
// that fits does so too. One under a caption says nothing against one beside its own, nor does one at a much weaker caption.
func (r *reader) atCaptions(i int, v string, fits func(string) bool) (own *page.Scored, others bool) {
	var at []page.Scored
	for _, c := range r.choices.Of(i) {
		if c.Relation == page.NoLabel || c.Between > 0 || c.Label < exactCaption || c.Strength < ownCaption || takenOff.MatchString(r.page.Layout.Rows[c.Row].Text) || c.Value != v && r.refersBack(r.page.Layout.Rows[c.Row]) {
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

// service adds to a sum as a tax does.
var service = locale.NewPattern(`(?i){service}`)

// isService says whether an amount stands beside a word for service, and at no caption of its own field.
func (r *reader) isService(f doc.Field) bool {
	i := r.fieldNamed(f.Name)
	return i >= 0 && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool {
		return f.Box != nil && c.Type == doc.Money && c.Value == f.Value && c.Page+1 == f.Page && c.Box == *f.Box && service.MatchString(r.page.Layout.Rows[c.Row].Text)
	}) && !slices.ContainsFunc(r.choices.Of(i), func(c page.Scored) bool { return c.Value == f.Value && c.Relation != page.NoLabel })
}

// isDue says whether a day is the one on which the document is to be paid.
func isDue(t doc.Type, fs []doc.Field, day string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		return spec.Hint == "payable" && f.Value == day
	})
}
