package masterdata

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Conventions holds a company's default currency and date order, which apply if a document leaves them ambiguous.
type Conventions struct {
	Currency string    // ISO 4217; empty if unknown
	Dates    DateOrder // empty if unknown
}

// conventions returns the company's currency and date order, defaulting to those of its country.
func (id Identity) conventions() Conventions {
	w := Conventions{Currency: id.Currency, Dates: id.Dates}
	i := slices.IndexFunc(locale.All(), func(e *locale.Entry) bool { return e.Code == id.Country })
	if i < 0 || id.Country == "" {
		return w
	}
	e := locale.All()[i]
	if w.Currency == "" && len(e.Currencies) > 0 {
		w.Currency = e.Currencies[0].Code
	}
	if w.Dates == "" && !e.UsesBothDateOrders() {
		w.Dates = DayFirst
		if e.MonthFirst {
			w.Dates = MonthFirst
		}
	}
	return w
}

// DefaultConventions returns the default currency and date order to assume for a document, in order of preference. The
// defaults of sender, the supplier, come first; sender may be nil. The organisation's own defaults follow, unless
// the supplier is foreign. A foreign supplier may invoice in either country's currency, so the currency of its
// country is not assumed.
func (s *MasterData) DefaultConventions(sender *Supplier) []Conventions {
	var out []Conventions
	home := Conventions{}
	if len(s.Companies()) > 0 {
		home = s.companies[0].conventions()
	}
	if sender != nil {
		w := sender.conventions()
		if sender.Currency == "" && w.Currency != home.Currency {
			w.Currency = ""
		}
		if out = append(out, w); sender.Country != "" && len(s.Companies()) > 0 && sender.Country != s.companies[0].Country {
			return out // local conventions do not apply to a foreign supplier
		}
	}
	if home != (Conventions{}) {
		out = append(out, home)
	}
	return out
}
