package induction

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/node/doc"
)

// tableRules holds what the examples with one heading show about a table.
type tableRules struct {
	shape
	columns map[string]ruleSet
	unread  map[int][]hash
	// hasAbsent means that a column has never had a value, so that any new text may be one.
	hasAbsent bool
}

// newTableRules returns the rules of the observations whose table has the heading h.
func newTableRules(spec doc.FieldSpec, all []observation, h heading) tableRules {
	t := tableRules{shape: shape{Required: ^columnSet(0)}, columns: map[string]ruleSet{}, unread: map[int][]hash{}}
	all = slices.DeleteFunc(slices.Clone(all), func(o observation) bool { return o.Absent || o.Table != nil && o.Table.Heading != h })
	for _, o := range all {
		if o.Table != nil && !o.Unproven {
			t.merge(o.Table.Shape)
			for i, texts := range o.Table.Unread {
				t.unread[i] = append(t.unread[i], texts...)
			}
		}
	}
	for _, column := range spec.Columns {
		var cells []observation
		var blanks []hash
		for _, o := range all {
			cell := observation{sample: &sample{}, example: o.example} // a table that no rule reproduces contradicts all rules
			if o.Table != nil && o.Table.Columns[column.Name] != nil {
				*cell.sample, cell.unread, blanks = *o.Table.Columns[column.Name], o.Table.Unread, append(blanks, o.Table.Blanks[column.Name]...)
			}
			cell.Confirmed, cell.Unproven = o.Confirmed, o.Unproven
			cells = append(cells, cell)
		}
		set := chooseRules(cells)
		for _, r := range set.rules {
			r.blanks = append(r.blanks, blanks...)
		}
		if i := slices.IndexFunc(cells, func(o observation) bool { return o.EmptySource != "" }); i >= 0 {
			set.emptySource = cells[i].EmptySource
		}
		t.columns[column.Name], t.hasAbsent = set, t.hasAbsent || set.present == 0
	}
	return t
}

// merge adds the shape of another example to s.
func (s *shape) merge(other shape) {
	switch {
	case s.Wrapped == 0:
		s.Alignment = other.Alignment
	case other.Wrapped != 0 && other.Alignment != s.Alignment:
		s.Alignment = unclearAlignment
	}
	s.Required, s.Filled, s.Wrapped = s.Required&other.Required, s.Filled|other.Filled, s.Wrapped|other.Wrapped
	s.Ends, s.HasTotal = append(s.Ends, other.Ends...), s.HasTotal || other.HasTotal
}

func (r *reader) readTable(spec doc.FieldSpec) Value {
	all := r.observe(spec.Name)
	whole := chooseRules(all) // only counts the examples
	var headings *row
	i := slices.IndexFunc(all, func(o observation) bool {
		if o.Table != nil && !o.Unproven {
			headings = r.findHeadings(o.Table.Heading)
		}
		return headings != nil
	})
	isUnexplained := func(o observation) bool { return !o.Absent && o.Table == nil }
	switch {
	case i < 0 && slices.ContainsFunc(all, isUnexplained):
		whole.isLearnable = whole.isLearnable || slices.ContainsFunc(all, func(o observation) bool { return o.Table != nil })
		return unread(whole)
	case i < 0:
		return r.absence(whole)
	}
	h := all[i].Table.Heading
	t := newTableRules(spec, all, h)
	g := r.scan(headings, h.Skip, t.shape, len(r.rows))
	if mark(r.used, g.used); len(g.records) == 0 {
		whole.isVerified = whole.present >= minExamples
		return r.absence(whole)
	}
	return r.readRecords(spec, t, g)
}

// readRecords returns the table of the records in g.
func (r *reader) readRecords(spec doc.FieldSpec, t tableRules, g grid) Value {
	out, hasWitnesses := Value{State: Verified}, false
	table := doc.Field{Name: spec.Name, Type: doc.Table, Confidence: confidence, Method: accept.MethodTemplate, Model: Reader}
	for _, rec := range g.records {
		if !t.explains(rec) {
			out.State = Proposed
		}
		var cells []doc.Field
		for _, column := range spec.Columns {
			set := t.columns[column.Name]
			v := readCell(set, column, rec)
			switch {
			case set.present > 0 && len(set.rules) == 0, v.isUnreadable:
				return unread(set)
			case v.value == "" && set.emptySource != "": // only a model's empty string is delivered as one
				cells = append(cells, doc.Field{Name: column.Name, Type: column.Type, Source: set.emptySource, Method: accept.MethodTemplate})
			case v.value != "":
				if !set.isVerified || v.isNew || r.isIllegible(v.tokens) {
					out.State = Proposed
				}
				if !hasWitnesses || len(v.witnesses) < len(out.Witnesses) {
					out.Witnesses, hasWitnesses = v.witnesses, true
				}
				if len(v.tokens) == 0 { // an option that an empty cell stands for
					v.tokens = slices.Concat(rec.cells...)
				}
				cells = append(cells, r.newField(column, v))
			}
		}
		table.Rows = append(table.Rows, cells)
	}
	place := r.newField(spec, vote{tokens: g.used})
	table.Page, table.Box, table.Source = place.Page, place.Box, place.Source
	out.Fields = []doc.Field{table}
	return out
}

// explains reports whether rec has only such cells as the records of the examples had.
func (t tableRules) explains(rec record) bool {
	if rec.filled&^t.Filled != 0 || rec.isTotal() && !t.HasTotal || rec.wrapped != 0 && t.Alignment == unclearAlignment {
		return false
	}
	for i, texts := range t.unread {
		isVarying := len(slices.Compact(slices.Sorted(slices.Values(texts)))) > minExamples
		if t.hasAbsent && !isVarying && len(rec.cells[i]) > 0 && !slices.Contains(texts, unreadDigest(rec.cells[i])) {
			return false
		}
	}
	return true
}

// readCell returns the vote of the rules of a column on a record.
func readCell(set ruleSet, column doc.FieldSpec, rec record) vote {
	var votes []vote
	for _, rule := range set.rules {
		tokens := rec.cells[rule.Steps]
		isOption := len(tokens) == 0 && slices.ContainsFunc(rule.Options, func(o option) bool { return o.Text == keyOf("") })
		switch {
		case isOption:
			votes = append(votes, rule.convert(column, nil, ""))
			continue
		case len(tokens) == 0 || rule.isBlank(tokens):
			votes = append(votes, vote{})
			continue
		}
		for _, e := range rule.votingExtents() {
			if own := e.cut(tokens[min(rule.Skip, len(tokens)):]); own == nil {
				votes = append(votes, vote{isUnreadable: true})
			} else {
				votes = append(votes, rule.convert(column, own, textOf(own, "")))
			}
		}
	}
	return tally(votes)
}
