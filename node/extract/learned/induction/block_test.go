package induction

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// Any line of an address may be the value, and a further line may stand anywhere in the address.
func TestRead_UnfamiliarNumberOfLinesIsADoubt(t *testing.T) {
	address := func(n, wanted, at int, further string) document {
		name := strings.Fields("Arlow Brint Casker Dunlin")[n]
		lines := []string{name + " Tools", fmt.Sprintf("%d %s Road", 3+n, name), fmt.Sprintf("%d %sby", 40210+7*n, name), ""}
		return generated(formSeries{write: func(f *form) any {
			v := lines[wanted]
			if further != "" {
				lines = slices.Insert(lines, at, further)
			}
			for i, own := range []string{"Head office", "Old Custom House", "Harbour Square", "Telephone 555 0100"} {
				f.line("%-50s%s", own, lines[i])
			}
			return v
		}}.document(n))
	}
	for wanted := range 3 {
		r := formSeries{schema: textSchema}.replay(t)
		for n := range 3 {
			r.teach(address(n, wanted, 0, ""), reviewed)
		}
		if v := r.read(address(3, wanted, 0, "")).Values["v"]; v.State != Verified {
			t.Errorf("line %d of a usual address has the doubts %v", wanted, v.Doubts)
		}
		for at := range 4 {
			for _, further := range []string{"Nora Tillet", "2 Canal Wharf"} {
				if v := r.read(address(3, wanted, at, further)).Values["v"]; v.State == Verified {
					t.Errorf("line %d, with %q at line %d: %q is verified", wanted, further, at, listValues(v.Fields))
				}
			}
		}
	}
}
