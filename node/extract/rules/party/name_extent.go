package party

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file has the tests of where a name begins and ends: within a sentence, before a street, or on a second line.

// nameSeparators are the characters between a name and an address on one line.
const nameSeparators = " ,;-–|·"

// textAfterLegalForm returns the text that follows the last legal form in name, with its separator. It returns "" if
// name has no legal form or begins with one. A short word such as "se" is not a legal form if a sentence continues after it.
func textAfterLegalForm(name string) string {
	forms := value.LegalForm.FindAllStringIndex(name, -1)
	isClear := func(at []int) bool { return isClearLegalForm(name, at) }
	hasClear := slices.ContainsFunc(forms, isClear)
	forms = slices.DeleteFunc(forms, func(at []int) bool {
		next, _ := utf8.DecodeRuneInString(strings.TrimLeft(name[at[1]:], " "))
		return !isClear(at) && (hasClear || unicode.IsLower(next))
	})
	if len(forms) == 0 || forms[0][0] == 0 {
		return ""
	}
	return strings.TrimPrefix(name[forms[len(forms)-1][1]:], ".")
}

// isRestOfSentence reports whether rest, the text after a legal form, is too long and has too few capitals to be a
// branch or a trade.
func isRestOfSentence(rest string) bool {
	words := strings.Fields(strings.TrimLeft(rest, nameSeparators))
	return len(words) > 2 && countLowerCaseWords(words) > 1
}

// countLowerCaseWords returns how many of words have no capital, apart from short words and those that link a name.
func countLowerCaseWords(words []string) (n int) {
	for _, w := range words {
		if value.HasLetters(w, 3) && !strings.ContainsFunc(w, value.MayBeCapital) && !isConnectorWord(w) {
			n++
		}
	}
	return n
}

// withoutLeadingPhrase returns the legal name p without a phrase before it, such as "Thank you for your order from".
func (p piece) withoutLeadingPhrase() piece {
	if !isLegalName(p.Text) || p.Row == nil || !strings.Contains(p.Row.Text, p.Text) {
		return p
	}
	name := p.extractCompanyName()
	if name.Row == nil || name.At.From == p.At.From {
		return p
	}
	phrase := p.Row.TextOf(layout.Span{From: p.At.From, To: name.At.From})
	if hasKeyword(phrase, "slogan words", "invoices", "closings", "sold by") && !hasOnlyGenericWords(name.Text) {
		return name
	}
	return p
}

// beginsWithProperNoun reports whether s, after any separators, begins with a capitalised word.
func beginsWithProperNoun(s string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(s, nameSeparators))
	return value.MayBeCapital(first) && value.HasLetters(s, leastName)
}

// isNumberedCompany reports whether s is a company that is named after its registration, such as "1234567 Ontario Inc.".
func isNumberedCompany(s string) bool {
	number, rest, _ := strings.Cut(s, " ")
	if digits, letters := value.Counts(number); digits < masterdata.LeastDigits || letters > 0 || !hasLegalForm(rest) {
		return false
	}
	return beginsWithKeyword(rest, "numbered companies")
}

// mayIncludeAddress reports whether name ends in a house number, contains a postcode, or continues after its legal
// form with a comma and a proper noun, which may be a street or a town.
func mayIncludeAddress(name string) bool {
	rest := textAfterLegalForm(name)
	beginsWithDigit := isLegalName(name) && !value.HasDigit(rest) && !hasStreetWord(name) && !strings.Contains(name, ",") // "3M GmbH"
	return housed.MatchString(name) && !beginsWithDigit || !hasLegalForm(name) && hasPostcode(name) || strings.HasPrefix(rest, ",") && beginsWithProperNoun(rest)
}

// breaksOffBefore reports whether upper is a long name in capitals that ends in a link such as "OF", and so continues in lower.
func (r *Reader) breaksOffBefore(upper, lower piece) bool {
	const minWords = 4
	words := strings.Fields(upper.Text)
	return len(words) >= minWords && isConnectorWord(strings.ToLower(words[len(words)-1])) && value.AllUpper(upper.Text) &&
		value.AllUpper(lower.Text) && r.isSameType(upper, lower) && !isRoleLabel(upper.Text) && !hasKeyword(upper.Text, "cheque payees")
}

// neighbourLine returns the line directly above or below name, in the given direction, if that line may be another
// part of the name: it is aligned with the name, in the same type size, and is neither an address nor a label.
func (r *Reader) neighbourLine(name piece, direction int) (piece, bool) {
	lines := r.followColumn(name, direction, 1)
	if len(lines) == 0 || name.At != name.cell().afterLabel().At {
		return piece{}, false
	}
	l, upper, lower := lines[0], lines[0], name
	if direction == down {
		upper, lower = name, l
	}
	plain := canBeName(l.Text) && !value.HasDigit(l.Text) && classifyLine(l.Text) != addressLine && !l.isSecondaryLine() && !isStatusNote(l.Text) &&
		!r.isFieldLabel(l) && !isRoleLabel(l.Text) && !hasKeyword(l.Text, "invoices", "registers") && countryNamed(l.Text) == ""
	return l, plain && lower.gapTo(upper) < paragraphGap-1 && !l.hasSmallerType(name) && !name.hasSmallerType(l) && !eitherContainsOther(l.Text, name.Text)
}
