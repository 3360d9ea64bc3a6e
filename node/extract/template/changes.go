package template

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file detects the differences between a document and its samples that can change what is to be paid.

// paymentPhrases are the word lists for documents that are paid, ask for a deposit, are pro forma or give credit.
var paymentPhrases = []locale.Kind{
	"settled", "paid stamps", "advances", "advance invoices", "advance receipts", "proforma", "credit notes",
	"corrected invoices", "no payment due", "disclaimers",
}

var paymentPhrase = locale.NewPattern(func() string {
	lists := make([]string, len(paymentPhrases))
	for i, k := range paymentPhrases {
		lists[i] = "{" + string(k) + "}"
	}
	return "(?i)" + strings.Join(lists, "|")
}())

// maxPhrases bounds the phrases and currencies that are recorded for one document.
const maxPhrases = 200

// mention is one occurrence of a payment phrase.
type mention struct {
	// counted covers the phrase, whether an amount other than zero follows it, and how often it has occurred. So
	// "Deposit 0.00" on every invoice of a supplier hides neither a real deposit nor a second mention.
	counted hash
	// worded covers the sentence around the phrase, however often the sentence is printed. Labels and stamps are counted.
	worded hash
	// harmless means that the phrase names a deposit, but no amount.
	harmless bool
}

// minSentenceWords is the number of words from which a cell is a sentence, and no label or stamp.
const minSentenceWords = 4

// findMentions returns the payment phrases anywhere in the document.
func (p *Page) findMentions() []mention {
	if p.mentions != nil {
		return p.mentions
	}
	p.mentions = []mention{}
	seen, labels := map[string]int{}, map[string]int{}
	for _, row := range p.text.Rows {
		for rest := row.Text; len(p.mentions) < maxPhrases; {
			at := paymentPhrase.FindStringIndex(rest)
			if at == nil || at[1] == 0 {
				break
			}
			printed, start := rest[at[0]:at[1]], len(row.Text)-len(rest)+at[0]
			phrase := value.Squash(printed)
			mentionsCredit := heading.LabelKind(phrase) == heading.CreditNote
			if rest = rest[at[1]:]; mentionsCredit && !heading.HasAmount(rest) { // only the heading makes a credit note
				continue
			}
			if n := findNumbers(rest); len(n) > 0 && !isZero(rest[n[0][0]:n[0][1]]) {
				phrase += "+"
			}
			seen[phrase]++
			m := mention{counted: hashOf(phrase + strconv.Itoa(seen[phrase])), worded: sentenceAt(row.Text, start)}
			if m.harmless = locale.Is("advances", printed) && p.lacksAmount(row, m.worded != 0); m.worded == 0 {
				labels[phrase]++
				m.worded = hashOf(phrase + strconv.Itoa(labels[phrase]))
			}
			p.mentions = append(p.mentions, m)
		}
	}
	return p.mentions
}

// sentenceAt returns the digest of the cell at a byte offset in the text of a row, or 0 if the cell is not a sentence. The
// digest ignores months and the values of numbers, but covers whether a number other than zero is in or after the cell.
func sentenceAt(text string, offset int) hash {
	cell, rest, _ := strings.Cut(text[strings.LastIndexByte(text[:offset], '\t')+1:], "\t")
	var words []string
	for w := range strings.FieldsSeq(cell) {
		if w = value.Squash(w); lettersOf(w) != "" && !value.IsMonth(w) {
			words = append(words, lettersOf(w))
		}
	}
	if len(words) < minSentenceWords {
		return 0
	}
	if next, _, _ := strings.Cut(rest, "\t"); value.LeadingDigits(strings.TrimLeftFunc(next, func(r rune) bool { return !value.IsAlnum(r) })) > 0 {
		cell += next
	}
	return hashOf(strings.Join(words, "") + strconv.FormatBool(isZero(cell)))
}

// lacksAmount reports whether row states no amount: it is a sentence without any in or next to it, or has only zeros.
func (p *Page) lacksAmount(row *layout.Row, isSentence bool) bool {
	if !isSentence {
		return value.HasDigit(row.Text) && isZero(row.Text)
	}
	return isZero(row.Text) && !slices.ContainsFunc(p.text.Rows[max(0, row.Index-1):min(len(p.text.Rows), row.Index+2)], func(r *layout.Row) bool {
		return heading.HasAmount(r.Text)
	})
}

// findPhrases returns the sorted digests of the document's payment phrases in both forms; see mention.
func (p *Page) findPhrases() (counted, worded []hash) {
	for _, m := range p.findMentions() {
		if counted = append(counted, m.counted); !m.harmless {
			worded = append(worded, m.worded)
		}
	}
	slices.Sort(counted)
	return counted, sortedSet(worded, maxPhrases)
}

func isZero(number string) bool { return !strings.ContainsAny(number, "123456789") }

// findCurrencies returns the sorted digests of the currency codes and symbols in the document.
func (p *Page) findCurrencies() (out []hash) {
	for _, row := range p.rows {
		for _, c := range value.FindCurrencies(row.Text, value.Hints{}) {
			out = append(out, hashOf(c.Value))
		}
	}
	return sortedSet(out, maxPhrases)
}

