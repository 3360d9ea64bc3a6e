package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
)

// dropSpecimens removes the candidates on pages that show a specimen bill, which utilities enclose to explain their
// bills. Such a page has a heading like "Sample bill" and follows a page with a labelled amount. It returns the
// remaining elements of all.
func (r *Page) dropSpecimens(all []Candidate) []Candidate {
	k := slices.IndexFunc(r.Matches, func(m LabelMatch) bool { return r.Fields[m.Field].Type == doc.Money })
	if k < 0 || len(r.Layout.Pages) < 2 {
		return all
	}
	specimen := map[int]bool{}
	for _, rw := range r.Layout.Rows {
		if !slices.ContainsFunc(rw.Cells, func(c layout.Span) bool { return locale.HasPrefix("specimens", rw.TextOf(c)) }) {
			continue
		}
		if rw.Page <= r.Matches[k].Row.Page {
			if locale.Is("specimens", rw.Text) {
				return all // the whole document is a specimen
			}
			continue
		}
		specimen[rw.Page] = true
	}
	return slices.DeleteFunc(all, func(c Candidate) bool { return specimen[c.Page] })
}
