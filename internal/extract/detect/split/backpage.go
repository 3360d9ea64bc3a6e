package split

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/structure/heading"
	"github.com/recto-edge/recto/node/doc"
)

// isBackOf reports whether p, which was read as page, is the scanned back of front: it shows only a stamp, handwriting or
// show-through. A page with an amount, a document number or a letterhead of its own may be a short document, and is never a back.
func (p printedPage) isBackOf(front printedPage, page doc.Page) bool {
	if page.Source != doc.FromOCR || p.number != front.number+1 || p.id.position > 0 || p.id.notice != "" ||
		len(page.Zone) > 0 || page.HasWarning(doc.WarnUnsupportedScript) {
		return false
	}
	words := 0
	for _, w := range page.Words {
		if w.Confidence < 0.95 {
			continue
		}
		digits, letters := value.Counts(w.Text)
		if letters >= 3 {
			words++
		}
		isAmount := digits > 0 && (heading.HasAmount(w.Text) || strings.ContainsFunc(w.Text, isCurrencySign))
		if words > 15 || isAmount && !front.id.prints(value.Squash(w.Text)) {
			return false
		}
	}
	hasOwnNumber := p.id.isInvoice() && p.id.number != "" && !front.id.prints(p.id.number)
	return !hasOwnNumber && !front.id.compare(p.id).kind && (p.id.total() == 0 || front.id.printsAmount(p.id.total())) &&
		!front.id.isOfOtherOrganisation(p, front.letterhead())
}

func isCurrencySign(r rune) bool { return unicode.Is(unicode.Sc, r) }
