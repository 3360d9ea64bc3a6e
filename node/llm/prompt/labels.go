package prompt

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxLabels limits the labels of one field in the prompt, and also those that it must not have.
const maxLabels = 8

// withoutLabels returns a copy of specs in which no field or column has labels.
func withoutLabels(specs []doc.FieldSpec) []doc.FieldSpec {
	specs = slices.Clone(specs)
	for i := range specs {
		specs[i].Labels, specs[i].Columns = nil, withoutLabels(specs[i].Columns)
	}
	return specs
}

// notePrintedLabels returns the note that names the labels in a redacted request, or "". A label may have been taken from
// another document, so the note has only those that the request's own text shows.
func (r Request) notePrintedLabels() string {
	if !r.Redacted {
		return ""
	}
	lines := slices.Concat(r.Before, r.After)
	for _, s := range r.Sections {
		lines = append(lines, s.Lines...)
	}
	shown := spacedWords(strings.Join(lines, " "))
	isShown := func(label string) bool { return strings.Contains(shown, spacedWords(label)) }
	return strings.Join(labelLines(r.Fields, "", isShown), "\n")
}

// labelLines returns a line for each of specs and their columns that has a label which may be sent.
func labelLines(specs []doc.FieldSpec, prefix string, maySend func(label string) bool) (lines []string) {
	paths, _ := pathsOf(specs)
	for i, s := range specs {
		name := prefix + paths[i].String()
		if details := describeLabels(s, paths[i], maySend); len(details) > 0 {
			lines = append(lines, name+": "+strings.Join(details, ", "))
		}
		lines = append(lines, labelLines(s.Columns, name+".", maySend)...)
	}
	return lines
}

// spacedWords returns the words of text in lower case, each between spaces.
func spacedWords(text string) string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !value.IsAlnum(r) })
	return " " + strings.Join(words, " ") + " "
}

// describeLabels returns the details that name the user's labels of field s, which stands at p. A field whose labels add
// nothing to its name and title gets none.
func describeLabels(s doc.FieldSpec, p path, maySend func(label string) bool) (details []string) {
	var wanted, unwanted []string
	for _, label := range withoutBuiltInLabels(s) {
		text, isUnwanted := strings.CutPrefix(oneLine(label), "!")
		switch {
		case text == "" || strings.HasPrefix(text, "/"): // a regular expression
		case !maySend(text):
		case isUnwanted:
			unwanted = append(unwanted, quote(text))
		case !repeatsName(text, p.String()+" "+s.Title):
			wanted = append(wanted, quote(text))
		}
	}
	if len(wanted) > 0 {
		details = append(details, "labelled "+strings.Join(wanted[:min(len(wanted), maxLabels)], " or "))
	}
	if len(unwanted) > 0 {
		details = append(details, "never the value labelled "+strings.Join(unwanted[:min(len(unwanted), maxLabels)], " or "))
	}
	return details
}

// withoutBuiltInLabels returns the labels of s. If s has most labels of a built-in field of its name, it is that field or an
// edited copy, and only the added labels are returned: a model needs no dictionary.
func withoutBuiltInLabels(s doc.FieldSpec) []string {
	own := s.Labels
	for _, builtIn := range builtInLabels()[s.Name] {
		added := slices.DeleteFunc(slices.Clone(s.Labels), func(label string) bool { return builtIn[label] })
		if 2*(len(s.Labels)-len(added)) > len(builtIn) && len(added) < len(own) {
			own = added
		}
	}
	return own
}

// builtInLabels returns the sets of labels of the built-in fields and columns, by their names.
var builtInLabels = sync.OnceValue(func() map[string][]map[string]bool {
	all := map[string][]map[string]bool{}
	for _, t := range types.Shipped() {
		for _, field := range t.Fields {
			for _, s := range append([]doc.FieldSpec{field}, field.Columns...) {
				set := map[string]bool{}
				for _, label := range s.Labels {
					set[label] = true
				}
				all[s.Name] = append(all[s.Name], set)
			}
		}
	}
	return all
})
