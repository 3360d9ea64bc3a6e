package mapping

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// shape is the form of value that the name of a property implies, although its type allows any text or number.
type shape struct {
	Names string // matches the name of the field
	Holds string // matches the printed text of a plausible value
	// Trims reports that the value is only the match of Holds. Other shapes are uncertain, and so only apply to guesses.
	Trims bool

	names, holds *regexp.Regexp
}

// KeepPlausible returns fs without the values that a label gave for a field of specs, but that cannot be what the field's
// name means, such as a heading for an e-mail address. It cuts an e-mail address or a telephone number out of its line.
func KeepPlausible(specs []doc.FieldSpec, fs []doc.Field) (out []doc.Field) {
	shapes := loadVocabulary().Shapes
	for _, f := range fs {
		spec, isKnown := doc.Type{Fields: specs}.Field(f.Name)
		i := slices.IndexFunc(shapes, func(s *shape) bool { return s.names.MatchString(spec.Name) })
		switch {
		case !isKnown || f.Box == nil || f.Raw == "" || isTaught(f) || spec.Repeated || spec.Type != doc.Text && spec.Type != doc.Number:
		case isEndOfLabel(f.Value):
			continue
		case i < 0:
		case shapes[i].Trims && spec.Type == doc.Text:
			part := shapes[i].holds.FindString(f.Value)
			if part == "" {
				continue
			}
			amend(&f, part)
		case accept.IsGuessed(f) && !shapes[i].holds.MatchString(f.Raw):
			continue
		}
		out = append(out, f)
	}
	return out
}

// isEndOfLabel reports whether text is only a short word such as "code" or "ref", which ends a longer label: "Agency code".
func isEndOfLabel(text string) bool {
	meaning := loadVocabulary().meanings[strings.ToLower(strings.Trim(text, ".: "))]
	return (meaning == "number" || meaning == "reference") && len(text) > len("no") && len(text) <= len("code")
}
