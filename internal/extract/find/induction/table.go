package induction

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// This file divides a table into records by its row of headings, and finds the rules of its columns.

// columnSet has one bit for each column of a table.
type columnSet uint64

const maxColumns = 64

// heading identifies the row of headings of a table.
type heading struct {
	Text hash `json:"text"`
	Nth  int  `json:"nth,omitempty"`
	Skip int  `json:"skip,omitempty"` // rows between the headings and the first record
}

// alignment states on which line of a record the cells stand that do not wrap.
type alignment uint8

const (
	onFirstLine alignment = iota
	onLastLine
	onMiddleLine
	unclearAlignment // the examples differ
)

// shape describes the records of a table.
type shape struct {
	Required  columnSet `json:"required"`          // filled in every record
	Filled    columnSet `json:"filled"`            // in any record
	Wrapped   columnSet `json:"wrapped,omitempty"` // continued on a further line
	Alignment alignment `json:"alignment,omitempty"`
	Ends      []hash    `json:"ends,omitempty"` // the first cell after the table
	HasTotal  bool      `json:"has_total,omitempty"`
}

// tableSample is a table of an example.
type tableSample struct {
	Heading heading            `json:"heading"`
	Shape   shape              `json:"shape"`
	Columns map[string]*sample `json:"columns"`
	// Blanks holds, by column name, the texts of the cells for which the model gave no value.
	Blanks map[string][]hash `json:"blanks,omitempty"`
	// Unread holds a few of the texts in each column that no property reads.
	Unread map[int][]hash `json:"unread,omitempty"`

	isClosed bool // the next row is no record, whatever its text
}

// record is one entry of a table, which may have several lines.
type record struct {
	cells           [][]*token // by column
	filled, wrapped columnSet
}

// join returns r followed by the line next. Only the cells of a line that lacks the required columns count as wrapped.
func (r record) join(next record) record {
	if r.cells == nil {
		return next
	}
	for column, tokens := range next.cells {
		r.cells[column] = slices.Concat(r.cells[column], tokens)
	}
	r.filled, r.wrapped = r.filled|next.filled, r.wrapped|next.wrapped
	return r
}

// grid is a table as the page prints it.
type grid struct {
	records []record
	used    []*token // those of the records and of repeated headings
	end     hash
}

// split assigns the words of r to the columns of the headings. It returns false if r is wider than the table.
func split(r, headings *row) (out record, ok bool) {
	const maxOverhang = 150
	out.cells = make([][]*token, len(headings.cells))
	for _, c := range r.cells {
		for from := 0; from < len(c.tokens); {
			to := from + 1 // narrow gaps leave two columns in one cell
			for to < len(c.tokens) && !slices.ContainsFunc(headings.cells[1:], func(h *cell) bool {
				return value.Abs(h.X0-c.tokens[to].X0) <= xTolerance/4 && headings.cells[h.index-1].overlap(rectOf(c.tokens[from:to])) > 0
			}) {
				to++
			}
			at := rectOf(c.tokens[from:to])
			best := slices.MaxFunc(headings.cells, func(a, b *cell) int { return a.overlap(at) - b.overlap(at) })
			if i := slices.IndexFunc(headings.cells, func(h *cell) bool { return value.Abs(h.X0-at.X0) <= xTolerance/4 }); i >= 0 {
				best = headings.cells[i]
			}
			if best.overlap(at) < -maxOverhang {
				return out, false
			}
			out.cells[best.index], out.filled = append(out.cells[best.index], c.tokens[from:to]...), out.filled|1<<best.index
			from = to
		}
	}
	return out, true
}

// findHeadings returns the row of h, or nil.
func (p *page) findHeadings(h heading) *row {
	for _, r := range p.rows {
		if r.key == h.Text {
			if h.Nth--; h.Nth < 0 {
				return r
			}
		}
	}
	return nil
}

// maxRowGap is the widest gap within a table, in heights of a line.
const maxRowGap = 3

