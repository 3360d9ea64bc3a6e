// Package induction learns from a language model's answers how to read a layout (wrapper induction).
//
// Learn turns one answered document into an Example, which lists every rule that reproduces each value: a place on the
// page and a conversion of the printed text. Read uses only the rules that the examples of a layout share, and only if
// all of those rules give the same value. An Example depends on no other document. DESIGN.md gives the reasons.
package induction

import (
	"bytes"
	"slices"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/node/doc"
)

// Version must be raised when a change alters what Learn returns.
const Version = 3

// Reader is the entry of doc.Result.Models, and the doc.Field.Model, of what a learned layout has read.
const Reader = "learned-layout"

// Answer is a document with its values.
type Answer struct {
	ID     doc.ID
	At     time.Time
	Result doc.Result
	// IsConfirmed means that a reviewer or two independent readers have confirmed the accepted values.
	IsConfirmed bool
	// IsPartial means that no model has answered, so that only the values which a reviewer entered are known.
	IsPartial bool
	// IsReviewed means that a reviewer has seen the values. Corrected names the fields whose value the reviewer changed.
	IsReviewed bool
	Corrected  []string
	// Unknown names the fields that the document may have although nobody has looked for them.
	Unknown []string
}

// Example is what one answered document shows about its layout. It holds the page's text only as digests, and must not
// be changed.
type Example struct {
	ID        doc.ID             `json:"id"`
	At        time.Time          `json:"at"`
	Partial   bool               `json:"partial,omitempty"`
	Confirmed bool               `json:"confirmed,omitempty"` // see Answer.IsConfirmed
	Pages     int                `json:"pages"`
	Reviewed  bool               `json:"reviewed,omitempty"`
	Fields    map[string]*sample `json:"fields"`
	Text      []piece            `json:"text"` // all that is no value, in reading order
}

// sample is one field or column of an example.
type sample struct {
	Absent bool `json:"absent,omitempty"`
	// Empty means that the model states absence by an empty string or list. EmptySource is that model, for a column.
	Empty       bool       `json:"empty,omitempty"`
	EmptySource doc.Source `json:"empty_source,omitempty"`
	Confirmed   bool       `json:"confirmed,omitempty"`
	Corrected   bool       `json:"corrected,omitempty"`
	// Uncited means that the value is a reviewer's option, and that the occurrences are all texts which may stand for it.
	Uncited bool `json:"uncited,omitempty"`
	// Unproven means that the value is disputed or was not located. It tests rules, but supports none.
	Unproven    bool         `json:"unproven,omitempty"`
	Occurrences []occurrence `json:"occurrences,omitempty"`
	Table       *tableSample `json:"table,omitempty"`
}

// maxPieces limits the text of an example. A longer document is prose rather than a form.
const maxPieces = 1500

// Learn returns the example of an answered document of type t, or nil if the document can teach nothing.
func Learn(t doc.Type, words doc.Reading, a Answer) *Example {
	l := &learner{page: newPage(words)}
	l.certain, l.inTable = make([]bool, len(l.tokens)), make([]bool, len(l.tokens))
	e := &Example{ID: a.ID, At: a.At.UTC(), Partial: a.IsPartial, Confirmed: a.IsConfirmed, Reviewed: a.IsReviewed, Pages: len(words.Pages), Fields: map[string]*sample{}}
	specs := slices.Clone(t.Fields)
	slices.SortStableFunc(specs, func(a, b doc.FieldSpec) int { return learningOrder(a) - learningOrder(b) })
	found := map[string][]match{}
	for _, spec := range specs {
		fields := ValuesOf(a.Result, spec)
		if a.IsPartial && (spec.Type == doc.Table || len(fields) == 0 || fields[0].Source != doc.FromPerson) || slices.Contains(a.Unknown, spec.Name) {
			continue
		}
		s := &sample{
			Absent: len(fields) == 0, Empty: slices.Contains(a.Result.Empty, spec.Name), Unproven: slices.ContainsFunc(fields, isDisputed),
			Confirmed: a.IsConfirmed && !slices.ContainsFunc(fields, func(f doc.Field) bool { return !f.Accepted }),
			Corrected: slices.Contains(a.Corrected, spec.Name),
		}
		switch e.Fields[spec.Name] = s; {
		case s.Absent || spec.Structured:
		case spec.Type == doc.Table:
			s.Table = l.learnTable(spec, fields[0])
			if s.Table != nil && s.Table.isClosed && slices.Equal(fields[0].FailedChecks, []string{accept.RowMissing.Code}) {
				s.Unproven = slices.ContainsFunc(slices.Concat(fields[0].Rows...), isDisputed) // the row in question belongs to another table
			}
		default:
			found[spec.Name] = l.findValue(spec, fields, s)
		}
	}
	l.addOccurrences(e, found)
	if e.Text = l.describeText(l.possible, l.certain); len(e.Fields) == 0 || len(e.Text) > maxPieces {
		return nil
	}
	return e
}

