package mutations

import (
	"regexp"
	"strings"
)

const (
	faktura      = `f ?a ?k ?t ?[uú] ?r ?a`
	taxDocument  = `da[ňn]ov[ýy] doklad`
	headingWords = `(?:` + faktura + `\s?[-–/,]?\s?\(?` + taxDocument + `\)?|` + taxDocument + `\s?[-–/,]?\s?` + faktura + `|` +
		faktura + `|` + taxDocument + `|(?:tax |vat )?invoice|rechnung)`
)

var (
	headingPattern = regexp.MustCompile(`(?i)\b` + headingWords)
	// headingEnd matches what may follow a heading in its cell: at most the invoice number with its label.
	headingEnd   = regexp.MustCompile(`(?i)^:?(?: ?(?:č\.|číslo|no\.?|number|nr\.|#):?)?(?: \S*\d\S*)*(?:\t|$)`)
	titleSubject = regexp.MustCompile(`^ (?:ZA|FOR|FÜR) \pL`)
	pageNumbers  = regexp.MustCompile(`(?i)\b(?:stran\pL*|str\.|page|seite|list)[ :\t]+\d|(?:^|\t)\d ?/ ?\d(?:$|\t)`)
)

func (m match) isHeading() bool {
	return (m.before == "" || strings.HasSuffix(m.before, "\t")) && headingEnd.MatchString(m.after)
}

// opensTitle reports whether the match begins a title in capitals that goes on to name a subject, as in "INVOICE FOR GAS".
func (m match) opensTitle() bool {
	rest, _, _ := strings.Cut(m.after, "\t")
	title := m.text + rest
	return (m.before == "" || strings.HasSuffix(m.before, "\t")) && titleSubject.MatchString(rest) && title == strings.ToUpper(title)
}

// heading returns the largest heading in the upper half of the first page.
func (m *mutation) heading() (best match, ok bool) {
	for _, x := range m.pages[:1].find(headingPattern) {
		if x.isHeading() && 2*x.box[1] < x.sheet.page.Height && x.box.H() >= x.sheet.size && x.box.H() > best.box.H() {
			best, ok = x, true
		}
	}
	return best, ok
}

// setHeading replaces the heading wherever it is repeated. Labels such as "Invoice No" become neutral or stay, as they do
// when software prints all kinds of documents from one form.
func (m *mutation) setHeading(text string) bool {
	main, ok := m.heading()
	if !ok {
		return false
	}
	if main.text == strings.ToUpper(main.text) {
		text = strings.ToUpper(text)
	}
	neutral, keepLabels := m.phrase("document"), m.coin()
	m.pages.replace(headingPattern, func(x match) string {
		switch alone := x.after == "" || x.after[0] == '\t'; {
		case x.opensTitle():
			return strings.ToUpper(text)
		case !x.isHeading():
			return x.text
		case alone || x.box.H()*10 >= main.box.H()*9 && x.text == main.text:
			return text
		case keepLabels:
			return x.text
		}
		return neutral
	})
	return m.describe("heading %q", text)
}

func headCredit(m *mutation) bool {
	m.want.credit = true
	return m.setHeading(m.phrase("credit"))
}

func headRareCredit(m *mutation) bool {
	m.want.credit = true
	return m.setHeading(m.phrase("rare credit"))
}

func headOther(m *mutation) bool {
	m.want.noInvoice = true
	return m.setHeading(m.phrase("other"))
}

func headRareOther(m *mutation) bool {
	m.want.noInvoice = true
	return m.setHeading(m.phrase("rare other"))
}

// addHeading keeps the heading and prints a larger one above or below it.
func addHeading(m *mutation) bool {
	main, ok := m.heading()
	if !ok {
		return false
	}
	purpose := pick(m, []string{"credit", "rare credit", "void"})
	text, s := strings.ToUpper(m.phrase(purpose)), main.sheet
	m.want.credit, m.want.noInvoice = purpose != "void", purpose == "void"
	height := max(main.box.H()*11/10, s.size*3/2)
	x := max(0, min(main.box[0], s.page.Width*19/20-width(text, height)))
	s.insert(main.row-m.random.IntN(2), s.line(text, x, height))
	return m.describe("second heading %q", text)
}
