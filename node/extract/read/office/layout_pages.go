package office

import (
	"slices"
)

// paginate splits the continuous layout into pages.
func (l *layout) paginate() []Page {
	const room = paperHeight - 2*margin
	var start, last float64
	l.starts = []float64{start}
	for _, at := range l.breaks {
		for at-start > room {
			if last <= start { // a row taller than a page is split anywhere
				last = start + room
			}
			start = last
			l.starts = append(l.starts, start)
		}
		if _, isForced := slices.BinarySearch(l.forced, at); isForced && at > start {
			start = at
			l.starts = append(l.starts, start)
		}
		last = at
	}
	l.dropEmptyPages()
	pages := slices.Repeat([]Page{{width: l.width}}, len(l.starts))
	counts := make([]int, len(pages))
	for _, w := range l.words {
		n, _ := l.locate(w)
		counts[n]++
	}
	for n, count := range counts {
		pages[n].Words = slices.Grow(pages[n].Words, count)
	}
	for _, w := range l.words {
		n, w := l.locate(w)
		pages[n].Words = append(pages[n].Words, w)
	}
	for _, w := range l.bullets {
		n, w := l.locate(w)
		pages[n].bullets = append(pages[n].bullets, w)
	}
	l.distributePictures(pages)
	return pages
}

// dropEmptyPages removes the pages without content from l.starts, but keeps one page of an empty document.
func (l *layout) dropEmptyPages() {
	filled := make([]bool, len(l.starts))
	for _, w := range l.words {
		n, _ := l.locate(w)
		filled[n] = true
	}
	for _, p := range l.pictures {
		n, _ := l.locate(Word{Y: p.Y + p.Height/2})
		filled[n] = true
	}
	kept := 0
	for n, start := range l.starts {
		if filled[n] {
			l.starts[kept] = start
			kept++
		}
	}
	l.starts = l.starts[:max(kept, 1)]
}

// locate returns the index of the page that w is on, and w with its position on that page.
func (l *layout) locate(w Word) (int, Word) {
	n, _ := slices.BinarySearch(l.starts[1:], w.Y)
	w.Y += margin - l.starts[n]
	return n, w
}
