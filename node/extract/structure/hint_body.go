package structure

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// phrasesBelow returns the phrases of l without the text beside the table that has the headings t.
func (s hintedSheet) phrasesBelow(t tier, l line) []line {
	phrases := s.splitPhrases(l)
	if len(phrases) == len(t) && len(t) > 1 {
		return phrases
	}
	hasFirstCell := slices.ContainsFunc(phrases, func(p line) bool { return t.over(p.box()) == 0 })
	return filter(phrases, func(p line) bool {
		isLeft := p.right() < t[0].left-s.ems(1) && (hasFirstCell || len(phrases) == 1)
		return !isLeft && p.left() <= t[len(t)-1].box[2]+s.ems(4)
	})
}

// countBodyLines returns how many of the first lines belong to the table with the header h. After a total, a field or
// running text, only a line that is filled like the entries continues the table. It widens the first column of h to
// the entries.
func (s hintedSheet) countBodyLines(h *hintedHeader, lines []line) (n int) {
	const maxGap, maxEntryGap = 5.5, 11 // in font sizes; entries with images are far apart
	t, last, interruptions := h.tiers[0], h.lines[len(h.lines)-1], 0
	var entry []line // the phrases of the fullest entry
	for i, l := range lines {
		phrases, gap := s.phrasesBelow(t, l), l.base()-last.base()
		if len(phrases) == 0 {
			continue
		}
		hasFigure := slices.ContainsFunc(phrases, line.isFigure)
		isAlike := len(entry) > 1 && hasFigure &&
			slices.EqualFunc(entry, phrases, func(a, b line) bool { return layout.InColumn(a.box(), b.box()) })
		isFar := gap > s.ems(maxEntryGap) || gap > s.ems(maxGap) && !isAlike
		isHeader := !value.HasDigit(l.text()) && (interruptions > 0 && len(phrases) > 1 ||
			tier(filter(s.readHeadings(l), func(h hintedHeading) bool { return h.IsExact })).countNamed() > 1)
		if isFar || isHeader || interruptions > maxGroupDepth {
			break
		}
		last = l
		isDivided := len(phrases) >= min(2, len(t)) || s.isSpaced(t) && t.placeInOrder(phrases) != nil
		isFull := isAlike || hasFigure && len(phrases) >= max(MinCells, 2*len(entry)/3) || entry == nil
		switch first := phrases[0]; {
		case classifyWording(first.text()) == wordingClear && hasFigure:
			if interruptions++; interruptions == 1 {
				n = i + 1
			}
		case isLabelEnd(first[len(first)-1]), s.IsField(first.text()) && len(phrases) < max(MinCells, len(entry)):
			interruptions++
		case isDivided && (interruptions == 0 || isFull):
			if n, interruptions = i+1, 0; len(phrases) >= len(entry) {
				entry, t[0].left = phrases, min(t[0].left, first.left())
			}
		case interruptions == 0 && gap < s.ems(1.9) && t[t.over(l.box())+1:].over(l.box()) < 0: // a wrapped cell
			n = i + 1
		default:
			interruptions++
		}
	}
	return n
}

// isSpaced reports whether only spaces separate the headings t, so that values need not stand below their headings.
func (s hintedSheet) isSpaced(t tier) bool {
	return len(split(t, func(a, b hintedHeading) bool { return float64(b.box[0]-a.box[2]) > s.wideGap })) == 1
}

// countFitting returns the number of cells of r that have the kind of value that their heading in t expects.
func (t tier) countFitting(r row) (n int) {
	const maxUnit = 6 // letters
	for k, cell := range r {
		digits, letters := value.Counts(slices.Concat(cell...).text())
		if len(cell) > 0 && (!t[k].HoldsFigures || digits > 0 && letters <= maxUnit) && (!t[k].HoldsText || letters > 0) {
			n++
		}
	}
	return n
}

// placeInOrder gives each column one of phrases, or else one word, with the remaining words in the first column of
// text. It returns nil unless all values fit their columns.
func (t tier) placeInOrder(phrases []line) (r row) {
	if len(phrases) != len(t) {
		var units []line // a currency sign stays with its amount
		words := slices.Concat(phrases...)
		isSuffix := isCurrencySign(words[len(words)-1].Text)
		for _, unit := range split(words, func(a, b *word) bool {
			return isSuffix && !isCurrencySign(b.Text) || !isSuffix && !isCurrencySign(a.Text)
		}) {
			units = append(units, unit)
		}
		k, extra := slices.IndexFunc(t, func(h hintedHeading) bool { return h.HoldsText }), len(units)-len(t)
		if k < 0 || extra < 0 {
			return nil
		}
		phrases = slices.Replace(units, k, k+extra+1, slices.Concat(units[k:k+extra+1]...))
	}
	for _, p := range phrases {
		r = append(r, []line{p})
	}
	if t.countFitting(r) < len(t) {
		return nil
	}
	return r
}

