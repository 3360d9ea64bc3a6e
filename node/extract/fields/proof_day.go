package fields

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// standing is how strongly the place of a day says that it is the document's own.
type standing int

const (
	otherwise standing = iota // words beside it say something else, or nothing that is known
	bare                      // no words at all
	placed                    // as letters are dated, or beside the document's number
	clocked                   // with the time of day, as tills print it
	supplied                  // at the caption of the day from which the tax is owed: an invoice may have no other
	captioned                 // at a caption that only this field has
)

// daysStanding gives for each day on the pages, and for what only looks like one, how well its best place stands.
func (r *reader) daysStanding(i int) map[string]standing {
	out, items := map[string]standing{}, r.itemDays()
	for _, c := range r.page.Candidates {
		if c.Type == doc.Date && !items[c.Row] {
			out[c.Value] = max(out[c.Value], r.standingOf(i, c))
		}
	}
	for _, rw := range r.page.Layout.Rows {
		for _, m := range dayLike.FindAllStringIndex(rw.Text, -1) {
			at := rw.SpanAt(m[0], m[1])
			if c := (page.Candidate{Type: doc.Date, Page: rw.Page, Row: rw.Index, At: at, Box: rw.BoxOf(at), Raw: rw.Text[m[0]:m[1]]}); !page.OverlapsAny(at, r.page.OnRow(rw.Index, doc.Date)) {
				out[c.Raw] = max(out[c.Raw], r.standingOf(i, c))
			}
		}
	}
	return out
}

// dayLike is a day that cannot be, or of which a part was lost: it is one all the same, and no other takes its place.
var dayLike = pattern.New(`\b\d{1,2}([./-])\d{1,2}[./-](?:\d{4}|\d{2,3})\b`)

func (r *reader) standingOf(i int, c page.Candidate) standing {
	if c.Range > 0 || r.refersBack(c) {
		return otherwise // the time that is charged, or the day of another invoice
	}
	rw, at := r.wordsBefore(c)
	own, others, otherDays := false, false, false
	said := rw.TextOf(at)
	for _, m := range r.page.OnLabels(rw) {
		if m.At.Overlaps(at) {
			own = own || m.Field == i && len(m.Form) > preposition && r.whole(rw, at, m)
			ft := r.page.Fields[m.Field].Type
			otherDays = otherDays || m.Field != i && ft == doc.Date
			others = others || m.Field != i && ft == doc.Identifier && !value.HasDigit(said) // "Invoice no. 12/02/2026"
		}
	}
	_, letters := value.Counts(said)
	f := r.page.FeaturesOf(c)
	otherDays = otherDays || r.isInvoice() && r.page.NoCaption(said)
	switch {
	case own && locale.Is("tax points", said):
		return supplied
	case own, f.BesideID && !otherDays: // "Rechnung      Zahlbar bis 15.12.2026"
		return captioned
	case others || otherDays || otherDay.MatchString(said) || locale.Has("prizes", r.text(c)):
		return otherwise
	case f.Clock && value.TimeOfDay.MatchString(r.text(c)):
		return clocked
	case rw.Index != c.Row && letters > 2:
		return otherwise // what stands over it says so
	case r.page.Placed(c):
		return placed
	case rw.Index == c.Row && r.inSentence(rw):
		return otherwise
	case letters <= 2 || locale.Is("before days", said) || locale.Is("weekdays", said) || numberEnds.MatchString(said) && !page.OverlapsAny(at, r.page.OnRow(rw.Index, doc.Date)): // the words are the number's
		return bare
	}
	return otherwise
}

// sentenceWords is how many words the line of a sentence has at least that goes on in the next one.
const sentenceWords = 6

// inSentence says whether a row goes on with a sentence that began in the one above.
func (r *reader) inSentence(rw *layout.Row) bool {
	if rw.Index == 0 {
		return false
	}
	above, h := r.page.Layout.Rows[rw.Index-1], r.page.Layout.Heights[rw.Page]
	text := strings.TrimSpace(above.Text)
	return above.Page == rw.Page && len(above.Cells) == 1 && rw.Box[1]-above.Box[3] < h && value.Abs(rw.Box[0]-above.Box[0]) < h &&
		len(strings.Fields(text)) >= sentenceWords && !strings.ContainsAny(text[len(text)-1:], ".:!?")
}

// anyDay is how many letters a caption has at most that is one of any day: "date", "datum", "fecha".
const anyDay = 5

// whole says whether the caption of any day is all that stands before one: "Fecha de pedido" and "Delivery note 12 dated" have more words, which
// say whose day it is.
func (r *reader) whole(rw *layout.Row, at layout.Span, m page.LabelMatch) bool {
	if utf8.RuneCountInString(m.Form) > anyDay {
		return true
	}
	before, rest := rw.TextOf(layout.Span{From: at.From, To: max(at.From, m.At.From)}), ""
	for k := at.From; k < at.To; k++ { // but for the caption, in whatever languages
		word := rw.Tokens[k].Text
		if (k < m.At.From || k >= m.At.To) && !slices.Contains(r.page.Fields[m.Field].Labels, value.Squash(word)) {
			rest += " " + word
		}
	}
	issuing := locale.Has("invoices", rest) || locale.Has("issued", rest) // these make it the document's own, or say that the time is meant too
	if caption := rw.TextOf(m.At); initials.MatchString(rest) && caption != strings.ToUpper(caption) && !issuing {
		return false
	}
	_, letters := value.Counts(rest)
	return m.Edge && (value.HasDigit(before) || !value.HasLetters(before, preposition+1)) || letters <= preposition || issuing // "Bill 4711 Date: …"
}

