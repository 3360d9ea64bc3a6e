package extract

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestCorrectionToAnEmptyBoxLeavesOtherDocumentsTheirTicks(t *testing.T) {
	t.Parallel()
	options := []string{"Repair", "Maintenance", "Warranty"}
	form := func(n int) doc.Reading {
		boxes := strings.Replace("☐ Repair     ☐ Maintenance     ☐ Warranty", "☐ "+options[n%3], "☒ "+options[n%3], 1)
		return printedFrom(doc.FromText, ticketText(n)+"\n\nJob type:     "+boxes)
	}
	for _, format := range []doc.FieldType{doc.Choice, doc.Text} {
		for _, isPointed := range []bool{false, true} {
			typ := ticketType
			typ.Fields = append([]doc.FieldSpec{{Name: "job_type", Type: format, Labels: []string{"Job type"}}}, typ.Fields...)
			o, memory := newOffice(t, typ), &lesson.Memory{}
			l := lesson.Lesson{
				ID: "corrected", Reading: form(2),
				Labels: map[string]string{"job_type": "Repair"}, Read: map[string]string{"job_type": "Warranty"},
			}
			for _, w := range l.Reading.Pages[0].Words {
				if isPointed && w.Text == "Repair" {
					l.Places = map[string][]doc.Place{"job_type": {{Page: 1, Box: w.Box}}}
				}
			}
			memory.Remember(typ, l)
			o.knowledge[typ.Name] = lesson.Knowledge{Memory: memory}
			for n, want := range options {
				if got := fixturetest.Field(o.read(form(3+n)).Fields, "job_type"); got.Value != want {
					t.Errorf("%s, pointed %t: %q reads %q, want %s", format, isPointed, got.Model, got.Value, want)
				}
			}
			for _, n := range []int{3, 4, 6, 7} {
				o.approve(form(n))
			}
			for n, want := range options {
				wantValues(t, o.read(form(9+n)), typ.Name, "job_type", want)
			}
			o.wantRoute("an undisputed option", form(10), doc.RouteLocal)
			o.wantRoute("the corrected option", form(11), doc.RouteReview)
		}
	}
}