// hasCorrection reports whether a reviewer has changed a value of e.
func (e *Example) hasCorrection() bool {
	for _, s := range e.Fields {
		if s.Corrected {
			return true
		}
	}
	return false
}

// learningOrder puts tables first and options last, because each excludes the text that the earlier fields explain.
func learningOrder(s doc.FieldSpec) int {
	switch {
	case s.Type == doc.Table:
		return 0
	case hasOptions(s):
		return 2
	}
	return 1
}

// hasOptions reports whether the values of s come from a closed set.
func hasOptions(s doc.FieldSpec) bool {
	isEnum := bytes.Contains(s.Schema, []byte(`"enum":`)) || bytes.Contains(s.Schema, []byte(`"const":`))
	return s.Type == doc.YesNo || s.Type == doc.Choice || isEnum
}

// ValuesOf returns the fields of r that hold a value or a row for s.
func ValuesOf(r doc.Result, s doc.FieldSpec) (fields []doc.Field) {
	for _, f := range r.Fields {
		if f.Name == s.Name && (len(f.Rows) > 0 || f.Type != doc.Table && f.Value != "") {
			fields = append(fields, f)
		}
	}
	return fields
}

// isDisputed reports whether f or one of its cells is disputed. Learn locates values itself, and the examples together
// settle an ambiguous notation, so neither doubt counts.
func isDisputed(f doc.Field) bool {
	isOther := func(check string) bool { return check != accept.FoundOnPage && check != accept.TwoReadings.Code }
	if accept.StatusOf(f) == doc.ValueDisputed && (len(f.FailedChecks) == 0 || slices.ContainsFunc(f.FailedChecks, isOther)) {
		return true
	}
	return slices.ContainsFunc(slices.Concat(f.Rows...), isDisputed)
}

// learner holds the state of one call of Learn.
type learner struct {
	*page
	certain  []bool // by token: part of a table, or of a value that is printed once
	inTable  []bool
	possible []bool // by token: certain, or one of several places of a value. Such a token is no label.
}

// addOccurrences stores the places that were found for each field, with their anchors, and sets l.possible.
func (l *learner) addOccurrences(e *Example, found map[string][]match) {
	l.possible = slices.Clone(l.certain)
	owners := make([]map[string]bool, len(l.tokens))
	for name, matches := range found {
		if e.Fields[name].Uncited {
			continue
		}
		for _, m := range matches {
			for _, t := range m.tokens {
				if owners[t.index] == nil {
					owners[t.index] = map[string]bool{}
				}
				owners[t.index][name] = true
				l.possible[t.index] = l.possible[t.index] || !e.Fields[name].Unproven
			}
		}
	}
	for name, matches := range found {
		for _, m := range matches {
			m.Shared = slices.ContainsFunc(m.tokens, func(t *token) bool { return len(owners[t.index]) > 1 })
			if m.Anchors == nil {
				m.Anchors = l.anchorsOf(m.tokens[0])
			}
			e.Fields[name].Occurrences = append(e.Fields[name].Occurrences, m.occurrence)
		}
	}
}
