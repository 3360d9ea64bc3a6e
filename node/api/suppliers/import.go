package suppliers

import (
	"net/url"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// parseListOptions returns the answers in a query string or in the form of a preview. Errors: Invalid.
func parseListOptions(in url.Values) (doc.SupplierListOptions, error) {
	o := doc.SupplierListOptions{Columns: doc.ColumnSelection{Number: in.Get("number_column"), Name: in.Get("name_column")}}
	o.Encoding = in.Get("encoding")
	for _, answer := range in["status"] {
		if answer == "" { // a question of the form that is still open
			continue
		}
		if err := o.AddStatus(answer); err != nil {
			return o, err
		}
	}
	return o, nil
}

// addStatusesView adds the encoding, the statuses and the lifted blocks of a preview to its view model.
func addStatusesView(view *ui.ListImport, preview doc.SupplierImport) {
	if e := preview.Encoding; e != nil {
		view.Encoding, view.Shown = (*ui.ListEncoding)(e), append(view.Shown, e.Name)
	}
	for _, c := range preview.Choices {
		for _, o := range c.Options {
			if o.Used {
				view.Shown = append(view.Shown, strconv.Itoa(o.Column))
			}
		}
	}
	for _, s := range preview.Statuses {
		view.Statuses = append(view.Statuses, ui.ListStatus{Key: s.Key, Heading: s.Heading, Value: s.Value, Count: s.Count, Meaning: string(s.Meaning)})
		view.Shown = append(view.Shown, s.Key+"="+string(s.Meaning))
		view.HasUnknown = view.HasUnknown || s.Meaning == doc.MeaningUnknown
	}
	view.MoreStatuses = preview.MoreStatuses
	for _, s := range preview.Unblocked {
		view.Unblocked = append(view.Unblocked, ui.SupplierRow{ID: s.ID, Number: s.Number, Name: s.Name})
	}
}

// hasUnpreviewedAnswers reports whether the user has changed an answer in the form of a preview since it was shown.
func hasUnpreviewedAnswers(form values) bool {
	return !slices.Equal(slices.Concat(form["encoding"], form["number_column"], form["name_column"], form["status"]), form["shown"])
}

// previewWithoutAnswers returns the preview into which the refused answers of form are put back, or nil if the list is no
// longer staged.
func (h handlers) previewWithoutAnswers(r *api.Request, digest string, form values) *doc.SupplierImport {
	preview, err := h.repeatPreview(r, digest, values{"name": form["name"]})
	if err != nil {
		return nil
	}
	return &preview
}

// repeatPreview previews the staged list with the given digest again, with the answers in form.
func (h handlers) repeatPreview(r *api.Request, digest string, form values) (doc.SupplierImport, error) {
	options, err := parseListOptions(form)
	if err != nil {
		return doc.SupplierImport{}, err
	}
	return h.books.RepeatPreview(r.Context(), digest, api.CleanFileName(form.Get("name")), options)
}

// applyListForm applies the supplier list that the form names and returns the URL to redirect to.
func (h handlers) applyListForm(r *api.Request, form values) (string, error) {
	if hasUnpreviewedAnswers(form) {
		return "", doc.Errorf(doc.Conflict, "the list was not imported because you changed an answer: check the new preview")
	}
	return "/suppliers", h.books.Use(r.Context(), form.Get("digest"), form.Get("name"), r.Principal().String())
}

// renderRefusedList renders the supplier page after applyListForm has failed, with a preview of any changed answers.
func (h handlers) renderRefusedList(r *api.Request, form values, errorMessage string) error {
	state := listPageState{errorText: errorMessage}
	if hasUnpreviewedAnswers(form) {
		if preview, err := h.repeatPreview(r, form.Get("digest"), form); err != nil {
			state.errorText, state.preview = r.ShowError(err), h.previewWithoutAnswers(r, form.Get("digest"), form)
		} else {
			state.preview = &preview
		}
	}
	return h.renderList(r, state)
}
