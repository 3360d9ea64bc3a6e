package doctypes

import (
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/ui"
)

// clickedValues maps a field's title to the value that the user last clicked for it: the example document's ID, a
// space, and the printed text.
type clickedValues map[string]string

// parseClickedValues reads the clicked values from the submitted form of a new type.
func parseClickedValues(form url.Values) clickedValues {
	out := clickedValues{}
	for i := range maxFields {
		position := "f." + strconv.Itoa(i) + "."
		if clicked := form.Get(position + "clicked"); clicked != "" {
			out[submittedTitle(form, position+"title")] = clicked
		}
	}
	return out
}

// markMissed marks the values in the preview of draft that differ from what the user clicked.
func (c clickedValues) markMissed(trial *ui.Trial, draft doc.Type) {
	for i, row := range trial.Read {
		id, printed, _ := strings.Cut(c[row.Title], " ")
		k := slices.IndexFunc(trial.Readers, func(l ui.Link) bool { return l.ID == id })
		if k >= 0 && !matchesPrinted(draft.Fields[i].Type, row.Values[k].Text, printed) {
			row.Values[k].Clicked, trial.MissesClicked = printed, true
		}
	}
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
	case doc.YesNo, doc.Currency, doc.Country, doc.Duration, doc.Phone, doc.Table: // normalised beyond comparison
		return true
	case doc.Date:
		lastTwo := func(n string) string { return ("0" + n)[len(n)-1:] }
		return !slices.ContainsFunc(want, func(w string) bool {
			return !slices.ContainsFunc(got, func(g string) bool { return lastTwo(g) == lastTwo(w) })
		})
	case doc.Money, doc.Number, doc.Percent:
		return strings.Trim(strings.Join(got, ""), "0") == strings.Trim(strings.Join(want, ""), "0")
	}
	return strings.Contains(value.Squash(extracted), value.Squash(printed))
}
