package typedraft

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/redact"
	"github.com/recto-edge/recto/node/result/preview"
)

// Request asks a language model for a draft from a description, a document, or both.
type Request struct {
	Description string          // in the user's words
	Example     preview.Request // only File, Document and From are used
}

// Draft is the unsaved type that a model has drafted.
type Draft struct {
	Type  doc.Type
	Model string
	// Redacted reports that the privacy rules withheld some or all of the document's text from the model.
	Redacted bool
}

// FromModel returns the unsaved type for a model's answer. Errors: Invalid.
func FromModel(answer prompt.Draft) (doc.Type, error) {
	rows := modelRows(answer.Fields)
	if len(rows) == 0 {
		return doc.Type{}, doc.Errorf(doc.Invalid, "the language model drafted no fields: describe the fields that you need")
	}
	return Apply(doc.Type{Title: modelText(answer.Title, maxLabelLength)}, rows)
}

const maxDraftedDescription = 500 // characters

func modelRows(fields []prompt.DraftField) (rows []Row) {
	for _, f := range fields {
		r := Row{
			Name: titleOf(modelText(f.Name, maxLabelLength)), Kind: f.Kind, Children: modelRows(f.Children),
			Description: modelText(f.Description, maxDraftedDescription),
			Labels:      []string{strings.TrimRight(modelText(f.Label, maxLabelLength), " :")},
		}
		for _, option := range f.Options {
			r.Options = append(r.Options, modelText(option, maxLabelLength))
		}
		if slices.Contains(r.Options, "") { // an incomplete list would reject valid values
			r.Options = nil
		}
		if r.hasChildren() && len(r.Children) == 0 || !slices.Contains(Kinds(doc.Type{}, false), r.Kind) {
			r.Kind, r.Repeated = kindText, r.Kind == kindTable
		}
		if r.Name != "" && !hasName(rows, r.Name) {
			rows = append(rows, r)
		}
	}
	return rows
}

var placeholder = regexp.MustCompile(`\[[A-Z]+_\d+\]`)

// modelText returns text on one line and cut to limit characters, or "" if it has a placeholder. Placeholders are never
// restored, because later requests contain the type without redaction.
func modelText(text string, limit int) string {
	if placeholder.MatchString(text) {
		return ""
	}
	return fmt.Sprintf("%.*s", limit, redact.Clean(strings.Join(strings.Fields(text), " ")))
}

func hasName(rows []Row, name string) bool {
	return slices.ContainsFunc(rows, func(r Row) bool { return value.Squash(r.Name) == value.Squash(name) })
}

// Merge returns t with the fields of draft whose names t lacks. Errors: Invalid.
func Merge(t, draft doc.Type) (doc.Type, error) {
	rows, err := Rows(t)
	if err != nil {
		return t, err
	}
	if !usesSchema(t) {
		draft.Schema = nil // its groups become plain fields
	}
	drafted, err := Rows(draft)
	if err != nil {
		return t, err
	}
	for _, r := range adopt(drafted, nil) {
		if _, exists := t.Field(r.Field); !exists && !hasName(rows, r.Name) {
			rows = append(rows, r)
		}
	}
	return Apply(t, rows)
}
