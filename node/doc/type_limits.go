package doc

import (
	"regexp/syntax"
	"slices"
	"unicode/utf8"
)

// Limits of a document type. They apply when a type is saved or tested; a stored type always loads.
const (
	maxTypeFields     = 500    // fields and table columns together
	maxTypeTerms      = 10_000 // keywords, labels, aliases and checks together
	maxTitleLength    = 200    // characters of a title, keyword, label, alias or check
	maxDescription    = 4000   // characters
	maxPatternLength  = 1000   // characters
	maxPatternSize    = 5000   // see patternSize
	maxAllPatternSize = 50_000 // of all patterns of a type
)

// checkLimits returns an Invalid error if the type has too many fields or keywords, or a text or pattern that is
// too long or too complex. It compiles no pattern, so it is quick for any input.
func (t Type) checkLimits() error {
	specs := slices.Clone(t.Fields)
	for _, f := range t.Fields {
		specs = append(specs, f.Columns...)
	}
	if len(specs) > maxTypeFields {
		return Errorf(Invalid, "type %s has more than %d fields and columns: remove some", t.Name, maxTypeFields)
	}
	if utf8.RuneCountInString(t.Instructions) > maxDescription {
		return Errorf(Invalid, "type %s: the instructions for the model are longer than %d characters: shorten them", t.Name, maxDescription)
	}
	terms, total := slices.Concat([]string{t.Title}, t.Keywords, t.Checks), 0
	for _, f := range specs {
		terms = append(append(append(terms, f.Title), f.Labels...), f.Aliases...)
		if utf8.RuneCountInString(f.Description) > maxDescription {
			return Errorf(Invalid, "type %s, field %s: the description is longer than %d characters: shorten it", t.Name, f.Name, maxDescription)
		}
		if utf8.RuneCountInString(f.Pattern) > maxPatternLength {
			return Errorf(Invalid, "type %s, field %s: the pattern is longer than %d characters: shorten it", t.Name, f.Name, maxPatternLength)
		}
		re, err := syntax.Parse(f.Pattern, syntax.Perl)
		if err != nil {
			continue // validateFields reports the syntax error
		}
		size := patternSize(re)
		if total += size; size > maxPatternSize || total > maxAllPatternSize {
			return Errorf(Invalid, "type %s, field %s: the pattern is too complex: use smaller repeat counts, or + and *", t.Name, f.Name)
		}
	}
	if len(terms) > maxTypeTerms {
		return Errorf(Invalid, "type %s has more than %d keywords and labels: remove some", t.Name, maxTypeTerms)
	}
	for _, term := range terms {
		if utf8.RuneCountInString(term) > maxTitleLength {
			return Errorf(Invalid, "type %s: the title, keyword or label %q is longer than %d characters: shorten it", t.Name, string([]rune(term)[:20])+"…", maxTitleLength)
		}
	}
	return nil
}

// patternSize estimates the size of a parsed regular expression. It counts the elements after expanding counted
// repetitions, so a{100} has size 100. The memory and time that the expression needs grow with this number.
func patternSize(re *syntax.Regexp) int {
	size := 0
	for _, sub := range re.Sub {
		size += patternSize(sub)
	}
	switch re.Op {
	case syntax.OpLiteral:
		return len(re.Rune)
	case syntax.OpRepeat:
		return size * max(re.Min, re.Max, 1)
	}
	return max(size, 1)
}
