package party

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/ticks"
	"github.com/recto-edge/recto/node/extract/value"
)

// Where a name begins and ends on its line, and whether it goes on in the next one.

const (
	leastName   = 4  // letters of a name beside its legal form, by which it is told from others
	longestName = 80 // bytes of a cell that is nothing but a name
)

var (
	bracketText = pattern.New(`\([^()]*\)`)
	// bracketNo is a registration number in brackets at the end of a name.
	bracketNo = pattern.New(`\s*[\[({][^\[({]*\d{3,}[^\[({]*$`)
	// regNumber is one behind a legal form, where a short one is nothing else either.
	regNumber = locale.NewPattern(`(?i:[\s\[({]*(?:{-register marks-}[\s.:]*)*[\s\[({]*[a-z]{0,3}\d[\d\s.]{3,}[-–]?\s?[a-z]{0,2}[\s\])}]*$)|\s[(\[]?[A-Z]{0,3}\d{4,}|\s\d[\d-]*$`)
	// behindName begins what else stands behind a name: its owner, its capital, a long number.
	behindName = locale.NewPattern(`[,·|]?\s+(?:(?i:{behind names}|{capital})|[A-Z]{0,3}\d{5,}\s?[-–·.]?\s?[A-Za-z]?$)`)
)

// TrimName gives the name on a line of the head, and where it stands.
func TrimName(l Line) (string, layout.Span) {
	name := l.name()
	return name.Text, name.At
}

// name cuts a caption, a registration number, an address and marks off a piece that names a company.
func (p piece) name() piece {
	_, text := underRole(strings.TrimSpace(p.Text))
	text = cutAddress(text)
	if form := value.LegalForm.FindStringIndex(text); form != nil {
		if cut := regNumber.FindStringIndex(text[form[1]:]); cut != nil {
			text = text[:form[1]+cut[0]]
		}
		if rest := strings.TrimPrefix(text[form[1]:], "."); locale.Is("invoices", rest) || addressFollows(rest) {
			text = strings.TrimSuffix(text, rest)
		}
		text = text[strings.IndexByte(text[:form[0]], ':')+1:] // "owned by: "
	}
	text = bracketNo.ReplaceAllString(text, "")
	if cut := behindName.FindStringIndex(text); cut != nil && cut[0] > 2 {
		text = text[:cut[0]]
	}
	first, rest, more := strings.Cut(text, " ")
	if digits, letters := value.Counts(first); more && digits > 3 && letters == 0 {
		text = rest
	}
	return p.part(strings.TrimLeft(strings.TrimRight(text, ",:;-–*|=_~ "), "*-=_~|.:,;'\"`«»• "))
}

// addressFollows says whether what stands behind a legal form is an address, and not a branch or more of the form.
func addressFollows(rest string) bool {
	return strings.HasPrefix(rest, ", ") && !hasForm(rest) && (value.HasDigit(rest) || hasStreetWord(rest))
}

// cutAddress cuts the address off a name that goes on with it on one line.
func cutAddress(s string) string {
	if name, _, ok := strings.Cut(s, " · "); ok && hasForm(name) {
		return name
	}
	parts := strings.Split(s, ", ")
	if k := slices.IndexFunc(parts[1:], func(p string) bool { return value.HasDigit(p) && looksStreet(p) }); k >= 0 {
		return strings.Join(parts[:k+1], ", ")
	}
	return s
}

// withoutBoxes drops the signs of check boxes, for which squares in a logo may have been taken.
var withoutBoxes = strings.NewReplacer(ticks.On+" ", "", ticks.Off+" ", "", " "+ticks.On, "", " "+ticks.Off, "").Replace

// coreOf gives a name without its legal form, as it is compared; a short one with it.
func coreOf(name string) string {
	core := value.Squash(withoutForm(name))
	if whole := value.Squash(name); core != "" && len(core) < leastName && len(whole) > leastName {
		return whole
	}
	return core
}

// goesOn says whether a name that fills one line goes on in the next: a joint stands between them,
// or one of them has nothing that is a name by itself.
func goesOn(above, below string) bool {
	last := above[strings.LastIndexByte(above, ' ')+1:]
	if len(last) > 1 || value.AllUpper(above+below) { // and not the end of "I N V O I C E"
		last = strings.ToLower(last)
	}
	return isJoint(last) || isLink(last) || strings.HasSuffix(last, "&") || strings.HasSuffix(last, "-") || unclosed(above) || onlyKind(above) ||
		strings.HasPrefix(below, "&") || hasForm(below) && beginsWithLink(below) || endsName(below) && (hasForm(below) || !hasForm(above))
}

// isJoint says whether a word is a mark between two parts of a name.
func isJoint(word string) bool { return word == "&" || word == "+" || word == "-" || word == "–" }

// isLink says whether a word in small letters stands between two parts of a name. With a capital it begins one: "De Vries".
func isLink(word string) bool {
	return locale.Exactly("conjunctions", word) || locale.Exactly("name links", word)
}

func beginsWithLink(s string) bool {
	first, _, more := strings.Cut(s, " ")
	return more && (first == "+" || isLink(first))
}

// unclosed says whether a bracket is open at the end of s.
func unclosed(s string) bool { return strings.Count(s, "(") > strings.Count(s, ")") }

// endsName says whether a line is only the end of a name: a legal form or a kind of business, perhaps with a branch in brackets, or
// the beginning of such a bracket.
func endsName(s string) bool {
	s = value.RepairName(s)
	words, _, open := strings.Cut(bracketText.ReplaceAllString(s, " "), "(")
	return (open && words != "" || hasForm(words) || Trade.MatchString(words)) && onlyKind(Trade.ReplaceAllString(withoutForm(words), " "))
}

// kindWords say in a name what a company is or does, or what a shop sells.
var kindWords = sync.OnceValue(func() map[string]bool {
	return value.WordSet(strings.Join(slices.Concat(locale.Words("company words"), locale.Words("shops"), locale.Words("wares")), " "))
})

// onlyKind says whether nothing but a legal form and such words are in a line.
func onlyKind(s string) bool {
	words := strings.FieldsFunc(withoutForm(s), func(r rune) bool { return !value.IsAlnum(r) })
	return !slices.ContainsFunc(words, func(w string) bool { return !kindWords()[value.Squash(w)] })
}
