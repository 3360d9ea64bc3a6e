package reviewui

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/doclist"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/ui"
)

// maxChildren limits how many documents within an email, archive or split file the page lists.
const maxChildren = 100

// statusExported is the status of a finished document that is in an export batch.
const statusExported = "exported"

// addDocumentInfo adds a document's summary, exports, related documents, history and technical details to view.
func (h Handlers) addDocumentInfo(r *api.Request, view *ui.Review, rec doc.Record, docType doc.Type) {
	rows := doclist.Builder{Request: r, Documents: h.Documents, Types: []doc.Type{docType}}
	view.Summary, view.Settled = rows.Row(rec), rec.State.Settled()
	view.IsContainer = lifecycle.IsContainer(rec)
	view.Parent, view.HiddenParts, view.File = r.DocumentLink(rec.Parent), !r.CanSeeParts(rec), h.fileInfo(r, rec)
	if rec.State == doc.StateErased { // the stored tombstone does not say whether some of its data remains
		if current, err := h.Documents.Get(r.Context(), rec.ID); err == nil && current.Reason != nil {
			view.Summary.Reason = r.ErrorMessage(current.Reason)
		}
	}
	if rec.Reason != nil {
		view.ReasonDetail, view.Reference = rec.Reason.Detail, h.referenceTo(r.Context(), rec.Reason.AsRejection().Document)
	}
	if result := rec.Result; result != nil {
		if i := slices.IndexFunc(result.Fields, func(f doc.Field) bool { return f.Type == doc.Name }); i >= 0 && view.Summary.Known.Who == "" {
			view.Summary.Known.Who = result.Fields[i].Value
		}
		for i, a := range result.Attachments {
			view.Attachments = append(view.Attachments, ui.Attachment{Number: i + 1, Name: a.Name, Size: a.Size})
		}
	}
	for _, id := range rec.Children[:min(len(rec.Children), maxChildren)] {
		if child, err := h.Documents.Get(r.Context(), id); err == nil {
			view.Children = append(view.Children, ui.Link{ID: string(id), Name: child.Name, State: string(listing.StatusOf(child))})
		} else if link := r.DocumentLink(id); link != nil { // nil outside the access scope
			view.Children = append(view.Children, *link)
		}
	}
	for _, twin := range rec.Twins {
		if other := h.referenceTo(r.Context(), twin.ID); other.ID != "" && other.ID != view.Reference.ID {
			view.Related = append(view.Related, ui.RelatedDocument{Reference: other, Answer: cmp.Or(string(twin.Answer), "open")})
		}
	}
	h.addProFormaLinks(r.Context(), view, rec)
	view.Exports, view.ExportsUnknown = h.exportMarks(r.Context(), rec.ID)
	view.Status = pageStatus(view.Summary, view.Exports)
	view.History = h.history(r, rows, docType, view.Exports)
}

// pageStatus refines the status under which a document is listed.
func pageStatus(row ui.Row, exports []ui.ExportMark) string {
	switch {
	case slices.ContainsFunc(row.Reasons, func(r ui.WaitReason) bool { return r.Code == doclist.AwaitsSecondApproval }):
		return doclist.AwaitsSecondApproval
	case row.Deferred:
		return "review_deferred"
	case row.State == string(doc.StateDone) && len(exports) > 0:
		return statusExported
	}
	return row.State
}

// referenceTo describes another document. It returns the zero Reference if the document was erased or the user may
// not see it.
func (h Handlers) referenceTo(ctx context.Context, id doc.ID) ui.Reference {
	if !id.Valid() {
		return ui.Reference{}
	}
	other, err := h.Documents.Get(ctx, id)
	if err != nil || other.State == doc.StateErased {
		return ui.Reference{}
	}
	return ui.Reference{ID: string(id), Name: other.Name, Type: other.Kind(), Number: other.Result.Facts().Number}
}

// exportMarks returns the export batches that contain a document. If they cannot be read, it sets unknown instead
// of failing, so that the document stays readable.
func (h Handlers) exportMarks(ctx context.Context, id doc.ID) (out []ui.ExportMark, unknown bool) {
	if h.ExportMarks == nil {
		return nil, false
	}
	marks, err := h.ExportMarks(ctx, id)
	for _, m := range marks {
		out = append(out, ui.ExportMark{Batch: m.Batch, Format: string(m.Format), Template: m.TemplateName, At: m.CreatedAt, Change: string(m.Change)})
	}
	return out, err != nil
}

// fileInfo returns the technical details of a document, with the slowest processing stage first.
func (h Handlers) fileInfo(r *api.Request, rec doc.Record) ui.FileInfo {
	_, sender := describeSender(rec.Sender, h.displayName, r.ConnectionName)
	info := ui.FileInfo{SHA256: rec.SHA256, Size: rec.Size, Channel: rec.Channel, Sender: sender, Priority: string(rec.Priority), Attempts: rec.Attempts}
	info.Reference, info.Metadata = rec.Reference, rec.Metadata.Map()
	result := rec.Result
	if result == nil {
		return info
	}
	info.HasPages = result.Pages > 0
	info.Route, info.Cached, info.Models, info.TypeConfidence = string(result.Route), result.Cached, result.Models, result.TypeConfidence
	for stage, ms := range result.TimingsMS {
		info.Timings = append(info.Timings, ui.Timing{Stage: stage, MS: ms})
	}
	slices.SortFunc(info.Timings, func(a, b ui.Timing) int { return cmp.Or(cmp.Compare(b.MS, a.MS), cmp.Compare(a.Stage, b.Stage)) })
	return info
}
