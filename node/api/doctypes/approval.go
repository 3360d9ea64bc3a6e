package doctypes

import (
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/ui"
)

const approvalPath = "/settings/approval"

// approvalRoutes returns the settings page for two-person approval, and its form.
func (s *server) approvalRoutes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: approvalPath, Perm: auth.TypesWrite, Page: true, Summary: "Show the thresholds for two-person approval", Handle: func(r *api.Request) error { return s.renderApproval(r, nil, "") }},
		forms.Form{Path: approvalPath, Perm: auth.TypesWrite, Action: "type.put", Summary: "Set a threshold for two-person approval", Do: s.setThreshold, Again: s.renderApproval}.Route(),
	}
}

// renderApproval renders the thresholds of all document types.
func (s *server) renderApproval(r *api.Request, _ url.Values, errorMessage string) error {
	types, err := s.ports.Types.List(r.Context())
	if err != nil {
		return err
	}
	view := ui.Approval{Frame: r.Frame("settings"), Error: errorMessage, Saved: r.Query("saved") != ""}
	for _, t := range types {
		view.Rules = append(view.Rules, ui.ApprovalRule{Type: t.Name, Title: typeTitle(t), Threshold: t.TwoFrom})
	}
	return r.Render(ui.PageApproval, view)
}

// setThreshold stores the form's threshold in its document type. An empty threshold turns two-person approval off.
func (s *server) setThreshold(r *api.Request, form url.Values) (string, error) {
	const next = approvalPath + "?saved=1"
	t, err := s.ports.Types.Get(r.Context(), form.Get("type"))
	if err != nil {
		return "", err
	}
	threshold := strings.TrimSpace(form.Get("threshold"))
	r.SetAuditSubject(t.Name)
	if threshold == t.TwoFrom { // an unchanged built-in type keeps receiving updates
		return next, nil
	}
	t.TwoFrom = threshold
	if err := t.Validate(); err != nil {
		return "", err
	}
	r.SetAuditDetail("two_people_from=" + threshold)
	return next, s.ports.Types.Put(r.Context(), t, r.Principal().String())
}
