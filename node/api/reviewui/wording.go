package reviewui

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/ui"
)

// wordingKey links the question about unread wording to its boxes on the pages.
const wordingKey = "wording"

// addWordingQuestion adds the question about unread wording to the view of a waiting invoice, and marks its lines on
// the pages. Every approval counts as reading, so the question appears beside any other reason for review.
func (b *viewBuilder) addWordingQuestion(view *ui.Review, rec doc.Record) {
	wording := rec.Result.Wording
	if !awaitsReview(rec) || rec.PaymentUnchecked || !wording.IsUnread() && !rec.HasReason(doc.ReasonUnreadWording) {
		return
	}
	if wording == nil {
		wording = &doc.Wording{}
	}
	q := &ui.WordingQuestion{Key: wordingKey, Cause: string(doc.WordingNotCompared), MoreLines: wording.MoreLines}
	isFirst := wording.Cause == doc.WordingFirstInvoice || wording.Cause == doc.WordingMethodAssumed
	if isFirst || wording.Cause == doc.WordingNewMarks || len(wording.Lines) > 0 && (wording.Cause == doc.WordingNewWords || wording.Cause == doc.WordingSettledOtherwise) {
		q.Cause = string(wording.Cause)
	}
	for _, line := range wording.Lines {
		isMarked := line.Source == doc.WordingOnPage && line.Page > 0 && line.Page <= len(b.pages) && line.Box != nil && !line.Box.Empty()
		if isMarked {
			box := ui.NewBox(wordingKey, "", "", *line.Box, false)
			box.Check = true
			b.boxes[line.Page] = append(b.boxes[line.Page], box)
		}
		if isMarked && isFirst { // nearly all text is new, and is easier to read on the page
			continue
		}
		if n := len(q.Quotes); n == 0 || q.Quotes[n-1].Source != string(line.Source) || q.Quotes[n-1].Page != line.Page {
			q.Quotes = append(q.Quotes, ui.WordingQuote{Source: string(line.Source), Page: line.Page})
		}
		if isFirst {
			line.Words = nil
		}
		quote := &q.Quotes[len(q.Quotes)-1]
		quote.Lines = append(quote.Lines, markWords(line.Text, line.Words))
	}
	b.addWordingMarks(q, wording.Marks, !isFirst)
	if payment.IsCodeField(b.docType, payment.FieldMethod) && !view.Unknown && !asksForMethod(rec, b.docType) {
		q.Methods = []string{string(doc.PayByTransfer), string(doc.PayByDirectDebit), string(doc.PayNothing)}
	}
	view.Wording = q
}

// addWordingMarks frames marks on their pages. The question q names their kinds and pages, but names graphics only if
// isListed is true, because a first invoice is read in full.
func (b *viewBuilder) addWordingMarks(q *ui.WordingQuestion, marks []doc.WordingMark, isListed bool) {
	for _, m := range marks {
		if m.Box != nil && m.Page > 0 && m.Page <= len(b.pages) {
			box := ui.NewBox(wordingKey, "", "", *m.Box, false)
			box.Check = true
			b.boxes[m.Page] = append(b.boxes[m.Page], box)
		}
		listed := ui.WordingMark{Kind: string(m.Kind), Page: m.Page}
		if (isListed || m.Kind != doc.MarkGraphic) && !slices.Contains(q.Marks, listed) {
			q.Marks = append(q.Marks, listed)
		}
	}
}

// markWords splits text into runs, and marks those that are among words, which have no case and no accents.
func markWords(text string, words []string) (runs []ui.TextRun) {
	isLetter := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsMark(r) }
	for text != "" {
		inWord := strings.IndexFunc(text, isLetter) == 0
		end := strings.IndexFunc(text, func(r rune) bool { return isLetter(r) != inWord })
		if end < 0 {
			end = len(text)
		}
		runs = append(runs, ui.TextRun{Text: text[:end], IsNew: inWord && slices.Contains(words, accents.Fold(text[:end]))})
		text = text[end:]
	}
	return runs
}
