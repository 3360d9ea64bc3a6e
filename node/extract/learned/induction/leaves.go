package induction

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file reads a table or a structured value that always has the same shape, scalar by scalar. That needs no line
// for each row, and so covers transposed tables, tables side by side, rows in another order, and dictionaries.

const maxLeaves = 400

// jsonScalar matches a scalar, or a member's name with its colon.
var jsonScalar = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?|[^\s,\[\]{}"]+`)

// leafSamples holds the scalars of one answer.
type leafSamples struct {
	shape   string // the answer without its scalars
	specs   []doc.FieldSpec
	samples []*sample
}

// mapLeaves returns the cells of an answer with each scalar replaced. A value that is not a table has one column.
func mapLeaves(spec doc.FieldSpec, a answer, replace func(doc.FieldSpec, string) result) (rows [][]result) {
	columns := spec.Columns
	if spec.Type != doc.Table {
		columns = flatColumns(spec)
		for _, item := range flatten(spec, a) {
			a.Rows = append(a.Rows, map[string]string{spec.Name: item[0]})
		}
	}
	for _, cells := range a.Rows {
		row := make([]result, len(columns))
		for k, column := range columns {
			if !column.Structured {
				row[k] = replace(column, cells[column.Name])
				continue
			}
			row[k].value = jsonScalar.ReplaceAllStringFunc(cells[column.Name], func(text string) string {
				if strings.HasSuffix(text, ":") {
					return text
				}
				t, v := decodeScalar(text)
				leaf := replace(doc.FieldSpec{Name: column.Name, Type: t}, v)
				row[k].tokens = append(row[k].tokens, leaf.tokens...)
				return encodeScalar(t, leaf.value)
			})
		}
		rows = append(rows, row)
	}
	return rows
}

func locateLeaves(spec doc.FieldSpec, s *sample) *leafSamples {
	l := new(leafSamples)
	var values, shape []string
	for _, c := range slices.Concat(mapLeaves(spec, s.answer, func(leaf doc.FieldSpec, v string) result {
		l.specs, values = append(l.specs, leaf), append(values, v)
		return result{value: "0"}
	})...) {
		shape = append(shape, c.value)
	}
	if l.shape = strings.Join(shape, " "); len(values) <= maxLeaves {
		for i, v := range values {
			l.samples = append(l.samples, s.newSample(l.specs[i], answer{Value: v, Confirmed: s.answer.Confirmed}))
		}
	}
	return l
}

// readLeaves reads each scalar of the nearest example's answer as a single value.
func readLeaves(p *page, spec doc.FieldSpec, samples []*sample) (out finding) {
	alike := filter(samples, func(s *sample) bool { return len(s.answer.Rows) == len(samples[0].answer.Rows) })
	if 2*len(alike) <= len(samples) || len(samples[0].leaves().samples) == 0 {
		return finding{result: result{reason: ReasonNotFound}}
	}
	alike = filter(alike, func(s *sample) bool { return s.leaves().shape == samples[0].leaves().shape })
	i, used := 0, map[*line]bool{}
	out.rows = mapLeaves(spec, alike[0].answer, func(leaf doc.FieldSpec, _ string) result {
		if !out.isPlausible() {
			return result{}
		}
		var own []*sample
		for _, s := range alike {
			own = append(own, s.leaves().samples[i])
		}
		f := readSingle(p, leaf, own)
		out.doubtIf(true, f.reason)
		out.dependOn(f.result)
		for _, t := range f.tokens {
			used[t.line()] = true
		}
		i++
		return f.result
	})
	out.supporters = filter(alike, func(s *sample) bool { return hasSameLines(p, used, s.page) })
	out.doubtIf(len(out.supporters) == 0, ReasonRows)
	out.requireSupport(filter(samples, func(s *sample) bool {
		return !slices.Contains(alike, s) && hasSameLines(p, used, s.page)
	}), 0)
	if out.isAssumed = true; !out.isPlausible() {
		out.rows = nil
	}
	return out
}

// hasSameLines reports whether other has a run of lines with as many cells as the used lines of p, and as the lines
// between and next to them. A further row or column would change that run.
func hasSameLines(p *page, used map[*line]bool, other *page) bool {
	lines := filter(p.lines, func(l *line) bool { return used[l] })
	if len(lines) == 0 {
		return false
	}
	from, to := lines[0].index, last(lines).index+1
	isAlike := func(a, b *line) bool { return len(a.cells) == len(b.cells) || a.key == b.key }
	edge := func(p *page, i int) hash {
		if i < 0 || i >= len(p.lines) {
			return 0
		}
		return p.lines[i].head.with(len(p.lines[i].cells))
	}
	for i := 0; i+to-from <= len(other.lines); i++ {
		hasEdges := edge(p, from-1) == edge(other, i-1) && edge(p, to) == edge(other, i+to-from)
		if hasEdges && slices.EqualFunc(p.lines[from:to], other.lines[i:i+to-from], isAlike) {
			return true
		}
	}
	return false
}
