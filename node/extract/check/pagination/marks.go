package pagination

import (
	"cmp"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// mark is a page number that counts as evidence.
type mark struct {
	pagenumber.Candidate
	page *page
	// count is the page count of the mark's numbering, or 0. It differs from Of if that is absent or misread.
	count int
}

func (m *mark) numbered() Numbered {
	n := Numbered{Page: m.page.Number, Position: m.Position}
	n.Of = m.count
	return n
}

const (
	// maxShift is the share of a page by which a number may move between pages.
	maxShift = 0.04
	// maxSurplus limits by how many pages a count without a label may exceed the file. "3/26" is rather a date.
	maxSurplus = 4
	// maxDistance limits the search for the numbers that confirm a candidate, in pages.
	maxDistance = 4
)

// readMarks chooses the number of each page, and returns the numbers in the order of the file.
func (f *file) readMarks(wordings []string) (marks []*mark) {
	for _, p := range f.pages {
		var best *pagenumber.Candidate
		for i, c := range p.candidates {
			if f.isEvidence(p, c, wordings) && (best == nil || f.compare(c, *best) >= 0) {
				best = &p.candidates[i]
			}
		}
		if best == nil {
			continue
		}
		for _, c := range p.candidates { // a sheet may show several pages
			if c == *best || best.Form == pagenumber.LabelledCount && c.IsClear && isNextTo(c, *best) {
				marks = append(marks, &mark{Candidate: c, page: p, count: c.Of})
				p.mark = cmp.Or(p.mark, marks[len(marks)-1])
			}
		}
	}
	marks = dropMisread(marks)
	shareCounts(marks)
	return marks
}

// isNextTo reports whether c is the number of another page of the same numbering as chosen.
func isNextTo(c, chosen pagenumber.Candidate) bool {
	return c.Wording == chosen.Wording && c.Of == chosen.Of && c.Number != chosen.Number
}

// compare orders the candidates of one page by the strength of their evidence.
func (f *file) compare(a, b pagenumber.Candidate) int {
	rank := func(c pagenumber.Candidate) (n int) {
		if n = 4 * int(c.Form); c.Of == len(f.pages) {
			n += 2
		}
		if c.InMargin {
			n++
		}
		return n
	}
	return rank(a) - rank(b)
}

// isEvidence reports whether the candidate c on p can be relied on.
func (f *file) isEvidence(p *page, c pagenumber.Candidate, wordings []string) bool {
	isPlausible := c.Of <= len(f.pages)+maxSurplus
	if c.IsClear && c.IsInText {
		_, advances := f.compareWithNeighbours(p, c)
		return advances || isPlausible && c.Number == p.index+1
	}
	if !c.IsClear || c.Form == pagenumber.LabelledCount {
		return c.IsClear
	}
	// A column of dates and a table of contents have several numbers in one wording.
	if slices.ContainsFunc(p.candidates, func(o pagenumber.Candidate) bool {
		return o.Wording == c.Wording && o.Number != c.Number && math.Abs(o.X-c.X) < maxShift && (o.Of > 0) == (c.Of > 0)
	}) {
		return false
	}
	if c.Of > 0 && slices.Contains(wordings, c.Wording) && (c.InMargin || c.Wording != "/") {
		return true
	}
	isConstant, advances := f.compareWithNeighbours(p, c)
	switch c.Form {
	case pagenumber.Labelled:
		return !isConstant
	case pagenumber.BareCount:
		return advances || isPlausible && !isConstant
	case pagenumber.OtherWording:
		return advances && isPlausible && c.InMargin
	default:
		return advances && c.Number <= len(f.pages)+maxSurplus
	}
}

// compareWithNeighbours reports whether a nearby page with other text has the same number in the place of c, and whether
// one has another number of the same numbering there.
func (f *file) compareWithNeighbours(p *page, c pagenumber.Candidate) (isConstant, advances bool) {
	for _, other := range f.pages[max(0, p.index-maxDistance):min(len(f.pages), p.index+maxDistance+1)] {
		for _, o := range other.candidates {
			if other == p || o.Wording != c.Wording || o.Of != c.Of || !isInSamePlace(o, c) {
				continue
			}
			isConstant = isConstant || o.Number == c.Number && !p.hasSameText(other)
			advances = advances || o.Number != c.Number
		}
	}
	return isConstant && !advances, advances
}

// isInSamePlace reports whether two numbers stand in the same place, or in the mirrored places of facing pages.
func isInSamePlace(a, b pagenumber.Candidate) bool {
	return math.Abs(a.Y-b.Y) < maxShift && min(math.Abs(a.X-b.X), math.Abs(1-a.X-b.X)) < maxShift
}

// dropMisread returns marks without the numbers that the neighbouring pages contradict. Their pages count as unnumbered.
func dropMisread(marks []*mark) (kept []*mark) {
	for i, m := range marks {
		isTaken := func(o *mark) bool {
			return o != m && o.Of == m.Of && o.Number == m.Number && !o.page.hasSameText(m.page)
		}
		if i > 0 && m.page.isScan() && marks[i-1].Of == m.Of {
			expected := marks[i-1].Number + 1
			isVacant := !slices.ContainsFunc(marks, func(o *mark) bool { return o.Of == m.Of && o.Number == expected })
			isEnclosed := i+1 < len(marks) && marks[i+1].Number == expected+1
			isLast := m.Number > 1 && m.Number != expected && expected == m.Of
			if isVacant && (isEnclosed && !isRepeat(m, marks) || isLast && slices.ContainsFunc(marks, isTaken)) {
				m.page.mark = nil
				continue
			}
		}
		kept = append(kept, m)
	}
	return kept
}

func isRepeat(m *mark, marks []*mark) bool {
	return slices.ContainsFunc(marks, func(o *mark) bool { return o != m && o.Number == m.Number && o.page.hasSameText(m.page) })
}

// shareCounts gives the pages of one numbering the same count, if a page omits it, if OCR has misread it, or if it
// grows from page to page.
func shareCounts(marks []*mark) {
	for start, end := 0, 1; start < len(marks); start, end = end, end+1 {
		for end < len(marks) && continues(marks[:end], marks[end]) {
			end++
		}
		chain, votes, count := marks[start:end], map[int]int{}, 0
		for _, m := range chain {
			if m.Of >= chain[len(chain)-1].Number {
				votes[m.Of]++
			}
		}
		for of, n := range votes {
			if n > votes[count] || n == votes[count] && of < count {
				count = of
			}
		}
		for _, m := range chain {
			m.count = cmp.Or(count, m.Of)
		}
	}
}

// continues reports whether the mark b belongs to the numbering of the last of the marks before it.
func continues(before []*mark, b *mark) bool {
	a := before[len(before)-1]
	if a.Of == b.Of || a.Of == 0 || b.Of == 0 {
		count := max(a.Of, b.Of)
		return b.Number > a.Number && (count == 0 || b.Number <= count)
	}
	if i := len(before) - 2; i >= 0 && before[i].Of == b.Of && before[i].Number == a.Number {
		return false // a is on the back of the page that b follows
	}
	mayBeMisread := (a.page.isScan() || b.page.isScan()) && a.Wording == b.Wording
	return b.Number == a.Number+1 && (mayBeMisread || a.Number == a.Of)
}

// groupByCount returns the marks of each count, in the order of the file.
func groupByCount(marks []*mark) (groups [][]*mark) {
	for _, m := range marks {
		i := slices.IndexFunc(groups, func(g []*mark) bool { return g[0].count == m.count })
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], m)
	}
	return groups
}
