package doctypes

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
	"github.com/recto-edge/recto/ui"
)

const approvalPath = "/settings/approval"

// approvalRoutes returns the settings page for two-person approval, and its form.
func (s *server) approvalRoutes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: approvalPath, Perm: auth.TypesWrite, Page: true, Summary: "Show the thresholds for two-person approval", Handle: func(r *api.Request) error { return s.renderApproval(r, nil, "") }},
		forms.Form{Path: approvalPath, Perm: auth.TypesWrite, Action: "type.put", Summary: "Set a threshold for two-person approval", Do: s.setApprovalLimits, Again: s.renderApproval}.Route(),
	}
}

// renderApproval renders the limits of all document types. After an error, form holds the user's input.
func (s *server) renderApproval(r *api.Request, form url.Values, errorMessage string) error {
	types, err := s.ports.Types.List(r.Context())
	if err != nil {
		return err
	}
	view := ui.Approval{Frame: r.Frame("settings"), Error: errorMessage, Saved: r.Query("saved") != ""}
	for _, t := range types {
		if t.Disabled && t.ApprovalLimits() == "" {
			continue
		}
		rule := ui.ApprovalRule{Type: t.Name, Title: typeTitle(t), HasTotal: hasTotal(t), Stored: t.ApprovalLimits(), Threshold: t.TwoFrom}
		for _, code := range slices.Sorted(maps.Keys(t.TwoFromByCurrency)) {
			rule.Limits = append(rule.Limits, ui.CurrencyLimit{Currency: code, Amount: t.TwoFromByCurrency[code]})
		}
		if form.Has("threshold." + t.Name) {
			rule.Limits, rule.Threshold = limitRows(form, t.Name), form.Get("threshold."+t.Name)
		}
		rule.Open = t.Name == doc.TypeBooked || len(rule.Limits) > 0 || rule.Threshold != ""
		rule.Limits = append(rule.Limits, ui.CurrencyLimit{})
		view.Rules = append(view.Rules, rule)
	}
	return r.Render(ui.PageApproval, view)
}

// hasTotal reports whether t has a field that approval limits are compared with.
func hasTotal(t doc.Type) bool {
	return slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return slices.Contains(doc.FactFields("gross"), f.Name) })
}

// limitRows returns the form's rows for the named type, without the empty rows.
func limitRows(form url.Values, name string) []ui.CurrencyLimit {
	var rows []ui.CurrencyLimit
	currencies, amounts := form["currency."+name], form["amount."+name]
	for i := range min(len(currencies), len(amounts)) {
		row := ui.CurrencyLimit{Currency: strings.ToUpper(strings.TrimSpace(currencies[i])), Amount: strings.TrimSpace(amounts[i])}
		if row != (ui.CurrencyLimit{}) {
			rows = append(rows, row)
		}
	}
	return rows
}

// withFormLimits returns t with the limits that the form sets for it.
func withFormLimits(t doc.Type, form url.Values, notation entered.Notation) (_ doc.Type, err error) {
	parse := func(text, stored string) string {
		if text = strings.TrimSpace(text); text == "" || text == stored || err != nil { // the form shows a stored limit as a decimal
			return text
		}
		text, err = entered.ParseAmount(text, notation)
		return text
	}
	switch always := form.Has("always." + t.Name); {
	case form.Has("threshold"): // the single-type form of release 0.9
		t.TwoFrom = parse(form.Get("threshold"), t.TwoFrom)
	case form.Has("threshold." + t.Name):
		stored := t.TwoFromByCurrency
		t.TwoFrom, t.TwoFromByCurrency = parse(form.Get("threshold."+t.Name), t.TwoFrom), map[string]string{}
		for _, row := range limitRows(form, t.Name) {
			if _, twice := t.TwoFromByCurrency[row.Currency]; twice {
				return t, doc.Errorf(doc.Invalid, "the currency %s has two limits; remove one", row.Currency)
			}
			t.TwoFromByCurrency[row.Currency] = parse(row.Amount, stored[row.Currency])
		}
	case always == (form.Get("stored."+t.Name) != ""): // a type without a total, whose box is unchanged
	case always:
		t.TwoFrom, t.TwoFromByCurrency = "0", nil
	default:
		t.TwoFrom, t.TwoFromByCurrency = "", nil
	}
	return t, cmp.Or(err, t.Validate())
}

// setApprovalLimits validates the whole form, and then stores the types whose limits the user changed. The other types
// are not written: a built-in type keeps receiving updates, and a form that was open for long undoes nobody's change.
func (s *server) setApprovalLimits(r *api.Request, form url.Values) (string, error) {
	var changed []doc.Type
	var names, limits []string
	for _, name := range form["type"] {
		stored, err := s.ports.Types.Get(r.Context(), name)
		if err != nil {
			return "", err
		}
		t, err := withFormLimits(stored, form, r.Notation())
		if err != nil {
			return "", err
		}
		now := t.ApprovalLimits()
		if now != stored.ApprovalLimits() && (!form.Has("stored."+name) || now != form.Get("stored."+name)) {
			changed, names, limits = append(changed, t), append(names, name), append(limits, now)
		}
	}
	if len(changed) == 0 {
		r.AuditUnchanged()
	}
	for i, t := range changed {
		if err := r.Audit(s.ports.Types.Put(r.Context(), t, r.Principal().String())); err != nil {
			return "", err
		}
		r.SetAuditSubject(strings.Join(names[:i+1], "; "))
		r.SetAuditDetail("two_people_from=" + strings.Join(limits[:i+1], "; "))
	}
	return approvalPath + "?saved=1", nil
}
