package lesson

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// Keys in VendorMemory.Notes for a vendor's formatting conventions, which are stored under the empty field name.
const (
	conventionsField   = ""
	noteDayFirst       = "day first"
	noteMonthFirst     = "month first"
	noteDecimalPrefix  = "decimal " // followed by the separator
	noteCurrencyPrefix = "money "   // followed by the currency code
)

// learnConventions records how this vendor prints a value that a reviewer confirmed: the order of day and month,
// the decimal separator, or the currency.
func (v *VendorMemory) learnConventions(r *Reader, spec doc.FieldSpec, confirmed string) {
	note := ""
	switch spec.Type {
	case doc.Currency:
		note = noteCurrencyPrefix + confirmed
	case doc.Date, doc.Money:
		for _, c := range r.Page.Candidates {
			if c.Type != spec.Type || note != "" {
				continue
			}
			if order := value.DateOrderOf(c.Raw, confirmed); spec.Type == doc.Date && order != 0 {
				note = map[bool]string{true: noteDayFirst, false: noteMonthFirst}[order > 0]
			}
			if mark := value.DecimalSeparatorOf(c.Raw, confirmed); spec.Type == doc.Money && mark != 0 {
				note = noteDecimalPrefix + string(rune(mark))
			}
		}
	}
	if note != "" {
		incrementCounts(&v.Notes, conventionsField, note)
	}
}

// applyConventions returns h completed with the vendor's date order, decimal separator and currency, where the
// document itself does not establish them.
func (v *VendorMemory) applyConventions(h value.Hints) value.Hints {
	if v == nil {
		return h
	}
	notes := v.Notes[conventionsField]
	if day, month := notes[noteDayFirst], notes[noteMonthFirst]; day != month && h.Order < value.Seen {
		h.MonthFirst, h.Order = month > day, value.Confirmed
	}
	if comma, point := notes[noteDecimalPrefix+","], notes[noteDecimalPrefix+"."]; comma != point && h.Decimal == 0 {
		h.Decimal = ','
		if point > comma {
			h.Decimal = '.'
		}
	}
	best := 0
	for note, n := range notes {
		if currency, ok := strings.CutPrefix(note, noteCurrencyPrefix); ok && h.Money < value.Seen && (n > best || n == best && currency < h.Currency) {
			h.Currency, best = currency, n
		}
	}
	if best > 0 {
		h.Money = value.Confirmed
	}
	return h
}

// WithVendorConventions returns a Reader that parses values with the date order, decimal separator and currency learned for the
// vendor v, or r itself if that changes nothing.
func (r *Reader) WithVendorConventions(v *VendorMemory) *Reader {
	return r.withHints(v.applyConventions(r.Page.Hints))
}
