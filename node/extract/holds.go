package extract

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/locale"
)

// locateHolds adds the field, the quote and the place to the holds of res that lack a place. t is the document's type.
func locateHolds(t doc.Type, res *doc.Result, pages []doc.Page) {
	res.DescribeHolds(func(h *doc.ReviewHold) {
		if h.Box != nil || h.Code.Reason() == doc.ReasonLayoutChanged {
			return
		}
		if f := heldField(t, *res, *h); f.Name != "" {
			h.Field = f.Name
			if f.Box != nil {
				h.Page, h.Box, h.Quote = f.Page, f.Box, f.Raw
				return
			}
		}
		if h.Quote = cmp.Or(h.Quote, quoteOf(*res, *h, pages)); h.Quote == "" {
			return
		}
		if place, ok := findQuote(pages, h.Quote, h.Page); ok {
			h.Page, h.Box = place.Page, &place.Box
		}
	})
}

// warningParams returns the parameters of the warning that raised the hold h of res, or nil.
func warningParams(res doc.Result, h doc.ReviewHold) map[string]string {
	for _, w := range res.AllWarnings() {
		if w.Text == h.Text {
			return w.Params
		}
	}
	return nil
}

// heldField returns the field of res that the hold h is about, or a zero Field.
func heldField(t doc.Type, res doc.Result, h doc.ReviewHold) doc.Field {
	i := -1
	switch h.Warning {
	case doc.WarnKindUnclear:
		return kindField(t, res.Fields)
	case doc.WarnOwnInvoice:
		i = sellerIndex(t, res.Fields)
	case doc.WarnNewAccount:
		i = slices.IndexFunc(res.Fields, func(f doc.Field) bool { return accept.Has(f, accept.NewAccount) })
	case doc.WarnEInvoiceDiffers:
		label := warningParams(res, h)["label"]
		i = slices.IndexFunc(res.Fields, func(f doc.Field) bool { return crossCheckedFields[f.Name] == label })
	}
	if i < 0 {
		return doc.Field{}
	}
	return res.Fields[i]
}

// quoteOf returns the printed text that raised the hold h of res, or "".
func quoteOf(res doc.Result, h doc.ReviewHold, pages []doc.Page) string {
	switch h.Warning {
	case doc.WarnInvoiceCopy:
		mark, _ := classify.FindCopyMark(pages)
		return mark
	case doc.WarnOtherHeading:
		heading, _ := classify.DetectNonInvoice(pages)
		return heading.Raw
	case doc.WarnMaybeNotInvoice:
		for _, row := range layout.Arrange(doc.Reading{Pages: pages[:min(1, len(pages))]}).Rows {
			if locale.Has("disclaimers", row.Text) {
				return strings.Join(strings.Fields(row.Text), " ")
			}
		}
	case doc.WarnKindUnclear:
		return warningParams(res, h)["heading"]
	case doc.WarnEInvoiceDiffers:
		return warningParams(res, h)["shown"]
	}
	return ""
}

// findQuote returns the place of the first row of text that contains quote, narrowed to the quoted words. It searches
// the page with the given number, or all pages if the number is 0.
func findQuote(pages []doc.Page, quote string, number int) (doc.Place, bool) {
	quote = strings.Join(strings.Fields(quote), "")
	for _, p := range pages {
		if number != 0 && p.Number != number {
			continue
		}
		for _, row := range layout.Arrange(doc.Reading{Pages: []doc.Page{p}}).Rows {
			if box := boxOfQuote(row.Tokens, quote); !box.Empty() {
				return doc.Place{Page: p.Number, Box: box}, true
			}
		}
	}
	return doc.Place{}, false
}

// boxOfQuote returns the box around the tokens that spell quote, which has no spaces, or an empty box.
func boxOfQuote(tokens []layout.Token, quote string) (box doc.Box) {
	texts := make([]string, len(tokens))
	for i, token := range tokens {
		texts[i] = strings.Join(strings.Fields(token.Text), "")
	}
	start := strings.Index(strings.Join(texts, ""), quote)
	if start < 0 {
		return box
	}
	offset := 0
	for i, text := range texts {
		if offset < start+len(quote) && offset+len(text) > start {
			box = box.Union(tokens[i].Box)
		}
		offset += len(text)
	}
	return box
}
