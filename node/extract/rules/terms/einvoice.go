package terms

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file reads the free text of an e-invoice by the same rules as a page.

// Labels that stand for the names of XML elements. Only after methodHeading is an unknown word a method.
const (
	termsLabel    = "Terms: "
	methodHeading = "Payment method: "
)

// maxDataWords limits the work on each text of an e-invoice.
const maxDataWords = 5000

var (
	printedIBAN = pattern.New(`\b[A-Z]{2}\d\d(?: ?[A-Z\d]{4}){2,7}(?: ?\d[A-Z\d]{0,2})?\b`)
	subjectCode = pattern.New(`(?m)^#[A-Z]{3}#`) // begins a note in UBL
	// shortLastWord matches the end of a sentence that a page's rules take for an abbreviation.
	shortLastWord = pattern.New(`( \p{Ll}{2}\.) (\p{Lu})`)
	wrappedLine   = pattern.New(`(:)\s*\n|\n\s*(\p{Ll})`)
)

// readWithData applies read to t, and to the notes, the payment terms and the payment means text of the e-invoice res, and
// merges the results.
func (t *Text) readWithData(res *doc.Result, read func(*Text, *doc.Result) Settlement) Settlement {
	s, lines := read(t, res), listDataLines(res)
	if len(lines) == 0 {
		return s
	}
	text := Read([]doc.Page{typeset(lines)})
	data := read(text, res)
	if data.StatesPaid {
		data.Notice = data.Mention // data has no column headings
	}
	data.Status = pickPlace(data.Status, text.FindPaymentHint(res))
	mentionsDebit := data.Debit.Finding == Stated || data.Debit.Finding == Unclear
	if !mentionsDebit && data.Notice.Raw+data.Method.Raw+data.Status.Raw == "" {
		return s
	}
	if mentionsDebit && s.Debit.Finding != Stated && s.Debit.Finding != Unclear {
		s.Debit = Statement{Unclear, unplace(data.Debit.Place)} // the payment means code would state a plain debit
	}
	s.Notice, s.Method = pickPlace(s.Notice, unplace(data.Notice)), pickPlace(s.Method, unplace(data.Method))
	s.Status, s.Mention = pickPlace(s.Status, unplace(data.Status)), pickPlace(s.Mention, unplace(data.Mention))
	s.StatesPaid, s.namesPeriod, s.hasWords = s.StatesPaid || data.StatesPaid, s.namesPeriod || data.namesPeriod, true
	s.words, s.values = s.words+data.words, s.values+data.values
	return s
}

// FindOtherPayee locates an assignment or a change of account, on the pages or in the texts of the e-invoice res, that
// directs the payment to an IBAN other than the payee's.
func (t *Text) FindOtherPayee(res *doc.Result) doc.Field {
	if place := t.findAssignmentToOther(res); place.Raw != "" {
		return place
	}
	if lines := listDataLines(res); len(lines) > 0 {
		return unplace(Read([]doc.Page{typeset(lines)}).findAssignmentToOther(res))
	}
	return doc.Field{}
}

func (t *Text) findAssignmentToOther(res *doc.Result) doc.Field {
	for i, s := range t.sentences {
		if !isAssignment(s) && !announcesChange(s.text) {
			continue
		}
		for _, near := range t.sentences[i:min(i+2, len(t.sentences))] {
			for _, at := range printedIBAN.FindAllStringSubmatchIndex(near.text, -1) {
				if iban := value.Compact(near.text[at[0]:at[1]]); value.IsValidIBAN(iban) && iban != payment.AccountField(res).Value {
					return t.fieldAt(s)
				}
			}
		}
	}
	return doc.Field{}
}