// scan returns at most limit records below the headings, on all pages.
func (p *page) scan(headings *row, skip int, s shape, limit int) (g grid) {
	last := p.rows[min(headings.index+skip, len(p.rows)-1)]
	var leading record // the lines above the next record's main line
	for i := last.index + 1; i < len(p.rows); i++ {
		r := p.rows[i]
		line, fits := split(r, headings)
		g.end = digestOf(cellStart, r.cells[0].tokens)
		gap := r.top - last.bottom
		fits = fits && gap <= maxRowGap*r.height && !slices.Contains(s.Ends, g.end)
		isMain, isLoose := fits && line.filled&s.Required == s.Required, fits && line.filled&^s.Wrapped == 0
		if !isMain {
			line.wrapped = line.filled
		}
		switch n := len(g.records); {
		case isMain && n < limit:
			g.records, leading = append(g.records, leading.join(line)), record{}
		case isLoose && n < limit && p.leadsRecord(r, headings, s, n == 0 || leading.cells != nil, gap):
			leading = leading.join(line)
		case isLoose && n > 0 && r.isClose(gap) && s.Alignment != onLastLine:
			g.records[n-1] = g.records[n-1].join(line)
		default:
			next, repeated := p.continuation(last, headings, skip, s)
			if next < 0 || n >= limit {
				return g
			}
			g.used, i = append(g.used, repeated...), next-1
			last = &row{index: i, page: p.rows[next].page, bottom: p.rows[next].top}
			continue
		}
		g.used, g.end, last = append(g.used, r.tokens...), 0, r
	}
	return g
}

// leadsRecord reports whether r, a line of wrapped cells, belongs to the record below it. isFirst means that no record
// above can take it. Otherwise, centred records are divided at their widest gap; gap is the one above r.
func (p *page) leadsRecord(r, headings *row, s shape, isFirst bool, gap int) bool {
	for i := r.index + 1; s.Alignment != onFirstLine && i < min(len(p.rows), r.index+maxLines); i++ {
		line, fits := split(p.rows[i], headings)
		below := p.rows[i].top - p.rows[i-1].bottom
		if !fits || !r.isClose(below) || s.Alignment == onMiddleLine && !isFirst && below+r.height/4 >= gap {
			return false
		}
		if line.filled&s.Required == s.Required || line.filled&^s.Wrapped != 0 {
			return line.filled&s.Required == s.Required
		}
	}
	return false
}

// continuation returns the index of the row on the next page with which a table continues after the row last, or -1, and
// the words of its repeated headings.
func (p *page) continuation(last, headings *row, skip int, s shape) (next int, repeated []*token) {
	const maxFooterRows = 4
	after := p.rowsAfter(last)
	first := last.index + after + 1
	if last.tokens == nil || after > maxFooterRows || first >= len(p.rows) {
		return -1, nil
	}
	top := p.rows[first:min(first+maxMarginRows, len(p.rows))]
	if i := slices.IndexFunc(top, func(r *row) bool { return r.key == headings.key }); i >= 0 && first+i+skip+1 < len(p.rows) {
		for _, r := range p.rows[first+i : first+i+skip+1] {
			repeated = append(repeated, r.tokens...)
		}
		return first + i + skip + 1, repeated
	}
	if i := slices.IndexFunc(top, func(r *row) bool { return !r.isPageHeader }); i >= 0 {
		if line, fits := split(top[i], headings); fits && line.filled&s.Required == s.Required && len(top[i].cells) > 1 {
			return first + i, nil
		}
	}
	return -1, nil
}

// maxHeadingRows is the number of rows above a table that may hold its headings.
const maxHeadingRows = 3

// learnTable returns the sample of the table f, or nil if no rules reproduce it.
func (l *learner) learnTable(spec doc.FieldSpec, f doc.Field) *tableSample {
	var rows []int // a cell may have been located at equal words outside the table
	for _, c := range f.Rows[0] {
		if tokens := l.tokensAt(c); len(tokens) > 0 {
			rows = append(rows, tokens[0].cell.row.index)
		}
	}
	for _, first := range slices.Compact(slices.Sorted(slices.Values(rows))) {
		if t := l.learnTableAt(spec, f, first); t != nil {
			return t
		}
	}
	return nil
}

