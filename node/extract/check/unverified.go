package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// doubtUnreliablePages records a doubt about the values in fs that were read from an unreliable page: a scan with
// unread text or look-alike letters, or a sheet with several receipts. It returns a warning for each such sheet; a scan
// already has its own. t is the document's type.
func doubtUnreliablePages(t doc.Type, fs []doc.Field, pages []doc.Page) (warnings []doc.Warning) {
	if t.Name == types.Identity { // it is read from its machine-readable zone
		return nil
	}
	for _, p := range pages {
		switch {
		case p.HasWarning(doc.WarnUnsupportedScript) || p.HasWarning(doc.WarnRecogniserFailed):
			doubtPage(fs, p.Number)
		case t.Name == types.Receipt && holdsSeveralReceipts(t, p):
			warnings = append(warnings, doc.NewWarning(doc.WarnSeveralReceipts).OnPage(p.Number))
			doubtPage(fs, p.Number)
		case hasLookalikeScript(p):
			doubtLookalikes(fs, p)
		}
		if hasExternalText(p) {
			doubtUncertainWords(fs, p)
		}
		if p.HasWarning(doc.WarnScriptSkipped) {
			doubtPartialNames(fs, p)
		}
	}
	return warnings
}

// doubtUncalculated records a doubt about the amounts and numbers in fs if the file has formulas without a result,
// because another cell's number may have taken the place of a missing one.
func doubtUncalculated(fs []doc.Field, warnings []doc.Warning) {
	if !slices.ContainsFunc(warnings, decode.ReportsUncalculated) {
		return
	}
	for i, f := range fs {
		if f.Value != "" && (f.Type == doc.Money || f.Type == doc.Number) {
			accept.Record(&fs[i], accept.UnreliablePage)
		}
	}
}

// doubtPartialNames records a doubt about the names and addresses in fs that stand beside unread words on p.
func doubtPartialNames(fs []doc.Field, p doc.Page) {
	for i, f := range fs {
		if f.Page == p.Number && (f.Type == doc.Name || f.Type == doc.Address) && lowestConfidence(f, p) <= alphabet.BesideUnread {
			accept.Record(&fs[i], accept.UnreliablePage)
		}
	}
}

// lowestConfidence returns the lowest confidence of the words of p from which f was read.
func lowestConfidence(f doc.Field, p doc.Page) float64 {
	lowest := 1.0
	for _, w := range p.Words {
		if f.Box != nil && read.BoxesOverlap(w.Box, *f.Box) {
			lowest = min(lowest, w.Confidence)
		}
	}
	return lowest
}

// hasRecognisedWords reports whether p is a scan, or a page of text with words that OCR read from an image.
func hasRecognisedWords(p doc.Page) bool {
	return p.Source == doc.FromOCR || slices.ContainsFunc(p.Words, func(w doc.Word) bool { return w.Confidence > 0 && w.Confidence < 1 })
}

// isRecognised reports whether OCR read f on p. A confidence below 1 shows that too.
func isRecognised(f doc.Field, p doc.Page) bool {
	return f.Page == p.Number && (f.Source == doc.FromOCR || f.Source == doc.FromText && lowestConfidence(f, p) < 1)
}

// hasLookalikeScript reports whether OCR ran on p, and p has Greek or Cyrillic text, whether or not that text was read.
func hasLookalikeScript(p doc.Page) bool {
	if !hasRecognisedWords(p) {
		return false
	}
	isLetter := func(r rune) bool { return alphabet.Greek.HasLetter(r) || alphabet.Cyrillic.HasLetter(r) }
	return slices.ContainsFunc(p.Words, func(w doc.Word) bool { return strings.ContainsFunc(w.Text, isLetter) }) ||
		slices.ContainsFunc(p.WarningDetails, func(w doc.Warning) bool { return alphabet.Script(w.Params["script"]).HasLookalikes() })
}

// doubtLookalikes records a doubt about the identifiers in fs that were read from p and could be in another script.
func doubtLookalikes(fs []doc.Field, p doc.Page) {
	for i := range fs {
		f := &fs[i]
		if f.Type == doc.Identifier && isRecognised(*f, p) && !isSpellingConfirmed(*f, p) {
			accept.Record(f, accept.LookalikeLetters)
		}
		for _, row := range f.Rows {
			doubtLookalikes(row, p)
		}
	}
}

// isSpellingConfirmed reports whether the letters of the identifier f on the page p are certain. They are if a barcode
// repeats them, or if OCR read them reliably and their shapes fit only one script.
func isSpellingConfirmed(f doc.Field, p doc.Page) bool {
	if slices.ContainsFunc(p.Symbols, func(s doc.Symbol) bool { return strings.Contains(s.Text, f.Value) }) {
		return true
	}
	return alphabet.IsUnambiguous(f.Value) && !alphabet.HasLetterShapedPart(f.Value) && lowestConfidence(f, p) >= alphabet.ConfirmedSpelling
}

// doubtPage records a doubt about the values and cells in fs that were read from the words of the given page.
func doubtPage(fs []doc.Field, pageNumber int) {
	for i := range fs {
		f := &fs[i]
		if f.Page == pageNumber && (f.Source == doc.FromOCR || f.Source == doc.FromText) {
			accept.Record(f, accept.UnreliablePage)
		}
		for _, row := range f.Rows {
			doubtPage(row, pageNumber)
		}
	}
}

// holdsSeveralReceipts reports whether a gap divides p into two parts that are each a receipt of type t, with a date
// and a labelled total. The parts must differ in date or total, because a card slip repeats both.
func holdsSeveralReceipts(t doc.Type, p doc.Page) bool {
	return slices.ContainsFunc(split.Halves(p), func(halves [2]doc.Page) bool {
		first, ok := summariseReceipt(t, halves[0])
		if !ok {
			return false
		}
		second, ok := summariseReceipt(t, halves[1])
		return ok && first != second
	})
}

// receiptSummary holds the values that tell two receipts apart.
type receiptSummary struct{ date, total string }

// summariseReceipt reads p as a receipt of type t. It returns false if p lacks a name, a date or a labelled total.
func summariseReceipt(t doc.Type, p doc.Page) (receiptSummary, bool) {
	fs := fields.Pick(doc.Reading{Pages: []doc.Page{p}}, t)
	date, total := lookup.FieldOrZero(fs, "date"), lookup.FieldOrZero(fs, "total")
	labelled := total.Method == "label" || total.Method == "sum"
	return receiptSummary{date.Value, total.Value}, date.Value != "" && labelled && lookup.FieldOrZero(fs, "company").Value != ""
}
