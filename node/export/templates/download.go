package templates

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/sys/lag"
)

const (
	maxReported = 1000 // omissions in a report
	maxNamed    = 10   // omissions in an error message

	previewDocuments = 5  // included documents in a preview
	previewExamined  = 25 // included and omitted documents
	previewRows      = 30
	previewCompared  = 200 // invoices among which a preview looks for corrections and duplicates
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
	// exported returns the invoices that are left out because a batch contains them.
	exported func(context.Context) (map[doc.ID]bool, error)
	// decided caches the result of compareInvoices for the whole selection.
	decided decisions
}

// NewDownload prepares the file of the documents that req selects. It uses the fields Query, IDs, Sure,
// Unreviewed, Bills and All. Errors: Invalid, Conflict.
func (s *Service) NewDownload(x *Renderer, req doc.Export) (*Download, error) {
	if err := s.cfg.Payments.CheckPays(); err != nil && HasBillLines(x.Template) {
		return nil, err
	}
	if req.Sure && HasBillLines(x.Template) {
		return nil, doc.Errorf(doc.Invalid, "unverified values cannot be omitted from bill lines, which must add up: the file contains only finished invoices")
	}
	if req.Unreviewed && HasBillLines(x.Template) {
		return nil, doc.Errorf(doc.Invalid, "bill lines are posted, so they cannot include unreviewed invoices: approve the invoices first")
	}
	if err := CheckBills(x.Template, req.Bills); err != nil {
		return nil, err
	}
	x.acceptedOnly, req.Query.Type = req.Sure, x.Template.Type
	file := doc.File{Name: BillsFileStem(x.Template, req.Bills) + "." + string(x.Template.Format), Media: x.Template.Format.MediaType()}
	exported := func(ctx context.Context) (map[doc.ID]bool, error) {
		if req.All || !IsPosted(x.Template) || s.cfg.Exported == nil {
			return nil, nil
		}
		return s.cfg.Exported(ctx, x.Template)
	}
	return &Download{File: file, Renderer: x, selection: req, documents: s.cfg.Documents, exported: exported, omitsSamples: func(ctx context.Context) (bool, error) {
		if !HasBillLines(x.Template) || req.Query.Channel == sample.Channel {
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
	v := booking.NewInvoice(r.Result)
	f, amount := v.Facts, v.Signed(v.FactField("gross"), totals.BeforeDeductions(v.Result))
	return accounting.Invoice{
		ID: r.ID, Name: r.Name, Vendor: f.Vendor, Number: f.Number, Issued: f.Issued, Amount: amount, Currency: f.Currency,
		Duplicate: listing.StatusOf(r) == listing.Duplicate,
	}
}

// AllowsUnreviewed reports whether the file of t may contain documents that wait for review.
func AllowsUnreviewed(t accounting.ExportTemplate) bool { return !HasBillLines(t) }

// IsPosted reports whether accounting software imports the invoices in a file of t, so that none may be in two files.
func IsPosted(t accounting.ExportTemplate) bool {
	return t.Type == doc.TypeBooked && (HasBillLines(t) || t.Destination != "")
}

// selectsOtherFile reports whether the download has only the bills that the file of open bills leaves out.
func (d *Download) selectsOtherFile() bool { return ReasonForFile(d.selection.Bills) != "" }

// awaitsReview reports whether r has values that a reviewer can approve.
func awaitsReview(r doc.Record) bool {
	return r.Result != nil && (r.State == doc.StateReview || r.State == doc.StateHeld)
}

// reasonUnfinished returns the reason why the state of r keeps it out of the file, or "" if r is finished or the
// selection asks for its state.
func (d *Download) reasonUnfinished(r doc.Record) booking.Reason {
	switch status := listing.StatusOf(r); {
	case status == listing.Container, status == listing.Replaced:
		return booking.Container
	case accessscope.AwaitsSplit(r) && r.State != doc.StateFailed:
		return booking.Waiting
	case len(r.Withdrawals) > 0:
		return booking.Withdrawn
	case r.State == doc.StateDone, r.State == d.selection.Query.State, d.selection.Unreviewed && awaitsReview(r):
		return ""
	case status == listing.Rejected || status == listing.Duplicate:
		return booking.Rejected
	case r.State == doc.StateFailed:
		return booking.Failed
	}
	return booking.Waiting
}

// render returns the rows of r, or the reason why the file leaves it out regardless of its limits.
func (d *Download) render(r doc.Record, decided decisions) ([][]export.Cell, Refusal) {
	if r.Kind() != d.Template.Type {
		return nil, Refusal{Reason: OtherType}
	}
	reason := d.reasonUnfinished(r)
	if HasBillLines(d.Template) { // the file will be posted
		reason = decided.reasonFor(r)
	} else if why := decided[revision{r.ID, r.Revision}]; reason == "" && (why == booking.Replaced || why == booking.Exported) {
		reason = why
	}
	if reason != "" && reason != Manual {
		return nil, Refusal{Reason: reason}
	}
	rows, refusal := d.Rows(r)
	if refusal.Reason == "" && !d.selectsOtherFile() {
		refusal.Reason = ReasonForFile(decided.fileOf(d.Template, r))
	}
	return rows, refusal
}

// isFailure reports whether a refusal fails a download that does not allow omissions. Unfinished documents are left out
// without an error, except from a file that will be posted. A replaced invoice is no error: its correction is in the file.
// Neither is an invoice that a batch contains.
func (d *Download) isFailure(refusal Refusal) bool {
	if refusal.Reason == Settled || refusal.Reason == Manual {
		return d.selection.Bills != doc.BillsOpen
	}
	unfinished := slices.Contains([]booking.Reason{booking.Waiting, booking.Withdrawn, booking.Rejected, booking.Failed, booking.Container}, refusal.Reason)
	isBooked := refusal.Reason == booking.Replaced || refusal.Reason == booking.Exported
	return refusal.Reason != "" && !isBooked && (!unfinished || HasBillLines(d.Template))
}

// visitor receives a selected document with its rows or the reason why it is left out.
type visitor func(doc.Record, [][]export.Cell, Refusal) error

// walkAll visits all selected documents.
func (d *Download) walkAll(ctx context.Context, visit visitor) (err error) {
	if HasBillLines(d.Template) && lag.IsBehind(ctx) { // a bill cannot be written without its amount
		return lag.ErrBehind
	}
	if d.decided == nil {
		if d.decided, err = d.compareInvoices(ctx, d.selection.Query, math.MaxInt); err != nil {
			return err
		}
	}
	return d.walk(ctx, d.selection.Query, d.decided, visit)
}

// walk visits the selected documents that match q.
func (d *Download) walk(ctx context.Context, q doc.Query, decided decisions, visit visitor) error {
	limits := d.NewLimits()
	omitsSamples, err := d.omitsSamples(ctx)
	if err != nil {
		return err
	}
	return export.ForEach(ctx, d.documents, q, d.selection.IDs, func(r doc.Record) error {
		if d.selectsOtherFile() && decided.fileOf(d.Template, r) != d.selection.Bills {
			return nil
		}
		rows, refusal := d.render(r, decided)
		if omitsSamples && r.Channel == sample.Channel {
			refusal = Refusal{Reason: Sample}
		}
		if refusal.Reason == "" {
			refusal = limits.Admit(d.Footprint(rows))
		}
		return visit(r, rows, refusal)
	})
}

// Report reads all selected documents, and returns which of them the file contains.
func (d *Download) Report(ctx context.Context) (accounting.TemplateReport, error) {
	report := accounting.TemplateReport{Omitted: []accounting.Omission{}}
	err := d.walkAll(ctx, func(r doc.Record, _ [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == booking.Waiting && awaitsReview(r) && AllowsUnreviewed(d.Template) {
			report.UnreviewedCount++
		}
		switch refusal.Reason {
		case Settled:
			report.SettledCount++
		case Manual:
			report.ManualCount++
		case booking.Exported:
			report.ExportedCount++
			return nil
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

// mayRefuse reports whether the template has a rule that can leave out a finished document.
func (d *Download) mayRefuse() bool {
	t, hasRule := d.Template, func(c accounting.TemplateColumn) bool { return c.Required || c.Unique || c.MaxLength > 0 }
	return HasBillLines(t) || t.NoCreditNotes || t.MaxRows > 0 || slices.ContainsFunc(t.Columns, hasRule)
}

// CheckComplete returns an error that names the first documents that the template cannot represent, if there are any.
// Errors: Invalid, with the detail accounting.DetailOmissions.
func (d *Download) CheckComplete(ctx context.Context) error {
	if !d.mayRefuse() {
		return nil
	}
	var reasons []string
	included, failed := 0, 0
	err := d.walkAll(ctx, func(r doc.Record, _ [][]export.Cell, refusal Refusal) error {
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
	err = d.walkAll(ctx, func(r doc.Record, rows [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == "" {
			return sheet.WriteRows(0, rows)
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
	decided, err := d.compareInvoices(ctx, q, previewCompared)
	if err != nil {
		return p, err
	}
	err = d.walk(ctx, q, decided, func(r doc.Record, rows [][]export.Cell, refusal Refusal) error {
		if refusal.Reason == booking.Exported {
			return nil
		}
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
