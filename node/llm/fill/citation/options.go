package citation

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// HasOptions reports whether the values of s are a model's interpretation: a boolean, or one of the options of an enum.
func HasOptions(s doc.FieldSpec) bool {
	return s.Type == doc.YesNo || s.Type == doc.Choice || !s.Structured && strings.Contains(string(s.Schema), `"enum"`)
}

// weighBoolean returns the relation of a passage to v, the answer to the question that the name of s asks. An entry may
// answer another question, such as its negation.
func (j *Judge) weighBoolean(s doc.FieldSpec, v, passage string) Bearing {
	label, entry := cutLabel(passage)
	if printed := j.readBoolean(entry); printed != "" {
		isSameQuestion := label == "" || isSubset(tokensOf(label), nameWords(s)) && !hasWord(nameWords(s), "negations")
		return supportsUnless(printed != v && isSameQuestion)
	}
	asked := newClaim(s.Name)
	if !asked.hasPredicate() && hasWord(tokensOf(s.Description), "negations") { // the description may reverse the question
		return Supports
	}
	stated := asked.answerIn(passage)
	if noted := asked.answerInNote(passage); stated == "" && noted != "" && !j.mayBeLabel(passage) {
		stated = noted
	}
	return supportsUnless(stated != "" && stated != v && !j.isQuestionOfForm(passage))
}

// weighOption returns the relation of a passage to the option v.
func (j *Judge) weighOption(s doc.FieldSpec, v, passage string) Bearing {
	_, entry := cutLabel(passage)
	if named := findNamedOptions(s, entry); len(named) > 0 {
		return supportsUnless(!slices.ContainsFunc(named, func(o string) bool { return value.Squash(o) == value.Squash(v) }))
	}
	own := newClaim(v)
	isOtherStated := slices.ContainsFunc(optionsOf(s), func(o string) bool {
		return !own.isMentionedIn(passage) && newClaim(o).isAffirmedBy(passage) || own.isReplacedIn(passage, o)
	})
	return supportsUnless((own.isDeniedBy(passage) || isOtherStated) && !j.isQuestionOfForm(passage))
}

// findNamedOptions returns the options of s that entry spells, or else translates, or else abbreviates to one letter. The
// description of s may give that letter another meaning.
func findNamedOptions(s doc.FieldSpec, entry string) []string {
	printed := value.Squash(entry)
	isLetter := utf8.RuneCountInString(printed) == 1 && value.AllUpper(entry) && !value.HasDigit(printed) && !means(printed, "marks") &&
		!slices.Contains(tokenPattern.FindAllString(s.Description, -1), strings.ToUpper(printed))
	for _, names := range []func(option string) bool{
		func(option string) bool { return option == printed },
		func(option string) bool { return isLetter && strings.HasPrefix(option, printed) },
		func(option string) bool { return (isLetter || len(printed) > 1) && senseOf(option) == senseOf(printed) },
	} {
		if named := slices.DeleteFunc(optionsOf(s), func(o string) bool { return printed == "" || !names(value.Squash(o)) }); len(named) > 0 {
			return named
		}
	}
	return nil
}

// IsDenied reports whether the document prints the option v, but denies it in each of these places.
func (j *Judge) IsDenied(v string) bool {
	places, own := j.index.FindText(v), newClaim(v)
	return len(places) > 0 && len(places) <= maxPlaces && !slices.ContainsFunc(places, func(m locate.Match) bool {
		at := m.Lines[0]
		text := at.Row.TextOf(at.Row.CellOf(at.At.From))
		return !own.isDeniedBy(text) || j.isQuestionOfForm(text)
	})
}

// isQuestionOfForm reports whether the passage is printed on a line with a check box, or with a cell that says yes or no.
func (j *Judge) isQuestionOfForm(passage string) bool {
	return slices.ContainsFunc(j.index.FindText(passage), func(m locate.Match) bool {
		line := m.Lines[len(m.Lines)-1].Row
		for _, cell := range line.Cells {
			if _, entry := cutLabel(line.TextOf(cell)); j.readBoolean(entry) != "" {
				return true
			}
		}
		return strings.ContainsAny(line.Text, ticks.On+ticks.Off+"?")
	})
}

// mayBeLabel reports whether the line of the passage has a colon, a condition or another cell, or stands above a yes or a no.
func (j *Judge) mayBeLabel(passage string) bool {
	return slices.ContainsFunc(j.index.FindText(passage), func(m locate.Match) bool {
		line := m.Lines[len(m.Lines)-1].Row
		next := slices.Index(j.text.Rows, line) + 1
		return len(line.Cells) > 1 || strings.Contains(line.Text, ":") || hasWord(tokensOf(line.Text), "conditions") ||
			next < len(j.text.Rows) && j.readBoolean(j.text.Rows[next].Text) != ""
	})
}

// readBoolean returns "yes" or "no" if text is only a word or a letter with that meaning, and otherwise "".
func (j *Judge) readBoolean(text string) string {
	if v, ok := value.Canonical(doc.YesNo, text, j.hints); ok {
		return v
	}
	for _, answer := range []string{"yes", "no"} {
		if hasWord([]string{value.Squash(text)}, answer) {
			return answer
		}
	}
	return ""
}

// optionsOf returns the options of s that are texts.
func optionsOf(s doc.FieldSpec) []string {
	var schema struct {
		Enum  []string
		AnyOf []struct{ Enum []string }
	}
	_ = json.Unmarshal(s.Schema, &schema) // options of other types stay empty
	for _, branch := range schema.AnyOf {
		schema.Enum = append(schema.Enum, branch.Enum...)
	}
	return schema.Enum
}
