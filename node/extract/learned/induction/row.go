package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// row is a row of an answered or a read table. Its main line holds most of its cells.
type row struct {
	main           *line
	previous, next *line // the main lines of the adjacent rows, or nil
	cues           []rowCue
	// carried holds the tokens of the whole document by their carried cues, in reading order.
	carried map[hash][]*token
}

// rowCue names a token within a row.
type rowCue struct {
	digest hash
	token  int32
	// isPositional means that the cue names a place in the row, whatever is printed there.
	isPositional bool
}

// The most lines that a row has above and below its main line.
const maxLinesAbove, maxLinesBelow = 4, 8

func newRows(p *page, mains []*line) []*row {
	rows, carried := make([]*row, len(mains)), map[hash][]*token{}
	for i, l := range mains {
		rows[i] = &row{main: l, carried: carried}
		if i > 0 {
			rows[i].previous, rows[i-1].next = mains[i-1], l
		}
	}
	for _, r := range rows {
		r.indexCues()
	}
	for _, l := range p.lines {
		if len(mains) == 0 {
			break
		}
		isMain := l == mains[0]
		for _, t := range l.tokens {
			for _, digest := range carriedCues(t, isMain) {
				carried[digest] = append(carried[digest], t)
			}
		}
		mains = mains[bit(isMain):]
	}
	return rows
}

// carriedCues returns the cues by which t applies to the rows below it, as a group's heading or a merged cell does.
func carriedCues(t *token, isInMainLine bool) []hash {
	const maxPosition = 8
	c, l, at := t.cell, t.line(), len(t.before())
	if !t.isText() || at > maxPosition {
		return nil
	}
	h := t.kind.with(bit(isInMainLine), at)
	cues := []hash{h.with(0, c.left/rowStep), h.with(1, c.Column, int(c.RowKind)).mix(c.Heading)}
	if !isInMainLine {
		cues = append(cues, h.with(2, c.index, len(l.cells)), h.with(3).mix(keyOf(labelOf(t))),
			h.with(4, len(l.cells), (c.left+c.right)/(4*rowStep)), h.with(5, len(l.cells), c.left/(rowStep/4)))
	}
	return cues
}

// followCarried returns the last token up to the main line that has a carried cue, or nil.
func (r *row) followCarried(digest hash) *token {
	tokens := r.carried[digest]
	i, _ := slices.BinarySearchFunc(tokens, r.main.index+1, func(t *token, line int) int { return t.line().index - line })
	if i == 0 {
		return nil
	}
	return tokens[i-1]
}

// lines returns the lines that may hold cells of r.
func (r *row) lines() []*line {
	all := r.main.text.lines
	from, to := max(0, r.main.index-maxLinesAbove), min(len(all), r.main.index+maxLinesBelow+1)
	if r.previous != nil {
		from = max(from, r.previous.index+1)
	}
	if r.next != nil {
		to = min(to, r.next.index)
	}
	return all[from:to]
}

// endsBefore reports whether l belongs to a later row. r may be nil.
func (r *row) endsBefore(l *line) bool { return r != nil && r.next != nil && l.index >= r.next.index }

// owns reports whether the cells of r may wrap into l in the given way.
func (r *row) owns(l *line, f flow) bool {
	if r == nil || r.endsBefore(l) || r.previous != nil && l.index <= r.previous.index {
		return false
	} else if l == r.main {
		return true
	}
	isBelow, other := l.index > r.main.index, r.previous
	if isBelow {
		other = r.next
	}
	kind := l.cells[0].RowKind
	switch {
	case kind == structure.RowTotal, kind == structure.RowHeader && len(l.cells) > 1:
		return false
	case other == nil && len(l.cells) > 1 && (len(l.cells) >= len(r.main.cells) || last(l.cells).words == 0):
		return false
	case f == wrapsAround:
		return other == nil || other.page != l.page || 5*value.Abs(l.y-r.main.y) < 4*value.Abs(l.y-other.y)
	}
	return isBelow == (f == wrapsDown)
}

// sharesGridRow reports whether package structure puts c into the row of the main line.
func (r *row) sharesGridRow(c *cell) bool {
	return c.Table > 0 && slices.ContainsFunc(r.main.cells, func(o *cell) bool {
		return o.Table == c.Table && o.Row == c.Row
	})
}

