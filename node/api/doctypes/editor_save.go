package doctypes

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/textmatch"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/doctypes/typeimport"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/ui"
)

// save stores the draft as the type in the path, or as a new type.
func (e Editor) save(r *api.Request, view *ui.TypeEdit) error {
	form, _, err := readEditorForm(r)
	if err != nil {
		return err
	}
	form.Draft.Name = strings.Clone(r.RawParam("type"))
	t, err := form.apply(nil)
	if err == nil {
		err = e.refuseSettings(r, form, t)
	}
	if err != nil {
		return err
	}
	t = withPlaces(t, form.Places)
	isNew := t.Name == ""
	var stored doc.Type
	if isNew {
		t, err = e.nameNewType(r.Context(), t)
	} else {
		stored, err = e.Types.Get(r.Context(), t.Name)
	}
	if err == nil && !textmatch.Equal(t.Title, stored.Title) {
		err = e.checkTitleIsFree(r, t)
	}
	if err != nil {
		return err
	}
	r.SetAuditSubject(t.Name)
	if t.Version() != stored.Version() { // an unchanged built-in type keeps receiving updates
		if !isNew && form.Version != stored.Version() {
			view.Name, view.ConflictingVersion = t.Name, stored.Version()
			return doc.Errorf(doc.Conflict, "the type was not saved, because someone has changed it since you opened it")
		}
		if t, err = e.replace(r, stored, t, form, view); err != nil {
			return err
		}
	}
	r.AuditDone()
	changesDetection := isNew || !slices.Equal(t.Keywords, stored.Keywords) || t.OnRequest != stored.OnRequest
	if changesDetection && r.Principal().May(auth.Retry) {
		if view.Reprocessed, err = e.reprocess(r, t.Name, form.Examples, view); err != nil {
			view.Error = r.ErrorMessage(err) // the type is saved nevertheless
		}
	}
	view.IsSaved = true
	e.showSaved(r, view, t, true)
	return showDraft(view, t, nil)
}

// refuseSettings returns Invalid if the pasted definition of t has a review setting or targets other than those in force.
// The editor saves neither.
func (e Editor) refuseSettings(r *api.Request, form editorForm, t doc.Type) (err error) {
	var pasted doc.TypeFile
	if form.Schema != nil {
		pasted, _ = types.DecodeFile([]byte(*form.Schema)) // a JSON Schema or an example has no settings
	}
	if len(pasted.Fields) == 0 && !pasted.OpenKeys {
		return nil
	}
	var inForce doc.Targets
	if e.Settings != nil && coversType(r, t.Name) {
		if inForce, err = e.Settings.PreviewTargets(t, doc.Targets{}); err != nil {
			return err
		}
	}
	const format = "the editor cannot change the member %s: remove it from the text, or use recto types add"
	switch now := fileOf(t, inForce); {
	case pasted.Review != "" && pasted.Review != now.Review:
		return doc.Errorf(doc.Invalid, format, "review")
	case pasted.Targets != nil && !haveSameTargets(now.Targets, pasted.Targets):
		return doc.Errorf(doc.Invalid, format, "targets")
	}
	return nil
}

// replace stores t, with its renamed fields, in place of stored. It adds to view the losses that the user has yet to
// accept, and then stores nothing.
func (e Editor) replace(r *api.Request, stored, t doc.Type, form editorForm, view *ui.TypeEdit) (doc.Type, error) {
	t, err := typechange.Rename(stored, t, form.Renamed)
	if err := cmp.Or(err, t.Validate()); err != nil {
		return t, err
	}
	var losses []typechange.Loss
	if stored.Name != "" {
		if losses, err = e.Updater.FindLosses(r.Context(), t); err != nil {
			return t, err
		}
	}
	losses = slices.DeleteFunc(losses, func(l typechange.Loss) bool { return slices.Contains(form.Discard, l.Path) })
	if len(losses) == 0 {
		return t, e.Types.Replace(r.Context(), stored, t, r.Principal().String())
	}
	var titles []string
	for _, loss := range losses {
		titles = append(titles, loss.Title)
	}
	view.Losses = lossViews(losses)
	return t, doc.Errorf(doc.Conflict, "the type is not saved yet, because the change affects stored values of %s",
		strings.Join(titles, ", "))
}

