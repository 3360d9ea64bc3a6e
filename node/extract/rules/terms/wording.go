package terms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file lists the wording of an invoice: all text that Recto has not understood as a value, a label, an item row or
// a routine phrase.

// maxLineWords is the number of words after which a sentence without pages is divided.
const maxLineWords = 60

// ListPageWording returns the lines on the pages of the invoice res that need a reader.
func (t *Text) ListPageWording(res *doc.Result) (lines []doc.WordingLine) {
	places := make([]doc.Field, len(t.sentences))
	for i, s := range t.sentences {
		box := s.first.Row.BoxOf(s.first.At).Union(s.last.Row.BoxOf(s.last.At))
		places[i] = doc.Field{Raw: s.text, Page: t.layout.Pages[s.first.Row.Page].Number, Box: &box}
	}
	values := collectValues(res)
	t.addNames(values.anywhere)
	for i, p := range t.transform.MapToOriginal(places) {
		s := t.sentences[i]
		if values.isInItems(p) || values.isUnreadItem(p, s.last) {
			continue
		}
		own := values.wordsAt(p)
		if isPersonName(p.Raw) && values.isInBuyerAddress(p) {
			own = append(own, listNames(p.Raw)...)
		}
		if t.isScanned(s.first) || t.isScanned(s.last) {
			own = append(own, values.listLogoWords(p.Raw)...)
		}
		if words := values.listOtherWords(p.Raw, own); len(words) > 0 {
			lines = append(lines, doc.WordingLine{Text: p.Raw, Source: doc.WordingOnPage, Page: p.Page, Box: p.Box, Words: words})
		}
	}
	return append(lines, t.listOverlayWording(values)...)
}

// isScanned reports whether OCR has read any of the cell p, as it does for a logo or a stamp on a page with text.
func (t *Text) isScanned(p layout.Piece) bool {
	return t.layout.Pages[p.Row.Page].Source == doc.FromOCR ||
		slices.ContainsFunc(p.Row.Tokens[p.At.From:p.At.To], func(token layout.Token) bool { return token.Conf < 1 })
}

// addNames adds the names of the people who stand directly above or below contact details to names.
func (t *Text) addNames(names map[string]bool) {
	for _, s := range t.sentences {
		if isPersonName(s.text) && (isContactLine(t.neighbour(s.first, -1)) || isContactLine(t.neighbour(s.first, 1))) {
			for _, name := range listNames(s.text) {
				names[name] = true
			}
		}
	}
}

// ListPageWords returns all words on the pages, including those of values, item rows and overlays.
func (t *Text) ListPageWords() (words []string) {
	for _, s := range t.sentences {
		words = append(words, listAllWords(s.text)...)
	}
	for _, page := range t.pages {
		for _, line := range splitLines(strings.Join(page.Overlays, "\n")) {
			words = append(words, listAllWords(line)...)
		}
	}
	return words
}

// ListNoteWording returns the lines in the notes, the items' notes, the payment terms and the payment means text of the
// e-invoice res that need a reader.
func ListNoteWording(res *doc.Result) (lines []doc.WordingLine) {
	list := func(raw string) {
		text := wrappedLine.ReplaceAllString(subjectCode.ReplaceAllString(raw, ""), "$1 $2")
		lines = append(lines, ListTextWording(res, text, doc.WordingInNote)...)
	}
	for _, f := range res.Fields {
		switch {
		case f.Source != doc.FromXML:
		case slices.Contains([]string{"notes", "payment_terms", payment.FieldMeansText}, f.Name):
			list(cmp.Or(f.Raw, f.Value))
		default:
			list(joinItemNotes(f))
		}
	}
	return lines
}

// itemNote names the column with the free text of an e-invoice's item.
const itemNote = "note"

// joinItemNotes returns the distinct notes in the rows of table as paragraphs.
func joinItemNotes(table doc.Field) string {
	var notes []string
	seen := map[string]bool{}
	for _, row := range table.Rows {
		for _, cell := range row {
			if text := cmp.Or(cell.Raw, cell.Value); cell.Name == itemNote && !seen[text] {
				seen[text], notes = true, append(notes, text)
			}
		}
	}
	return strings.Join(notes, "\n\n")
}

// ListTextWording returns the lines of text, which accompanies the invoice res, that need a reader.
func ListTextWording(res *doc.Result, text string, source doc.WordingSource) (lines []doc.WordingLine) {
	if text == "" {
		return nil
	}
	all := splitLines(text)
	values, amounts := collectValues(res), collectAmounts(res, all)
	for _, line := range all {
		if words := append(values.listOtherWords(line, nil), amounts.listOthers(line)...); len(words) > 0 {
			lines = append(lines, doc.WordingLine{Text: line, Source: source, Words: words})
		}
	}
	return lines
}

// splitLines divides text without a layout into sentences of at most maxLineWords words.
func splitLines(text string) (lines []string) {
	for paragraph := range strings.Lines(text) {
		for _, sentence := range splitSentences(paragraph) {
			for part := range slices.Chunk(strings.Fields(sentence), maxLineWords) {
				lines = append(lines, strings.Join(part, " "))
			}
		}
	}
	return lines
}

