package prose

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// NameAt extracts the person or company name that a label points to in running text. It returns at most one
// candidate for the field that spec defines. Normally the name directly follows the label. If the label is a term
// that a contract defines in brackets, the name comes before it. In "Palm, Inc., a Delaware corporation (the
// “Company”)", the label "Company" yields "Palm, Inc.".
func (r *Reader) NameAt(spec doc.FieldSpec, label labelOccurrence) []page.Scored {
	p := r.documentText()
	if !label.defined {
		start := p.offsetAfterLabel(label)
		end, ok := nameEnd(p.text, start)
		if two := twoNames.FindString(p.text[min(start, len(p.text)):]); two != "" {
			end, ok = start+len(two), true
		}
		if !ok {
			return nil
		}
		return r.nameCandidate(spec, label, start, end, start-label.end-1)
	}
	var best []page.Scored // the nearest name; if a description follows, the nearest with a legal form
	final := false
	for k := p.wordsBefore(label.start) - 1; k >= 0 && label.start-p.words[k].start < maxDescriptionBytes; k-- {
		start := p.words[k].start
		if len(best) > 0 && (final || otherTerm.MatchString(wordAt(p.text, start))) {
			break
		}
		if !beginsName(p.text, start) {
			continue
		}
		end, ok := nameEnd(p.text, start)
		if digits, letters := value.Counts(p.text[start:end]); !ok || digits > letters || !isDescription(p.text[end:label.start]) {
			continue
		}
		form := endsInLegalForm(p.text[start:end])
		if p.continuesName(k) || !form && (len(best) > 0 || k > 0 && describing.MatchString(wordAt(p.text, p.words[k-1].start))) {
			continue
		}
		named := r.nameCandidate(spec, label, start, end, (label.start-end)/8)
		if len(named) == 0 {
			break // "the Company": already a defined term
		}
		best, final = named, form || label.start-end <= termReach
	}
	return best
}

// offsetAfterLabel returns the byte offset of the first word after label.
func (p *runningText) offsetAfterLabel(label labelOccurrence) int {
	return len(p.text) - len(strings.TrimLeft(p.text[label.end:], ":,"+blanks))
}

// twoNames matches place names that contain "and".
var twoNames = locale.NewPattern(`(?i)^{double names}`)

// otherTerm matches the end of another name's defined term, or the number of a list item.
var otherTerm = pattern.New(`["”“»]\)|^\(\d+\)$`)

// describing matches a word that marks the following name as part of a description: "a Delaware corporation",
// "1100 Drive", "Miami, Florida", "doing business as".
var describing = locale.NewPattern(`(?i)^(?:{describing}|\S*\d\S*|[^ ]+\pL,)$`)

// maxDescriptionBytes is the maximum distance between the start of a name and its defined term.
const maxDescriptionBytes = 420

// isDescription reports whether s, the text after a company name, could be a description of that company, such as
// ", a Delaware corporation". The brackets in s must be balanced. s must not cross the end of a sentence, column
// or paragraph.
func isDescription(s string) bool {
	return strings.Count(s, "(") == strings.Count(s, ")") && !sentenceEnd.MatchString(s) && !strings.ContainsAny(s, columnMark+paragraphMark)
}

var sentenceEnd = locale.NewPattern(`(?:\p{Ll}{3,}|[)”])[.;]\s+["“(]?\p{Lu}|(?i:{recitals})`)

// nameCandidate turns a name in the document's running text into a scored candidate for the field that spec
// defines. start and end are the name's byte offsets. gap is the distance between the name and its label; a larger
// gap lowers the score. The result has one element, or is nil if the text is not a name.
func (r *Reader) nameCandidate(spec doc.FieldSpec, label labelOccurrence, start, end, gap int) []page.Scored {
	p := r.documentText()
	raw := strings.TrimRight(p.text[start:end], ",;:)"+blanks)
	if !endsInLegalForm(raw) {
		raw = strings.TrimRight(raw, ".") // the full stop of the sentence
	}
	v, ok := value.Canonical(spec.Type, raw, r.page.Hints)
	if !ok || !value.HasLetters(v, 3) || noName.MatchString(v) {
		return nil
	}
	return []page.Scored{r.scoreCandidate(spec, label, p.candidate(spec.Type, start, start+len(raw), v), min(gap, 30))}
}

// noName matches capitalised words in contracts that are not names.
var noName = locale.NewPattern(`(?i)^(?:{pointers-}?\s*(?:{-terms-}|{-clauses-}.*)[’']?|.*{subjects-})s?[.”]?$`)

