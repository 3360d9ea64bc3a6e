package layout

import (
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// Lines may run up or down the edge of a page: where a company is registered stands so on many
// forms. Among the rows beside them their words would be taken for values of these.

// uprights takes the lines that run up or down out of the words of a page. OCR joins some of them
// with print that stands beside: only what is in the column of their high words is theirs.
func uprights(words []doc.Word) (level []doc.Word, lines [][]doc.Word) {
	columns := map[int]doc.Box{}
	for _, w := range words {
		if n := utf8.RuneCountInString(w.Text); n >= leastUpright && w.Box.H() > 2*w.Box.W() {
			columns[w.Line] = columns[w.Line].Union(w.Box)
		}
	}
	if len(columns) == 0 {
		return words, nil
	}
	var upright []doc.Word
	for _, w := range words {
		b := columns[w.Line]
		if x := (w.Box[0] + w.Box[2]) / 2; b.Empty() || x < b[0] || x > b[2] || w.Box.W() > 2*b.W() {
			level = append(level, w)
		} else {
			upright = append(upright, w)
		}
	}
	return level, groupBySourceLine(upright)
}

// leastUpright is how many letters a word has at least that is higher than wide only in such a line.
const leastUpright = 4

// turned gives a box as it is when the page is turned so that what ran down, or else up, stands level.
func turned(b doc.Box, down bool) doc.Box {
	if down {
		return doc.Box{b[1], -b[2], b[3], -b[0]}
	}
	return doc.Box{-b[3], b[0], -b[1], b[2]}
}

// uprightRow gives such a line as a row whose words are where they stand on the page.
func uprightRow(line []doc.Word, h int) *Row {
	down := line[0].Box[1] < line[len(line)-1].Box[1]
	for i := range line {
		line[i].Box = turned(line[i].Box, down)
	}
	rw := newRow(line, h, nil, nil)
	rw.Box = doc.Box{}
	for i := range rw.Tokens {
		t := &rw.Tokens[i]
		t.Box = turned(t.Box, !down)
		rw.Box = rw.Box.Union(t.Box)
	}
	return rw
}
