package site

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/locale"
)

// Writer is how somebody writes what a paper may leave out.
type Writer struct {
	Currency string    // ISO 4217; empty: that is not known
	Dates    DateOrder // empty: the same
}

// writes gives how a company writes: as it says, else as its country does.
func (id Identity) writes() Writer {
	w := Writer{Currency: id.Currency, Dates: id.Dates}
	i := slices.IndexFunc(locale.All(), func(e *locale.Entry) bool { return e.Code == id.Country })
	if i < 0 || id.Country == "" {
		return w
	}
	e := locale.All()[i]
	if w.Currency == "" && len(e.Currencies) > 0 {
		w.Currency = e.Currencies[0].Code
	}
	if w.Dates == "" && !e.EitherOrder() {
		w.Dates = DayFirst
		if e.MonthFirst {
			w.Dates = MonthFirst
		}
	}
	return w
}

// Writers gives how the sender of a paper writes, and then the site itself. Who sends invoices abroad may write them in
// either currency: that of the sender's country says nothing there.
func (s *Site) Writers(sender *Supplier) []Writer {
	var out []Writer
	home := Writer{}
	if len(s.Companies()) > 0 {
		home = s.companies[0].writes()
	}
	if sender != nil {
		w := sender.writes()
		if sender.Currency == "" && w.Currency != home.Currency {
			w.Currency = ""
		}
		if out = append(out, w); sender.Country != "" && len(s.Companies()) > 0 && sender.Country != s.companies[0].Country {
			return out // and what is usual here says nothing of somebody abroad
		}
	}
	if home != (Writer{}) {
		out = append(out, home)
	}
	return out
}
