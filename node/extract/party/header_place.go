package party

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// What a line of the head is turns on its neighbours where its own words say too little: a
// house number alone, a street in a language without a word for it, a branch in a name.

var (
	beginsInCode = regexp.MustCompile(`^\W*(?:[A-Z]{1,2}-)?(?:\d{4,5}|\d{3}\s\d{2}|\d{4}\s?[A-Z]{2})\s+\p{L}{3,}`)
	bracketText  = regexp.MustCompile(`\([^()]*\)`)
)

// settleKinds says again what the lines of a head are, by those around them.
func settleKinds(ls []Line) {
	named := false // a name or an address stands above
	for i := range ls {
		l, next := &ls[i], Line{kind: -1}
		if i+1 < len(ls) {
			next = ls[i+1]
		}
		switch {
		case l.kind == companyLine && i > 0 && locale.Begins("former names", ls[i-1].Text) && (len(strings.Fields(ls[i-1].Text)) <= 3 || nameless(l.Text) == 0):
			l.kind = contactLine
		case l.kind == addressLine && !named && namesPlace(l.Text):
			l.kind = plainLine
		case l.kind == plainLine && overPostcode(l.Text, next.Text):
			l.kind = addressLine
		case l.kind == plainLine && named && next.kind == addressLine && (houseFirst.MatchString(l.Text) || value.HasDigit(l.Text) && strings.HasSuffix(strings.TrimSpace(l.Text), ",")):
			l.kind = addressLine // it goes on there
		case houseAlone.MatchString(l.Text) && l.kind != stopLine:
			if l.kind = headingLine; next.kind == addressLine && !houseAlone.MatchString(next.Text) {
				l.kind = addressLine
			}
		}
		named = named || l.kind == plainLine || l.kind == companyLine || l.kind == addressLine
	}
}

// overPostcode says whether a line is a street by where it stands: its house number last or
// first, over a line that begins with a postal code.
func overPostcode(text, next string) bool {
	text = strings.TrimSpace(text)
	return beginsInCode.MatchString(next) && housed.MatchString(text) && !Trade.MatchString(text)
}

// namesPlace says whether a line of words for places, the first of the head to name anything,
// names a business, such as "PIZZERIA TAMAN MELATI": a street has a number or goes on behind a comma.
func namesPlace(text string) bool {
	text = bracketText.ReplaceAllString(text, "")
	return !value.HasDigit(text) && !strings.Contains(text, ",")
}
