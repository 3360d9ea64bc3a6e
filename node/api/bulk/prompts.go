package bulk

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// renderPrompt renders a page that lists the selected documents and asks the user a question before a bulk action
// runs. view has the question, such as which tag to add, and its possible answers.
func (h handlers) renderPrompt(r *api.Request, view ui.BulkAction) error {
	ids, _, err := selectedDocuments(r)
	if err != nil {
		return err
	}
	view.Frame, view.Count = r.Frame("documents"), len(ids)
	for _, id := range ids {
		view.Asked = append(view.Asked, ui.Link{ID: string(id), Name: h.documentName(r.Context(), id)})
	}
	return r.Render(ui.PageMany, view)
}

// maxTypeExamples is the most example documents that a new type is created from.
const maxTypeExamples = 12

// redirectToNewType redirects to the page for a new document type, with the first selected documents as its
// examples.
func (h handlers) redirectToNewType(r *api.Request) error {
	ids, _, err := selectedDocuments(r)
	if err != nil {
		return err
	}
	q := url.Values{}
	for i, id := range ids[:min(maxTypeExamples, len(ids))] {
		q.Set("d"+strconv.Itoa(i), string(id))
	}
	return r.Redirect("/new-type?" + q.Encode())
}

// prompt renders the question of a bulk action, with the error of an earlier answer unless errorMessage is empty.
type prompt func(r *api.Request, errorMessage string) error

// handle asks the question for the first time.
func (ask prompt) handle(r *api.Request) error { return ask(r, "") }

// promptTag prompts for the tag to add to the selected documents.
func (h handlers) promptTag(r *api.Request, errorMessage string) error {
	return h.renderPrompt(r, ui.BulkAction{Ask: "tag", Error: errorMessage})
}

// promptType prompts for the document type to apply to the selected documents.
func (h handlers) promptType(r *api.Request, errorMessage string) error {
	types, err := h.Types.List(r.Context())
	if err != nil {
		return err
	}
	var options []ui.Option
	for _, t := range doc.EnabledTypes(types) {
		options = append(options, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, t.Name)})
	}
	return h.renderPrompt(r, ui.BulkAction{Ask: "type", Options: options, Error: errorMessage})
}

// promptAssignee prompts for the reviewer to whom the selected documents are assigned.
func (h handlers) promptAssignee(r *api.Request, errorMessage string) error {
	users, err := h.People()
	if err != nil {
		return err
	}
	var options []ui.Option
	for _, u := range users {
		if slices.Contains(u.Role.Permissions(), auth.Review) {
			options = append(options, ui.Option{Value: u.Name, Text: cmp.Or(u.DisplayName, u.Name)})
		}
	}
	return h.renderPrompt(r, ui.BulkAction{Ask: "person", Options: options, Error: errorMessage})
}