// listedNames extracts a list of names that follows a label in running text. In "between A, a Delaware corporation
// (“A”), and B GmbH", the label "between" yields A and B GmbH. Each name becomes a candidate for the field that
// spec defines. Names are separated by a word for "and", a comma or a semicolon.
func (r *Reader) listedNames(spec doc.FieldSpec, label labelOccurrence) []page.Scored {
	p := r.documentText()
	var out []page.Scored
	offset := p.offsetAfterLabel(label)
	for n := 0; spec.Repeated || n < maxRivalNames; n++ {
		offset = skipNamePrefix(p.text, offset)
		if end, ok := nameEnd(p.text, offset); ok {
			out = append(out, r.nameCandidate(spec, label, offset, end, 2*n)...)
			if strings.HasSuffix(p.text[offset:end], ".") && !endsInLegalForm(p.text[offset:end]) {
				break // the sentence ends
			}
			offset = end
		}
		if len(out) == 0 {
			return nil // "between the parties"
		}
		next, ok := nextListedName(p.text, offset, min(len(p.text), offset+listReach))
		if !ok {
			break
		}
		offset = next
	}
	return out
}

const (
	maxRivalNames = 12  // names of one list that compete for a field with a single value
	listReach     = 900 // maximum bytes of description per name
)

// leadForm matches what may precede a name in a list: item numbers, articles and titles.
var leadForm = locale.NewPattern(`^(?:\(?(?:[0-9]{1,2}|[a-z]|i{1,3}|iv|v)[.)]\s+|{articles}\s+|(?i:{titles})\.?\s+)*`)

// skipNamePrefix returns the byte offset in s after any item numbers, articles and titles that start at offset.
func skipNamePrefix(s string, offset int) int {
	return offset + len(leadForm.FindString(s[offset:min(len(s), offset+60)]))
}

// nextListedName returns the byte offset of the next name of a list in s[from:limit], or false if there is none.
// It searches only the current sentence and skips bracketed text.
func nextListedName(s string, from, limit int) (int, bool) {
	depth, closed := 0, false // closed: directly after a closing bracket
	for i := from; i < limit; i++ {
		switch c := s[i]; {
		case c == '(':
			if begin := skipNamePrefix(s, i); depth == 0 && begin > i && isPlausibleNameAt(s, begin) {
				return begin, true // "(b) Ash Ltd."
			}
			depth++
			continue
		case c == ')':
			depth, closed = max(depth-1, 0), true
			continue
		case depth > 0:
			continue
		case s[i:i+1] == columnMark, c == '.' && i+2 < len(s) && s[i+1] == ' ' && sentenceEnd.MatchString(s[max(from, i-12):min(len(s), i+4)]):
			return 0, false
		}
		if i > 1 && strings.Contains(" "+paragraphMark, s[i-1:i]) {
			word := wordAt(s, i)
			if begin := i + len(word) + 1; begin < limit && locale.IsExactly("conjunctions", strings.TrimSuffix(word, ",")) {
				if begin = skipNamePrefix(s, begin); begin < limit && isPlausibleNameAt(s, begin) {
					return begin, true
				}
			} else if (closed && s[i-2] == ',' || s[i-2] == ';') && beginsName(s, i) && isPlausibleNameAt(s, i) {
				return i, true
			}
		}
		closed = closed && strings.Contains(" ,;", s[i:i+1])
	}
	return 0, false
}

// isPlausibleNameAt reports whether a person or company name starts at the byte offset in s. Several capitalised
// words count as a name. A single word counts only if a comma, bracket or quotation mark follows, or the text ends
// there.
func isPlausibleNameAt(s string, offset int) bool {
	end, ok := nameEnd(s, offset)
	name, rest := strings.TrimRight(s[offset:end], ",;:"+blanks), strings.TrimLeft(s[end:], blanks)
	return ok && !noName.MatchString(name) && (strings.Contains(name, " ") || rest == "" || s[end-1] == ',' || strings.ContainsAny(rest[:1], `,("“`))
}

// partners matches a suffix that may follow a complete name: "& Co. KG".
var partners = locale.NewPattern(`^ {associates-}\.?`)

// isLegalForm reports whether word is a company's legal form or a suffix of a person's name. Lower-case "limited"
// and "incorporated" are only adjectives, and CO without a full stop is Colorado.
func isLegalForm(word string) bool {
	if strings.ContainsAny(word, openers+closers) || locale.IsExactly("no forms", strings.TrimRight(word, ".,;")) || strings.TrimRight(word, ",;") == "CO" {
		return false
	}
	return locale.Is("legal forms", word) || locale.Is("name endings", word) || locale.Is("last forms", word)
}

