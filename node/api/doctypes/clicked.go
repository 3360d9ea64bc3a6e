package doctypes

import (
	"encoding/json"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/ui"
)

// click is a value that the user clicked in an example document.
type click struct {
	Document string    `json:"document"`
	Value    string    `json:"value"` // as printed
	Place    doc.Place `json:"place"`

	encoded string // the JSON in the form
}

// clickedValues maps a field's title to the value that the user last clicked for it.
type clickedValues map[string]click

// parseClickedValues reads the clicked values from the submitted form of a new type.
func parseClickedValues(form url.Values) clickedValues {
	out := clickedValues{}
	for i := range maxFields {
		position := "f." + strconv.Itoa(i) + "."
		c := click{encoded: form.Get(position + "clicked")}
		if c.encoded != "" && json.Unmarshal([]byte(c.encoded), &c) == nil {
			out[submittedTitle(form, position+"title")] = c
		}
	}
	return out
}

// markMissed marks the values in the preview of draft that differ from what the user clicked.
func (c clickedValues) markMissed(trial *ui.Trial, draft doc.Type) {
	for i, row := range trial.Read {
		clicked := c[row.Title]
		k := slices.IndexFunc(trial.Readers, func(l ui.Link) bool { return l.ID == clicked.Document })
		if k >= 0 && !matchesPrinted(draft.Fields[i].Type, row.Values[k].Text, clicked.Value) {
			row.Values[k].Clicked, trial.MissesClicked = clicked.Value, true
		}
	}
}

// corrections returns the clicked values that markMissed has marked in trial. It omits checkboxes and tables,
// where a click identifies the field and not its value.
func (c clickedValues) corrections(trial *ui.Trial, draft doc.Type) []ui.ClickedValue {
	var out []ui.ClickedValue
	for i, row := range trial.Read {
		format, clicked := draft.Fields[i].Type, c[row.Title]
		isMissed := slices.ContainsFunc(row.Values, func(v ui.DryRunValue) bool { return v.Clicked != "" })
		if isMissed && format != doc.YesNo && format != doc.Choice && format != doc.Table {
			out = append(out, ui.ClickedValue{
				Document: clicked.Document, Name: row.Name, Kind: string(format), Text: clicked.Value, Page: clicked.Place.Page, Box: clicked.Place.Box,
			})
		}
	}
	return out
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