// listDataLines returns the lines of the texts of the e-invoice res that may concern its settlement.
func listDataLines(res *doc.Result) (lines []string) {
	add := func(name, label string) {
		f := lookup.FieldOrZero(res.Fields, name)
		if f.Source != doc.FromXML {
			return
		}
		text, left := wrappedLine.ReplaceAllString(subjectCode.ReplaceAllString(cmp.Or(f.Raw, f.Value), ""), "$1 $2"), maxDataWords
		for line := range strings.Lines(shortLastWord.ReplaceAllString(text, "$1\n$2")) {
			words := strings.Fields(line)
			words = words[:min(len(words), left)]
			if left -= len(words); len(words) == 0 {
				continue
			}
			if line = strings.Join(words, " "); len(words) <= maxLabelWords && !strings.Contains(line, ":") {
				line = label + line
			}
			lines = append(lines, line)
		}
	}
	meansLabel := methodHeading
	// The text of a transfer often names the bank, and that of the code 1 is "Instrument not defined".
	if payment.StatesTransfer(res) || locale.Has("negations", lookup.FieldOrZero(res.Fields, payment.FieldMeansText).Value) {
		meansLabel = termsLabel
	}
	add(payment.FieldMeansText, meansLabel)
	add("payment_terms", termsLabel)
	add("notes", "")
	return lines
}

// typeset returns a page without a number on which lines are too far apart to label or continue each other.
func typeset(lines []string) doc.Page {
	const width, height, pitch = 10, 20, 200 // of a character and of the lines, in pixels
	page := doc.Page{Source: doc.FromText, Height: pitch * (len(lines) + 1)}
	for i, line := range lines {
		x, y := width, pitch*i+height
		for word := range strings.FieldsSeq(line) {
			end := x + width*utf8.RuneCountInString(word)
			page.Words = append(page.Words, doc.Word{Text: word, Confidence: 1, Line: i, Box: doc.Box{x, y, end, y + height}})
			x = end + width/2
		}
		page.Width = max(page.Width, x)
	}
	return page
}

// FindPaymentHint locates a sentence that suggests a payment which res does not deduct. The rules for amounts record
// such a hint while they read pages, so this is for an e-invoice's data and for stored results.
func (t *Text) FindPaymentHint(res *doc.Result) doc.Field {
	if len(payment.Deductions(res)) > 0 {
		return doc.Field{}
	}
	for _, n := range t.paidNotes(res.Facts()) {
		if !n.isUnaffirmed && n.figure != zeroFigure && !locale.Has("hypotheticals", n.text) &&
			slices.ContainsFunc(splitClauses(n.text), affirmsPayment) {
			return t.fieldAt(n.sentence)
		}
	}
	for _, s := range t.sentences {
		if len(serviceName.FindAllStringIndex(s.text, 2)) == 1 && !strings.Contains(s.text, "@") &&
			!hasAny(s.text, "conditions", "payment options", "alternatives", "negations", "transfers", "fees") {
			return t.fieldAt(s)
		}
	}
	return doc.Field{}
}

// affirmsPayment reports whether clause mentions a payment without a condition or a negation. These stand before the
// word for paid or directly after it, and later words draw a conclusion: "is paid and must not be paid again".
func affirmsPayment(clause string) bool {
	at := paidPhrase.FindStringIndex(clause)
	if at == nil || hasAny(clause, "carriage", "late fees") {
		return false
	}
	next, _, _ := strings.Cut(strings.TrimSpace(clause[at[1]:]), " ")
	return locale.Has("do not pay", clause) || !hasAny(clause[:at[1]]+" "+next, "conditions", "negations")
}

// unplace returns the text of a place on a typeset page, as the e-invoice has it.
func unplace(place doc.Field) doc.Field {
	if place.Raw == "" {
		return doc.Field{}
	}
	return doc.Field{Type: doc.Text, Raw: strings.TrimPrefix(strings.TrimPrefix(place.Raw, termsLabel), methodHeading), Source: doc.FromXML}
}

// pickPlace returns first, unless it locates no words.
func pickPlace(first, second doc.Field) doc.Field {
	if first.Raw != "" {
		return first
	}
	return second
}