// hasNegativeAmount reports whether the document shows a negative amount that is too large for a rounding line.
func (p *Page) hasNegativeAmount() bool {
	return slices.ContainsFunc(p.spansOf(numberSpan).all, func(s *span) bool {
		if decimalsOf(s.text) != 2 || value.DigitsOnly(s.text[:1]+s.text[len(s.text)-1:]) {
			return false
		}
		amount, _ := value.ParseMoney(s.text, value.Hints{})
		return value.Hundredths(amount.Value) <= -100
	})
}

// HasNewPhrase reports whether the document says that it is paid, a deposit, pro forma or a credit in a way that
// none of its samples does.
func (m *Match) HasNewPhrase() bool {
	hasNew := func(isOn func(*Sample, mention) bool) bool {
		return slices.ContainsFunc(m.page.findMentions(), func(at mention) bool {
			return !at.harmless && !slices.ContainsFunc(m.Samples, func(s *Sample) bool { return isOn(s, at) })
		})
	}
	return len(m.Samples) > 0 && hasNew(func(s *Sample, at mention) bool { return slices.Contains(s.Phrases, at.counted) }) &&
		hasNew(func(s *Sample, at mention) bool { return slices.Contains(s.Wordings, at.worded) })
}

// UsualRemarks returns the remarks that the supplier's two newest confirmed documents in this layout both have. One
// approval may have been an exception. m may be nil.
func (m *Match) UsualRemarks() []string {
	if m == nil || !m.Certain || len(m.Samples) < 2 || !m.Samples[0].HasValues() || !m.Samples[1].HasValues() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.Samples[0].Remarks), func(r string) bool { return !slices.Contains(m.Samples[1].Remarks, r) })
}

// knows reports whether a word occurs on any of the samples.
func knows(samples []*Sample, key hash) bool {
	return slices.ContainsFunc(samples, func(s *Sample) bool {
		i, _ := slices.BinarySearch(s.Words, placedWord(key)<<8)
		_, later := slices.BinarySearch(s.Vocabulary, key)
		return later || i < len(s.Words) && s.Words[i].key() == key
	})
}

// hasNewWord reports whether the tokens at of a row include a word, other than a month, that no sample has.
func (p *Page) hasNewWord(samples []*Sample, row *layout.Row, at layout.Span) bool {
	for k := at.From; k < at.To; k++ {
		if key := p.keys[row.Index][k]; key != 0 && !knows(samples, key) && !value.IsMonth(row.Tokens[k].Squash) {
			return true
		}
	}
	return false
}

// hasNewHeading reports whether the upper half of the first page has a new word in large type. read are the values
// that were read; their own words are expected to change.
func (p *Page) hasNewHeading(samples []*Sample, read []hit) bool {
	const upperHalf = 700
	for _, row := range p.rows {
		if row.Page != p.firstPage() || p.rectOf(row.Page, row.Box).y > upperHalf {
			continue
		}
		for k, t := range row.Tokens {
			isValue := func(h hit) bool { return h.span != nil && h.span.page == row.Page && h.box.Overlaps(t.Box) }
			if p.isLarge(row.Page, t) && p.hasNewWord(samples, row, layout.Span{From: k, To: k + 1}) &&
				!slices.ContainsFunc(read, isValue) && !p.isInBlock(samples, row, row.CellOf(k)) {
				return true
			}
		}
	}
	return false
}

// isLarge reports whether a token of the text layer is set like a heading. A word that OCR read from a logo does not
// count, because its spelling differs each time.
func (p *Page) isLarge(page int, t layout.Token) bool {
	const large = 1.4
	return float64(t.Box.H()) >= large*float64(p.text.Heights[page]) && (t.Conf == 0 || t.Conf == 1)
}

// hasNewAmountBelow reports whether an amount with a new label stands in the lines below a total, as a deduction
// or a different amount to pay would.
func (p *Page) hasNewAmountBelow(samples []*Sample, total *span) bool {
	const lines = 6
	return slices.ContainsFunc(p.spansOf(numberSpan).between(total.page, total.y-p.line/2, total.y+lines*p.line), func(s *span) bool {
		if decimalsOf(s.text) != decimalsOf(total.text) || isZero(s.text) || decimalsOf(s.text) == 0 && value.Abs(s.x1-total.x1) > p.line {
			return false
		}
		amount := value.Hundredths(format{}.parseAmount(s.text))
		off := value.Abs(amount - value.Hundredths(format{}.parseAmount(total.text)))
		if amount != 0 && value.Abs(amount) < unit || off > 0 && off < unit {
			return false // a rounding, or the rounded total
		}
		k := s.at.From - 1
		for k >= 0 && p.keys[s.row.Index][k] == 0 {
			k--
		}
		return k >= 0 && p.hasNewWord(samples, s.row, layout.Span{From: s.row.CellOf(k).From, To: k + 1})
	})
}
