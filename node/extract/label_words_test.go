package extract

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestValueKeepsTheWordsOfLabels(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"street":{"type":"string"},"bank":{"type":"string"},
		"school":{"type":"string"},"town":{"type":"string"}}}`
	for _, c := range [][2]string{
		{
			"Street: 14 Tanner Street\nBank: Northmoor Savings Bank\nSchool: Elmcote Primary School\nTown: Elmcote",
			"14 Tanner Street|Northmoor Savings Bank|Elmcote Primary School|Elmcote",
		},
		{"Street     14 Tanner Street\nTown       Cape Town", "14 Tanner Street|||Cape Town"},
		{"Street:\n14 Tanner Street\n\nTown:\nCape Town", "14 Tanner Street|||Cape Town"},
		{"Street: 3 Mill Bank       Town: Elmcote", "3 Mill Bank|||Elmcote"},
		{"Street: 3 Mill Bank\n\nThank you for registering", "3 Mill Bank|||"},
		{"Street: School Lane\nBank: Bank of Elmcote\nSchool: Elm School (Juniors)", "School Lane|Bank of Elmcote|Elm School (Juniors)|"},
		{"Street: 14 Tanner Street Town: Elmcote", "14 Tanner Street|||Elmcote"},
		{"Street: 3 Mill Road Town      Elmcote", "3 Mill Road|||Elmcote"},
		{"Street: 200 West Street # 12", "200 West Street # 12|||"},
		{"Bank: Town Bank\nTown: Street\nStreet: 3 Mill Road", "3 Mill Road|Town Bank||Street"},
		{"Bank:       Town Bank\nStreet:     Bank Lane\nTown:       Elmcote", "Bank Lane|Town Bank||Elmcote"},
		{"Street:     School Lane", "School Lane|||"},
		{"Street:     School Lane\nSchool:", "School Lane|||"},
		{"Street:     Town: Elmcote", "|||Elmcote"},
		{"Street: 3 Mill Road Town:", "3 Mill Road|||"},
	} {
		res, _ := readAsSchema(t, schema, fixturetest.Pages("Registration form\n\n"+c[0]))
		var got []string
		for _, name := range []string{"street", "bank", "school", "town"} {
			got = append(got, fixturetest.Field(res.Fields, name).Value)
		}
		if strings.Join(got, "|") != c[1] {
			t.Errorf("%q: got %q, want %s", c[0], got, c[1])
		}
	}
}

func TestValueBeforeAnUnclearLabelIsDoubted(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"street":{"type":"string"},"notes":{"type":"string"}}}`
	for text, want := range map[string]bool{
		"Street: 3 Mill Road\nNotes: Old street: 4 Elm Road": true,
		"Notes: Moved to West Street # 12":                   true,
		"Notes: Urgent Street: 4 Elm Road":                   false,
		"Street: 3 Mill Road\nNotes: Use the side street":    false,
	} {
		res, _ := readAsSchema(t, schema, fixturetest.Pages("Registration form\n\n"+text))
		if f := fixturetest.Field(res.Fields, "notes"); f.Value == "" || accept.Has(f, accept.TwoReadings) != want {
			t.Errorf("%q: got %+v", text, f)
		}
	}
}