// learnTableAt is learnTable for a table that begins in the row first.
func (l *learner) learnTableAt(spec doc.FieldSpec, f doc.Field, first int) *tableSample {
	for skip := 0; skip < min(maxHeadingRows, first); skip++ {
		headings := l.rows[first-skip-1]
		if len(headings.cells) < 2 || len(headings.cells) > maxColumns {
			continue
		}
		var best *tableSample
		var used []*token // the fewest, because a shape may take a row of totals for the rest of wrapped cells
		for key := range headings.cells {
			others := ^columnSet(1 << key)
			for _, s := range []shape{{}, {Wrapped: others}, {Wrapped: others, Alignment: onLastLine}, {Wrapped: others, Alignment: onMiddleLine}} {
				s.Required = 1 << key
				if g := l.scan(headings, skip, s, len(f.Rows)); len(g.records) == len(f.Rows) && (best == nil || len(g.used) < len(used)) {
					if t := l.tryShape(spec, f, headings, skip, s, g); t != nil {
						best, used = t, g.used
					}
				}
			}
		}
		if best != nil {
			mark(l.certain, used)
			mark(l.inTable, used)
			return best
		}
	}
	return nil
}

// tryShape returns the sample of the table f if g, its records in the guessed shape, reproduce it.
func (l *learner) tryShape(spec doc.FieldSpec, f doc.Field, headings *row, skip int, guessed shape, g grid) *tableSample {
	t := &tableSample{Heading: heading{Text: headings.key, Skip: skip}, Shape: shape{Required: ^columnSet(0), Alignment: guessed.Alignment}}
	for l.findHeadings(t.Heading) != headings {
		t.Heading.Nth++
	}
	for _, r := range g.records {
		t.Shape.Required, t.Shape.Filled = t.Shape.Required&(r.filled&^r.wrapped|guessed.Required), t.Shape.Filled|r.filled
		t.Shape.Wrapped, t.Shape.HasTotal = t.Shape.Wrapped|r.wrapped, t.Shape.HasTotal || r.isTotal()
	}
	isRecord := func(r *row) bool {
		return digestOf(cellStart, r.cells[0].tokens) == g.end && slices.Contains(g.used, r.tokens[0])
	}
	t.isClosed = len(l.scan(headings, skip, t.Shape, len(l.rows)).records) == len(g.records)
	if g.end != 0 && g.end != cellStart.add(numberKey) && !slices.ContainsFunc(l.rows, isRecord) {
		t.Shape.Ends = []hash{g.end}
	}
	again := l.scan(headings, skip, t.Shape, len(l.rows))
	if !slices.Equal(again.used, g.used) || len(again.records) != len(g.records) || !t.learnColumns(spec, f, g.records) {
		return nil
	}
	return t
}

// isTotal reports whether r may be a row of totals, which a model leaves out.
func (r record) isTotal() bool {
	return slices.ContainsFunc(r.cells, func(tokens []*token) bool {
		return len(tokens) > 0 && (locale.Is("sums", tokens[0].Squash) || locale.Is("subtotals", tokens[0].Squash))
	})
}

