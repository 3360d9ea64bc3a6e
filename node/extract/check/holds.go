package check

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// locateHolds adds the field, the quote and the place to the holds of res that lack a place. t is the document's type.
func locateHolds(t doc.Type, res *doc.Result, pages []doc.Page) {
	warnings := slices.Clone(res.WarningDetails)
	res.DescribeHolds(func(h *doc.ReviewHold) {
		var params map[string]string // holds are in the order of the warnings that raised them
		if i := slices.IndexFunc(warnings, func(w doc.Warning) bool { return w.Code == h.Warning }); i >= 0 {
			params = warnings[i].Params
			warnings = slices.Delete(warnings, i, i+1)
		}
		if h.Box != nil || h.Code.Reason() == doc.ReasonLayoutChanged {
			return
		}
		if f := heldField(t, res.Fields, h.Warning); f.Name != "" {
			h.Field = f.Name
			if f.Box != nil {
				h.Page, h.Box, h.Quote = f.Page, f.Box, f.Raw
				return
			}
		}
		if h.Quote = cmp.Or(h.Quote, quoteOf(h.Warning, params, pages)); h.Quote == "" {
			return
		}
		if place, ok := findQuote(pages, h.Quote, h.Page); ok {
			h.Page, h.Box = place.Page, &place.Box
		}
	})
}

// heldField returns the field of fs that a warning is about, or a zero Field.
func heldField(t doc.Type, fs []doc.Field, code doc.WarningCode) doc.Field {
	i := -1
	switch code {
	case doc.WarnKindUnclear:
		return kindField(t, fs)
	case doc.WarnOwnInvoice:
		i = sellerIndex(t, fs)
	case doc.WarnNewAccount:
		i = slices.IndexFunc(fs, func(f doc.Field) bool { return accept.Has(f, accept.NewAccount) })
	}
	if i < 0 {
		return doc.Field{}
	}
	return fs[i]
}

// quoteOf returns the printed text that caused a warning, or "".
func quoteOf(code doc.WarningCode, params map[string]string, pages []doc.Page) string {
	switch code {
	case doc.WarnInvoiceCopy:
		mark, _ := notice.FindCopyMark(pages)
		return mark
	case doc.WarnOtherHeading:
		heading, _ := notice.DetectNonInvoice(pages)
		return heading.Raw
	case doc.WarnMaybeNotInvoice:
		if mark, ok := notice.FindDraftMark(pages); ok {
			return mark
		}
		for _, row := range layout.Arrange(doc.Reading{Pages: pages[:min(1, len(pages))]}).Rows {
			if locale.Has("disclaimers", row.Text) {
				return strings.Join(strings.Fields(row.Text), " ")
			}
		}
	case doc.WarnKindUnclear:
		return params["heading"]
	case doc.WarnReceiptRefund, doc.WarnRowsOmitted, doc.WarnCellsUnreadable, doc.WarnTextOmitted,
		doc.WarnRowsWithoutFigures:
		return params["quote"]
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
