package mcpserver

import (
	"encoding/json"
	"regexp"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// The types in this file are the node's responses without coordinates, timings and other details that would fill an
// agent's context. The verdict precedes the values, so that a long result starts with the verdict.

// assessment is the part of a result, apart from its values, that stored documents and extracted files share.
type assessment struct {
	Type    string            `json:"type,omitempty"`
	Verdict doc.ResultVerdict `json:"verdict,omitempty"`
	findings
	Warnings   []string                `json:"warnings,omitempty"`
	Redacted   bool                    `json:"redacted,omitempty"`
	CreditNote bool                    `json:"credit_note,omitempty"`
	Payment    *doc.PaymentInstruction `json:"payment,omitempty"`
	Pages      int                     `json:"pages,omitempty"`
}

// values holds the values of a stored document or an extracted file.
type values struct {
	DataCurrency   string                     `json:"data_currency,omitempty"`
	DataCurrencies map[string]string          `json:"data_currencies,omitempty"`
	DataUnits      map[string]string          `json:"data_units,omitempty"`
	Data           json.RawMessage            `json:"data,omitempty"`
	Statuses       map[string]doc.ValueStatus `json:"statuses,omitzero"`
	Handwritten    []string                   `json:"data_handwritten,omitempty"`
}

// view is the argument with which a caller chooses the size of a result.
type view struct {
	Short bool `json:"short,omitempty" jsonschema:"recommended: omit fields, which repeats data, and give one status for a column whose cells agree"`
}

// statuses returns the statuses of all values as v shows them.
func (v view) statuses(all map[string]doc.ValueStatus) map[string]doc.ValueStatus {
	if v.Short {
		return collapseColumns(all)
	}
	return all
}

// rowIndex matches the index of a row in the JSON pointer of a cell.
var rowIndex = regexp.MustCompile(`/\d+/`)

// collapseColumns returns statuses with one entry, such as /items/*/price, for each column whose cells have the same status.
func collapseColumns(statuses map[string]doc.ValueStatus) map[string]doc.ValueStatus {
	if statuses == nil {
		return nil
	}
	shared, isMixed := map[string]doc.ValueStatus{}, map[string]bool{}
	for pointer, status := range statuses {
		column := rowIndex.ReplaceAllString(pointer, "/*/")
		isMixed[column] = isMixed[column] || shared[column] != "" && shared[column] != status
		shared[column] = status
	}
	for pointer, status := range statuses {
		if column := rowIndex.ReplaceAllString(pointer, "/*/"); isMixed[column] {
			delete(shared, column)
			shared[pointer] = status
		}
	}
	return shared
}

// document is the state and the verdict of a stored document.
type document struct {
	ID            doc.ID             `json:"id"`
	Name          string             `json:"name,omitempty"`
	State         doc.State          `json:"state"`
	Reason        *doc.Error         `json:"reason,omitempty"`
	ReviewReasons []doc.ReviewReason `json:"review_reasons,omitempty"`
	assessment
	LineItemStatus doc.LineItemStatus `json:"line_items_status,omitempty"`
	Duplicates     []doc.Duplicate    `json:"duplicates,omitempty"`
	Parent         doc.ID             `json:"parent,omitempty"`
	Children       []doc.ID           `json:"children,omitempty"`
	ReceivedAt     time.Time          `json:"received_at,omitzero"`
	Reference      string             `json:"reference,omitempty"`
	Tags           []string           `json:"tags,omitempty"`
}

func newDocument(r doc.Record) document {
	d := document{
		ID: r.ID, Name: r.Name, State: r.State, Reason: r.Reason, ReviewReasons: r.ReviewReasons,
		assessment: assessment{Type: r.Kind(), Verdict: r.Verdict, findings: findingsOf(r), Payment: r.Payment},
		Duplicates: r.Twins, Parent: r.Parent, Children: r.Children, ReceivedAt: r.ReceivedAt, Reference: r.Reference, Tags: r.Tags,
	}
	if result := r.Result; result != nil {
		d.Pages, d.Warnings, d.Redacted, d.LineItemStatus = result.Pages, result.Warnings, result.Redacted, result.LineItemStatus
		d.CreditNote = result.Facts().Credit
	}
	return d
}

// documentWithValues has Fields if the node sends no data, and in the full view of a type without a schema.
type documentWithValues struct {
	document
	values
	Fields []field `json:"fields,omitempty"`
}

func newDocumentWithValues(r doc.Record, v view) documentWithValues {
	d := documentWithValues{document: newDocument(r)}
	d.values = values{r.DataCurrency, r.DataCurrencies, r.DataUnits, r.Data, v.statuses(r.DataStatuses), r.DataHandwritten}
	if r.Result != nil && (len(r.Data) == 0 || !v.Short && !r.HasSchema) {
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
	assessment
	NotFound     []string `json:"not_found,omitempty"`
	DetectedType string   `json:"detected_type"`
	values
}

// newExtraction converts e, which was extracted as the named type. The name is empty for a caller's schema.
func newExtraction(e doc.Extraction, typeName string, v view) extraction {
	statuses := map[string]doc.ValueStatus{}
	for pointer, value := range e.Values {
		statuses[pointer] = value.Status
	}
	var invoice struct {
		TypeCode string `json:"type_code"`
	}
	_ = json.Unmarshal(e.Data, &invoice) // data of another shape is no credit note
	return extraction{
		Complete: e.Complete, NotFound: e.NotFound, DetectedType: e.DetectedType,
		assessment: assessment{
			Type: typeName, Verdict: e.Verdict, findings: findings{e.Problems, e.Doubts, e.Unchecked}, Warnings: e.Warnings,
			Redacted: e.Redacted, CreditNote: doc.IsCreditCode(invoice.TypeCode), Payment: e.Payment, Pages: e.Pages,
		},
		values: values{e.DataCurrency, e.DataCurrencies, e.DataUnits, e.Data, v.statuses(statuses), jsonschema.ListHandwritten(e)},
	}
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