// findCuts returns a cut between all neighbouring headings: at a ruling, or else in the widest of the gaps that the
// fewest phrases cross.
func (t tier) findCuts(lines [][]line, ruled cuts) (found cuts) {
	lines = filter(lines, func(phrases []line) bool { return len(phrases) > 1 })
	for _, h := range t {
		lines = append(lines, h.lines)
	}
	stretches := measureCover(lines)
	for k := 1; k < len(t); k++ {
		from, to := centreX(t[k-1].box), centreX(t[k].box)
		cut := (from + to) / 2
		if i := ruled.column(to) - 1; i >= 0 && ruled[i] > from {
			cut = ruled[i]
		} else if gaps := filter(stretches, func(s stretch) bool { return s.from >= from && s.to <= to }); gaps != nil {
			best := slices.MinFunc(gaps, func(a, b stretch) int { return cmp.Or(a.cover-b.cover, b.to-b.from-a.to+a.from) })
			cut = max(best.from, best.to-t[k].lines[0].box().H()/2)
		}
		found = append(found, cut)
	}
	return found
}

// placeTier returns the frame that the headings t and lines form, and each line of the frame divided into its columns.
func (s hintedSheet) placeTier(t tier, lines []line) (f *frame, printed []row) {
	g := &grid{}
	var phrases [][]line
	for _, l := range lines {
		own := s.phrasesBelow(t, l)
		if len(own) == 0 {
			own = []line{l}
		}
		phrases, g.lines = append(phrases, own), append(g.lines, slices.Concat(own...))
	}
	words := slices.Concat(g.lines...)
	g.cuts = t.findCuts(phrases, s.findRuledCuts(words.box(), words))
	for _, own := range phrases {
		r := g.place(own, false)
		if s.isSpaced(t) || len(own) == len(t) && t.countFitting(r) < len(t) {
			if ordered := t.placeInOrder(own); ordered != nil {
				r = ordered
			}
		}
		printed = append(printed, r)
	}
	return newFrame(g, s.sheet, s.index), printed
}

// newPiece returns the piece that has the header h and the lines of body.
func (s hintedSheet) newPiece(h *hintedHeader, body []line) *piece {
	p := &piece{header: []Row{{Kind: RowHeader, Page: s.index, lines: h.lines}}, isHeaderCertain: true}
	for _, heading := range slices.Concat(h.tiers...) {
		cell := newTableCell(s.newCell(heading.lines, cellFormat{}), s.index)
		p.header[0].Cells = append(p.header[0].Cells, cell)
		p.columns = append(p.columns, Column{Headings: []string{cell.Value()}})
	}
	t := h.tiers[0]
	if len(h.tiers) > 1 {
		p.frame, p.body = s.readTiers(t, h.tiers[1], body)
		return p
	}
	body = filter(body, func(l line) bool { return len(s.phrasesBelow(t, l)) > 0 })
	f, printed := s.placeTier(t, slices.Concat(h.lines[len(h.lines)-1:], body))
	s.joinRows(f.grid, printed, 1)
	f.rows = f.rows[1:]
	p.frame, p.body = f, f.readRows()
	for i := 1; i < len(p.body) && len(t) > 1; i++ {
		r := &p.body[i]
		isApart := p.body[i-1].Kind == RowNote || r.top()-p.body[i-1].bottom() >= s.ems(1.6)
		if isApart && !r.isDivided() && !r.isBold() && !r.firstCell().isLabel() &&
			s.isLabelled(r.lines[0]) && p.body[0].isDivided() {
			r.Kind = RowNote // a labelled remark below an entry
		}
	}
	return p
}

// readTiers returns the entries that have a line for the upper headings, and may have a line for the lower ones.
func (s hintedSheet) readTiers(upper, lower tier, body []line) (f *frame, rows []Row) {
	f, first := s.placeTier(upper, body)
	below, second := s.placeTier(lower, body)
	isOnlyLower := func(n int) bool { // line n fits the lower headings, and cannot begin an entry
		return n < len(body) && lower.countFitting(second[n]) >= len(s.splitPhrases(body[n])) &&
			upper.countFitting(first[n][:1]) == 0
	}
	for i := 0; i < len(body); i++ {
		r, rest := f.newRow(first[i]), below.newRow(make(row, len(lower)))
		end := i + 1 // of the wrapped text between the two lines
		for r.isDivided() && end < len(body) && first[end].countFilled() == 1 && lower.countFitting(second[end]) == 0 {
			end++
		}
		for ; i+1 < end && isOnlyLower(end); i++ {
			wrapped := f.newRow(first[i+1])
			r.Cells[wrapped.firstColumn()].appendPart(wrapped.firstCell())
			r.lines = append(r.lines, wrapped.lines...)
		}
		isEntry := r.isDivided() || isOnlyLower(i+1)
		if n := i + 1; n < len(body) && isEntry && classifyWording(body[n][0].Text) != wordingClear {
			asUpper, asLower := upper.countFitting(first[n]), lower.countFitting(second[n])
			if asUpper < len(upper) || asLower >= len(s.splitPhrases(body[n])) {
				rest, i = below.newRow(second[n]), n
			}
		}
		r.Cells, r.lines = append(r.Cells, rest.Cells...), append(r.lines, rest.lines...)
		rows = append(rows, r)
	}
	return f, rows
}
