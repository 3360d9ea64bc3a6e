package documents

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// wordingCauses explains why an invoice needs a reader.
var wordingCauses = map[doc.WordingCause]string{
	doc.WordingSettledOtherwise: "a reviewer chose another payment method for an earlier invoice of this supplier",
	doc.WordingMethodAssumed:    "the invoice states no payment method, and nobody has read an invoice of this supplier",
	doc.WordingFirstInvoice:     "nobody has read an invoice of this supplier that was settled in the same way",
	doc.WordingNewWords:         "these lines have words that are new for this supplier",
	doc.WordingNewMarks:         "these marks are new for this supplier",
	doc.WordingNotCompared:      "it could not be compared with earlier invoices, so read the whole invoice",
}

// markKinds describes the marks that need a reader.
var markKinds = map[doc.MarkKind]string{
	doc.MarkGraphic: "a stamp, an image or a drawing",
	doc.MarkStroke:  "struck-out text",
	doc.MarkScript:  "words in a script that was not read",
}

// printWording prints the unread lines of an invoice that waits for a reader, and otherwise only that they are unread.
func printWording(w io.Writer, r doc.Record) {
	wording := r.Result.Wording
	if !wording.IsUnread() {
		return
	}
	if !r.HasReason(doc.ReasonUnreadWording) && (r.State != doc.StateReview || r.PaymentUnchecked || wording.EmailLines == 0) {
		terminal.Fprintf(w, "  wording: unread\n")
		return
	}
	terminal.Fprintf(w, "  wording: unread: %s\n", wordingCauses[wording.Cause])
	for _, line := range wording.Lines {
		place := string(line.Source)
		if line.Source == doc.WordingOnPage {
			place = fmt.Sprintf("page %d", line.Page)
		}
		terminal.Fprintf(w, "    %s: %s\n", place, line.Text)
	}
	for _, m := range slices.CompactFunc(slices.Clone(wording.Marks), func(a, b doc.WordingMark) bool { return a.Kind == b.Kind && a.Page == b.Page }) {
		terminal.Fprintf(w, "    page %d shows %s: look at the page\n", m.Page, cmp.Or(markKinds[m.Kind], string(m.Kind)))
	}
	if wording.MoreLines > 0 {
		terminal.Fprintf(w, "    and %d more lines: read them in the document\n", wording.MoreLines)
	}
	terminal.Fprintf(w, "  If the wording changes nothing about the payment, run: recto review %s --approve\n", r.ID)
}
