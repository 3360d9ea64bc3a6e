package prose

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// Names in sentences: where one begins and ends, who is listed, and whom a defined term stands for.

// NameAt gives the name at an announcement: right behind it, or before the bracket of a defined
// term, over what describes it ("Palm, Inc., a Delaware corporation (the “Company”)").
func (r *Reader) NameAt(spec doc.FieldSpec, a announced) []page.Scored {
	p := r.prose()
	if !a.defined {
		start := p.behind(a)
		end, ok := nameEnd(p.text, start)
		if two := twoNames.FindString(p.text[min(start, len(p.text)):]); two != "" {
			end, ok = start+len(two), true
		}
		if !ok {
			return nil
		}
		return r.namedBetween(spec, a, start, end, start-a.end-1)
	}
	var best []page.Scored // the nearest; described, of those with a legal form
	formed := false
	for k := p.wordsBefore(a.start) - 1; k >= 0 && a.start-p.words[k].start < describedBy; k-- {
		start := p.words[k].start
		if len(best) > 0 && (formed || otherTerm.MatchString(wordAt(p.text, start))) {
			break
		}
		if !beginsName(p.text, start) {
			continue
		}
		end, ok := nameEnd(p.text, start)
		if digits, letters := value.Counts(p.text[start:end]); !ok || digits > letters || !describes(p.text[end:a.start]) {
			continue
		}
		form := endsInForm(p.text[start:end])
		if p.continuesName(k) || !form && (len(best) > 0 || k > 0 && describing.MatchString(wordAt(p.text, p.words[k-1].start))) {
			continue
		}
		named := r.namedBetween(spec, a, start, end, (a.start-end)/8)
		if len(named) == 0 {
			break // "the Company": somebody who has a term already
		}
		best, formed = named, form || a.start-end <= termReach
	}
	return best
}

// behind gives where the first word behind an announcement begins.
func (p *runningText) behind(a announced) int {
	return len(p.text) - len(strings.TrimLeft(p.text[a.end:], ":,"+blanks))
}

// twoNames are places whose one name has an "and".
var twoNames = locale.NewPattern(`(?i)^{double names}`)

// otherTerm ends the description of another name, or begins an enumerated one.
var otherTerm = pattern.New(`["”“»]\)|^\(\d+\)$`)

// describing is the word before a name that only describes another: "a Delaware corporation", "1100 Drive", "Miami, Florida",
// "doing business as".
var describing = locale.NewPattern(`(?i)^(?:{describing}|\S*\d\S*|[^ ]+\pL,)$`)

// describedBy is over how many bytes a name may be described before it is given a term.
const describedBy = 420

// describes says whether a text behind a name still speaks of it: no sentence ends in it, and no
// other begins.
func describes(s string) bool {
	return strings.Count(s, "(") == strings.Count(s, ")") && !sentenceEnd.MatchString(s) && !strings.ContainsAny(s, columnMark+paragraphMark)
}

var sentenceEnd = locale.NewPattern(`(?:\p{Ll}{3,}|[)”])[.;]\s+["“(]?\p{Lu}|(?i:{recitals})`)

func (r *Reader) namedBetween(spec doc.FieldSpec, a announced, start, end, gap int) []page.Scored {
	p := r.prose()
	raw := strings.TrimRight(p.text[start:end], ",;:)"+blanks)
	if !endsInForm(raw) {
		raw = strings.TrimRight(raw, ".") // of the sentence
	}
	v, ok := value.Canonical(spec.Type, raw, r.page.Hints)
	if !ok || !value.HasLetters(v, 3) || noName.MatchString(v) {
		return nil
	}
	return []page.Scored{r.spoken(spec, a, p.candidate(spec.Type, start, start+len(raw), v), min(gap, 30))}
}

// noName is what begins with a capital in contracts and names nobody.
var noName = locale.NewPattern(`(?i)^(?:{pointers-}?\s*(?:{-terms-}|{-clauses-}.*)[’']?|.*{subjects-})s?[.”]?$`)

// listed gives the names that an announcement lists: "between A, a Delaware corporation (“A”), and
// B GmbH". A further one stands behind a word for "and", or behind a comma or semicolon after another
// or its term.
func (r *Reader) listed(spec doc.FieldSpec, a announced) []page.Scored {
	p := r.prose()
	var out []page.Scored
	at := p.behind(a)
	for n := 0; n < mostListed; n++ {
		at = skipLead(p.text, at)
		if end, ok := nameEnd(p.text, at); ok {
			out = append(out, r.namedBetween(spec, a, at, end, 2*n)...)
			if strings.HasSuffix(p.text[at:end], ".") && !endsInForm(p.text[at:end]) {
				break // the sentence ends
			}
			at = end
		}
		if len(out) == 0 {
			return nil // "between the parties"
		}
		next, ok := nextListed(p.text, at, min(len(p.text), at+listReach))
		if !ok {
			break
		}
		at = next
	}
	return out
}

const (
	mostListed = 12  // names in one list
	listReach  = 900 // bytes that may describe one of them
)

// leadForm is what stands before a name in a list: numbers of an enumeration, articles and titles.
var leadForm = locale.NewPattern(`^(?:\(?(?:[0-9]{1,2}|[a-z]|i{1,3}|iv|v)[.)]\s+|{articles}\s+|(?i:{titles})\.?\s+)*`)

func skipLead(s string, at int) int { return at + len(leadForm.FindString(s[at:min(len(s), at+60)])) }

