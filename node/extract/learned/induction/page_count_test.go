package induction

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRead_LearnsTheWordingOfThePageCount(t *testing.T) {
	for footer, want := range map[string][]string{
		"Page 1 of 1": {"pageof"}, "Seite 1/1": {"seite/"}, "1 / 1": {"/"}, "Folio 1 no 1": {"foliono"}, "Parcel 1 of 3": nil,
	} {
		r := newReplay(t, billSchema)
		for n := range minSupport {
			r.teach(bill(n, doc.FromText, "$", footer), Answer{})
		}
		if got := r.read(bill(3, doc.FromText, "$", footer)).PageCountWordings(); !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", footer, got, want)
		}
	}
}
