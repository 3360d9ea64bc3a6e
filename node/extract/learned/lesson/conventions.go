package lesson

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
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
	case doc.Number:
		for _, c := range r.Choices.Candidates(slices.IndexFunc(r.Page.Fields, func(f doc.FieldSpec) bool { return f.Name == spec.Name })) {
			note = cmp.Or(note, notationNote(spec.Type, c.Raw, confirmed))
		}
	case doc.Date, doc.Money:
		for _, c := range r.Page.Candidates {
			if c.Type == spec.Type && note == "" {
				note = notationNote(spec.Type, c.Raw, confirmed)
			}
		}
	}
	if note != "" {
		incrementCounts(&v.Notes, conventionsField, note)
	}
}

// learnCellConventions records the decimal separator and the order of day and month that the cells of the confirmed
// tables in l show, once for each document.
func (v *VendorMemory) learnCellConventions(l Lesson) {
	seen := map[string]bool{"": true}
	for _, table := range slices.Concat(l.Tables, l.ApprovedTables) {
		for _, cell := range slices.Concat(table.Rows...) {
			if note := notationNote(cell.Type, cell.Raw, cell.Value); !seen[note] {
				seen[note] = true
				incrementCounts(&v.Notes, conventionsField, note)
			}
		}
	}
}

// notationNote returns the note for the convention that raw shows if its value is confirmed, or "".
func notationNote(ft doc.FieldType, raw, confirmed string) string {
	switch ft {
	case doc.Date:
		return map[int]string{1: noteDayFirst, -1: noteMonthFirst}[value.DateOrderOf(raw, confirmed)]
	case doc.Money, doc.Number:
		if mark := value.DecimalSeparatorOf(raw, confirmed); mark != 0 {
			return noteDecimalPrefix + string(rune(mark))
		}
	}
	return ""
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
