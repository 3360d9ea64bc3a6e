package fields

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
)

// apart is how many words stand at most between the two dates of a period: "3 May 2025 to and with 2 June 2025".
const apart = 4

// shareDates gives the second of two dates to the second of two fields that have one caption: "Billing period 1 May to 31 May".
func (r *reader) shareDates(ranked [][]page.Scored) {
	for i := 1; i < len(ranked); i++ {
		spec, before := r.page.Fields[i], r.page.Fields[i-1]
		if spec.Type != doc.Date || before.Type != doc.Date || spec.Hint != "" || len(ranked[i]) == 0 || len(ranked[i-1]) == 0 {
			continue
		}
		first := ranked[i-1][0]
		if same := ranked[i][0]; same.Row != first.Row || same.At != first.At {
			continue
		}
		for _, c := range r.page.Candidates {
			if c.Type == doc.Date && c.Row == first.Row && c.At.From >= first.At.To && c.At.From-first.At.To <= apart {
				second := ranked[i][0]
				second.Candidate = c
				ranked[i] = append([]page.Scored{second}, ranked[i]...)
				break
			}
		}
	}
}
