package template

import (
	"cmp"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// slot is one place where a confirmed value was printed, with the anchors that find that place again.
type slot struct {
	Format format `json:"format,omitzero"`
	Extent extent `json:"extent,omitzero"`
	// Parts is set for a date that is read from its parts.
	Parts *dateParts `json:"parts,omitempty"`

	Label hash     `json:"label,omitempty"` // the words to the left
	Near  []anchor `json:"near,omitempty"`
	X0    int      `json:"x0"`
	X1    int      `json:"x1"`
	Y     int      `json:"y"`
	Page  int      `json:"page,omitempty"`
	Later int      `json:"later,omitempty"` // number of pages that follow
	Rank  int      `json:"rank,omitempty"`
	Shape hash     `json:"shape"`

	// Echo means that the reviewer was shown an equal value in another place. The slot then only checks that place.
	Echo bool `json:"echo,omitempty"`
	// Closing means that the value is a number without a label that closes its column, as a total may.
	Closing bool `json:"closing,omitempty"`
}

// anchor is a word near a slot: the word's digest, its left edge and its vertical centre.
type anchor [3]int

// Weights of a slot's anchors. An anchor word that is missing from a page was probably not fixed text, so it counts
// less against a place than a word that stands elsewhere.
const (
	labelWeight   = 30
	nearWeight    = 5
	missingWeight = 2
	columnWeight  = 10
	rankWeight    = 8
	shapeWeight   = 8
	pageWeight    = 6
	heightWeight  = 4
)

// Thresholds on the share of a slot's anchors that hold at a place.
const (
	minScore    = 0.5
	strongScore = 0.7
	minLead     = 0.06 // over the best place with another value
)

const (
	nearWords      = 6  // anchor words for each slot
	maxOccurrences = 40 // places examined for one anchor word or label
)

// newSlot returns the slot for a value that begins at s.
func (p *Page) newSlot(kind spanKind, s *span) slot {
	out := slot{Label: s.label, X0: s.x0, X1: s.x1, Y: s.y, Page: s.page, Later: len(p.text.Pages) - 1 - s.page, Rank: s.rank, Shape: shapeOf(kind, s.text)}
	out.Closing = kind == numberSpan && s.label == 0 && out.findClosing(p, s.page) == s
	distance := func(w word) int { // a word in the same row is nearer than one as far above
		dx, dy := max(w.x0-s.x1, s.x0-w.x1, 0)/4, w.y-s.y
		return dx*dx + dy*dy
	}
	near := slices.DeleteFunc(slices.Clone(p.words), func(w word) bool {
		own := w.x0 >= s.x0 && value.Abs(w.y-s.y) <= s.height/2 && (kind == textSpan || w.x0 < s.x1)
		return w.page != s.page || own
	})
	slices.SortStableFunc(near, func(a, b word) int { return distance(a) - distance(b) })
	for _, w := range near[:min(len(near), nearWords)] {
		out.Near = append(out.Near, anchor{int(w.key), w.x0, w.y})
	}
	return out
}

// voteWeight returns the weight of the slot's vote. All echoes of a value together weigh less than its own place.
func (s *slot) voteWeight() float64 {
	if s.Echo {
		return minScore * minScore / maxSlots
	}
	return 1
}

// hit is a value that a slot found.
type hit struct {
	value, raw string
	span       *span
	box        doc.Box
	score      float64
	doubtful   bool // the text has another reading, or does not end as on the sample
	labelled   bool // the value has the slot's label, column and rank, or closes the column as the slot did
}

// isStrong reports whether the place of h is beyond doubt. The label suffices, because the words around a total move
// with the length of the table above it.
func (h hit) isStrong() bool { return h.score >= strongScore || h.labelled }

// locate returns the value at the place that fits the slot best. It returns false unless one value clearly leads.
func (s *slot) locate(p *Page, ft doc.FieldType, h value.Hints) (hit, bool) {
	var best hit
	kind := kindOf(ft)
	if s.Parts != nil {
		kind = textSpan
	}
	for _, c := range s.rankSpans(p, kind) {
		if best.span == nil && c.score < minScore || best.score-c.score >= minLead {
			break
		}
		switch s.readAt(p, ft, h, &c); {
		case c.value == "":
		case best.span == nil:
			best = c
		case c.value != best.value:
			return hit{}, false
		}
	}
	return best, best.span != nil
}

// readAt sets the value of c to the text at its span, or leaves it empty if the text is no value of type ft.
func (s *slot) readAt(p *Page, ft doc.FieldType, h value.Hints, c *hit) {
	if s.Parts != nil {
		s.Parts.read(c)
		return
	}
	if kindOf(ft) == textSpan {
		s.Extent.read(p, ft, h, c)
		return
	}
	c.raw, c.box = c.span.text, c.span.row.BoxOf(c.span.at)
	c.value, c.doubtful = s.Format.parse(ft, c.raw, h), s.Format.isAmbiguous(ft, c.raw, h)
}

// rankSpans scores the spans for which at least one text anchor holds, and returns them best first.
func (s *slot) rankSpans(p *Page, kind spanKind) []hit {
	list := p.spansOf(kind)
	points := map[*span]int{}
	full := columnWeight + rankWeight + shapeWeight + pageWeight + heightWeight
	if s.Label != 0 {
		full += labelWeight
		labelled := list.byLabel[s.Label]
		for _, c := range labelled[:min(len(labelled), maxOccurrences)] {
			points[c] = labelWeight
		}
	}
	closing := map[*span]bool{}
	if s.Closing {
		full += labelWeight
		for _, page := range []int{s.Page, len(p.text.Pages) - 1 - s.Later} {
			if c := s.findClosing(p, page); c != nil && c.label == 0 {
				points[c], closing[c] = labelWeight, true
			}
		}
	}
	for _, a := range s.Near {
		words := p.byKey[hash(a[0])]
		if len(words) == 0 {
			full += missingWeight
			continue
		}
		full += nearWeight
		for _, w := range words[:min(len(words), maxOccurrences)] {
			y := w.y + s.Y - a[2]
			for _, c := range list.between(w.page, y-p.line/2, y+p.line/2) {
				if s.isAligned(p, kind, c, w.x0-a[1]) {
					points[c] += nearWeight
				}
			}
		}
	}
	out := make([]hit, 0, len(points))
	for c, n := range points {
		labelled := closing[c] || s.Label != 0 && c.label == s.Label && c.rank == s.Rank && s.isAligned(p, kind, c, 0) && s.isOnPageOf(p, c)
		out = append(out, hit{span: c, score: min(1, float64(n+s.positionPoints(p, kind, c))/float64(full)), labelled: labelled})
	}
	slices.SortFunc(out, func(a, b hit) int {
		return cmp.Or(cmp.Compare(b.score, a.score), a.span.row.Index-b.span.row.Index, a.span.at.From-b.span.at.From, cmp.Compare(a.span.text, b.span.text))
	})
	return out
}

// findClosing returns the last number on a page that has the slot's column, rank and decimals, or nil. Numbers in running
// text, such as those of a footer, do not count.
func (s *slot) findClosing(p *Page, page int) *span {
	for _, c := range slices.Backward(p.spansOf(numberSpan).between(page, 0, math.MaxInt32-1)) {
		cell := c.row.CellOf(c.at.From)
		standsAlone := cell.From == c.at.From && cell.To-c.at.To <= 1 || cell.To-cell.From == c.at.To-c.at.From+1
		if standsAlone && c.rank == s.Rank && shapeOf(numberSpan, c.text) == s.Shape && s.isAligned(p, numberSpan, c, 0) {
			return c
		}
	}
	return nil
}

// positionPoints returns the weight of the anchors other than words that hold for c.
func (s *slot) positionPoints(p *Page, kind spanKind, c *span) (points int) {
	add := func(weight int, holds bool) {
		if holds {
			points += weight
		}
	}
	add(columnWeight, s.isAligned(p, kind, c, 0))
	add(rankWeight, c.rank == s.Rank)
	add(shapeWeight, shapeOf(kind, c.text) == s.Shape)
	add(pageWeight, s.isOnPageOf(p, c))
	add(heightWeight, value.Abs(c.y-s.Y) <= p.line/2)
	return points
}

// isOnPageOf reports whether c is on the slot's page, counted from the start or from the end.
func (s *slot) isOnPageOf(p *Page, c *span) bool {
	return c.page == s.Page || len(p.text.Pages)-1-c.page == s.Later
}

// isAligned reports whether c shares its left edge, right edge or centre with the slot moved right by shift.
func (s *slot) isAligned(p *Page, kind spanKind, c *span, shift int) bool {
	return s.offset(kind, c, shift) < p.line
}

// offset returns the least distance between the left edges, right edges or centres of c and the slot moved right by shift.
func (s *slot) offset(kind spanKind, c *span, shift int) int {
	left, right := c.x0-s.X0-shift, c.x1-s.X1-shift
	if kind == textSpan && c.rank != s.Rank {
		return value.Abs(left)
	}
	return min(value.Abs(left), value.Abs(right), value.Abs(left+right)/2)
}
