package pageroles

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/legible"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

const (
	clearWord     = 0.95 // the OCR confidence of print, which handwriting and mirrored text seldom reach
	maxStampWords = 15
	// minSheetMentions is how often the instructions on a separator sheet name it. A document's own page may have a
	// caption below its code.
	minSheetMentions = 3
)

var (
	sheetMention = locale.NewPattern(`(?i){separator sheets}`)
	receiptStamp = locale.NewPattern(`(?i){receipt stamps}`)
)

func roleOf(p doc.Page) doc.PageRole {
	if _, hasCode := patchcode.Separator(p); hasCode && isSheet(p) {
		return doc.PageSeparator
	}
	switch {
	case len(p.Form)+len(p.Zone)+len(p.Symbols)+len(p.Ticks)+len(p.Warnings) > 0,
		p.Source != doc.FromOCR && p.OverlayObjects > 0: // OCR has seen such objects in the image
		return doc.PageContent
	case p.Blank && !hasText(p) && len(p.Overlays)+len(p.Marks) == 0:
		return doc.PageBlank
	case p.Source == doc.FromOCR && hasOnlyReceiptStamp(p):
		return doc.PageBack
	}
	return doc.PageContent
}

// isSheet reports whether p, which has a separator code, is a separator sheet and not the first page of a document.
func isSheet(p doc.Page) bool {
	text := textOf(p)
	if len(p.Words) > patchcode.SheetWords {
		return len(sheetMention.FindAllString(text, minSheetMentions)) == minSheetMentions && !hasTitle(p)
	}
	// One sign alone is usual on a sheet: the kind of the documents behind it, the width of its bars, or its date of printing.
	hasAmount, hasDate := slices.ContainsFunc(p.Words, isAmount), len(value.FindDates(text, value.Hints{})) > 0
	return !(hasAmount && hasDate || (hasAmount || hasDate) && hasTitle(p))
}

// hasOnlyReceiptStamp reports whether p shows a mail room's stamp and its date, and nothing else. Any other stamp or note may
// change what is to be done with the document.
func hasOnlyReceiptStamp(p doc.Page) bool {
	if len(p.Words) > maxStampWords || slices.ContainsFunc(p.Words, isAmount) {
		return false
	}
	text := textOf(p) + " " + strings.Join(p.Overlays, " ")
	if !receiptStamp.MatchString(text) {
		return false
	}
	for _, date := range value.FindDates(text, value.Hints{}) {
		text = text[:date.Start] + strings.Repeat(" ", date.End-date.Start) + text[date.End:]
	}
	return !legible.HasText(strings.Fields(receiptStamp.ReplaceAllString(text, " ")))
}

// textOf returns the words of p, separated by spaces.
func textOf(p doc.Page) string { return strings.Join(legible.Texts(p.Words), " ") }

// hasText reports whether p has more to read than specks.
func hasText(p doc.Page) bool {
	return len(p.Form)+len(p.Zone) > 0 || legible.HasText(legible.Texts(p.Words))
}

func isAmount(w doc.Word) bool {
	return value.HasDigit(w.Text) && (heading.HasAmount(w.Text) || strings.ContainsFunc(w.Text, func(r rune) bool { return unicode.Is(unicode.Sc, r) }))
}

// isSparse reports whether p has few clear words, and no amount that is not among the words of its front.
func isSparse(p doc.Page, front []doc.Word) bool {
	words := 0
	for _, w := range p.Words {
		if p.Source == doc.FromOCR && w.Confidence < clearWord {
			continue
		}
		if value.HasLetters(w.Text, 3) {
			words++
		}
		if words > maxStampWords || isAmount(w) && !slices.ContainsFunc(front, func(f doc.Word) bool { return value.Squash(f.Text) == value.Squash(w.Text) }) {
			return false
		}
	}
	return len(p.Form)+len(p.Zone) == 0 && !p.HasWarning(doc.WarnUnsupportedScript)
}

// hasTitle reports whether p names the kind of its document, or is a short note that the document is not to be paid.
func hasTitle(p doc.Page) bool {
	straight, _ := layout.Deskew(doc.Reading{Pages: []doc.Page{p}})
	text := layout.Arrange(straight)
	if _, isNotice := notice.DetectNonInvoice(straight.Pages); isNotice {
		return true
	}
	title, all := heading.Read(text).Title, strings.Join(text.RowTexts(), " ")
	_, isCopy := notice.FindCopyMark(straight.Pages)
	if !isSparse(p, nil) {
		return title != nil || isCopy || slices.ContainsFunc(text.Rows, func(row *layout.Row) bool {
			return locale.HasPrefix("advance invoices", row.Text)
		})
	}
	// A stamp such as "Invoice received" is no title.
	return title != nil && locale.Is("invoices", title.Text) || isCopy || notice.DeniesBeingInvoice(straight.Pages) || locale.Has("do not pay", all)
}
