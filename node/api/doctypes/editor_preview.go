package doctypes

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/internal/docgrid"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/node/result/preview"
	"github.com/recto-edge/recto/packaging/samples"
	"github.com/recto-edge/recto/ui"
)

// genericType is the type of documents that match no other type.
const genericType = "generic"

// PreviewFunc handles an admitted request. source has the sender, and files are the received files.
type PreviewFunc func(ctx context.Context, source preview.Request, files []*io.SectionReader) error

// previewRun is one request for a preview.
type previewRun struct {
	Editor
	form   editorForm
	source preview.Request   // names the document, if there is one
	others []preview.Request // further documents for a proposal
	view   *ui.TypeEdit
}

// previewDraft applies the user's edits to the draft and, if the request has a document, extracts it.
func (e Editor) previewDraft(r *api.Request, view *ui.TypeEdit) error {
	form, files, err := readEditorForm(r)
	if err != nil {
		return err
	}
	if !view.May.EditTypes {
		form.Draft.Name = "" // a name selects the layouts and the privacy rule of a stored type
	}
	run := previewRun{Editor: e, form: form, view: view}
	for _, id := range form.Others {
		if err := e.checkAccess(r, id); err != nil {
			return err
		}
	}
	switch {
	case form.Document != "":
		if err := e.checkAccess(r, form.Document); err != nil {
			return err
		}
		files = noFiles
	case form.Sample:
		files = func(yield func(io.Reader, error) bool) { yield(bytes.NewReader(samples.Lease().Content), nil) }
	}
	return e.Admit(r, files, func(ctx context.Context, source preview.Request, received []*io.SectionReader) error {
		if run.setDocuments(source, received); !run.hasDocument() {
			r.SetAuditAction("type.try")
			r.SetAuditSubject(form.Draft.Name)
		}
		t, err := run.draft(ctx)
		if err == nil {
			err = e.refuseSettings(r, form, t)
		}
		if err != nil {
			return err
		}
		if !run.hasDocument() {
			return showDraft(view, t, nil)
		}
		return run.extract(ctx, r, t)
	})
}

// checkAccess returns an error unless the caller may read a stored document, and logs it as viewed.
func (e Editor) checkAccess(r *api.Request, id doc.ID) error {
	if !id.Valid() || !r.Principal().May(auth.Read) {
		return errEditorForm
	}
	_, err := e.Documents.Get(r.Context(), id)
	if err == nil {
		r.SetAuditSubject(string(id))
		r.AuditViews(id)
	}
	return err
}

// setDocuments sets the previewed document, which is the form's document or the first file, and the others.
func (p *previewRun) setDocuments(source preview.Request, files []*io.SectionReader) {
	p.source, p.source.Document = source, p.form.Document
	for _, file := range files[min(1, len(files)):] {
		source.File = file
		p.others = append(p.others, source)
	}
	for _, id := range p.form.Others {
		source.File, source.Document = nil, id
		p.others = append(p.others, source)
	}
}

func (p *previewRun) hasDocument() bool { return p.source.File != nil || p.source.Document != "" }

// draft returns the edited, proposed or model-drafted type.
func (p *previewRun) draft(ctx context.Context) (doc.Type, error) {
	switch {
	case p.form.Description != nil:
		return p.draftWithModel(ctx)
	case !p.hasDocument():
		return p.form.apply(nil)
	case !p.form.Propose:
		return p.form.apply(func() (typedraft.Example, error) { return p.example(ctx) })
	}
	example, err := p.example(ctx)
	if err != nil {
		return doc.Type{}, err
	}
	var others []typedraft.Example
	for _, source := range p.others {
		run := previewRun{Editor: p.Editor, form: p.form, source: source}
		if other, err := run.example(ctx); err == nil { // the document's row in the grid reports the error
			others = append(others, other)
		}
	}
	proposed, err := typedraft.Propose(example, others...)
	if err != nil {
		return proposed, err
	}
	return p.form.withSettings(proposed)
}

// draftWithModel has a language model replace the fields of a new type, or add fields to a saved type.
func (p *previewRun) draftWithModel(ctx context.Context) (doc.Type, error) {
	edited, err := p.form.apply(nil)
	if err != nil {
		return edited, err
	}
	drafted, err := p.DraftType(ctx, typedraft.Request{Description: *p.form.Description, Example: p.source})
	if err != nil {
		return edited, err
	}
	p.view.DraftedBy, p.view.DraftWasRedacted = drafted.Model, drafted.Redacted
	if edited.Name != "" {
		return typedraft.Merge(edited, drafted.Type)
	}
	return p.form.withSettings(drafted.Type)
}

// example reads the document without a model, and keeps its words for the further extractions of this request.
func (p *previewRun) example(ctx context.Context) (typedraft.Example, error) {
	out, err := p.read(ctx, doc.Type{}, false, nil)
	if len(out.Reading.Pages) > 0 {
		p.source.Reading = &out.Reading
	}
	return typedraft.Example{Reading: out.Reading, Extract: func(t doc.Type) (doc.Result, error) {
		t.Name = p.form.Draft.Name
		again, err := p.read(ctx, t, false, nil)
		return again.Result, err
	}}, err
}

// read extracts the document as t, or as the generic type if t has no fields.
func (p *previewRun) read(
	ctx context.Context, t doc.Type, useModel bool, show func(preview.Page),
) (out preview.Outcome, err error) {
	if len(t.Fields) == 0 {
		t, err = types.Find(types.Shipped(), genericType)
		useModel = false
	}
	request := p.source
	request.IsAdHoc = t.Name == ""
	t.Name = cmp.Or(t.Name, jsonschema.AdHocName)
	if err := cmp.Or(err, t.Validate()); err != nil {
		return out, err
	}
	request.Type, request.WithoutModel, request.Show = t, !useModel, show
	return p.Preview(ctx, request)
}

// extract fills the view with t, the document's pages and the values found.
func (p *previewRun) extract(ctx context.Context, r *api.Request, t doc.Type) error {
	var pages []preview.Page
	show := func(page preview.Page) { pages = append(pages, page) }
	if p.form.WithoutPages {
		show = nil
	}
	out, err := p.read(ctx, t, p.form.UseModel, show)
	if err != nil {
		return err
	}
	r.SetAuditDetail(fmt.Sprintf("type %s, pages %d, LLM requests %d", out.DetectedType, out.Pages, out.Usage.Questions))
	if p.view.Preview, err = previewView(t, out, pages); err != nil {
		return err
	}
	p.view.Grid = docgrid.New(t)
	for _, chosen := range p.form.Chosen {
		var result *doc.Result
		if chosen.ID == p.form.Shown {
			result = &out.Result
		}
		p.view.Grid.Rows = append(p.view.Grid.Rows, docgrid.Row(t, chosen.ID, chosen.Name, result))
	}
	return showDraft(p.view, t, &foundValues{
		docType: t, outcome: out, clicked: p.form.Clicked, nameCode: r.NameCode, pages: p.view.Preview.Pages,
	})
}
