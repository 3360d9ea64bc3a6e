package doctypes

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// newTypePage renders the form for creating a document type. The fields are pre-filled from the user's
// description. Without one, an LLM's description of the first example document is used, or else the labels that the
// document prints. If the user chose example documents, the form also shows the values found in them.
func (h handlers) newTypePage(r *api.Request) error {
	examples := exampleIDs(r)
	text := r.Query("describe")
	if text == "" && len(examples) > 0 && r.Principal().May(auth.Read) {
		rec, err := h.documents.Get(r.Context(), examples[0])
		if err != nil {
			return err
		}
		if rec.Result != nil && rec.Result.Guess != nil {
			text = rec.Result.Guess.About
		}
	}
	text = text[:min(len(text), maxDescription)]
	draft := parseDescription(text)
	var outcome ui.TypeEdit
	if len(examples) > 0 && r.Principal().May(auth.Read) {
		r.AuditViews(examples...)
		var err error
		if draft, outcome, err = h.refineWithExamples(r, draft, examples); err != nil {
			return err
		}
	}
	view := typeFormView(draft)
	view.New, view.Name, view.Trial, view.Tried, view.Error = true, "", outcome.Trial, outcome.Tried, outcome.Error
	view.Describe, view.Described = true, text
	if len(examples) == 0 && r.Principal().May(auth.Read) {
		latest, err := h.documents.List(r.Context(), doc.Query{Limit: maxExampleCandidates})
		if err != nil {
			return err
		}
		for _, d := range latest.Documents {
			if d.Pages > 0 {
				view.Examples = append(view.Examples, ui.Link{ID: string(d.ID), Name: cmp.Or(d.Headline, d.Name)})
			}
		}
	}
	return h.renderForm(r, view)
}

const maxDescription = 4000 // bytes

// refineWithExamples improves a draft document type by adding the field labels found in the example documents. It
// then tests the draft on those documents. It returns the improved draft, and form data with the test result or an
// error message. It returns an error only for a failure that the user cannot correct in the form.
func (h handlers) refineWithExamples(r *api.Request, draft doc.Type, examples []doc.ID) (doc.Type, ui.TypeEdit, error) {
	draft.Name = slug(draft.Title, nil)
	fail := func(err error) (doc.Type, ui.TypeEdit, error) {
		text, err := r.FormError(err)
		return draft, ui.TypeEdit{Error: text}, err
	}
	var err error
	if len(draft.Fields) == 0 {
		draft, err = h.suggestType(r, draft, examples[0])
	} else {
		draft, err = h.addPrintedLabels(r, draft, examples)
	}
	if err != nil {
		return fail(err)
	}
	if draft.Title == "" || len(draft.Fields) == 0 {
		return draft, ui.TypeEdit{}, nil
	}
	draft.Fields = normaliseLikeForm(draft.Fields)
	trial, err := h.dryRun(r, draft, "", r.NameCode, examples)
	if err != nil {
		return fail(err)
	}
	return draft, ui.TypeEdit{Trial: dryRunView(trial, draft, r.NameCode), Tried: draft.Revision()}, nil
}

// addPrintedLabels returns draft with the labels and formats that its fields have in the examples.
func (h handlers) addPrintedLabels(r *api.Request, draft doc.Type, examples []doc.ID) (doc.Type, error) {
	for _, id := range examples {
		refined, err := h.dryRunner.Draft(r.Context(), draft, id)
		if err != nil {
			return draft, err
		}
		draft = refined
	}
	return draft, nil
}

// suggestType completes a draft without fields from the heading, the labels and the table of an example.
func (h handlers) suggestType(r *api.Request, draft doc.Type, example doc.ID) (doc.Type, error) {
	suggested, err := h.dryRunner.Draft(r.Context(), draft, example)
	if err != nil {
		return draft, err
	}
	suggested.Title = cmp.Or(draft.Title, suggested.Title)
	suggested.Name = slug(suggested.Title, nil)
	nameFields(suggested.Fields)
	if err = h.checkNameIsFree(r, suggested); doc.CodeOf(err) == doc.Conflict { // a heading such as "Invoice"
		var all []doc.Type
		all, err = h.types.List(r.Context())
		suggested = asNewType(suggested, all)
	}
	if err != nil || len(suggested.Fields) == 0 {
		return suggested, err
	}
	trial, err := h.dryRun(r, suggested, "", r.NameCode, []doc.ID{example})
	if err == nil && len(trial.Read) > 0 {
		suggested.Fields = fieldsWithValues(suggested.Fields, trial.Read[0])
	}
	return suggested, err
}

