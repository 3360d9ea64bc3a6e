// Package pageorder decides which page of a file is the head of its document. A feeder may put blank pages, a separator
// sheet or the back of a sheet before that page, and the readers expect the head at index 0.
package pageorder

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/patchcode"
	"github.com/recto-edge/recto/internal/extract/structure/heading"
	"github.com/recto-edge/recto/internal/extract/structure/notice"
	"github.com/recto-edge/recto/node/doc"
)

// Limits for the back of a sheet, which shows at most a stamp, handwriting or show-through.
const (
	ClearWord     = 0.95 // the OCR confidence of print, which handwriting and mirrored text seldom reach
	MaxStampWords = 15   // clear words
	maxSpecks     = 8    // single characters that OCR finds in dust and punch holes
)

// HeadFirst returns the pages that readers work on, beginning with the head. Of the pages before the head, it omits the
// empty ones and moves the others to the end, so that their text is still read. Their stamps apply to the head. Every
// page keeps its number, which then does not follow from its index.
func HeadFirst(pages []doc.Page) []doc.Page {
	head := Head(pages)
	if head == 0 {
		return pages
	}
	out := slices.Clone(pages[head:])
	for _, p := range pages[:head] {
		out[0].Overlays = slices.Concat(out[0].Overlays, p.Overlays)
		if len(p.Words)+len(p.Symbols)+len(p.Marks)+len(p.Ticks)+len(p.Warnings)+p.OverlayObjects > 0 {
			out = append(out, p)
		}
	}
	return out
}

// Head returns the index of the document's first page. It is 0 if no page has content.
//
// A page that only resembles a back or a separator sheet may be a short cover, or a first page with a patch code. It
// therefore gives way only to a page with a title.
func Head(pages []doc.Page) int {
	if len(pages) < 2 {
		return 0
	}
	first := -1
	for i, p := range pages {
		if isBlank(p) {
			continue
		}
		_, hasCode := patchcode.Separator(p)
		isContent := !hasCode && !mayBeBack(p)
		switch {
		case isContent && first < 0, hasTitle(p):
			return i
		case isContent:
			return first
		case first < 0 && (!hasCode || len(p.Words) > patchcode.SheetWords):
			first = i
		}
	}
	return max(0, first)
}

func isBlank(p doc.Page) bool {
	isText := func(w doc.Word) bool {
		digits, letters := value.Counts(w.Text)
		return digits+letters > 1
	}
	return len(p.Form)+len(p.Zone) == 0 && len(p.Words) <= maxSpecks && !slices.ContainsFunc(p.Words, isText)
}

// mayBeBack reports whether p has few clear words and no amount.
func mayBeBack(p doc.Page) bool {
	words := 0
	for _, w := range p.Words {
		if p.Source == doc.FromOCR && w.Confidence < ClearWord {
			continue
		}
		if value.HasLetters(w.Text, 3) {
			words++
		}
		if words > MaxStampWords || heading.HasAmount(w.Text) {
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
	if !mayBeBack(p) {
		return title != nil || isCopy || slices.ContainsFunc(text.Rows, func(row *layout.Row) bool {
			return locale.HasPrefix("advance invoices", row.Text)
		})
	}
	// A stamp such as "Invoice received" is no title.
	return title != nil && locale.Is("invoices", title.Text) || isCopy || notice.DeniesBeingInvoice(straight.Pages) || locale.Has("do not pay", all)
}
