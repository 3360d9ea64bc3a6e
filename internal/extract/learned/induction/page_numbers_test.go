package induction

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestRead_MissingPageIsADoubt(t *testing.T) {
	for _, footer := range []string{"Page 1 of %d", "Seite 1/%d", "1 / %d"} {
		r := newReplay(t, billSchema)
		for n := range minSupport {
			r.teach(bill(n, doc.FromText, "$", fmt.Sprintf(footer, 1)), Answer{})
		}
		for missing := range 2 {
			if doubts := r.read(bill(3, doc.FromText, "$", fmt.Sprintf(footer, 1+missing))).Doubts; len(doubts) != missing {
				t.Errorf("%q with %d missing pages: got the doubts %v", footer, missing, doubts)
			}
		}
	}
}
