package citation

import (
	_ "embed"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file reads plain statements, such as "Pets are not allowed". What any other sentence means is left to the model.

//go:embed senses.json
var sensesJSON []byte

// sense is the meaning of a word, apart from its language and inflection.
type sense struct {
	stem        string
	isOpposite  bool // "prohibited" and "unpaid" have the stems of "allowed" and "paid"
	isPredicate bool
}

// loadSenses returns the senses of the words in senses.json, by their stems.
var loadSenses = sync.OnceValue(func() map[string]sense {
	var groups []struct {
		Words, Opposites []string
		IsNoun           bool
	}
	if err := json.Unmarshal(sensesJSON, &groups); err != nil {
		panic(err) // the file is embedded
	}
	senses := map[string]sense{}
	for _, g := range groups {
		for i, word := range slices.Concat(g.Words, g.Opposites) {
			senses[stemOf(word)] = sense{stemOf(g.Words[0]), i >= len(g.Words), !g.IsNoun}
		}
	}
	return senses
})

var (
	inflection    = regexp.MustCompile(`^(.{3,}?)(?:ed|e*s?)$`)
	spelledUmlaut = regexp.MustCompile(`([aou])e(\pL)`) // as in "moebliert"
)

func stemOf(word string) string {
	if match := inflection.FindStringSubmatch(word); match != nil && !strings.HasSuffix(word, "ss") {
		word = match[1]
	}
	return spelledUmlaut.ReplaceAllString(word, "$1$2")
}

// senseOf returns the sense of a normalised word.
func senseOf(word string) sense {
	stem := stemOf(word)
	if known, ok := loadSenses()[stem]; ok {
		return known
	}
	for _, prefix := range loadWords().Meanings["negatingPrefixes"] {
		if known := loadSenses()[strings.TrimPrefix(stem, prefix)]; known.isPredicate {
			known.isOpposite = !known.isOpposite
			return known
		}
	}
	return sense{stem: stem}
}

// claim is what the name of a boolean or an option asserts.
type claim struct {
	senses    []sense
	isNegated bool
}

func newClaim(name string) (c claim) {
	for _, word := range tokensOf(name) {
		if isNegation(word) {
			c.isNegated = !c.isNegated
		} else if !isFiller(word) {
			c.senses = append(c.senses, senseOf(word))
			c.isNegated = c.isNegated != senseOf(word).isOpposite
		}
	}
	return c
}

func isNegation(word string) bool {
	return hasWord([]string{word}, "negations") || hasWord([]string{word}, "sentenceNegations")
}

func isFiller(word string) bool {
	return hasWord([]string{word}, "fillers") || hasWord([]string{word}, "copulas")
}

func (c claim) has(word string) bool {
	stem := senseOf(word).stem
	return slices.ContainsFunc(c.senses, func(s sense) bool { return s.stem == stem })
}

func (c claim) hasPredicate() bool {
	return slices.ContainsFunc(c.senses, func(s sense) bool { return s.isPredicate })
}

func (c claim) isMentionedIn(passage string) bool {
	return slices.ContainsFunc(tokensOf(passage), c.has)
}

func (c claim) isDeniedBy(passage string) bool { return c.read(passage, c.isWholeIn) == "no" }

// isAffirmedBy reports whether the passage states c without a negation. "Not approved" need not mean "rejected".
func (c claim) isAffirmedBy(passage string) bool {
	return c.read(passage, c.isWholeIn) == "yes" && !slices.ContainsFunc(tokensOf(passage), isNegation)
}

// answerIn returns "yes" or "no" if the passage affirms or denies c, and otherwise "". A single clause needs only the
// predicate or the subject of c, because it may have the subject in other words, or be as short as "No pets".
func (c claim) answerIn(passage string) string {
	const subjectAndPredicate = 2
	if !c.hasPredicate() { // a field named "pets" is answered by "Pets are not allowed"
		implied := claim{append(slices.Clone(c.senses), senseOf("allowed")), c.isNegated}
		if answer := implied.read(passage, func(clause []string) bool { return implied.isWholeIn(clause) && implied.fills(clause) }); answer != "" {
			return answer
		}
	}
	isSingle := len(splitClauses(passage)) == 1 && len(c.senses) <= subjectAndPredicate
	return c.read(passage, func(clause []string) bool {
		hasPredicate := slices.ContainsFunc(clause, func(word string) bool { return c.has(word) && senseOf(word).isPredicate })
		isBare := c.hasPredicate() && c.fills(clause) && !hasWord(clause, "copulas")
		return c.isWholeIn(clause) || isSingle && (isBare || hasPredicate)
	})
}

// answerInNote is like answerIn for a passage with only the subject and the predicate of c, such as "Inspection passed".
func (c claim) answerInNote(passage string) string {
	words := tokensOf(passage)
	switch {
	case len(c.senses) <= 1 || !c.hasPredicate() || !c.isWholeIn(words) || !c.fills(words):
		return ""
	case newClaim(passage).isNegated == c.isNegated:
		return "yes"
	}
	return "no"
}

// isReplacedIn reports whether a plain statement has the option other in place of c, as "This is a full-time position" has
// for "part time". The two options must share a word, and each must have a word of its own.
func (c claim) isReplacedIn(passage, other string) bool {
	words, name := tokensOf(contraction.Replace(passage)), tokensOf(other)
	isOpen := value.HasDigit(passage) || hasWord(words, "conditions") || hasWord(words, "modals") || slices.ContainsFunc(words, isNegation)
	if isOpen || !slices.ContainsFunc(name, c.has) || c.fills(name) || c.isWholeIn(words) {
		return false
	}
	return slices.ContainsFunc(splitClauses(strings.ReplaceAll(passage, ",", "")), func(clause []string) bool {
		const maxDistance = 3 // "is a permanent full-time position", but not "is half of a full-time position"
		for i := range clause {
			if slices.Equal(clause[i:min(len(clause), i+len(name))], name) {
				before := slices.DeleteFunc(slices.Clone(clause[max(0, i-maxDistance):i]), func(word string) bool { return len(word) == 1 })
				return hasWord(before, "copulas")
			}
		}
		return false
	})
}

// fills reports whether a clause is about nothing but c.
func (c claim) fills(clause []string) bool {
	return !slices.ContainsFunc(clause, func(word string) bool { return !c.has(word) && !isNegation(word) && !isFiller(word) })
}

func (c claim) isWholeIn(clause []string) bool {
	return !slices.ContainsFunc(c.senses, func(s sense) bool {
		return !slices.ContainsFunc(clause, func(word string) bool { return senseOf(word).stem == s.stem })
	})
}

// read returns the answer on which all clauses of the passage that satisfy isAbout agree, or "". A
// condition or an exception leaves the answer open, and so does a mention only in a label.
func (c claim) read(passage string, isAbout func(clause []string) bool) (answer string) {
	if _, entry := cutLabel(passage); hasWord(tokensOf(passage), "conditions") || !c.isMentionedIn(entry) {
		return ""
	}
	for _, clause := range splitClauses(passage) {
		if !slices.ContainsFunc(clause, c.has) || !isAbout(clause) {
			continue
		}
		own := c.readClause(clause)
		if own == "" || answer != "" && own != answer {
			return ""
		}
		answer = own
	}
	return answer
}

// readClause returns "yes" or "no" if a clause that mentions c affirms or denies it, and otherwise "". Each negation must
// stand beside a word of c. Only a denied predicate may be followed by further words.
func (c claim) readClause(clause []string) string {
	words := slices.DeleteFunc(slices.Clone(clause), isFiller)
	isOwn := func(i int) bool { return i >= 0 && i < len(words) && c.has(words[i]) }
	negations, last := 0, -1
	for i, word := range words {
		switch {
		case isOwn(i):
			if last = i; senseOf(word).isOpposite {
				negations++
			}
		case !isNegation(word), i+1 < len(words) && value.HasDigit(words[i+1]): // "no" may mean a number
		case isOwn(i + 1), isOwn(i-1) && i == len(words)-1:
			negations, last = negations+1, i
		default:
			return ""
		}
	}
	isEnd, isFact := last == len(words)-1, hasWord(clause, "copulas") && !hasWord(clause, "modals")
	switch {
	case last < 0, negations == 0 && !(isEnd && isFact), !isEnd && !senseOf(words[last]).isPredicate:
		return ""
	case (negations%2 == 1) == c.isNegated:
		return "yes"
	}
	return "no"
}

var (
	clauseEnd   = regexp.MustCompile(`[,;.!()] |[–—]`)
	contraction = strings.NewReplacer("n't", " not", "n’t", " not")
)

// splitClauses returns the normalised words of each clause of a passage. A conjunction after a single word joins two subjects.
func splitClauses(passage string) (clauses [][]string) {
	for _, part := range clauseEnd.Split(contraction.Replace(passage), -1) {
		var clause []string
		for _, word := range tokensOf(part) {
			if len(clause) > 1 && hasWord([]string{word}, "conjunctions") {
				clauses, clause = append(clauses, clause), nil
			} else {
				clause = append(clause, word)
			}
		}
		if len(clause) > 0 {
			clauses = append(clauses, clause)
		}
	}
	return clauses
}
