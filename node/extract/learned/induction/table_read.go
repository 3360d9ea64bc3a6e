package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// tableReader reads a table in the way of the examples.
type tableReader struct {
	*rowFinder
	specs   []doc.FieldSpec
	columns []columnReader
}

// readTable reads a table, or a list with an item in each row. An example supports the reading if the same reader
// reproduces its answer.
func readTable(p *page, spec doc.FieldSpec, samples []*sample) finding {
	var tables []*tableSample
	for _, s := range samples {
		if s.table().isLocated {
			tables = append(tables, s.table())
		}
	}
	if !slices.ContainsFunc(tables, func(t *tableSample) bool { return len(t.rows) > 0 }) {
		return finding{result: result{reason: ReasonNotFound}}
	}
	r := &tableReader{rowFinder: newRowFinder(tables), specs: flatColumns(spec)}
	for k, column := range r.specs {
		r.columns = append(r.columns, newColumnReader(column, k, tables))
	}
	mains, unclear := r.findRows(p)
	rows := newRows(p, mains)
	sums := learnSums(tables)
	merged := filter(findMerged(rows, r.specs, tables), func(l *line) bool { return sums[l.key] == nil })
	out := r.readRows(rows, slices.Concat(unclear, findAcrossThreshold(mains, tables), merged, findStruckRows(mains, tables)))
	r.addMergedLines(&out, p, sums)
	out.rowFinder = r.rowFinder
	var against []*sample
	for _, t := range tables {
		if r.reproduces(t) {
			out.supporters = append(out.supporters, t.sample)
		} else {
			against = append(against, t.sample)
		}
	}
	out.requireSupport(against, penalty*(len(samples)-len(tables)))
	for k, column := range r.specs {
		if lookup, ok := r.columns[k].(*lookupColumn); ok && hasOptions(column) {
			out.checkJudgedColumn(column, k, lookup, tables)
		}
	}
	if out.isAssumed = len(mains) == 0; out.isAssumed {
		out.doubtIf(!slices.ContainsFunc(samples, (*sample).isAbsent), ReasonNotFound)
	}
	return unflatten(spec, out)
}

func (r *tableReader) reproduces(t *tableSample) bool {
	for i, class := range r.classify(t.page, t.sketches) {
		if isRow, isCertain := r.isRow(t.page.lines[i], class); isCertain && isRow != t.isMain[t.page.lines[i]] {
			return false
		}
	}
	return t.isReproducedBy(r.readRows(t.rows, nil).rows)
}

// readRows reads the cells of rows. unclear holds the lines that may or may not be rows.
func (r *tableReader) readRows(rows []*row, unclear []*line) (out finding) {
	used := map[*cell]bool{}
	for _, in := range rows {
		cells := make([]result, len(r.columns))
		for k, column := range r.columns {
			cells[k] = column.readCell(in)
			for _, t := range cells[k].tokens {
				used[t.cell] = true
			}
			if cells[k].reason != "" && out.isPlausible() {
				out.reason, out.column, out.quoted = cells[k].reason, r.specs[k].Name, in.main.tokens
			}
			if len(cells[k].tokens) == 0 && cells[k].value != "" {
				cells[k].tokens = in.main.tokens
			}
			out.isCorrected = out.isCorrected || cells[k].isCorrected
			out.dependOn(cells[k])
		}
		out.rows, out.lines = append(out.rows, cells), append(out.lines, in.main)
	}
	// A line with one cell that continues a row's text is explained.
	unclear = filter(unclear, func(l *line) bool {
		return len(l.cells) > 1 || !used[l.cells[0]] || slices.Contains(out.lines, l)
	})
	if unclear = append(unclear, r.findDistantRows(rows)...); len(unclear) == 0 && out.isPlausible() {
		unclear = r.findLeftOverLines(out, used)
	}
	if len(unclear) > 0 && out.isPlausible() {
		out.reason, out.column, out.quoted = ReasonRows, "", unclear[0].tokens
	}
	return out
}
