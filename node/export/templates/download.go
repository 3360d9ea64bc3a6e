package templates

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

const (
	maxReported = 1000 // omissions in a report
	maxNamed    = 10   // omissions in an error message

	previewDocuments = 5  // included documents in a preview
	previewExamined  = 25 // included and omitted documents
	previewRows      = 30
)

// errEnough ends a walk early.
var errEnough = errors.New("enough documents")

// Download is a file of a template that marks no document as exported. It is not safe for concurrent use.
type Download struct {
	doc.File
	*Renderer
	selection doc.Export
	documents export.Lists
	// omitsSamples reports whether sample documents are left out.
	omitsSamples func(context.Context) (bool, error)
}

// NewDownload prepares the file of the documents that req selects. It uses the fields Query, IDs, Sure and
// Unreviewed. Errors: Invalid.
func (s *Service) NewDownload(x *Renderer, req doc.Export) (*Download, error) {
	if req.Sure && hasBillLines(x.Template) {
		return nil, doc.Errorf(doc.Invalid, "unverified values cannot be omitted from bill lines, which must add up: the file contains only finished invoices")
	}
	if req.Unreviewed && hasBillLines(x.Template) {
		return nil, doc.Errorf(doc.Invalid, "bill lines are posted, so they cannot include unreviewed invoices: approve the invoices first")
	}
	x.acceptedOnly, req.Query.Type = req.Sure, x.Template.Type
	file := doc.File{Name: FileStem(x.Template) + "." + string(x.Template.Format), Media: export.MediaType(x.Template.Format)}
	return &Download{file, x, req, s.cfg.Documents, func(ctx context.Context) (bool, error) {
		if !hasBillLines(x.Template) || req.Query.Channel == sample.Channel {
			return false, nil
		}
		return s.hasOwnDocuments(ctx)
	}}, req.Query.Validate()
}

// hasOwnDocuments reports whether there are documents besides the samples. Select returns samples only if there are none.
func (s *Service) hasOwnDocuments(ctx context.Context) (bool, error) {
	for after := doc.ID(""); ; {
		found, last, err := s.cfg.Documents.Select(ctx, doc.Query{}, after, 1)
		if err != nil || len(found) > 0 || last == "" {
			return len(found) > 0 && found[0].Channel != sample.Channel, err
		}
		after = last
	}
}