const maxSuggestedWords = 25 // in the extracted value of a suggested field

// fieldsWithValues returns the fields that have a value in the outcome of a dry run, which lists them in the same order.
// Running text does not count as a value.
func fieldsWithValues(fields []doc.FieldSpec, read doc.DryRunDocument) []doc.FieldSpec {
	var out []doc.FieldSpec
	for i, spec := range fields {
		if words := len(strings.Fields(read.Fields[i].Now)); words > 0 && (words <= maxSuggestedWords || spec.Type == doc.Table) {
			out = append(out, spec)
		}
	}
	return out
}

// nameFields gives fields and their columns the names that the form derives from their titles.
func nameFields(fields []doc.FieldSpec) {
	taken := map[string]bool{}
	for i := range fields {
		fields[i].Name = slug(fields[i].Title, taken)
		taken[fields[i].Name] = true
		nameFields(fields[i].Columns)
	}
}

// normaliseLikeForm returns a copy of fields as they would come back from the edit form without any edits. It
// clears default titles and removes commas and extra spaces from labels. A draft that was tested in this state can
// be saved without another dry run.
func normaliseLikeForm(fields []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(fields)
	for i := range out {
		f := &out[i]
		if f.Title == titleFromName(f.Name) {
			f.Title = ""
		}
		f.Labels, f.Columns = slices.Clone(f.Labels), normaliseLikeForm(f.Columns)
		for k, l := range f.Labels {
			f.Labels[k] = strings.Join(strings.Fields(strings.ReplaceAll(l, ",", " ")), " ")
		}
	}
	return out
}

const (
	maxExampleCandidates = 12 // recent documents offered as examples
	maxExamplesPerType   = 3
	maxExamplePages      = 4 // clickable pages per example
)

// exampleIDs returns the example documents for a new type from the query: the parameter "from" and the documents
// selected in the list.
func exampleIDs(r *api.Request) []doc.ID {
	var out []doc.ID
	for i := -1; i < maxExampleCandidates && len(out) < maxExamplesPerType; i++ {
		name := "from"
		if i >= 0 {
			name = "d" + strconv.Itoa(i)
		}
		if id := doc.ID(r.Query(name)); id.Valid() && !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	return out
}

// examplePages returns the pages of the example documents on which the user can click values.
func (h handlers) examplePages(r *api.Request) ([]ui.ExampleDocument, error) {
	var out []ui.ExampleDocument
	for _, id := range exampleIDs(r) {
		rec, err := h.documents.Get(r.Context(), id)
		if err != nil {
			return nil, err
		}
		s := ui.ExampleDocument{ID: string(id), Name: rec.Name, Pages: []int{1}}
		for n := 2; rec.Result != nil && n <= min(rec.Result.Pages, maxExamplePages); n++ {
			s.Pages = append(s.Pages, n)
		}
		out = append(out, s)
	}
	return out, nil
}

// reprocessAfterSave reprocesses the documents affected by saving docType, and returns the path of the next page. It
// reprocesses the waiting documents that may be of this type. If isNew is true, it also reprocesses the type's
// example documents. The caller must have the Retry permission.
func (h handlers) reprocessAfterSave(r *api.Request, docType doc.Type, isNew bool) (string, error) {
	next, by := "/types/"+docType.Name, r.Principal().String()
	var examples []doc.ID
	if isNew {
		examples = exampleIDs(r)
	}
	for i, id := range examples {
		if _, err := h.documents.Retry(r.Context(), id, api.RetryOptions{Type: docType.Name, By: by}); err != nil && doc.CodeOf(err) != doc.Conflict { // Conflict: already being processed
			return "", err
		}
		if i == 0 {
			next = "/documents/" + string(id)
		}
	}
	n, err := h.dryRunner.Reprocess(r.Context(), docType.Name, by, examples...)
	if err != nil {
		return "", err
	}
	if n > 0 {
		next += "?again=" + strconv.Itoa(n)
	}
	return next, nil
}