// endsInFinalForm reports whether the last word of a company name is a legal form after which a name cannot
// continue. The locale word list "last forms" holds those legal forms.
func endsInFinalForm(name string) bool {
	name = strings.TrimSuffix(name, ",")
	return locale.Is("last forms", name[strings.LastIndexAny(name, ","+blanks)+1:])
}

// isConnectorWord reports whether word is a short word or symbol that may join the parts of a name.
func isConnectorWord(word string) bool {
	return word == "&" || word == "+" || locale.IsExactly("name links", word) || locale.IsExactly("name articles", word)
}

// isStopWord reports whether word is never part of a name, even when capitalised.
func isStopWord(word string) bool {
	return locale.IsExactly("no parts of names", strings.ToLower(strings.TrimRight(word, ",.;:")))
}

// endsInLegalForm reports whether the last word of name is a legal form or name suffix.
func endsInLegalForm(name string) bool {
	return isLegalForm(name[strings.LastIndexAny(name, blanks)+1:])
}

// beginsName reports whether the word at the byte offset in s can start a name. The word must start with a capital
// or, like "3M" and "uDate.com", have one near its start.
func beginsName(s string, offset int) bool {
	word := wordAt(s, offset)
	return word != "" && capitalised(word) && strings.IndexAny(word, openers) != 0 && !isStopWord(word)
}

// wordAt returns the text of s from the byte offset up to the next white space.
func wordAt(s string, offset int) string {
	s = s[min(offset, len(s)):]
	if end := strings.IndexAny(s, blanks); end >= 0 {
		return s[:end]
	}
	return s
}

// capitalised reports whether one of the first three letters of word is upper case.
func capitalised(word string) bool {
	i := strings.IndexFunc(word, unicode.IsUpper)
	return i >= 0 && !value.HasLetters(word[:i], 3)
}

// continuesName reports whether the word at index k is in the middle of a name that began earlier. It checks the
// previous word or, if that is "&", the word before the "&".
func (p *runningText) continuesName(k int) bool {
	for back := 1; back <= min(k, 2); back++ {
		before := p.words[k-back].start
		if end, ok := nameEnd(p.text, before); ok && end > p.words[k].start && beginsName(p.text, before) {
			return true
		}
		if wordAt(p.text, before) != "&" {
			break
		}
	}
	return false
}

// nameEnd returns the end offset of the name that begins at start. A name consists of capitalised words, the
// connector words between them, and a legal form after a comma. It returns false if no name begins there.
func nameEnd(s string, start int) (int, bool) {
	end, at := start, start
	for n := 0; n < mostNameWords && at < len(s); n++ {
		word := wordAt(s, at)
		sentence := n > 0 && word == "The" && end == at-1 // and not "of The"
		bare := strings.TrimRight(word, ",;:")
		switch {
		case word == "" || sentence || strings.IndexAny(word, openers) == 0 || isStopWord(word):
			return end, end > start
		case n > 0 && isLegalForm(word), capitalised(bare):
		case n > 0 && isConnectorWord(bare) && bare == word && connectorJoinsName(s, at+len(word)+1, bare):
			at += len(word) + 1
			continue
		default:
			return end, end > start
		}
		if i := strings.IndexAny(word, openers+closers); i > 0 { // "Inc.(the"
			return at + i, true
		}
		end = at + len(word)
		at = end + 1
		if at > len(s) || end < len(s) && s[end] != ' ' {
			return end, true
		}
		next, initials := wordAt(s, at), value.AllUpper(bare) && len([]rune(bare)) == 2*strings.Count(bare, ".")
		switch last := word[len(word)-1]; {
		case last == ';', last == ':', last == ',' && !isLegalForm(next),
			last == '.' && !initials && !isLegalForm(next) && !locale.IsExactly("abbreviations", strings.ToLower(bare)):
			return end, true
		case endsInFinalForm(s[start:end]) && !isLegalForm(next):
			return end + len(partners.FindString(s[end:])), true
		}
	}
	return end, end > start
}

const (
	openers       = "([“\"‘„«_*" // characters that end a name by opening other text
	closers       = ")”»"
	mostNameWords = 12
)

// connectorJoinsName reports whether a name continues after a connector word, as "Bank" does after "of" in "Bank
// of America". link is the connector, and next is the byte offset in s of the following word. That word must be
// capitalised. The connector "the" counts only after "of".
func connectorJoinsName(s string, next int, link string) bool {
	word := wordAt(s, next)
	if isConnectorWord(word) {
		word = wordAt(s, next+len(word)+1)
	}
	return capitalised(word) && (link != "the" || strings.HasSuffix(s[:next-1], "of the"))
}
