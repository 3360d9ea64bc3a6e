// Package induction reads a document by aligning it with the most similar documents that a language model or a
// reviewer has answered.
//
// Learn stores one answered document as an Example, which depends on no other document. Read finds the places that
// correspond to the examples' values, and reports a Doubt wherever the document departs from them. See DESIGN.md.
package induction

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Version must be raised when a change alters what Learn returns.
const Version = 9

// Reader is the entry of doc.Result.Models, and the doc.Field.Model, of what a learned layout has read.
const Reader = "learned-layout"

// Answer is a document with its values.
type Answer struct {
	ID     doc.ID
	At     time.Time
	Result doc.Result
	// IsConfirmed means that a reviewer or two independent readers have confirmed the accepted values.
	IsConfirmed bool
	// IsAccepted means that every value counts as accepted, because Result holds only what a review has confirmed.
	IsAccepted bool
	// IsInherited means that two such answers suffice to read a value, though not to accept it.
	IsInherited bool
	// IsPartial means that no model has answered, so that only the values which a reviewer entered are known.
	IsPartial bool
	// IsReviewed means that a reviewer has seen the values. Corrected names the fields whose value the reviewer changed.
	IsReviewed bool
	Corrected  []string
	// Unfound names the fields whose entered value the review did not find on the pages. Such a text teaches no rewrite.
	Unfound []string
	// Unknown names the fields that the document may have although nobody has looked for them.
	Unknown []string
	// IsDisputed means that a field is unknown because the page disputes its answer. Any text may then be that field's
	// value, so the example does not show which text is usual.
	IsDisputed bool
	// Unsupported names the fields whose values nothing on the page supports. They show that a field is composed, as a
	// summary is, but support no reading.
	Unsupported []string
}

// Example is an answered document. It holds the document's text, and must not be changed.
type Example struct {
	ID        doc.ID    `json:"id"`
	At        time.Time `json:"at"`
	Partial   bool      `json:"partial,omitempty"`
	Confirmed bool      `json:"confirmed,omitempty"` // see Answer.IsConfirmed
	Reviewed  bool      `json:"reviewed,omitempty"`
	Corrected bool      `json:"corrected,omitempty"`
	Disputed  bool      `json:"disputed,omitempty"` // see Answer.IsDisputed
	Pages     int       `json:"pages"`
	// Fingerprint and Content are empty in the examples of versions up to 3, which are ignored.
	Fingerprint fingerprint `json:"fingerprint,omitempty"`
	Content     []byte      `json:"content,omitempty"` // compressed JSON
}

func compareAge(a, b *Example) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) }

// content is the text of an example with the answers, by field name.
type content struct {
	transcript
	Answers map[string]answer `json:"answers"`
}

// answer is the value of one field.
type answer struct {
	Value string              `json:"value,omitempty"` // the items of a list are joined by itemBreak
	Rows  []map[string]string `json:"rows,omitempty"`
	// Columns names the columns that the table had when it was learned.
	Columns []string `json:"columns,omitempty"`
	// Cited holds the indexes of the tokens at which the teacher has located the value.
	Cited []int `json:"cited,omitempty"`
	// Pointed means that a reviewer has chosen that place.
	Pointed bool `json:"pointed,omitempty"`
	// Empty means that the model states absence by an empty string or list. EmptyCells holds that model, by column.
	Empty      bool                  `json:"empty,omitempty"`
	EmptyCells map[string]doc.Source `json:"empty_cells,omitempty"`
	Confirmed  bool                  `json:"confirmed,omitempty"`
	Corrected  bool                  `json:"corrected,omitempty"`

	Inherited   bool `json:"inherited,omitempty"`   // see Answer.IsInherited
	Unsupported bool `json:"unsupported,omitempty"` // see Answer.Unsupported
}

// covers reports whether a has all columns of spec. The preview of an edited type may ask for more.
func (a answer) covers(spec doc.FieldSpec) bool {
	isNew := func(column doc.FieldSpec) bool { return !slices.Contains(a.Columns, column.Name) }
	return a.Columns == nil || !slices.ContainsFunc(spec.Columns, isNew)
}

