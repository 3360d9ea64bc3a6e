// Package pagination checks by the printed page numbers that a document has each of its pages once, and in order. It is
// the only judge of that, for all document types.
//
// It reports only what the numbers show. A page whose number is absent or unclear stands in for the page that belongs
// in its place, unless it is blank or has nothing in common with the document.
package pagination

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Document is the input of Check.
type Document struct {
	Account pageroles.Account
	// Inserts holds the numbers of the pages that show another document, such as a specimen bill.
	Inserts []int
	// Wordings lists the wordings that state the page count on confirmed documents in the same layout; see
	// [pagenumber.Candidate].
	Wordings []string
}

// Numbered is a page of the file with its printed number.
type Numbered struct {
	Page int // the position in the file, from 1
	pagenumber.Position
}

// Gap lists the pages that one numbering lacks.
type Gap struct {
	Missing []int // printed numbers, in ascending order
	// At is the page that shows the gap. At.Of is the page count, or 0.
	At Numbered
}

// Report is the outcome of Check.
type Report struct {
	Numbered []Numbered // in the order of the file
	Gaps     []Gap
	Repeated []Numbered // the pages that repeat an earlier page
	// Misplaced has, for each numbering that is out of order, the first page that comes too early.
	Misplaced []Numbered
}

// LacksOnlyLastPage reports whether the document is complete except for the last page of its only numbering.
func (r Report) LacksOnlyLastPage() bool {
	if len(r.Gaps) != 1 || len(r.Repeated)+len(r.Misplaced) > 0 {
		return false
	}
	count := r.Gaps[0].At.Of
	return slices.Equal(r.Gaps[0].Missing, []int{count}) && len(r.Numbered) < count &&
		!slices.ContainsFunc(r.Numbered, func(n Numbered) bool { return n.Of != count && n.Of != 0 })
}

// Check reads the page numbers of d, and reports the pages that are missing, repeated or out of order.
func Check(d Document) (r Report) {
	if slices.ContainsFunc(d.Account.Pages(), func(p doc.Page) bool { return p.Blocks != nil }) {
		return r // Recto has laid out the pages of an office file itself
	}
	f := newFile(d)
	marks := f.readMarks(d.Wordings)
	for _, numbering := range groupByCount(marks) {
		f.checkNumbering(numbering, &r)
	}
	for _, p := range f.pages {
		if p.mark != nil {
			r.Numbered = append(r.Numbered, p.mark.numbered())
		}
	}
	return r
}

// checkNumbering adds to r the faults among marks, which have the same count. They may be several copies of a document.
func (f *file) checkNumbering(marks []*mark, r *Report) {
	var distinct []*mark
	runs := f.splitRuns(marks)
	if len(slices.Concat(runs...)) == len(marks) && !slices.ContainsFunc(runs, f.isFaulty) {
		return
	}
	for _, m := range marks {
		i := slices.IndexFunc(distinct, func(o *mark) bool { return o.Number == m.Number && o.page.hasSameText(m.page) })
		if i < 0 {
			distinct = append(distinct, m)
		} else if !isInCopy(m, distinct[i], runs) {
			r.Repeated = append(r.Repeated, m.numbered())
		}
	}
	for _, run := range f.splitRuns(distinct) {
		if missing, at := f.findMissing(run); missing != nil {
			r.Gaps = append(r.Gaps, Gap{Missing: missing, At: at.numbered()})
		}
		if m := findMisplaced(run); m != nil {
			r.Misplaced = append(r.Misplaced, m.numbered())
		}
	}
}

func (f *file) isFaulty(run []*mark) bool {
	missing, _ := f.findMissing(run)
	return missing != nil || findMisplaced(run) != nil
}

// isInCopy reports whether m, which repeats original, belongs to a copy that is marked as such. The mark may be only on
// the first page of its run.
func isInCopy(m, original *mark, runs [][]*mark) bool {
	if i := slices.IndexFunc(runs, func(run []*mark) bool { return slices.Contains(run, m) }); i > 0 {
		m, original = runs[i][0], runs[0][0]
	}
	return m.page.isMarkedAsCopy() && !original.page.isMarkedAsCopy()
}

// splitRuns divides marks where the numbering begins again. It leaves out a number that recurs anywhere else.
func (f *file) splitRuns(marks []*mark) (runs [][]*mark) {
	var run []*mark
	for _, m := range marks {
		switch {
		case !slices.ContainsFunc(run, func(o *mark) bool { return o.Number == m.Number }):
			run = append(run, m)
		case f.countStandIns(run[len(run)-1].page.index+1, m.page.index) >= m.Number-1:
			runs, run = append(runs, run), []*mark{m}
		}
	}
	return append(runs, run)
}

// findMisplaced returns the first of run that comes before a lower number, or nil.
func findMisplaced(run []*mark) *mark {
	for i, m := range run {
		if slices.ContainsFunc(run[i+1:], func(later *mark) bool { return later.Number < m.Number }) {
			return m
		}
	}
	return nil
}

// maxUncountedGap is the most pages that can be missing between numbers without a count. Numbers that are further apart
// rather belong to an excerpt, or continue those of earlier statements.
const maxUncountedGap = 3

// findMissing returns the numbers that run lacks, and the mark next to the first of them.
func (f *file) findMissing(run []*mark) (missing []int, at *mark) {
	sorted := slices.SortedFunc(slices.Values(run), func(a, b *mark) int { return a.Number - b.Number })
	first, count := run[0], run[0].count
	add := func(from, to, standIns int, beside *mark) {
		if n := to - from + 1 - standIns; n > 0 && (count > 0 || n <= maxUncountedGap) {
			for number := from; number <= to; number++ { // the stand-ins may be any of them
				missing = append(missing, number)
			}
			if at == nil {
				at = beside
			}
		}
	}
	if lowest := sorted[0]; count > 0 || lowest.Form == pagenumber.Labelled {
		before := f.countPagesBefore(first, count == 0)
		add(1+before, lowest.Number-1, 0, lowest)
	}
	for i, m := range sorted[1:] {
		a, b := sorted[i].page.index, m.page.index
		standIns := f.countStandIns(min(a, b)+1, max(a, b))
		add(sorted[i].Number+1, m.Number-1, standIns, sorted[i])
	}
	if highest := sorted[len(sorted)-1]; highest.Number < count {
		add(highest.Number+1+f.countPagesAfter(run), count, 0, highest)
	}
	return missing, at
}