// initials beside the word for a day name another paper, short as they are: "PO date", "Data DDT".
var initials = pattern.New(`^\W*(?:[A-Z]\.?){2,3}\W*$`)

// preposition is how many letters a word has that leads to the day of anything: "Rechnung 4711 vom", "order of".
const preposition = 3

// wordsBefore gives what a reader takes for the caption of a day: the words before it in its cell, else the cell before it,
// or over it.
func (r *reader) wordsBefore(c page.Candidate) (*layout.Row, layout.Span) {
	rw := r.page.Layout.Rows[c.Row]
	k := rw.Tokens[c.At.From].Cell
	before, above := layout.Span{From: rw.Cells[k].From, To: c.At.From}, r.captionOver(rw, rw.Cells[k])
	if text := rw.TextOf(before); value.HasAlnum(text) { // ": 14.03.2026" has its caption in the cell before
		if above != nil && secondOfTwo.MatchString(text) {
			return above.Row, above.At
		}
		return rw, before
	}
	if k > 0 && !value.HasDigit(rw.TextOf(rw.Cells[k-1])) && !r.headsDay(above, rw, k) {
		return rw, rw.Cells[k-1]
	}
	if above != nil {
		return above.Row, above.At
	}
	return rw, layout.Span{From: c.At.From, To: c.At.From}
}

// headsDay says whether what stands over a day is its caption although there are words beside it: the title of the paper, or an address
// in the next column. They are no caption of days, and the day is in no table.
func (r *reader) headsDay(above *layout.Piece, rw *layout.Row, k int) bool {
	ofDay := func(on *layout.Row, at layout.Span) bool {
		return slices.ContainsFunc(r.page.OnLabels(on), func(m page.LabelMatch) bool {
			return m.Sim == 1 && m.At.From >= at.From && m.At.To == at.To && r.page.Fields[m.Field].Type == doc.Date
		})
	}
	return above != nil && r.page.AmountsOn(rw) == 0 && ofDay(above.Row, above.At) && !ofDay(rw, rw.Cells[k-1]) &&
		value.Abs(above.Row.BoxOf(above.At)[0]-rw.BoxOf(rw.Cells[k])[0]) < r.page.Layout.Heights[rw.Page]
}

// secondOfTwo is a number before a day where both have one caption over them: "Invoice no. / date" over "4711 / 14.03.2026".
var secondOfTwo = pattern.New(`^\S*\d\S*\s*/\s*$`)

// Bounds of what heads a day from above.
const (
	overRows   = 3 // where it is a caption
	stampWords = 2 // right over a day of an invoice that stands alone: "RECEIVED"
)

// captionOver gives what heads a cell from above: a caption, or words right over it in a table or on a stamp.
func (r *reader) captionOver(rw *layout.Row, c layout.Span) *layout.Piece {
	b := rw.BoxOf(c)
	for i := rw.Index - 1; i >= max(0, rw.Index-overRows) && r.page.Layout.Rows[i].Page == rw.Page; i-- {
		above := r.page.Layout.Rows[i]
		for _, o := range above.Cells {
			x, text := above.BoxOf(o), above.TextOf(o)
			if !layout.InColumn(x, b) || value.HasDigit(text) {
				continue
			}
			stamp := r.isInvoice() && o.To-o.From <= stampWords && b[1]-x[3] < r.page.Layout.Heights[rw.Page] && !invoiceTitle(text)
			near := i == rw.Index-1 && (len(rw.Cells) > 1 || stamp)
			if near || slices.ContainsFunc(r.page.OnLabels(above), func(m page.LabelMatch) bool { return m.At.From >= o.From && m.At.To == o.To }) {
				return &layout.Piece{Row: above, At: o, Text: text}
			}
		}
	}
	return nil
}

// invoiceTitle says whether a text names the kind of an invoice, as what stands over its day or under its number may.
func invoiceTitle(text string) bool {
	return locale.Has("invoices", text) || locale.Has("credit notes", text)
}

// dayProven says whether a day is the document's own: its place says so, and no other day stands as well. Where the places say
// nothing of any, the only day is not doubted, and is not proven.
func (r *reader) dayProven(t doc.Type, fs []doc.Field, f doc.Field) (proven, doubted bool) {
	i := r.fieldNamed(f.Name)
	if i < 0 {
		return false, false
	}
	all := r.daysStanding(i)
	own := all[f.Value]
	for day, s := range all {
		if day != f.Value && s >= own && !(s <= placed && len(day) == len(f.Value) && day > f.Value && isDue(t, fs, day)) {
			return false, own <= placed || s > own
		}
	}
	readClearly := slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Type == doc.Date && c.Value == f.Value && c.Conf >= sureDay })
	return own > otherwise && readClearly && (own >= clocked || f.Confidence >= sureDay), own == otherwise
}

// numberEnds is of what stands before the day of a slip: "Bon 4711".
var numberEnds = pattern.New(`\d{2,}\W*$`)

// plainDay says whether a text can be nothing but a day: its month is named, or its parts have the same mark between them.
// "1 -2.99" is a quantity and a price.
func plainDay(raw string) bool {
	raw = strings.TrimRight(raw, "./- ")
	marks := []int{strings.Count(raw, "."), strings.Count(raw, "/"), strings.Count(raw, "-")}
	slices.Sort(marks)
	return value.HasLetters(raw, 3) || slices.Equal(marks, []int{0, 0, 2})
}

// isDue says whether a day is the one on which the document is to be paid.
func isDue(t doc.Type, fs []doc.Field, day string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		return spec.Hint == "payable" && f.Value == day
	})
}