// Limits on the length of the documents that are learned and read. A dense page has about 500 words. The time for
// single values is linear in the length, but the time for locating rows is not.
const maxWords, maxWordsWithRows = 80_000, 20_000

func isTooLong(t doc.Type, words doc.Reading) bool {
	n := 0
	for _, p := range words.Pages {
		n += len(p.Words)
	}
	hasRows := func(s doc.FieldSpec) bool { return s.Type == doc.Table || s.Repeated || s.Structured }
	return n > maxWords || n > maxWordsWithRows && slices.ContainsFunc(t.Fields, hasRows)
}

// Learn returns the example of an answered document of type t, or nil if the document can teach nothing.
func Learn(t doc.Type, words doc.Reading, a Answer) *Example {
	if isTooLong(t, words) {
		return nil
	}
	return learn(t, transcribe(words), a)
}

func learn(t doc.Type, from *source, a Answer) *Example {
	p, c := newPage(from.transcript), content{from.transcript, map[string]answer{}}
	for _, spec := range t.Fields {
		fields, isCorrected := ValuesOf(a.Result, spec), slices.Contains(a.Corrected, spec.Name)
		isEntered := isCorrected || len(fields) > 0 && fields[0].Source == doc.FromPerson
		isRewritten := slices.Contains(a.Unfound, spec.Name) && isTextual(spec) &&
			slices.ContainsFunc(fields, func(f doc.Field) bool { return f.Source == doc.FromPerson && p.needsRewrite(spec, f) })
		if a.IsPartial && !isEntered || slices.Contains(a.Unknown, spec.Name) || isRewritten {
			continue
		}
		own := newAnswer(fields)
		for _, column := range spec.Columns {
			own.Columns = append(own.Columns, column.Name)
		}
		own.Empty, own.Corrected = slices.Contains(a.Result.Empty, spec.Name), isCorrected
		own.Pointed = len(fields) > 0 && fields[0].Source == doc.FromPerson
		isAccepted := a.IsAccepted || !slices.ContainsFunc(fields, func(f doc.Field) bool { return !f.Accepted })
		own.Confirmed, own.Inherited = a.IsConfirmed && isAccepted, a.IsInherited
		own.Unsupported = slices.Contains(a.Unsupported, spec.Name)
		for _, token := range p.tokens {
			if own.Value != "" && from.isWithin(token, fields[0]) {
				own.Cited = append(own.Cited, token.index)
			}
		}
		c.Answers[spec.Name] = own
	}
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	if errors.Join(json.NewEncoder(w).Encode(c), w.Close()) != nil || len(c.Answers) == 0 || len(p.vocabulary) == 0 {
		return nil
	}
	return &Example{
		ID: a.ID, At: a.At.UTC(), Partial: a.IsPartial, Confirmed: a.IsConfirmed, Reviewed: a.IsReviewed,
		Corrected: len(a.Corrected) > 0, Disputed: a.IsDisputed, Pages: len(from.pages),
		Fingerprint: p.fingerprint, Content: bytes.Clone(packed.Bytes()),
	}
}

func newAnswer(fields []doc.Field) answer {
	a := answer{EmptyCells: map[string]doc.Source{}}
	var values []string
	for _, f := range fields {
		if f.Type != doc.Table {
			values = append(values, f.Value)
		}
		for _, cells := range f.Rows {
			row := map[string]string{}
			for _, c := range cells {
				if row[c.Name] = c.Value; c.Value == "" {
					a.EmptyCells[c.Name] = c.Source
				}
			}
			a.Rows = append(a.Rows, row)
		}
	}
	a.Value = strings.Join(values, itemBreak)
	return a
}

// unpack returns the content of e, and reports whether it is intact.
func (e *Example) unpack() (c content, ok bool) {
	r, err := zlib.NewReader(bytes.NewReader(e.Content))
	if err != nil {
		return c, false
	}
	var text bytes.Buffer
	_, err = text.ReadFrom(r) // verifies the checksum
	ok = err == nil && json.Unmarshal(text.Bytes(), &c) == nil
	return c, ok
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
