package suppliers

import (
	"context"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// FraudMarkStore lists and removes what remains of the erased documents that were rejected as fraud.
type FraudMarkStore interface {
	FraudMarks() []doc.FraudMark
	// RemoveFraudMark removes the mark of an erased document. Errors: NotFound, Unavailable.
	RemoveFraudMark(ctx context.Context, document doc.ID) error
}

// FraudMarkList is the response body that lists the fraud marks.
type FraudMarkList struct {
	Marks []doc.FraudMark `json:"marks"`
}

// fraudMarkRoutes returns the API routes and the form for fraud marks.
func (h handlers) fraudMarkRoutes() []api.Route {
	const path, action, summary = "/api/v1/suppliers/fraud-marks", "suppliers.remove_fraud_mark", "Remove the fraud mark of an erased document"
	return []api.Route{
		{Method: "GET", Path: path, Perm: auth.Read, Summary: "List the fraud marks of erased documents", Answer: FraudMarkList{}, Handle: h.listFraudMarks},
		{Method: "DELETE", Path: path + "/:mark", Perm: auth.Maintain, Action: action, Summary: summary, Status: 204, Handle: h.deleteFraudMark},
		forms.Form{
			Path: "/suppliers/remove-fraud-mark", Perm: auth.Maintain, Action: action, Summary: summary,
			Do: h.removeFraudMarkForm, Again: h.renderListWithError,
		}.Route(),
	}
}

func (h handlers) listFraudMarks(r *api.Request) error {
	return r.JSON(FraudMarkList{h.books.FraudMarks()})
}

func (h handlers) deleteFraudMark(r *api.Request) error {
	document, err := r.Param("mark")
	if err != nil {
		return err
	}
	return h.removeFraudMark(r, document)
}

// removeFraudMarkForm removes the mark named in the form, and returns the URL to redirect to.
func (h handlers) removeFraudMarkForm(r *api.Request, form values) (string, error) {
	return "/suppliers", h.removeFraudMark(r, form.Get("mark"))
}

// removeFraudMark removes the mark of a document, and adds the document to the request's audit event.
func (h handlers) removeFraudMark(r *api.Request, document string) error {
	if err := h.books.RemoveFraudMark(r.Context(), doc.ID(document)); err != nil {
		return err
	}
	r.SetAuditDetail("document=" + document)
	return nil
}