// invoiceValues holds what Recto has read on an invoice, and where.
type invoiceValues struct {
	method   doc.PaymentMethod
	total    doc.Field
	seller   []string            // the words of the name
	anywhere map[string]bool     // the words that count as a value in any place
	placed   map[int][]doc.Field // by page number
	items    map[int]doc.Box     // the area of the item rows, by page number
}

func collectValues(res *doc.Result) invoiceValues {
	v := invoiceValues{
		method: payment.Proposed(res).Method, total: lookup.FieldOrZero(res.Fields, totals.FieldGross), seller: splitWords(res.SellerName()),
		anywhere: map[string]bool{}, placed: map[int][]doc.Field{}, items: map[int]doc.Box{},
	}
	for _, account := range payment.Accounts(res) { // which have their own checks
		v.anywhere[value.Squash(account)] = true
	}
	for _, f := range res.Fields {
		for _, row := range f.Rows {
			for _, cell := range row {
				if cell.Box != nil && f.Name != totals.FieldTaxes && cell.Type != doc.Percent { // a rate may stand among the totals
					v.items[cell.Page] = v.items[cell.Page].Union(*cell.Box)
				}
				if cell.Type == doc.Text && f.Name != totals.FieldTaxes && cell.Name != itemNote { // a subject line often repeats an item
					v.addWords(cell.Value)
				}
			}
		}
		if f.Type == doc.Identifier { // a note may repeat a reference
			v.addWords(strings.Join(slices.DeleteFunc(splitWords(f.Value), func(word string) bool { return !value.HasDigit(word) }), " "))
		}
		isParty := strings.HasPrefix(f.Name, "seller_") || strings.HasPrefix(f.Name, "buyer_")
		switch {
		case f.Type == doc.Name, f.Type == doc.Currency:
			v.addWords(f.Value)
			fallthrough
		case isParty, f.Type == doc.Identifier:
			if f.Box != nil {
				v.placed[f.Page] = append(v.placed[f.Page], f)
			}
		}
	}
	return v
}

// addWords lets the words of a value count as values in any place.
func (v invoiceValues) addWords(text string) {
	for _, word := range splitWords(text) {
		if _, ok := v.anywhere[word]; !ok {
			v.anywhere[word] = !isPaymentWord(word)
		}
	}
}

// isInItems reports whether the middle of the line p lies between the first and the last item row of its page.
func (v invoiceValues) isInItems(p doc.Field) bool {
	area, middle := v.items[p.Page], (p.Box[1]+p.Box[3])/2
	return area[1] <= middle && middle < area[3] && area.Overlaps(*p.Box)
}

// isInBuyerAddress reports whether the line p lies within the buyer's name and address, or directly above or below them.
func (v invoiceValues) isInBuyerAddress(p doc.Field) bool {
	var area doc.Box
	for _, f := range v.placed[p.Page] {
		if strings.HasPrefix(f.Name, "buyer_") && (f.Type == doc.Name || f.Type == doc.Text) {
			area = area.Union(*f.Box)
		}
	}
	return area.Overlaps(doc.Box{p.Box[0], p.Box[1] - p.Box.H(), p.Box[2], p.Box[3] + p.Box.H()})
}

// isUnreadItem reports whether the line p, which ends in the cell last, describes an item of an invoice whose rows were not
// read: it stands above the total, and its row ends with an amount.
func (v invoiceValues) isUnreadItem(p doc.Field, last layout.Piece) bool {
	if len(v.items) > 0 || v.total.Box == nil || p.Page != v.total.Page || p.Box[3] > v.total.Box[1] {
		return false
	}
	end := last.Row.Cells[len(last.Row.Cells)-1]
	return end != last.At && heading.HasAmount(last.Row.TextOf(end)) && !isPaymentWord(p.Raw)
}

// listLogoWords returns the words of line, which is from a scan, that begin or end a word of the seller's name.
func (v invoiceValues) listLogoWords(line string) []string {
	return slices.DeleteFunc(splitWords(line), func(word string) bool {
		return !slices.ContainsFunc(v.seller, func(name string) bool {
			return (strings.HasPrefix(name, word) || strings.HasSuffix(name, word)) && !isPaymentWord(word)
		})
	})
}

// wordsAt returns the words of the values that were read from the line p.
func (v invoiceValues) wordsAt(p doc.Field) (words []string) {
	for _, f := range v.placed[p.Page] {
		if f.Box.Overlaps(*p.Box) {
			words = append(words, splitWords(f.Value)...)
		}
	}
	return words
}

// listOtherWords returns the words of line that need a reader. own are the words of the values in that line.
func (v invoiceValues) listOtherWords(line string, own []string) []string {
	if isContactLine(line) {
		own = append(own, listNames(line)...)
	}
	isValue := func(word string) bool { return v.anywhere[word] || slices.Contains(own, word) }
	line = separateGluedWords(stripAddresses(line), isValue)
	words := slices.DeleteFunc(listWords(line), func(word string) bool { return isValue(word) || isFormWord(word) })
	if len(words) > 0 && !slices.ContainsFunc(words, value.HasDigit) && isRoutine(line, v.method, isValue) {
		return nil
	}
	return words
}
