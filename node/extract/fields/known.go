package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// What the site knows of itself and its suppliers proves who sent a document, and fills in what the page leaves out.

// BySupplier is the method of a name that the site's list gives to the sender.
const BySupplier = "supplier"

// knownName is the confidence in the name of a sender whom a number on the page proves.
const knownName = 0.99

// PickAt is PickWith for a document that came to a site. It says who sent it, too, where the site knows them.
func PickAt(reading doc.Reading, t doc.Type, k lesson.Knowledge, s *site.Site) ([]doc.Field, party.Sender) {
	reading, turned := layout.Straight(reading)
	r := newReader(lesson.NewTaught(reading, t, k.WordingOf, k.Model != nil).At(s))
	if vendor := k.Memory.VendorOf(r.lesson); vendor != nil {
		if !r.page.Wide { // memory knows places that no label leads to
			r = newReader(r.lesson.Widened())
		}
		r = newReader(r.lesson.As(vendor))
	}
	r = newReader(r.lesson.AsKnown())
	fs := r.prove(t, r.known(t, r.pick(t, k)))
	k.Memory.AsConfirmed(r.page.Layout, fs)
	return turned.Back(k.AtSite(fs)), r.party.Sender()
}

// known gives the fields with what the site says of the sender, and of itself where the page says nothing.
func (r *reader) known(t doc.Type, fs []doc.Field) []doc.Field {
	if r.page.Site == nil {
		return fs
	}
	s := r.party.Sender()
	for _, spec := range t.Fields {
		named, missing := isSender(spec) && !spec.Repeated && s.Supplier != nil, !check.HasField(fs, spec.Name)
		switch {
		case named && s.Proven:
			fs = put(t, fs, r.senderName(spec, fs, s))
		case named && missing:
			f := r.senderName(spec, fs, s) // better than nothing to look at
			f.Confidence, f.Checks = page.MinScore, []string{page.Derived}
			fs = put(t, fs, f)
		case spec.Hint == "seller country" && missing && r.homeOf(s) != "":
			fs = put(t, fs, doc.Field{Name: spec.Name, Value: r.homeOf(s), Type: spec.Type, Confidence: page.MinScore, Source: doc.FromOCR, Method: party.Domestic, Checks: []string{page.Derived}})
		}
	}
	return fs
}

// isSender says whether a field names who sent a document.
func isSender(spec doc.FieldSpec) bool {
	return spec.Type == doc.Name && (spec.Hint == "seller name" || spec.Hint == "top")
}

// senderName gives the supplier's own name at the place where the page has it, or else where what proves him stands.
func (r *reader) senderName(spec doc.FieldSpec, fs []doc.Field, s party.Sender) doc.Field {
	at := s.At
	p, box := r.page.Layout.Pages[at.Row.Page], at.Row.BoxOf(at.At)
	f := doc.Field{Name: spec.Name, Value: s.Name, Raw: at.Text, Type: spec.Type, Confidence: knownName, Page: r.page.PageNumber(at.Row.Page), Box: &box,
		Source: layout.SourceOf(p), Method: BySupplier, Checks: []string{page.Derived, page.Proven}}
	if value.Squash(at.Text) == value.Squash(s.Name) {
		f.Checks[0] = page.FoundOnPage
	}
	if k := slices.IndexFunc(fs, func(o doc.Field) bool { return o.Name == spec.Name }); k >= 0 {
		f.Alternatives = slices.DeleteFunc(append([]doc.Alternative{{Value: fs[k].Value, Confidence: fs[k].Confidence}}, fs[k].Alternatives...),
			func(a doc.Alternative) bool { return value.Fold(a.Value) == value.Fold(f.Value) })
	}
	return f
}

// put sets a field in its place.
func put(t doc.Type, fs []doc.Field, f doc.Field) []doc.Field {
	fs = slices.DeleteFunc(slices.Clone(fs), func(o doc.Field) bool { return o.Name == f.Name })
	return inOrder(t, append(fs, f))
}

// homeOf gives the country of the sender; that of the site where nobody knows them, for letters within a country don't name it.
func (r *reader) homeOf(s party.Sender) string {
	if s.Supplier != nil && s.Proven {
		return s.Country
	}
	if len(r.page.Site.Companies()) > 0 {
		return r.page.Site.Companies()[0].Country
	}
	return ""
}

// moneyKnown says whether a currency is the usual one of the sender or the site, on a page that nobody abroad wrote.
func (r *reader) moneyKnown(currency string) bool {
	return r.page.Hints.Money == value.Known && r.page.Hints.Currency == currency && !slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(slices.Concat(r.page.Shown(rw), locale.Reached(rw.Text), value.TaxedIn(rw.Text)), func(e *locale.Entry) bool {
			return len(e.Currencies) > 0 && e.Currencies[0].Code != currency
		})
	})
}

// accountProven says whether an account is the one to pay: the site trusts it for the sender, or no other one is printed.
// One of the buyer's never is, nor one that the sender did not have before.
func (r *reader) accountProven(iban string) bool {
	if s := r.party.Sender(); s.Supplier != nil && s.Proven {
		if trusted, changed := s.Pays(iban); trusted || changed {
			return trusted
		}
	}
	paidTo := func(c page.Candidate) bool {
		return c.Type == doc.IBAN && value.IBANHolds(c.Value) && r.page.PaidTo(c) && !r.party.IsBuyers(r.page.Layout.Rows[c.Row], c.At)
	}
	return site.LikeIBAN(iban) && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Value == iban && paidTo(c) }) &&
		!slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Value != iban && paidTo(c) })
}