// FileStem returns the name of t as a file name without an extension.
func FileStem(t accounting.ExportTemplate) string {
	words := strings.FieldsFunc(t.Name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	if len(words) == 0 {
		return t.Type
	}
	return strings.Join(words, "-")
}

// Describe returns the values by which a user recognises a document.
func Describe(r doc.Record) accounting.Invoice {
	f := r.Result.Facts()
	amount := invoicekind.BookedTotal(r.Result)
	if f.Credit && doc.IsDecimal(amount) && amount[0] != '-' && strings.Trim(amount, "0.") != "" {
		amount = "-" + amount
	}
	return accounting.Invoice{
		ID: r.ID, Name: r.Name, Vendor: f.Vendor, Number: f.Number, Issued: f.Issued, Amount: amount, Currency: f.Currency,
		Duplicate: listing.StatusOf(r) == listing.Duplicate,
	}
}

// AllowsUnreviewed reports whether the file of t may contain documents that wait for review.
func AllowsUnreviewed(t accounting.ExportTemplate) bool { return !hasBillLines(t) }

// awaitsReview reports whether r has values that a reviewer can approve.
func awaitsReview(r doc.Record) bool {
	return r.Result != nil && (r.State == doc.StateReview || r.State == doc.StateHeld)
}

// reasonUnfinished returns the reason why the state of r keeps it out of the file, or "" if r is finished or the
// selection asks for its state.
func (d *Download) reasonUnfinished(r doc.Record) datev.Reason {
	switch status := listing.StatusOf(r); {
	case status == listing.Container || r.Replaced:
		return Container
	case r.State == doc.StateDone, r.State == d.selection.Query.State, d.selection.Unreviewed && awaitsReview(r):
		return ""
	case status == listing.Rejected || status == listing.Duplicate:
		return datev.Rejected
	case r.State == doc.StateFailed:
		return datev.Failed
	}
	return datev.Waiting
}

// render returns the rows of r, or the reason why the file leaves it out regardless of the other documents.
func (d *Download) render(r doc.Record) ([][]export.Cell, Refusal, error) {
	if r.Kind() != d.Template.Type {
		return nil, Refusal{Reason: OtherType}, nil
	}
	if hasBillLines(d.Template) { // the file will be posted
		if reason, err := datev.ReasonNotToPost(r); err != nil || reason != "" {
			return nil, Refusal{Reason: reason}, err
		}
	} else if reason := d.reasonUnfinished(r); reason != "" {
		return nil, Refusal{Reason: reason}, nil
	}
	rows, refusal := d.Rows(r)
	return rows, refusal, nil
}

// isFailure reports whether a refusal fails a download that does not allow omissions. Unfinished documents are left out
// without an error, except from a file that will be posted.
func (d *Download) isFailure(refusal Refusal) bool {
	unfinished := slices.Contains([]datev.Reason{datev.Waiting, datev.Rejected, datev.Failed, Container}, refusal.Reason)
	return refusal.Reason != "" && (!unfinished || hasBillLines(d.Template))
}

// walk calls visit for each selected document that matches q, with its rows or the reason why it is left out.
func (d *Download) walk(ctx context.Context, q doc.Query, visit func(doc.Record, [][]export.Cell, Refusal) error) error {
	limits, nextPage := d.NewLimits(), export.Pages(d.documents, q, d.selection.IDs)
	omitsSamples, err := d.omitsSamples(ctx)
	if err != nil {
		return err
	}
	for cursor, more := "", true; more; more = cursor != "" {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		found, next, err := nextPage(ctx, cursor)
		if err != nil {
			return err
		}
		for _, r := range found {
			rows, refusal, err := d.render(r)
			if err != nil {
				return err
			}
			if omitsSamples && r.Channel == sample.Channel {
				refusal = Refusal{Reason: Sample}
			}
			if refusal.Reason == "" {
				refusal = limits.Admit(d.Footprint(rows))
			}
			if err := visit(r, rows, refusal); err != nil {
				return err
			}
		}
		cursor = next
	}
	return nil
}

// Report reads all selected documents, and returns which of them the file contains.
func (d *Download) Report(ctx context.Context) (accounting.TemplateReport, error) {
	report := accounting.TemplateReport{Omitted: []accounting.Omission{}}
	err := d.walk(ctx, d.selection.Query, func(r doc.Record, _ [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == datev.Waiting && awaitsReview(r) && AllowsUnreviewed(d.Template) {
			report.UnreviewedCount++
		}
		if refusal.Reason == "" {
			report.Included++
		} else if report.OmittedCount++; report.OmittedCount <= maxReported {
			report.Omitted = append(report.Omitted, refusal.Omission(Describe(r)))
		}
		return nil
	})
	return report, err
}

// CheckComplete returns an error that names the first documents that the template cannot represent, if there are any.
// Errors: Invalid, with the detail accounting.DetailOmissions.
func (d *Download) CheckComplete(ctx context.Context) error {
	t := d.Template
	mayRefuse := hasBillLines(t) || t.NoCreditNotes || t.MaxRows > 0
	for _, c := range t.Columns {
		mayRefuse = mayRefuse || c.Required || c.Unique
	}
	if !mayRefuse {
		return nil
	}
	var reasons []string
	included, failed := 0, 0
	err := d.walk(ctx, d.selection.Query, func(r doc.Record, _ [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == "" {
			included++
		} else if d.isFailure(refusal) {
			if failed++; failed <= maxNamed {
				reasons = append(reasons, string(r.ID)+" "+refusal.Omission(accounting.Invoice{}).Message)
			}
		}
		return nil
	})
	if err != nil || failed == 0 {
		return err
	}
	return &doc.Error{Code: doc.Invalid, Detail: accounting.DetailOmissions, Message: fmt.Sprintf(
		"the template cannot represent %d of %d documents (%s): to export the others, pass skip=true or --skip",
		failed, failed+included, strings.Join(reasons, "; "))}
}

// Write streams the file to w. Unless skip is set, it fails at a document that the template cannot represent. After an
// error the file is unfinished.
func (d *Download) Write(ctx context.Context, w io.Writer, skip bool) error {
	sheet, err := d.NewSheet(w)
	if err != nil {
		return err
	}
	err = d.walk(ctx, d.selection.Query, func(r doc.Record, rows [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == "" {
			return sheet.WriteRows(rows)
		}
		if skip || !d.isFailure(refusal) {
			return nil
		}
		return doc.Errorf(doc.Conflict, "document %s %s", r.ID, refusal.Omission(accounting.Invoice{}).Message)
	})
	if err != nil {
		sheet.Abort()
		return err
	}
	return sheet.Close()
}

// Preview returns the first rows of the file as text.
func (d *Download) Preview(ctx context.Context) (accounting.TemplatePreview, error) {
	p := accounting.TemplatePreview{Headings: d.layout.Headings, Rows: [][]string{}, Documents: []doc.ID{}, Omitted: []accounting.Omission{}}
	examined, included := 0, 0
	q := d.selection.Query
	if q.State == "" && !d.selection.Unreviewed { // a long inbox must not crowd out the documents of the file
		q.State = doc.StateDone
	}
	err := d.walk(ctx, q, func(r doc.Record, rows [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == "" {
			included++
			p.Documents = append(p.Documents, r.ID)
			for _, cells := range rows[:min(len(rows), previewRows-len(p.Rows))] {
				texts := make([]string, len(cells))
				for i, c := range cells {
					texts[i], _ = d.layout.FormatCell(c)
				}
				p.Rows = append(p.Rows, texts)
			}
		} else if len(p.Omitted) < previewDocuments {
			p.Documents, p.Omitted = append(p.Documents, r.ID), append(p.Omitted, refusal.Omission(Describe(r)))
		}
		if examined++; included == previewDocuments || examined == previewExamined || len(p.Rows) == previewRows {
			return errEnough
		}
		return nil
	})
	if errors.Is(err, errEnough) {
		err = nil
	}
	return p, err
}

// TypesIn returns the types of the first documents that req selects, the most frequent first. If req filters by a type,
// that is the only one.
func (s *Service) TypesIn(ctx context.Context, req doc.Export) ([]string, error) {
	if req.Query.Type != "" {
		return []string{req.Query.Type}, nil
	}
	found, _, err := export.Pages(s.cfg.Documents, req.Query, req.IDs)(ctx, "")
	counts := map[string]int{}
	for _, r := range found {
		if r.Kind() != "" {
			counts[r.Kind()]++
		}
	}
	return slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(counts[b]-counts[a], cmp.Compare(a, b)) }), err
}

// CheckAccess returns an error if a document does not exist or is outside the caller's access scope.
func (s *Service) CheckAccess(ctx context.Context, id doc.ID) error {
	_, err := s.cfg.Documents.Get(ctx, id)
	return err
}
