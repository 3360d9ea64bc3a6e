package request

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file estimates which tables the fields ask for. The estimate decides how a document is divided, and whether its
// result can be stored. The model reads every line for every field in any case.

// assignTables records in each series of lines which fields ask for it. If the rows of these series exceed one
// response, it returns the names of the fields that have to be read in parts.
func (r *reader) assignTables(lines []line) (long []string) {
	tokens := map[*series]int{}
	var all []*series
	for _, l := range lines {
		if s := l.series(); s != nil && l.load.tokens > 0 {
			if tokens[s] == 0 {
				all = append(all, s)
			}
			tokens[s] += l.load.tokens
		}
	}
	total, byField := 0, map[string]int{}
	for _, field := range r.Fields {
		columns := columnsOf(field)
		asked := filter(all, func(s *series) bool { return namesColumns(s.first, columns) })
		if len(asked) == 0 && isTable(field) { // the headings may be missing, abbreviated or in another language
			asked = filter(all, func(s *series) bool { return tokens[s] > r.maxRoom() })
		}
		for _, s := range asked {
			if len(s.fields) == 0 {
				total += tokens[s]
			}
			s.fields, s.isLong = append(s.fields, field.Name), tokens[s] > r.limits().tokens
			byField[field.Name] += tokens[s]
		}
	}
	if total <= r.maxRoom() {
		return nil
	}
	// The remaining fields together take no more than one part.
	return filter(fieldNames(r.Fields), func(name string) bool { return byField[name] > r.limits().tokens/len(byField) })
}

// columnsOf returns the values in a row of field s, including those of nested lists. A single value has none.
func columnsOf(s doc.FieldSpec) (columns []doc.FieldSpec) {
	if s.Structured {
		return propertiesOf(s.Schema)
	}
	for _, column := range s.Columns {
		if nested := columnsOf(column); len(nested) > 0 {
			columns = append(columns, nested...)
		} else {
			columns = append(columns, column)
		}
	}
	return columns
}

// propertiesOf returns the innermost properties of a JSON Schema, with their names and titles only.
func propertiesOf(schema json.RawMessage) (columns []doc.FieldSpec) {
	variants, _ := prompt.Items(schema)
	for _, variant := range variants {
		columns = append(columns, propertiesOf(variant)...)
	}
	keywords, _ := prompt.Members(schema)
	for _, keyword := range keywords {
		if keyword.Name != "properties" {
			columns = append(columns, propertiesOf(keyword.Value)...)
			continue
		}
		properties, _ := prompt.Members(keyword.Value)
		for _, p := range properties {
			nested := propertiesOf(p.Value)
			if own, _ := prompt.Members(p.Value); len(nested) == 0 {
				nested = []doc.FieldSpec{{Name: p.Name, Title: prompt.Text(prompt.Lookup(own, "title"))}}
			}
			columns = append(columns, nested...)
		}
	}
	return columns
}

// namesColumns reports whether the headings of t name more than half of columns.
func namesColumns(t *structure.Table, columns []doc.FieldSpec) bool {
	var headings []string
	for _, column := range t.Columns {
		headings = append(headings, value.Squash(column.Heading()))
	}
	named := filter(columns, func(column doc.FieldSpec) bool {
		return slices.ContainsFunc(append([]string{column.Name, column.Title}, column.Labels...), func(name string) bool {
			name = value.Squash(name)
			return slices.ContainsFunc(headings, func(heading string) bool { return resembles(heading, name) })
		})
	})
	return 2*len(named) > len(columns)
}

// resembles reports whether one of two names contains the other. Very short names must be equal.
func resembles(a, b string) bool {
	const shortest = 4
	if min(len(a), len(b)) < shortest {
		return a == b && a != ""
	}
	return strings.Contains(a, b) || strings.Contains(b, a)
}

// SizeError is returned by Read, before any request, if the requested tables exceed Input.MaxCells.
type SizeError struct{ Cells, Limit int }

// Error implements error.
func (e SizeError) Error() string {
	return fmt.Sprintf("the tables have about %d cells, and the limit is %d", e.Cells, e.Limit)
}

// checkSize returns a SizeError if the answers to parts are expected to exceed MaxCells. Lists that ask for the same
// table usually divide its rows, so a row counts once. Of the columns that it does not print, it fills only a few.
func (r *reader) checkSize(parts []*part) error {
	const maxUnprintedColumns = 4
	widths, byRow, cells := map[string]int{}, map[*tableRow]int{}, 0
	for _, s := range r.Fields {
		widths[s.Name] = len(columnsOf(s))
	}
	for _, p := range parts {
		for _, l := range p.expectedRows() {
			for _, name := range l.series().fields {
				byRow[l.tableRow] = max(byRow[l.tableRow], min(widths[name], len(l.tableRow.Cells)+maxUnprintedColumns))
			}
		}
	}
	for _, n := range byRow {
		cells += n
	}
	if r.MaxCells > 0 && cells > r.MaxCells {
		return SizeError{cells, r.MaxCells}
	}
	return nil
}

// expectedRows returns the first line of each data row in p that a field of p asks for.
func (p *part) expectedRows() []line {
	return filter(p.lines, func(l line) bool {
		asks := func(s doc.FieldSpec) bool { return slices.Contains(l.series().fields, s.Name) }
		return l.beginsDataRow && slices.ContainsFunc(p.fields, asks)
	})
}
