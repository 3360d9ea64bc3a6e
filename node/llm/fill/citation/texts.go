package citation

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

const (
	maxEntryWords = 4 // a longer passage is a sentence
	maxNameWords  = 8 // a longer value is prose, unless most of its words begin with capitals
	stemLength    = 4 // the letters that two forms of a word share
)

// timestamp matches a date with a time of day.
var timestamp = regexp.MustCompile(`^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d)`)

// weighText returns the relation of a passage to the text v. A part of the passage is supported; see Judge.Continuations.
func (j *Judge) weighText(s doc.FieldSpec, v, passage string) Bearing {
	if match := timestamp.FindStringSubmatch(v); match != nil {
		if ClockTime.MatchString(passage) && !PrintsTime(doc.Text, match[2], passage) && !strings.HasSuffix(v, "Z") {
			return Contradicts
		}
		return j.weighDate(match[1], passage)
	}
	if relation, isAddress := j.weighEmail(s, v, passage); isAddress {
		return relation
	}
	if relation, isCode := j.weighCode(s, v, passage); isCode {
		return relation
	}
	missing, asked := j.findUnexplained(s, v, passage), fieldWords(s)
	label, entry := cutLabel(passage)
	isReworded := pages.AsksForDerivedValue(s) || hasWord(asked, "summaries") && !hasWord(asked, "verbatim")
	sharesWords := len(missing) < value.CountWords(v)
	switch {
	case len(missing) == 0, sharesWords && j.extends(v, entry, missing):
		return Supports
	case locale.Is("empty cells", v), label != "" && entry == "", isSubset(tokensOf(passage), nameWords(s)):
		return IsSilent
	case slices.ContainsFunc(missing, func(word string) bool { return value.HasDigit(word) && !(isReworded && j.isPrinted(word)) }):
		if !value.HasDigit(passage) && value.CountWords(entry) > maxEntryWords {
			return j.weighOtherWords(s)
		}
		return Contradicts
	case isReworded && sharesWords:
		return Supports
	case isReworded, j.mayBeMisread(missing, passage):
		return IsUnrelated
	case hasWord(asked, "verbatim"):
		return Contradicts
	case locale.HasNonLatin(v) != locale.HasNonLatin(passage): // a transliteration
		return IsUnrelated
	case j.isOtherName(v, entry, missing) && (sharesWords || !hasWord(asked, "classes")):
		return Contradicts
	case sharesWords || slices.ContainsFunc(nameWords(s), func(word string) bool { return sharesStem(word, tokensOf(entry)) }):
		return Supports
	}
	return j.weighOtherWords(s)
}

// weighOtherWords returns the relation of a passage to a text with none of its words, which a description may ask for.
func (j *Judge) weighOtherWords(s doc.FieldSpec) Bearing {
	if s.Description != "" || hasWord(nameWords(s), "classes") {
		return IsUnrelated
	}
	return IsSilent
}

// shortCode matches a code such as DE or EUR.
var shortCode = regexp.MustCompile(`^(?:\p{Lu}{1,3}|\p{Ll}{2})$`)

// weighCode returns the relation of a passage to v if that is a country, a currency or another code for which a page has other
// words, and false otherwise.
func (j *Judge) weighCode(s doc.FieldSpec, v, passage string) (Bearing, bool) {
	country, isCountry := value.Canonical(doc.Country, v, j.hints)
	isShort, asked := shortCode.MatchString(v), fieldWords(s)
	switch currencies, countries := j.CurrenciesIn(passage), j.findCountries(passage); {
	case slices.Contains(currencies, v), isCountry && slices.Contains(countries, country), len(j.findUnexplained(s, v, passage)) == 0:
		return Supports, true
	case isShort && (s.Type == doc.Currency || pages.AsksForCurrency(s)):
		return supportsUnless(len(currencies) > 0), true
	case isCountry && (!isShort || s.Type == doc.Country || hasWord(asked, "countries")):
		_, entry := cutLabel(passage)
		return supportsUnless(len(countries) > 0 || !hasWord(asked, "countries") && s.Type != doc.Country && isName(entry)), true
	case isShort && hasWord(asked, "codes"):
		_, entry := cutLabel(passage)
		if shortCode.MatchString(entry) && len(entry) == len(v) {
			return Contradicts, true
		}
		return IsUnrelated, true
	}
	return 0, false
}

func supportsUnless(isContradicted bool) Bearing {
	if isContradicted {
		return Contradicts
	}
	return Supports
}

