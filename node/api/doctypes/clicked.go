package doctypes

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// clickablePage is what the editor's script needs to interpret a click.
type clickablePage struct {
	Words  []doc.Word `json:"words"`
	Ticks  []doc.Tick `json:"ticks"`
	Labels []string   `json:"labels"` // the built-in labels among the words
}

// builtInLabels returns the normalised labels of the fields of the built-in types, in all languages.
var builtInLabels = sync.OnceValue(func() map[string]bool {
	all := map[string]bool{}
	for _, t := range types.Shipped() {
		for _, field := range t.Fields {
			for _, label := range field.Labels {
				if !strings.HasPrefix(label, "/") { // a regular expression
					all[value.Squash(label)] = true
				}
			}
		}
	}
	delete(all, "")
	return all
})

// findBuiltInLabels returns the runs of words that are labels of built-in fields, as they are printed.
func findBuiltInLabels(words []doc.Word) (labels []string) {
	const maxWords = 4
	for i := range words {
		text := ""
		for _, w := range words[i:min(i+maxWords, len(words))] {
			if text += w.Text; builtInLabels()[value.Squash(text)] {
				labels = append(labels, text)
			}
			text += " "
		}
	}
	return labels
}

var digitRun = regexp.MustCompile(`\d+`)

// matchesPrinted reports whether an extracted value may be the normalised form of printed. It ignores separators and
// the order of day and month, which depend on the document's locale.
func matchesPrinted(format doc.FieldType, extracted, printed string) bool {
	if extracted == "" {
		return false
	}
	got, want := digitRun.FindAllString(extracted, -1), digitRun.FindAllString(printed, -1)
	switch format {
	case doc.Currency, doc.Country, doc.Duration, doc.Phone: // normalised beyond comparison
		return true
	case doc.Date:
		lastTwo := func(n string) string { return ("0" + n)[len(n)-1:] }
		return !slices.ContainsFunc(want, func(w string) bool {
			return !slices.ContainsFunc(got, func(g string) bool { return lastTwo(g) == lastTwo(w) })
		})
	case doc.Money, doc.Number, doc.Percent:
		return strings.Trim(strings.Join(got, ""), "0") == strings.Trim(strings.Join(want, ""), "0")
	case doc.Text, doc.Name, doc.Identifier:
		return isSameEntry(extracted, printed)
	}
	return strings.Contains(value.Squash(extracted), value.Squash(printed))
}

// isSameEntry reports whether extracted is the clicked line, or a text that goes on from that line in lower case.
func isSameEntry(extracted, line string) bool {
	if value.Squash(extracted) == value.Squash(line) {
		return true
	}
	rest, hasLine := strings.CutPrefix(strings.Join(strings.Fields(extracted), " "), line+" ")
	next, _ := utf8.DecodeRuneInString(rest)
	return hasLine && unicode.IsLower(next)
}
