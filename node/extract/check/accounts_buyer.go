package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file recognises the buyer's accounts by their labels and their positions.

// wordPlace is the position of a word.
type wordPlace struct {
	row   *layout.Row
	token int
}

// wordIndex lists the words that may begin an account, by their first two letters or digits.
type wordIndex map[string][]wordPlace

const wordKeyLength = 2

func indexWords(text *layout.Text) wordIndex {
	index := wordIndex{}
	for _, row := range text.Rows {
		for i, token := range row.Tokens {
			if word := value.Compact(token.Text); len(word) >= wordKeyLength && value.HasDigit(word) {
				index[word[:wordKeyLength]] = append(index[word[:wordKeyLength]], wordPlace{row, i})
			}
		}
	}
	return index
}

// findPlaces returns the places at which account begins.
func (x wordIndex) findPlaces(account string) (places []wordPlace) {
	first, _, _ := strings.Cut(strings.ReplaceAll(account, "/", " "), " ") // the other parts may have their own labels
	if first = value.Compact(first); len(first) < wordKeyLength {
		return nil
	}
	for _, p := range x[first[:wordKeyLength]] {
		rest := layout.Span{From: p.token, To: min(len(p.row.Tokens), p.token+len(first))}
		if strings.HasPrefix(value.Compact(p.row.TextOf(rest)), first) {
			places = append(places, p)
		}
	}
	return places
}

// separateBuyersAccounts removes the accounts that are labelled as the buyer's from d.payees. A position in the buyer's
// address block is weaker evidence, so such an account is doubted and moves to the end.
func (d *paymentDetails) separateBuyersAccounts(text *layout.Text, fs []doc.Field) {
	if len(d.payees) == 0 || len(d.payees) > maxCountedAccounts {
		return
	}
	var payees []string
	words := indexWords(text)
	isLabelled := func(p wordPlace) bool { return page.HasPayersLabel(text, p.row, p.token) }
	isElsewhere := func(p wordPlace) bool { return !isLabelled(p) && !isInBuyersAddress(text, p, fs) }
	for _, account := range d.payees {
		places := words.findPlaces(account)
		switch isBuyers := len(places) > 0 && !slices.ContainsFunc(places, isElsewhere); {
		case isBuyers && slices.ContainsFunc(places, isLabelled):
			d.debited = append(d.debited, account)
		case isBuyers && !masterdata.LooksLikeIBAN(account), slices.ContainsFunc(places, isLabelled):
			d.doubtful = append(d.doubtful, account)
		default:
			payees = append(payees, account)
		}
	}
	d.payees = slices.Concat(payees, d.doubtful)
}

var (
	amountOrDate = pattern.New(`\d[.,]\d\d\b|\d[./-] ?20\d\d\b|\b20\d\d-\d`)
	numericVATID = pattern.New(`\b[A-Z]{2}\d{8,12}\b`)
)

// isInBuyersAddress is like isInBuyersBlock, but an amount, a date or words about payment above p end the block.
func isInBuyersAddress(text *layout.Text, p wordPlace, fs []doc.Field) bool {
	block := readBlockUpwards(text, p)
	for i, line := range block {
		if i > 0 && (amountOrDate.MatchString(line) || locale.Has("payment cues", line) || locale.Has("payment terms", line)) {
			return namesBuyerFirst(block[:i], fs)
		}
	}
	return namesBuyerFirst(block, fs)
}

// isInBuyersBlock reports whether the account is printed in the block of lines that identifies the buyer.
func isInBuyersBlock(text *layout.Text, account masterdata.Line, fs []doc.Field) bool {
	row := text.Rows[account.Row]
	i := slices.IndexFunc(row.Cells, func(c layout.Span) bool {
		return strings.Contains(masterdata.Digits(row.TextOf(c)), masterdata.Digits(account.Text))
	})
	return i >= 0 && namesBuyerFirst(readBlockUpwards(text, wordPlace{row, row.Cells[i].From}), fs)
}

// namesBuyerFirst reports whether the first of lines that identifies a party has the buyer's label or name, or another
// VAT ID of the seller's country.
func namesBuyerFirst(lines []string, fs []doc.Field) bool {
	const maxMisread = 2 // digits
	buyer, sellerID := value.Squash(lookup.FieldOrZero(fs, "buyer_name").Value), lookup.FieldOrZero(fs, "seller_vat_id").Value
	for _, line := range lines {
		label, _, _ := strings.Cut(line, ":")
		switch id := numericVATID.FindString(line); {
		case locale.Is("sellers", label):
			return false
		case locale.Is("buyers", label) || buyer != "" && strings.Contains(value.Squash(line), buyer):
			return true
		case id != "" && strings.HasPrefix(sellerID, id[:2]) && value.Distance(id, sellerID, maxMisread) > maxMisread:
			return true
		}
	}
	return false
}

// readBlockUpwards returns the texts of the cells in the column of p, from the row of p up to the next gap.
func readBlockUpwards(text *layout.Text, p wordPlace) (lines []string) {
	const maxRows, maxGap = 20, 2 // the gap is in line heights
	own := p.row.CellOf(p.token)
	column := p.row.BoxOf(own)
	if left := p.row.CellOf(max(0, own.From-1)); strings.HasSuffix(p.row.TextOf(left), ":") {
		column = column.Union(p.row.BoxOf(left))
	}
	top := column[1]
	for _, row := range slices.Backward(text.Rows[max(0, p.row.Index-maxRows) : p.row.Index+1]) {
		for _, cell := range row.Cells {
			if box := row.BoxOf(cell); layout.InColumn(box, column) {
				if row.Page != p.row.Page || top-box[3] > maxGap*column.H() {
					return lines
				}
				lines, top = append(lines, row.TextOf(cell)), box[1]
			}
		}
	}
	return lines
}