func lossViews(losses []typechange.Loss) (views []ui.FieldLoss) {
	for _, l := range losses {
		view := ui.FieldLoss{Path: l.Path, Title: l.Title, IsRemoved: l.IsRemoved, Documents: l.Documents, Approved: l.Approved}
		for _, c := range l.Candidates {
			view.Candidates = append(view.Candidates, ui.Link{ID: c.Name, Name: c.Title})
		}
		views = append(views, view)
	}
	return views
}

// nameNewType derives a name that no type has from the title of t. A type that resembles another one is used only on request.
func (e Editor) nameNewType(ctx context.Context, t doc.Type) (doc.Type, error) {
	if t.Title = strings.TrimSpace(t.Title); t.Title == "" {
		return t, doc.Errorf(doc.Invalid, "cannot save the type, because it has no title: enter a title")
	}
	all, err := e.Types.List(ctx)
	if err != nil {
		return t, err
	}
	derived := typedraft.NameOf(t.Title)
	t.Name = derived
	for n := 2; slices.ContainsFunc(all, func(other doc.Type) bool { return other.Name == t.Name }); n++ {
		t.Name = fmt.Sprintf("%.58s_%d", derived, n)
	}
	if !t.OnRequest {
		t, _ = jsonschema.ProtectOtherTypes(t, doc.EnabledTypes(all))
	}
	return t, nil
}

// checkTitleIsFree returns Conflict if another type has the title of t, in English or in the user's language.
func (e Editor) checkTitleIsFree(r *api.Request, t doc.Type) error {
	all, err := e.Types.List(r.Context())
	if err != nil {
		return err
	}
	translated, translate := slices.Clone(all), r.LabelTranslator("")
	for i := range translated {
		translated[i].Title = translate("title", translated[i].Title)
	}
	other, found := typeimport.FindByTitle(slices.Concat(all, translated), t)
	switch {
	case !found:
		return nil
	case isDeletable(other.Name):
		return doc.Errorf(doc.Conflict, "there is already a document type %q: choose another title, or edit that type", other.Title)
	}
	return doc.Errorf(doc.Conflict, "there is a built-in document type %q: choose another title, edit that type, or switch it off first", other.Title)
}

// reprocess assigns a type to its examples. It returns the number of other waiting documents that are reprocessed
// because they may be of the type.
func (e Editor) reprocess(r *api.Request, typeName string, examples []doc.ID, view *ui.TypeEdit) (int, error) {
	by := r.Principal().String()
	examples = slices.DeleteFunc(examples, func(id doc.ID) bool { return !id.Valid() })
	for _, id := range examples[:min(len(examples), maxExamplesPerType+maxOfferedDocuments)] {
		_, err := e.Documents.Retry(r.Context(), id, api.RetryOptions{Type: typeName, By: by})
		if err != nil && doc.CodeOf(err) != doc.Conflict { // Conflict: already being processed
			return 0, err
		}
		view.FirstExample = cmp.Or(view.FirstExample, string(id))
	}
	return e.Updater.Reprocess(r.Context(), typeName, by, examples...)
}

// updateDocuments starts to reprocess the documents that an earlier revision of the type has read.
func (e Editor) updateDocuments(r *api.Request, view *ui.TypeEdit) error {
	t, err := e.Types.Get(r.Context(), r.RawParam("type"))
	if err != nil {
		return err
	}
	count, err := e.Updater.UpdateDocuments(r.Context(), t.Name, r.Principal().String())
	if err != nil {
		return err
	}
	r.SetAuditDetail(fmt.Sprintf("documents %d", count))
	e.showSaved(r, view, t, true)
	return nil
}
