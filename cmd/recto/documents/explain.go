package documents

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// explainUsage is the help text of the flag --explain.
const explainUsage = "print the candidates, the evidence and the deciding rule for this `field` instead of all values, " +
	"such as --explain gross_total, or --explain 'line_items[0].line_total' for a cell in the first row; " +
	"--explain type shows how the document type was detected, and --explain layout why the document was sent to a model"

// typeField is the argument of --explain that asks for the document type.
const typeField = "type"

// fieldReport is the output of --explain for one document.
type fieldReport struct {
	File  string    `json:"file"`
	ID    doc.ID    `json:"id,omitempty"`
	State doc.State `json:"state,omitempty"`
	Type  string    `json:"type,omitempty"`
	Field string    `json:"field"` // an alias is resolved
	// Explanations has one entry for each value. It is empty if the field was not found in the document.
	Explanations []explainedValue `json:"explanations"`
	// Detection is set for --explain type.
	Detection *detect.Explanation `json:"detection,omitempty"`
	// Layout states whether a learned layout read the document alone, and why not.
	Layout *doc.LayoutUse `json:"layout,omitempty"`
	// HoldsDocument reports that the document needs review because of the field.
	HoldsDocument bool               `json:"holds_document"`
	ReviewReasons []doc.ReviewReason `json:"review_reasons,omitempty"` // of the whole document
	Error         *doc.Error         `json:"error,omitempty"`
}

// explainedValue is the explanation of a value, a table or a table cell.
type explainedValue struct {
	accept.Explanation
	Missing         *accept.MissingEvidence `json:"missing_evidence,omitempty"`
	Rows            int                     `json:"rows,omitempty"`
	UnverifiedCells []string                `json:"unverified_cells,omitempty"`
}

// explainer prints the explanation of one field for a series of documents.
type explainer struct {
	s         cli.Session
	field     string
	explained int // documents whose type has the field
}

// explainResult completes and prints the report for a result of type t.
func (e *explainer) explainResult(report fieldReport, t doc.Type, result *doc.Result) error {
	name, values, err := explainField(t, result.Fields, e.field)
	report.Type, report.Field, report.Explanations = result.Type, name, values
	report.Layout = result.Layout
	switch {
	case e.field == typeField: // a field of that name is explained as well
		x := detect.Explain(*result)
		report.Field, report.Explanations, report.Detection = typeField, append([]explainedValue{}, values...), &x
	case e.field == layoutField:
		report.Field, report.Explanations = layoutField, append([]explainedValue{}, values...)
	case err != nil:
		return e.printError(report, err)
	}
	e.explained++
	table, _, _ := strings.Cut(report.Field, "[") // a cell holds a document only through its table
	report.HoldsDocument = slices.ContainsFunc(report.ReviewReasons, func(r doc.ReviewReason) bool { return r.Field == table }) ||
		report.Detection != nil && len(report.ReviewReasons) > 0 && result.IsTypeUncertain()
	if e.s.JSON() {
		return cli.PrintJSON(e.s.Out, report)
	}
	return printReport(e.s.Out, report)
}

// printError prints why a document has no explanation.
func (e *explainer) printError(report fieldReport, cause *doc.Error) error {
	if e.s.JSON() {
		report.Field, report.Explanations, report.Error = e.field, []explainedValue{}, cause
		return cli.PrintJSON(e.s.Out, report)
	}
	_, err := terminal.Fprintf(e.s.Err, "%s: %s\n", strings.TrimSpace(report.File+" "+string(report.ID)), cause.Message)
	return err
}

// finish returns an error if no document had the field. A folder or an e-mail may well hold documents of other types.
func (e *explainer) finish() error {
	if e.explained == 0 {
		return fmt.Errorf("cannot explain %q", e.field)
	}
	return nil
}

// explainFile prints the report for a file that "recto extract" has read. all holds the known document types.
func (e *explainer) explainFile(all []doc.Type, r reader.FileResult) error {
	report := fieldReport{File: r.File}
	if r.Error != nil {
		return e.printError(report, r.Error)
	}
	t, err := types.Find(all, r.Type)
	if err != nil {
		t = doc.Type{Name: r.Type} // an archive has no type
	}
	report.ReviewReasons = r.ReviewReasons(typeOf(all, r))
	return e.explainResult(report, t, r.Result)
}

// explainRecord prints the report for a stored document, and for the documents that it contains.
func (e *explainer) explainRecord(ctx context.Context, c *client.Client, r doc.Record) error {
	if !lifecycle.IsContainer(r) {
		if err := e.explainOwnValues(ctx, c, r); err != nil {
			return err
		}
	}
	for _, id := range r.Children {
		child, err := c.Get(ctx, id)
		var refused *doc.Error
		switch {
		case errors.As(err, &refused) && refused.Code == doc.NotFound: // outside the access scope
			err = e.printError(fieldReport{ID: id}, refused)
		case err == nil:
			err = e.explainRecord(ctx, c, child)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *explainer) explainOwnValues(ctx context.Context, c *client.Client, r doc.Record) error {
	report := fieldReport{File: r.Name, ID: r.ID, State: r.State, ReviewReasons: r.ReviewReasons}
	if r.Result == nil {
		return e.printError(report, describeMissingResult(r))
	}
	t, err := c.Type(ctx, r.Result.Type)
	if doc.CodeOf(err) == doc.NotFound {
		t, err = doc.Type{Name: r.Result.Type}, nil // the type was deleted, but the values remain
	}
	if err != nil {
		return fmt.Errorf("read the document type %s: %w", r.Result.Type, err)
	}
	if len(report.ReviewReasons) == 0 && (r.State == doc.StateReview || r.Reason.Answering()) {
		report.ReviewReasons = r.ExtractionReasons(t) // older records have no reasons
	}
	return e.explainResult(report, t, r.Result)
}

// describeMissingResult returns why the document r has no values.
func describeMissingResult(r doc.Record) *doc.Error {
	switch {
	case r.State == doc.StateErased:
		return doc.Errorf(doc.NotFound, "the document was erased, with its values and their evidence")
	case r.State.Settled() && r.Reason != nil:
		return doc.Errorf(doc.NotFound, "the document has no values (%s): %s", r.State, r.Reason.Message)
	}
	return doc.Errorf(doc.NotFound, "the document has no values yet (%s); try again when it is processed", r.State)
}
