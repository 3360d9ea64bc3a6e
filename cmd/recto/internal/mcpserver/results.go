package mcpserver

import (
	"encoding/json"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The types in this file are the node's responses without coordinates, timings and other details that would fill an
// agent's context. The verdict precedes the values, so that a long result starts with the verdict.

// document is the state and the verdict of a stored document.
type document struct {
	ID            doc.ID             `json:"id"`
	Name          string             `json:"name,omitempty"`
	Type          string             `json:"type,omitempty"`
	State         doc.State          `json:"state"`
	Reason        *doc.Error         `json:"reason,omitempty"`
	ReviewReasons []doc.ReviewReason `json:"review_reasons,omitempty"`
	findings
	Warnings       []string                `json:"warnings,omitempty"`
	Redacted       bool                    `json:"redacted,omitempty"`
	LineItemStatus doc.LineItemStatus      `json:"line_items_status,omitempty"`
	CreditNote     bool                    `json:"credit_note,omitempty"`
	Payment        *doc.PaymentInstruction `json:"payment,omitempty"`
	Duplicates     []doc.Duplicate         `json:"duplicates,omitempty"`
	Parent         doc.ID                  `json:"parent,omitempty"`
	Children       []doc.ID                `json:"children,omitempty"`
	Pages          int                     `json:"pages,omitempty"`
	ReceivedAt     time.Time               `json:"received_at,omitzero"`
	Reference      string                  `json:"reference,omitempty"`
	Tags           []string                `json:"tags,omitempty"`
}

func newDocument(r doc.Record) document {
	d := document{
		ID: r.ID, Name: r.Name, Type: r.Type, State: r.State, Reason: r.Reason, ReviewReasons: r.ReviewReasons, findings: findingsOf(r),
		Duplicates: r.Twins, Parent: r.Parent, Children: r.Children, ReceivedAt: r.ReceivedAt, Reference: r.Reference, Tags: r.Tags,
	}
	if result := r.Result; result != nil {
		d.Type, d.Pages, d.Warnings, d.Redacted, d.LineItemStatus = result.Type, result.Pages, result.Warnings, result.Redacted, result.LineItemStatus
		d.CreditNote = result.Facts().Credit
		if r.State != doc.StateFailed { // a rejected invoice must not be paid
			d.Payment = result.Payment
		}
	}
	return d
}

// documentWithValues has Data if the document's type has a JSON Schema, and otherwise Fields.
type documentWithValues struct {
	document
	Data     json.RawMessage            `json:"data,omitempty"`
	Fields   []field                    `json:"fields,omitempty"`
	Statuses map[string]doc.ValueStatus `json:"statuses,omitempty"`
}

func newDocumentWithValues(r doc.Record) documentWithValues {
	d := documentWithValues{document: newDocument(r), Data: r.Data, Statuses: r.DataStatuses}
	if r.Result != nil && len(r.Data) == 0 {
		d.Fields = newFields(r.Result.Fields)
	}
	return d
}

type field struct {
	Name     string    `json:"name"`
	Value    string    `json:"value,omitempty"`
	Currency string    `json:"currency,omitempty"`
	Unit     string    `json:"unit,omitempty"`
	Rows     [][]field `json:"rows,omitempty"`
}

func newFields(fields []doc.Field) []field {
	out := make([]field, len(fields))
	for i, f := range fields {
		out[i] = field{Name: f.Name, Value: f.Value, Currency: f.Currency, Unit: f.Unit}
		for _, row := range f.Rows {
			out[i].Rows = append(out[i].Rows, newFields(row))
		}
	}
	return out
}

type searchResult struct {
	NextCursor string      `json:"next_cursor,omitempty"`
	Documents  []searchHit `json:"documents"`
}

type searchHit struct {
	Summary string `json:"summary"`
	document
	Headline string       `json:"headline,omitempty"`
	Excerpt  *doc.Excerpt `json:"excerpt,omitempty"`
}

type extraction struct {
	Complete bool `json:"complete"`
	findings
	NotFound     []string                   `json:"not_found,omitempty"`
	Warnings     []string                   `json:"warnings,omitempty"`
	Redacted     bool                       `json:"redacted,omitempty"`
	DetectedType string                     `json:"detected_type"`
	Pages        int                        `json:"pages"`
	Data         json.RawMessage            `json:"data"`
	Statuses     map[string]doc.ValueStatus `json:"statuses"`
}

func newExtraction(e doc.Extraction) extraction {
	out := extraction{
		Complete: e.Complete, findings: findings{e.Problems, e.Doubts, e.Unchecked}, NotFound: e.NotFound, Warnings: e.Warnings,
		Redacted: e.Redacted, DetectedType: e.DetectedType, Pages: e.Pages, Data: e.Data, Statuses: map[string]doc.ValueStatus{},
	}
	for pointer, v := range e.Values {
		out.Statuses[pointer] = v.Status
	}
	return out
}

type documentType struct {
	Name   string      `json:"name"`
	Title  string      `json:"title"`
	Fields []fieldSpec `json:"fields"`
}

type fieldSpec struct {
	Name     string        `json:"name"`
	Type     doc.FieldType `json:"type"`
	Repeated bool          `json:"repeated,omitempty"`
	Columns  []fieldSpec   `json:"columns,omitempty"`
}

func newFieldSpecs(specs []doc.FieldSpec) []fieldSpec {
	out := make([]fieldSpec, len(specs))
	for i, s := range specs {
		out[i] = fieldSpec{s.Name, s.Type, s.Repeated, newFieldSpecs(s.Columns)}
	}
	return out
}
