package lesson

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// What is noted of how a vendor writes, under no field's name.
const (
	writing       = ""
	writesDay     = "day first"
	writesMonth   = "month first"
	writesDecimal = "decimal " // and the mark
	writesMoney   = "money "   // and the currency
)

// learnWriting notes how a confirmed value is printed: in which order day and month, with which decimal mark, and
// which currency is meant.
func (v *VendorMemory) learnWriting(r *Reader, spec doc.FieldSpec, label string) {
	note := ""
	switch spec.Type {
	case doc.Currency:
		note = writesMoney + label
	case doc.Date, doc.Money:
		for _, c := range r.Page.Candidates {
			if c.Type != spec.Type || note != "" {
				continue
			}
			if order := value.OrderOf(c.Raw, label); spec.Type == doc.Date && order != 0 {
				note = map[bool]string{true: writesDay, false: writesMonth}[order > 0]
			}
			if mark := value.DecimalOf(c.Raw, label); spec.Type == doc.Money && mark != 0 {
				note = writesDecimal + string(rune(mark))
			}
		}
	}
	if note != "" {
		count(&v.Notes, writing, note)
	}
}

// writes gives the hints of a document with what is known of how its vendor writes, where the document
// does not say it itself.
func (v *VendorMemory) writes(h value.Hints) value.Hints {
	if v == nil {
		return h
	}
	notes := v.Notes[writing]
	if day, month := notes[writesDay], notes[writesMonth]; day != month && h.Order < value.Seen {
		h.MonthFirst, h.Order = month > day, value.Confirmed
	}
	if comma, point := notes[writesDecimal+","], notes[writesDecimal+"."]; comma != point && h.Decimal == 0 {
		h.Decimal = ','
		if point > comma {
			h.Decimal = '.'
		}
	}
	best := 0
	for note, n := range notes {
		if money, ok := strings.CutPrefix(note, writesMoney); ok && h.Money < value.Seen && (n > best || n == best && money < h.Currency) {
			h.Currency, best = money, n
		}
	}
	if best > 0 {
		h.Money = value.Confirmed
	}
	return h
}

// As is the reader of the same page as a vendor writes that is known; r itself where that changes nothing.
func (r *Reader) As(v *VendorMemory) *Reader { return r.writtenAs(v.writes(r.Page.Hints)) }
