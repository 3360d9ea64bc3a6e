package notice

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// FindDraftMark returns the watermark or stamp on the first page that calls the document a draft, or something else than
// an invoice.
func FindDraftMark(pages []doc.Page) (string, bool) {
	return findWatermark(pages, func(text string) bool {
		return locale.Has("drafts", text) || locale.Has("disclaimers", text) || locale.Has("refunds", text) ||
			HasNonInvoiceHeading(text) || heading.LabelKind(text) == heading.CreditNote
	})
}

// FindDraftOrCopyWatermark returns the first watermark or stamp that calls a document of any type a draft or a copy, and
// the number of its page.
func FindDraftOrCopyWatermark(pages []doc.Page) (text string, page int, found bool) {
	for i, p := range pages {
		if text, found = findWatermark(pages[i:], func(text string) bool {
			return (locale.Has("drafts", text) || namesCopy(text)) && !isSlantedLabel(p, text)
		}); found {
			return text, p.Number, true
		}
	}
	return "", 0, false
}

// FindPaymentStop returns the watermark or stamp on the first page that says "do not pay" or "paid". On a scan, "paid" does
// not count, because it is usually the recipient's own stamp.
func FindPaymentStop(pages []doc.Page) (string, bool) {
	return findWatermark(pages, func(text string) bool {
		return locale.Has("do not pay", text) || locale.Has("no payment due", text) ||
			pages[0].Source == doc.FromText && locale.HasPrefix("paid stamps", text)
	})
}

func namesCopy(text string) bool {
	return copyMarker.MatchString(text) && !locale.Has("originals", text)
}

// isSlantedLabel reports whether the overlay text is also slanted or upright among the words of p, like the heading
// "Sample size" of a narrow column.
func isSlantedLabel(p doc.Page, text string) bool {
	words := strings.Fields(text)
	return slices.ContainsFunc(p.Words, func(w doc.Word) bool {
		return w.Size > 0 && float64(w.Box.H()) > 1.5*float64(w.Size) && slices.Contains(words, w.Text)
	})
}

// isDiagonalOnScan reports whether OCR has read w from large lettering that runs diagonally across p. No heading does.
func isDiagonalOnScan(p doc.Page, w doc.Word) bool {
	const minLetters, minShare = 4, 12 // one part in so many of the page's height
	return p.Source == doc.FromOCR && utf8.RuneCountInString(w.Text) >= minLetters && minShare*w.Box.H() > p.Height &&
		w.Box.W() < 2*w.Box.H() && w.Box.H() < 2*w.Box.W()
}

// findWatermark returns the first short overlay of the first page that matches. It skips large print that is also among the
// page's words, where its context decides, and small images of several words, which are usually logos.
func findWatermark(pages []doc.Page, matches func(text string) bool) (string, bool) {
	const maxDistinctWords, largePoints = 8, 19
	if len(pages) == 0 {
		return "", false
	}
	p := pages[0]
	for _, text := range p.Overlays {
		words := strings.Fields(text)
		if utf8.RuneCountInString(text) == 2*len(words)-1 { // letter-spaced
			text = strings.Join(words, "")
		}
		if len(words) == 0 || !matches(text) {
			continue
		}
		distinct := len(slices.Compact(slices.Sorted(strings.FieldsSeq(text))))
		isLogo := slices.ContainsFunc(p.Marks, func(m doc.Mark) bool {
			read := slices.Concat(m.Clear, m.Unclear)
			return len(read) > 1 && m.Box.H() < p.Height/8 && slices.Contains(read, words[0])
		})
		isPrinted := slices.ContainsFunc(p.Words, func(w doc.Word) bool {
			return w.Text == words[0] && !isDiagonalOnScan(p, w) &&
				(w.Size == 0 || float64(w.Size) >= largePoints*p.DPI/72 || w.Box.H() > 2*w.Box.W())
		})
		if !isPrinted && !isLogo && distinct <= maxDistinctWords {
			return text, true
		}
	}
	return "", false
}