// rowStep is the size of the grid to which the positions of cells are rounded.
const rowStep = 24

// indexCues gives each cue to the first token that has it, beginning with the main line. The first number of a digest
// only tells the kinds of cue apart.
func (r *row) indexCues() {
	isTaken := map[hash]bool{}
	for _, l := range slices.Concat([]*line{r.main}, filter(r.lines(), func(l *line) bool { return l != r.main })) {
		tokens := filter(l.tokens, func(t *token) bool { return t.kind != sign })
		var before, after [calendar]int // by kind
		for _, t := range tokens {
			after[t.kind]++
		}
		inCell := 0
		for k, t := range tokens {
			var previous, next hash
			if k > 0 {
				previous, inCell = tokens[k-1].key, (inCell+1)*bit(tokens[k-1].cell == t.cell)
			}
			if k+1 < len(tokens) {
				next = tokens[k+1].key
			}
			c, h := t.cell, hash(l.index-r.main.index)
			dividers := count(t.before(), func(o *token) bool { return o.kind == sign && stopKey(o) == keyBefore(t) })
			positional := r.positionalCues(c, inCell)
			for i, digest := range append(positional,
				// The number of the cell, from the left and from the right.
				h.with(10, c.index, inCell), h.with(11, c.index-len(l.cells), inCell),
				h.with(12, c.index, len(l.cells), inCell).mix(t.kind),
				// The right edge, and the number among the tokens of its kind.
				h.with(13, t.right/rowStep).mix(t.kind), h.with(14, (t.right+rowStep/2)/rowStep).mix(t.kind),
				h.with(15, before[t.kind]).mix(t.kind), h.with(16, after[t.kind]).mix(t.kind),
				// The adjacent words and signs.
				h.with(17).mix(previous, t.kind), h.with(18).mix(t.kind, next),
				h.with(19, c.index, len(t.rest())), h.with(20, c.index).mix(keyBefore(t)),
				h.with(22, c.index, dividers).mix(keyBefore(t)), h.with(23, c.left/rowStep, dividers).mix(keyBefore(t)),
				t.kind.with(21, bit(l.index < r.main.index)).mix(previous, keyBefore(t)),
			) {
				if !isTaken[digest] {
					isTaken[digest], r.cues = true, append(r.cues, rowCue{digest, int32(t.index), i < len(positional)})
				}
			}
			before[t.kind]++
			after[t.kind]--
		}
	}
	r.cues = slices.Clone(r.cues)
}

// keyBefore returns the key of the token before t in its cell, which may be a sign.
func keyBefore(t *token) hash {
	if before := t.before(); len(before) > 0 {
		return stopKey(last(before))
	}
	return 0
}

// positionalCues returns the cues of a token by the edges of its cell, and by its column and heading.
func (r *row) positionalCues(c *cell, inCell int) []hash {
	offset := c.line.index - r.main.index
	h, anyLine := hash(offset).with(inCell), hash(inCell).with(-1, -1)
	cues := append(make([]hash, 0, 24), h.with(0, c.left/rowStep), h.with(1, (c.left+rowStep/2)/rowStep),
		h.with(2, c.right/rowStep), h.with(3, (c.left+c.right)/(2*rowStep)))
	if r.owns(c.line, wrapsAround) && c.line.isCloseTo(r.main) {
		cues = append(cues, anyLine.with(4, c.left/rowStep))
	}
	if r.sharesGridRow(c) {
		cues = append(cues, anyLine.with(5, c.Column))
		if c.Heading != 0 {
			cues = append(cues, anyLine.with(6).mix(c.Heading), anyLine.with(7, c.Column).mix(c.Heading),
				h.with(8).mix(c.Heading))
		}
	}
	return cues
}

func (r *row) tokenOf(c rowCue) *token { return r.main.text.tokens[c.token] }

// follow returns the token that a cue within the row or a carried cue names, or nil.
func (r *row) follow(digest hash) *token {
	for _, c := range r.cues {
		if c.digest == digest {
			return r.tokenOf(c)
		}
	}
	return r.followCarried(digest)
}
