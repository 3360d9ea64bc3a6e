package extract

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/value"
)

// paperField is the field of a notice that says what it is.
const paperField = "paper"

// headed is how sure the heading of a paper is.
const headed = 0.97

// noticed makes a document that looks like an invoice what its heading says, where that is none: a reminder, a
// statement, a delivery note.
func noticed(v kind.Verdict, types []doc.Type, pages []doc.Page) kind.Verdict {
	if v.Type != typeInvoice && v.Type != typeGeneric || !slices.ContainsFunc(types, kind.Files) {
		return v
	}
	if _, ok := kind.PaperOf(pages); ok {
		return kind.Verdict{Type: kind.Notice, Confidence: headed, Closest: kind.Notice, Closeness: headed}
	}
	return v
}

// withPaper puts what a notice calls itself among its fields.
func withPaper(t doc.Type, fs []doc.Field, pages []doc.Page, advance bool) []doc.Field {
	if !kind.Files(t) {
		return fs
	}
	p, ok := kind.PaperOf(pages)
	if !ok {
		return fs
	}
	if advance && p.Name == kind.Reminder { // "Výzva k úhradě" heads both
		p.Name = kind.Proforma
	}
	f := doc.Field{Name: paperField, Value: p.Name, Raw: p.Raw, Type: doc.Text, Confidence: headed, Accepted: true, Page: p.Page, Box: &p.Box, Source: doc.FromText, Method: "heading"}
	return append([]doc.Field{f}, slices.DeleteFunc(fs, func(x doc.Field) bool { return x.Name == paperField })...)
}

// notToPost says why a paper that was read as an invoice may be none, or may have come before.
func notToPost(q Question, t doc.Type, fs []doc.Field, pages []doc.Page) (why []string) {
	if t.Name != typeInvoice {
		return nil
	}
	if q.Type == typeInvoice { // else it would be a notice
		if p, ok := kind.PaperOf(pages); ok {
			why = append(why, "this paper calls itself a "+p.Name+": reject it if it is not an invoice")
		}
	}
	if _, ok := kind.CopyOf(pages); ok {
		return append(why, "this invoice calls itself a copy: reject it if the first one was booked")
	}
	if slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Source == doc.FromXML }) {
		return why
	}
	heading, other := kind.OtherHeading(pages, t, subjectFrom(fs), subjectTo(fs))
	if kind.Disclaims(pages) || other && !namesParty(fs, heading) {
		return append(why, "this paper may not be an invoice: check its heading and notes, and reject it if it is not one")
	}
	return why
}

// nameLetters is how many letters a word has that tells a name.
const nameLetters = 4

// namesParty says whether a text has a word of the seller's or the buyer's name in it, as a logo has.
func namesParty(fs []doc.Field, text string) bool {
	return slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		return value.HasLetters(word, nameLetters) && slices.ContainsFunc(fs, func(f doc.Field) bool {
			return f.Type == doc.Name && strings.Contains(value.Squash(f.Value), value.Squash(word))
		})
	})
}

// subjectFrom gives the height on the first page under which the subject of a letter stands: under the names of who writes and who reads it.
func subjectFrom(fs []doc.Field) (y int) {
	for _, f := range fs {
		if f.Type == doc.Name && f.Page == 1 && f.Box != nil && f.Box[3] < subjectTo(fs) {
			y = max(y, f.Box[3])
		}
	}
	return y
}

// subjectTo gives the height over which it stands: that of the first amount.
func subjectTo(fs []doc.Field) int {
	y := math.MaxInt
	for _, f := range fs {
		if f.Type == doc.Money && f.Page == 1 && f.Box != nil {
			y = min(y, f.Box[1])
		}
		for _, row := range f.Rows {
			y = min(y, subjectTo(row))
		}
	}
	return y
}
