package decode

import (
	"bytes"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// Word stems that distinguish an invoice from a covering note, as alternatives of a regular expression.
const (
	invoiceWords = `rechnung|gutschrift|quittung|beleg|invoice|receipt|credit note|\bbill\b|factu|faktur|fattur|fatura|reçu|recibo|ricevuta|kvitt|lasku|számla`
	totalWords   = `total|gesamt|summe|betrag|brutto|zu zahlen|amount|balance due|paid|montant|\bttc\b|à payer|importe|importo|totaal|bedrag|te betalen|` +
		`razem|do zapłaty|celkem|att betala|i alt|å betale|yhteensä|összesen`
	attachmentWords = `anbei|anhang|anlage\b|beigefügt|angehängt|beiliegend|attach|enclosed|ci-joint|pièce jointe|adjunt|allegat|anexo|bijlage|bijgevoegd|załącz|přílo|bifoga|vedhæft|vedlagt|liitte`
	downloadWords   = `download|herunterlad|abruf|bereit|online|portal|konto|ansehen|view|available|ready|account|télécharg|disponib|consult|descarg|scaric|beschikbaar|bekijk|pobierz`
	numberWords     = `nummer|number|numéro|numero|número|numer|nr|no|n°|nº|#`
	reminderWords   = `mahnung|zahlungserinnerung|reminder|relance|rappel|sollecito|herinnering|aanmaning`
)

var (
	invoicePattern    = regexp.MustCompile(`(?i)` + invoiceWords)
	attachmentPattern = regexp.MustCompile(`(?i)` + attachmentWords)
	downloadPattern   = regexp.MustCompile(`(?i)` + downloadWords)
	reminderPattern   = regexp.MustCompile(`(?i)` + reminderWords)
	linkPattern       = regexp.MustCompile(`(?i)https?://\S+`)
	anchorPattern     = regexp.MustCompile(`(?i)<a\s[^<>]*href\s*=\s*["']?https?://`)

	// numberPattern matches digits with their separators, so a date or a version is one match.
	numberPattern = regexp.MustCompile(`\d+(?:[.,'’]\d+)*`)
	// decimalPattern matches a whole number with two decimals and optional thousands separators.
	decimalPattern = regexp.MustCompile(`^(?:\d+|\d{1,3}(?:[.,'’]\d{2,3})*[.,'’]\d{3})[.,]\d\d$`)
	// totalPattern captures the first number that follows the label of a total.
	totalPattern = regexp.MustCompile(`(?i)(?:` + totalWords + `)(?:[^\d]|\d+ ?%){0,50}(\d+(?:[.,'’]\d+| \d{3})*)`)
	// invoiceNumberPattern captures a labelled invoice number.
	invoiceNumberPattern = regexp.MustCompile(`(?i)(?:` + invoiceWords + `)\p{L}{0,2}[ -]?(?:` + numberWords + `)[.: ]*([\p{L}/_-]*\d[\p{L}\d/_.-]*)`)
	// datePattern matches a numeric date, or a month name with a year.
	datePattern = regexp.MustCompile(`\d{1,2}[./-]\d{1,2}[./-]\d{2,4}|\d{4}[./-]\d\d[./-]\d\d|\d\.? \p{L}{3,}\.?,? 20\d\d|\p{L}{3,}\.? \d{1,2}\p{L}{0,2},? 20\d\d`)
	// spacedThousands matches a space that separates thousands.
	spacedThousands = regexp.MustCompile(`((?:^|[^\d.,]|\D[.,])\b\d{1,3}) (\d{3}[.,]\d\d)\b`)
)

// errorText returns the user-facing message of a doc.Error, or the text of any other error.
func errorText(err error) string {
	if known, ok := errors.AsType[*doc.Error](err); ok {
		return known.Message
	}
	return err.Error()
}

// document returns the body of m for layout. It prefers the HTML version, and adds or substitutes the plain text if
// the HTML version lacks its amounts. It fails if the only version with an amount exceeds a limit.
func (m *letter) document() (office.Document, error) {
	plain := string(bytes.TrimSpace(m.plain))
	body, err := office.HTML(string(m.html))
	if errors.Is(err, office.ErrLarge) && amountPattern.Match(m.html) && !amountPattern.MatchString(plain) {
		return office.Document{}, err
	}
	inHTML, inPlain := amountsIn(blockText(body.Blocks)), amountsIn(plain)
	switch {
	case err != nil || office.Empty(body.Blocks) || len(inHTML) == 0 && len(inPlain) > 0:
		return office.Document{Blocks: office.Plain(plain)}, nil
	case !containsAll(inHTML, inPlain) && !containsAll(amountsIn(string(m.html)), subtract(inPlain, inHTML)): // not if the HTML hides them
		body.Blocks = append(body.Blocks, office.Plain(plain)...)
	}
	return body, nil
}

// text returns the visible text of the body of m, with single spaces between words.
func (m *letter) text() (string, error) {
	body, err := m.document()
	text := blockText(body.Blocks)
	if text == "" { // flow drops plain text that is over its limit
		text = strings.Join(strings.Fields(string(m.plain)), " ")
	}
	return text, err
}

// blockText returns the words of blocks, separated by single spaces.
func blockText(blocks []office.Block) string { return strings.Join(appendWords(nil, blocks), " ") }

func appendWords(words []string, blocks []office.Block) []string {
	for _, b := range blocks {
		words = append(words, strings.Fields(b.Text)...)
		for _, row := range b.Rows {
			for _, cell := range row {
				words = appendWords(words, cell.Blocks)
			}
		}
	}
	return words
}

// amountsIn returns the set of amounts with two decimals in text, each as its digits without leading zeros.
func amountsIn(text string) map[string]bool {
	amounts := map[string]bool{}
	text = spacedThousands.ReplaceAllString(linkPattern.ReplaceAllString(text, ""), "$1$2")
	for _, number := range numberPattern.FindAllString(text, -1) {
		if decimalPattern.MatchString(number) {
			amounts[strings.TrimLeft(amountSeparators.Replace(number), "0")] = true
		}
	}
	return amounts
}

var amountSeparators = strings.NewReplacer(".", "", ",", "", "'", "", "’", "")

// containsAll reports whether every member of subset is in set.
func containsAll(set, subset map[string]bool) bool {
	for member := range subset {
		if !set[member] {
			return false
		}
	}
	return true
}

// subtract returns the members of set that are not in other.
func subtract(set, other map[string]bool) map[string]bool {
	rest := maps.Clone(set)
	maps.DeleteFunc(rest, func(member string, _ bool) bool { return other[member] })
	return rest
}

// invoiceNumbersIn returns the labelled invoice numbers in text.
func invoiceNumbersIn(text string) (numbers []string) {
	for _, m := range invoiceNumberPattern.FindAllStringSubmatch(text, 100) {
		numbers = append(numbers, strings.TrimRight(m[1], ".-"))
	}
	return numbers
}

func mentionsAttachment(text string) bool { return attachmentPattern.MatchString(text) }

// linksToInvoice reports whether m, whose visible text is given, has a link and announces an invoice.
func (m *letter) linksToInvoice(text string) bool {
	text = decoded(m.header.Get("Subject")) + " " + text
	return (linkPattern.Match(m.plain) || anchorPattern.Match(m.html)) && invoicePattern.MatchString(text) && downloadPattern.MatchString(text)
}

// minItemised is the number of different amounts from which a text counts as itemised: net, tax and total.
const minItemised = 3

// isSeparateInvoice reports whether the body of a message is an invoice of its own, and not a covering note for the
// attached documents. An invoice has a labelled total or is itemised, and the attachments do not repeat its totals
// and its number.
func (u *unpacker) isSeparateInvoice(body string, attached []Part) bool {
	amounts := amountsIn(body)
	if len(amounts) == 0 {
		return false
	}
	var labelled []string
	for _, m := range totalPattern.FindAllStringSubmatch(body, -1) {
		labelled = append(labelled, m[1])
	}
	totals, itemised := amountsIn(strings.Join(labelled, ";")), len(amounts) >= minItemised
	if len(totals) == 0 {
		if totals = amounts; !itemised && len(invoiceNumbersIn(body)) == 0 || !invoicePattern.MatchString(body) {
			return false
		}
	}
	text, complete := u.textOfAll(attached)
	if !complete && !itemised && mentionsAttachment(body) {
		return false
	}
	return !containsAll(amountsIn(text), totals) ||
		slices.ContainsFunc(invoiceNumbersIn(body), func(number string) bool { return !strings.Contains(text, number) })
}

// mayContainInvoice reports whether any of parts contains an amount or has text that is unknown before OCR.
func (u *unpacker) mayContainInvoice(parts []Part) bool {
	text, complete := u.textOfAll(parts)
	return !complete || len(amountsIn(text)) > 0
}