// nextListed finds where the next name of a list begins: in the sentence, outside of brackets.
func nextListed(s string, at, limit int) (int, bool) {
	depth, closed := 0, false // closed: right behind a bracket
	for i := at; i < limit; i++ {
		switch c := s[i]; {
		case c == '(':
			if begin := skipLead(s, i); depth == 0 && begin > i && standsAsName(s, begin) {
				return begin, true // "(b) Ash Ltd."
			}
			depth++
			continue
		case c == ')':
			depth, closed = max(depth-1, 0), true
			continue
		case depth > 0:
			continue
		case s[i:i+1] == columnMark, c == '.' && i+2 < len(s) && s[i+1] == ' ' && sentenceEnd.MatchString(s[max(at, i-12):min(len(s), i+4)]):
			return 0, false
		}
		if i > 1 && strings.Contains(" "+paragraphMark, s[i-1:i]) {
			word := wordAt(s, i)
			if begin := i + len(word) + 1; begin < limit && locale.Exactly("conjunctions", strings.TrimSuffix(word, ",")) {
				if begin = skipLead(s, begin); begin < limit && standsAsName(s, begin) {
					return begin, true
				}
			} else if (closed && s[i-2] == ',' || s[i-2] == ';') && beginsName(s, i) && standsAsName(s, i) {
				return i, true
			}
		}
		closed = closed && strings.Contains(" ,;", s[i:i+1])
	}
	return 0, false
}

// standsAsName says whether a name begins at a place that is more than a capital: it has several words,
// or a description, a term or the sentence's end follows.
func standsAsName(s string, at int) bool {
	end, ok := nameEnd(s, at)
	name, rest := strings.TrimRight(s[at:end], ",;:"+blanks), strings.TrimLeft(s[end:], blanks)
	return ok && !noName.MatchString(name) && (strings.Contains(name, " ") || rest == "" || s[end-1] == ',' || strings.ContainsAny(rest[:1], `,("“`))
}

// partners may follow a name that is whole: "& Co. KG".
var partners = locale.NewPattern(`^ {associates-}\.?`)

// isForm says whether a word is a company's legal form, or a person's: "limited" and "incorporated" in
// small letters only describe one, and CO without a stop is Colorado.
func isForm(word string) bool {
	if strings.ContainsAny(word, openers+closers) || locale.Exactly("no forms", strings.TrimRight(word, ".,;")) || strings.TrimRight(word, ",;") == "CO" {
		return false
	}
	return locale.Is("legal forms", word) || locale.Is("name endings", word) || locale.Is("last forms", word)
}

// isWhole says whether a name ends in a form behind which nothing of it follows.
func isWhole(name string) bool {
	name = strings.TrimSuffix(name, ",")
	return locale.Is("last forms", name[strings.LastIndexAny(name, ","+blanks)+1:])
}

// isLink says whether a small word may stand between the parts of a name.
func isLink(word string) bool {
	return word == "&" || word == "+" || locale.Exactly("name links", word) || locale.Exactly("name articles", word)
}

// isSmall says whether a word is no part of a name, though it may be written in capitals.
func isSmall(word string) bool {
	return locale.Exactly("no parts of names", strings.ToLower(strings.TrimRight(word, ",.;:")))
}

func endsInForm(name string) bool { return isForm(name[strings.LastIndexAny(name, blanks)+1:]) }

// beginsName says whether a word that may begin a name stands at a place: one with a capital or, as in
// "3M" and "uDate.com", a capital further on.
func beginsName(s string, at int) bool {
	word := wordAt(s, at)
	return word != "" && capitalised(word) && strings.IndexAny(word, openers) != 0 && !isSmall(word)
}

func wordAt(s string, at int) string {
	s = s[min(at, len(s)):]
	if end := strings.IndexAny(s, blanks); end >= 0 {
		return s[:end]
	}
	return s
}

// capitalised says whether one of the first three letters of a word is a capital.
func capitalised(word string) bool {
	i := strings.IndexFunc(word, unicode.IsUpper)
	return i >= 0 && !value.HasLetters(word[:i], 3)
}

// continuesName says whether word k is of one name with the one before it, or before an "&".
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

// nameEnd gives where the name ends that begins at start: words with capitals and the small ones
// between them, with a legal form behind a comma. False where none begins.
func nameEnd(s string, start int) (int, bool) {
	end, at := start, start
	for n := 0; n < mostNameWords && at < len(s); n++ {
		word := wordAt(s, at)
		sentence := n > 0 && word == "The" && end == at-1 // and not "of The"
		bare := strings.TrimRight(word, ",;:")
		switch {
		case word == "" || sentence || strings.IndexAny(word, openers) == 0 || isSmall(word):
			return end, end > start
		case n > 0 && isForm(word), capitalised(bare):
		case n > 0 && isLink(bare) && bare == word && linksName(s, at+len(word)+1, bare):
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
		case last == ';', last == ':', last == ',' && !isForm(next),
			last == '.' && !initials && !isForm(next) && !locale.Exactly("abbreviations", strings.ToLower(bare)):
			return end, true
		case isWhole(s[start:end]) && !isForm(next):
			return end + len(partners.FindString(s[end:])), true
		}
	}
	return end, end > start
}

const (
	openers       = "([“\"‘„«_*" // begin what is no name any more
	closers       = ")”»"
	mostNameWords = 12
)

// linksName says whether a small word links two parts of one name: what follows has a capital, and
// "the" stands behind "of".
func linksName(s string, next int, link string) bool {
	word := wordAt(s, next)
	if isLink(word) {
		word = wordAt(s, next+len(word)+1)
	}
	return capitalised(word) && (link != "the" || strings.HasSuffix(s[:next-1], "of the"))
}