// CurrenciesIn returns the codes that the currency signs and names in text may stand for.
func (j *Judge) CurrenciesIn(text string) (codes []string) {
	for _, found := range value.FindCurrencies(text, j.hints) {
		codes = append(append(codes, found.Value), value.CurrenciesForSign(text[found.Start:found.End])...)
	}
	return codes
}

// findCountries returns the codes of the countries that text names. A code counts only on its own, because it may be a state.
func (j *Judge) findCountries(text string) (codes []string) {
	const maxCountryWords = 4
	words := tokenPattern.FindAllString(text, -1)
	for i := range words {
		for end := i + 1; end <= min(len(words), i+maxCountryWords); end++ {
			name := strings.Join(words[i:end], " ")
			if code, ok := value.Canonical(doc.Country, name, j.hints); ok && (len(name) > len("DE") || len(words) == 1) {
				codes = append(codes, code)
			}
		}
	}
	return codes
}

// findUnexplained returns the words of v, a text for field s, that the passage has in no notation.
func (j *Judge) findUnexplained(s doc.FieldSpec, v, passage string) (missing []string) {
	tokens := tokensOf(passage)
	if hasRun(tokens, value.Squash(v)) || isSamePhoneNumber(v, passage) {
		return nil
	}
	own := tokensOf(v)
	unused := slices.DeleteFunc(slices.Clone(tokens), func(token string) bool { return slices.Contains(own, token) })
	for _, word := range strings.Fields(v) {
		switch key := value.Squash(word); {
		case key == "", hasRun(tokens, key):
		case value.HasDigit(word):
			if s.Description += " " + v; !j.statesFigures(s, word, passage) { // the text may name its unit
				missing = append(missing, word)
			}
		case strings.ContainsFunc(word, locale.IsUnspaced) && strings.Contains(value.Squash(passage), key):
		case isOtherForm(word, unused, len(own) == 1):
		case value.IsMonth(word) && slices.ContainsFunc(j.DatesIn(v), func(date string) bool { return j.statesDate(date, passage) }):
		default:
			missing = append(missing, word)
		}
	}
	return missing
}

// hasRun reports whether consecutive tokens spell want.
func hasRun(tokens []string, want string) bool {
	for i := range tokens {
		rest := want
		for k := i; k < len(tokens) && tokens[k] != "" && strings.HasPrefix(rest, tokens[k]); k++ {
			if rest = rest[len(tokens[k]):]; rest == "" {
				return true
			}
		}
	}
	return false
}

func digitsOf(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !value.IsDigit(r) }), "")
}

// isSamePhoneNumber reports whether v and the passage have the same number, apart from a country code and a leading zero.
func isSamePhoneNumber(v, passage string) bool {
	const minDigits, maxCountryDigits = 7, 3
	printed := digitsOf(strings.ReplaceAll(passage, "(0)", ""))
	for skipped := 0; skipped <= maxCountryDigits && !value.HasLetters(v, 1) && strings.ContainsAny(v+passage, "+"); skipped++ {
		if digits := digitsOf(v); len(digits) >= skipped+minDigits && (skipped == 0 || v[0] == '+' && !strings.Contains(passage, "+")) {
			if strings.Contains(printed, strings.TrimPrefix(digits[skipped:], "0")) {
				return true
			}
		}
	}
	return false
}

// statesFigures reports whether the passage has word, a part of a text for field s, as a number, a time or parts of a date.
func (j *Judge) statesFigures(s doc.FieldSpec, word, passage string) bool {
	if PrintsTime(doc.Text, word, passage) {
		return true
	}
	parsed, isNumber := value.Parse(doc.Number, word, j.hints)
	if isNumber && parsed.Doubts&value.Unexplained == 0 && len(value.NumberSpans(word)) == 1 && j.statesNumber(s, parsed.Value, passage) {
		return true
	}
	printed := j.findMonths(passage)
	for _, token := range tokensOf(passage + " " + strings.Join(j.DatesIn(passage), " ")) {
		if len(token) <= len("2006") && value.DigitsOnly(token) {
			printed = append(printed, value.Int(token))
		}
	}
	parts := tokensOf(word)
	return len(parts) > 1 && !slices.ContainsFunc(parts, func(part string) bool {
		return !value.DigitsOnly(part) || len(part) > len("2006") || !slices.Contains(printed, value.Int(part))
	}) && isOrdered(parts, tokensOf(passage))
}

// isOrdered reports whether parts may be a reordering of tokens: a date in figures has a year, and no part twice as often.
func isOrdered(parts, tokens []string) bool {
	hasYear := slices.ContainsFunc(parts, printedYear.MatchString)
	return hasYear && len(parts) <= len("ymd") || len(parts) == len(tokens) && slices.EqualFunc(parts, tokens, func(a, b string) bool {
		return strings.TrimLeft(a, "0") == strings.TrimLeft(b, "0")
	})
}

