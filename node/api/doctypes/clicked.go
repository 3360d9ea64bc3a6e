package doctypes

import (
	"encoding/json"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// click is a value that the user clicked in an example document.
type click struct {
	Document string    `json:"document"`
	Value    string    `json:"value"` // as printed
	Place    doc.Place `json:"place"`
}

// clickedValues maps a field's title to the values that the user clicked for it, at most one in each example.
type clickedValues map[string][]click

// parseClickedValues reads the clicked values from the submitted form of a new type.
func parseClickedValues(form url.Values) clickedValues {
	out := clickedValues{}
	for i := range maxFields {
		position := "f." + strconv.Itoa(i) + "."
		var clicks []click
		if !isUnticked(form, i) && json.Unmarshal([]byte(form.Get(position+"clicked")), &clicks) == nil {
			out[submittedTitle(form, position+"title")] = clicks
		}
	}
	return out
}

// encode returns the clicked values of a field as the form stores them.
func (c clickedValues) encode(title string) string {
	encoded, err := json.Marshal(c[title])
	if err != nil || len(c[title]) == 0 {
		return ""
	}
	return string(encoded)
}

// markMissed returns the clicked values that the dry run of draft did not extract, and shows them in its preview.
// It omits checkboxes and tables, where a click identifies the field and not its value.
func (c clickedValues) markMissed(trial *ui.Trial, draft doc.Type) []ui.ClickedValue {
	var missed []ui.ClickedValue
	for i, row := range trial.Read {
		format := draft.Fields[i].Type
		if format == doc.YesNo || format == doc.Choice || format == doc.Table {
			continue
		}
		for _, clicked := range c[row.Title] {
			k := slices.IndexFunc(trial.Readers, func(l ui.Link) bool { return l.ID == clicked.Document })
			if k < 0 || matchesPrinted(format, row.Values[k].Text, clicked.Value) {
				continue
			}
			row.Values[k].Clicked = clicked.Value
			missed = append(missed, ui.ClickedValue{
				Document: clicked.Document, Name: row.Name, Kind: string(format), Text: clicked.Value, Page: clicked.Place.Page, Box: clicked.Place.Box,
			})
		}
	}
	return missed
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
	}
	return strings.Contains(value.Squash(extracted), value.Squash(printed))
}
