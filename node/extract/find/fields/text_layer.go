package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// sourceOf returns the source of the words of c.
func (r *reader) sourceOf(c page.Candidate) doc.Source {
	if c.Page >= len(r.page.Layout.Pages) {
		return doc.FromOCR
	}
	return layout.SourceAt(r.page.Layout.Pages[c.Page], c.Box)
}

// preferTextLayer exchanges the best of ranked, if OCR read it, with a candidate from the text layer of which it may be
// a misreading, such as a company number in a stamp. Each takes the other's score.
func (r *reader) preferTextLayer(spec doc.FieldSpec, ranked []page.Scored) {
	const charsPerError, maxErrors = 6, 2
	if len(ranked) < 2 || spec.Repeated || r.sourceOf(ranked[0].Candidate) != doc.FromOCR {
		return
	}
	best := ranked[0]
	limit := min(maxErrors, len(best.Value)/charsPerError)
	// Different dates and amounts are often similar, so they compete only under the same label.
	needsLabel := spec.Type != doc.Identifier && spec.Type != doc.Name && spec.Type != doc.Email
	i := slices.IndexFunc(ranked, func(c page.Scored) bool {
		isRival := c.LabelForm != "" && c.LabelForm == best.LabelForm || !needsLabel && c.Score >= page.MinScore
		return isRival && value.Distance(c.Value, best.Value, limit) <= limit && r.sourceOf(c.Candidate) == doc.FromText
	})
	if i > 0 {
		ranked[0], ranked[i] = ranked[i], best
		ranked[0].Score, ranked[i].Score = ranked[i].Score, ranked[0].Score
	}
}