// isOtherForm reports whether word abbreviates, spells out or inflects some of tokens. A single letter counts only if word
// is the whole value.
func isOtherForm(word string, tokens []string, isWhole bool) bool {
	key, initials := value.Squash(word), ""
	isAbbreviation := shortCode.MatchString(strings.Trim(word, ",")) || strings.HasSuffix(word, ".") || isWhole && len(key) == 1 || isCommonWord(word)
	for _, token := range tokens {
		if token == "" {
			continue
		}
		initials += token[:1]
		isSpelledOut := isWhole && len(tokens) <= 2 && len(token) <= len("abc") && !value.AllUpper(word) || isCommonWord(word) && len(token) > 1
		if isAbbreviation && abbreviates(key, token) || isSpelledOut && abbreviates(token, key) {
			return true
		}
	}
	return isAbbreviation && len(key) > 1 && strings.Contains(initials, key) || !isCapitalised(word) && sharesStem(key, tokens) ||
		slices.ContainsFunc(measure.UnitsIn([]string{key}), func(u unit) bool {
			return slices.ContainsFunc(measure.UnitsIn(tokens), func(o unit) bool { return o.Dimension == u.Dimension })
		})
}

// isCommonWord reports whether word is a part of many names and addresses, and often abbreviated.
func isCommonWord(word string) bool {
	word = strings.Trim(word, ",.")
	return slices.ContainsFunc([]locale.Kind{"legal forms", "weak legal forms", "streets behind", "streets at an end", "streets before", "buildings"},
		func(kind locale.Kind) bool { return locale.Is(kind, word) })
}

// abbreviates reports whether short has the first letter of long, and its other letters in their order.
func abbreviates(short, long string) bool {
	rest := long
	for _, r := range short {
		var found bool
		if _, rest, found = strings.Cut(rest, string(r)); !found {
			return false
		}
	}
	return len(short) < len(long) && short[0] == long[0]
}

func sharesStem(word string, tokens []string) bool {
	stem := []rune(word)
	return len(stem) >= stemLength && slices.ContainsFunc(tokens, func(token string) bool { return strings.Contains(token, string(stem[:stemLength])) })
}

func isCapitalised(word string) bool {
	i := strings.IndexFunc(word, unicode.IsLetter)
	return i >= 0 && strings.IndexFunc(word, value.MayBeCapital) == i
}

// isName reports whether most words of text begin with a capital or a digit.
func isName(text string) bool {
	words := strings.Fields(text)
	others := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return isCapitalised(word) || !value.HasLetters(word, 1) })
	return 2*len(others) < len(words)
}

// isPrinted reports whether the document has word.
func (j *Judge) isPrinted(word string) bool { return len(j.index.FindText(word)) > 0 }

// extends reports whether v has all words of entry, and its missing words are printed elsewhere or name a country.
func (j *Judge) extends(v, entry string, missing []string) bool {
	isUnprinted := func(word string) bool { return !j.isPrinted(word) }
	return isSubset(tokensOf(entry), tokensOf(v)) &&
		(!slices.ContainsFunc(missing, isUnprinted) || len(j.findCountries(strings.Join(missing, " "))) > 0)
}

// mayBeMisread reports whether the document is a scan, and the passage has each of the missing words with few other letters.
func (j *Judge) mayBeMisread(missing []string, passage string) bool {
	const lettersPerError = 5
	isScan := slices.ContainsFunc(j.text.Pages, func(p doc.Page) bool { return p.Source == doc.FromOCR })
	return isScan && !slices.ContainsFunc(missing, func(word string) bool {
		limit := max(1, len([]rune(word))/lettersPerError)
		return !slices.ContainsFunc(strings.Fields(passage), func(printed string) bool {
			return value.Distance(value.Squash(word), value.Squash(printed), limit) <= limit
		})
	})
}

// isOtherName reports whether the missing words of v are a name that differs from the printed entry. The first word of a phrase
// may be any word, and so may a single word that sums up a sentence.
func (j *Judge) isOtherName(v, entry string, missing []string) bool {
	words, names := strings.Fields(v), slices.DeleteFunc(slices.Clone(missing), func(word string) bool { return !isCapitalised(word) })
	if !isName(v) {
		return len(words) <= maxNameWords && len(missing) == 1 && len(names) == 1 && names[0] != words[0]
	}
	return len(names) > 0 && (len(words) > 1 || isName(entry))
}