// learnColumns finds the rules of all columns of the table f, and reports whether each has one.
func (t *tableSample) learnColumns(spec doc.FieldSpec, f doc.Field, records []record) bool {
	t.Columns, t.Blanks, t.Unread = map[string]*sample{}, map[string][]hash{}, map[int][]hash{}
	columns := slices.Clone(spec.Columns)
	slices.SortStableFunc(columns, func(a, b doc.FieldSpec) int { return learningOrder(a) - learningOrder(b) })
	var read columnSet
	for _, column := range columns {
		s, values := &sample{Absent: true}, make([]string, len(f.Rows))
		for i, cells := range f.Rows {
			if k := slices.IndexFunc(cells, func(c doc.Field) bool { return c.Name == column.Name }); k >= 0 && cells[k].Value == "" {
				s.EmptySource = cells[k].Source
			} else if k >= 0 {
				s.Absent, values[i] = false, cells[k].Value
			}
		}
		if t.Columns[column.Name] = s; s.Absent {
			continue
		}
		for i := range records[0].cells {
			found, blanks := findInColumn(column, values, records, i)
			isCoincidence := func(o occurrence) bool {
				return slices.ContainsFunc(o.Options, func(x option) bool { return !x.Evident })
			}
			if len(found) > 0 && (read&(1<<i) == 0 || !slices.ContainsFunc(found, isCoincidence)) {
				s.Occurrences, t.Blanks[column.Name] = append(s.Occurrences, found...), append(t.Blanks[column.Name], blanks...)
			}
		}
		if len(s.Occurrences) == 0 || column.Structured {
			return false
		}
		if len(s.Occurrences) == 1 {
			read |= 1 << s.Occurrences[0].Anchors[0].Steps
		}
	}
	const maxUnread = 8
	for _, r := range records {
		for i, tokens := range r.cells {
			if text := unreadDigest(tokens); read&(1<<i) == 0 && len(tokens) > 0 && len(t.Unread[i]) < maxUnread && !slices.Contains(t.Unread[i], text) {
				t.Unread[i] = append(t.Unread[i], text)
			}
		}
	}
	return true
}

// unreadDigest returns the digest of a cell that no property reads. It distinguishes a zero from other numbers.
func unreadDigest(tokens []*token) hash {
	text := digestOf(withinCell, tokens)
	if text == withinCell.add(numberKey) && !slices.ContainsFunc(tokens, (*token).isAmount) {
		return withinCell.add("0")
	}
	return text
}

func isNumberDigest(text hash) bool {
	return text == withinCell.add(numberKey) || text == withinCell.add("0")
}

// findInColumn returns the occurrences in column i that give the values of all records, and the texts that stand for no
// value.
func findInColumn(spec doc.FieldSpec, values []string, records []record, i int) (found []occurrence, blanks []hash) {
	isFirst := true
	for k, r := range records {
		if tokens := r.cells[i]; values[k] == "" {
			if text := digestOf(withinCell, tokens); value.HasDigit(textOf(tokens, "")) {
				return nil, nil
			} else if len(tokens) > 0 && !slices.Contains(blanks, text) {
				blanks = append(blanks, text)
			}
			continue
		}
		own := &sample{Occurrences: findInCell(spec, values[k], r.cells[i], i)}
		kept := own.Occurrences
		if !isFirst {
			kept = nil
			for _, o := range found {
				if at, _, ok := own.find(o.Anchors[0].anchor); ok {
					if o, ok = o.narrow(at); ok {
						kept = append(kept, o)
					}
				}
			}
		}
		if found, isFirst = kept, false; len(found) == 0 {
			return nil, nil
		}
	}
	return found, blanks
}

// findInCell returns the occurrences of the value want in the tokens of column i.
func findInCell(spec doc.FieldSpec, want string, tokens []*token, i int) (found []occurrence) {
	anchors := func(skip int) []placedAnchor {
		return []placedAnchor{{anchor: anchor{Relation: inColumn, Steps: i, Skip: skip}}}
	}
	if hasOptions(spec) {
		o := newOption(spec, textOf(tokens, ""), want)
		if text := textOf(tokens, ""); o.Evident || !value.HasDigit(text) || spec.Type != doc.YesNo && strings.ContainsFunc(text, unicode.IsLetter) {
			found = append(found, occurrence{format: format{Conversions: lookup}, Anchors: anchors(0), Extents: []extent{{}}, Options: []option{o}})
		}
		return found
	}
	t := newTarget(spec, want)
	for skip := range tokens {
		if m, ok := t.matchStart(tokens[skip:]); ok {
			m.Anchors, m.Short = anchors(skip), ""
			found = append(found, m.occurrence)
		}
	}
	return found
}
