package party

import (
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// Limits for finding where a name begins and ends on its line, and whether the name continues on the next line.

const (
	leastName   = 4  // minimum letters, without the legal form, to identify a name
	longestName = 80 // maximum bytes of a cell that holds only a name
)

var (
	bracketText = pattern.New(`\([^()]*\)`)
	// bracketNo is a registration number in brackets at the end of a name.
	bracketNo = pattern.New(`\s*[\[({][^\[({]*\d{3,}[^\[({]*$`)
	// regNumber matches a registration number after a legal form, where even a short number is unambiguous.
	regNumber = locale.NewPattern(`(?i:[\s\[({]*(?:{-register marks-}[\s.:]*)*[\s\[({]*[a-z]{0,3}\d[\d\s.]{3,}[-–]?\s?[a-z]{0,2}[\s\])}]*$)|\s[(\[]?[A-Z]{0,3}\d{4,}|\s\d[\d-]*$`)
	// behindName matches the start of other text after a name: the owner, the share capital or a long number.
	behindName = locale.NewPattern(`[,·|]?\s+(?:(?i:{behind names}|{capital})|[A-Z]{0,3}\d{5,}\s?[-–·.]?\s?[A-Za-z]?$)`)
)

// name returns the company name in p, without label, registration number, address and surrounding punctuation.
func (p piece) name() piece {
	_, text := cutRoleLabel(strings.TrimSpace(p.Text))
	text = cutAddress(cutDetails(text))
	if form := value.LegalForm.FindStringIndex(text); form != nil {
		if rest := strings.TrimPrefix(text[form[1]:], "."); form[0] > 0 && isStreetAfterName(rest) {
			text = strings.TrimSuffix(text, rest)
		}
		if cut := regNumber.FindStringIndex(text[form[1]:]); cut != nil {
			text = text[:form[1]+cut[0]]
		}
		if rest := strings.TrimPrefix(text[form[1]:], "."); locale.Is("invoices", rest) || addressFollows(rest) || p.endsInLogo(rest) {
			text = strings.TrimSuffix(text, rest)
		}
		text = text[strings.IndexByte(text[:form[0]], ':')+1:] // "owned by: "
	}
	text = bracketNo.ReplaceAllString(text, "")
	if cut := behindName.FindStringIndex(text); cut != nil && cut[0] > 2 {
		text = text[:cut[0]]
	}
	first, rest, more := strings.Cut(text, " ")
	if digits, letters := value.Counts(first); more && digits > 3 && letters == 0 && !isNumberedCompany(text) {
		text = rest
	}
	return p.narrowTo(strings.TrimLeft(strings.TrimRight(text, ",:;-–*|=_~•· "), "*-=_~|.:,;'\"`«»• "))
}

// endsInLogo reports whether rest, the last words of p, is at least twice as tall as the first word: a logo that
// touches the name.
func (p piece) endsInLogo(rest string) bool {
	if p.Row == nil || p.At.To-p.At.From < 2 {
		return false
	}
	last := p.Row.Tokens[p.At.To-1]
	return strings.HasSuffix(rest, " "+last.Text) && last.Box.H() >= 2*p.Row.Tokens[p.At.From].Box.H()
}

// addressFollows reports whether a company name is followed by an address on the same line. rest is the text after
// the name's legal form, such as ", 12 High Street" after "Ash Ltd". A branch name or a further legal form is not
// an address.
func addressFollows(rest string) bool {
	return strings.HasPrefix(rest, ", ") && !hasLegalForm(rest) && (value.HasDigit(rest) || hasStreetWord(rest))
}

// isStreetAfterName reports whether rest, the text after a legal form, is a street with a house number or a postcode
// line, with or without a separator.
func isStreetAfterName(rest string) bool {
	s := strings.TrimLeft(rest, nameSeparators)
	return s != rest && !strings.HasPrefix(s, "(") && !hasLegalForm(s) && (looksLikeStreet(s) || beginsWithPlace(s) || isOneLineAddress(s))
}

// cutAddress returns s without the address that follows the name on the same line.
func cutAddress(s string) string {
	if name, _, ok := strings.Cut(s, " · "); ok && hasLegalForm(name) {
		return name
	}
	parts := strings.Split(s, ", ")
	if k := slices.IndexFunc(parts[1:], func(p string) bool { return value.HasDigit(p) && looksLikeStreet(p) }); k >= 0 {
		return strings.Join(parts[:k+1], ", ")
	}
	return s
}

// withoutBoxes removes check box symbols, which may be misread squares of a logo.
var withoutBoxes = strings.NewReplacer(ticks.On+" ", "", ticks.Off+" ", "", " "+ticks.On, "", " "+ticks.Off, "").Replace

// coreName returns a name normalised for comparison and without its legal form. A short name keeps its legal form.
func coreName(name string) string {
	core := value.Squash(withoutLegalForm(name))
	if full := value.Squash(name); core != "" && len(core) < leastName && len(full) > leastName {
		return full
	}
	return core
}

// nameContinues reports whether a company name wraps from the text line above onto the text line below. That is
// the case if a connector such as "&" joins the two lines. It is also the case if one line is not a name by
// itself, such as "GmbH".
func nameContinues(above, below string) bool {
	last := above[strings.LastIndexByte(above, ' ')+1:]
	if len(last) > 1 || value.AllUpper(above+below) { // and not the end of "I N V O I C E"
		last = strings.ToLower(last)
	}
	return isConnectorSymbol(last) || isConnectorWord(last) || strings.HasSuffix(last, "&") || strings.HasSuffix(last, "-") || hasUnclosedBracket(above) || hasOnlyGenericWords(above) ||
		strings.HasPrefix(below, "&") || hasLegalForm(below) && beginsWithConnector(below) || isNameSuffix(below) && (hasLegalForm(below) || !hasLegalForm(above))
}

// isConnectorSymbol reports whether word is a symbol that joins two parts of a name, such as "&".
func isConnectorSymbol(word string) bool {
	return word == "&" || word == "+" || word == "-" || word == "–"
}

// isConnectorWord reports whether word is a lower-case word that joins two parts of a name. Capitalised, such a
// word starts a name: "De Vries".
func isConnectorWord(word string) bool {
	return locale.IsExactly("conjunctions", word) || locale.IsExactly("name links", word)
}

// beginsWithConnector reports whether s has several words and the first is "+" or a connector word.
func beginsWithConnector(s string) bool {
	first, _, more := strings.Cut(s, " ")
	return more && (first == "+" || isConnectorWord(first))
}

// hasUnclosedBracket reports whether s has more opening than closing round brackets.
func hasUnclosedBracket(s string) bool { return strings.Count(s, "(") > strings.Count(s, ")") }

// isNameSuffix reports whether the text line s holds only the ending of a company name. An ending is a legal form,
// such as "GmbH", or a word for a type of business. A branch name in brackets may follow, even without its closing
// bracket.
func isNameSuffix(s string) bool {
	s = value.RepairName(s)
	words, _, open := strings.Cut(bracketText.ReplaceAllString(s, " "), "(")
	return (open && words != "" || hasLegalForm(words) || Trade.MatchString(words)) && hasOnlyGenericWords(Trade.ReplaceAllString(withoutLegalForm(words), " "))
}

// genericNameWords returns the set of words that describe what a company is or does, or what a shop sells.
var genericNameWords = sync.OnceValue(func() map[string]bool {
	return value.WordSet(strings.Join(slices.Concat(locale.Words("company words"), locale.Words("shops"), locale.Words("wares")), " "))
})

// hasOnlyGenericWords reports whether s contains nothing but a legal form and generic business words such as
// "trading", and so is not a company name by itself.
func hasOnlyGenericWords(s string) bool {
	words := strings.FieldsFunc(withoutLegalForm(s), func(r rune) bool { return !value.IsAlnum(r) })
	return !slices.ContainsFunc(words, func(w string) bool { return !genericNameWords()[value.Squash(w)] })
}

// isLegalName reports whether the name s has a legal form. Unlike isCompany, it takes two letters such as "se" or "AB"
// for a legal form only if they are capitals or have full stops, and follow the name without a comma. It also knows
// the forms that are ordinary words elsewhere in a line.
func isLegalName(s string) bool {
	words := strings.Fields(s)
	if n := len(words) - 1; n > 0 && (!endsInComma(words[n-1]) || strings.Count(words[n], ".") > 1) &&
		(isWeakLegalForm(words[n]) || isWeakLegalForm(words[0]) && value.AllUpper(words[0]) && len(words[0]) > len("EI") && !isNameCaption(words[0])) &&
		unicode.IsUpper([]rune(s)[0]) && !hasOnlyGenericWords(s) {
		return true
	}
	return isCompany(s) && slices.ContainsFunc(value.LegalForm.FindAllStringIndex(s, -1), func(at []int) bool { return isClearLegalForm(s, at) })
}

// isClearLegalForm reports whether the legal form at the byte range at of s cannot be a short word or a state's code.
func isClearLegalForm(s string, at []int) bool {
	form := strings.TrimSpace(s[at[0]:at[1]])
	if next, _ := utf8.DecodeRuneInString(s[at[1]:]); unicode.IsLetter(next) && !locale.IsUnspaced(next) && utf8.RuneCountInString(form) <= len("AG") {
		return false // patterns see a word boundary after any letter that is not ASCII
	}
	if at[0] > 1 && s[at[0]-1] == '.' && (at[0] == 2 || s[at[0]-3] == ' ') && form[0] == 'S' {
		return false // "U.S.A."
	}
	return len(form) > len("AG") || at[0] > 0 && value.AllUpper(form) && !endsInComma(s[:at[0]]) || at[0] == 0 && form == "SA"
}

func isWeakLegalForm(word string) bool {
	return strings.ContainsFunc(word, unicode.IsUpper) && locale.Is("weak legal forms", word)
}
