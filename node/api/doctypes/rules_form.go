package doctypes

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/ui"
)

func (p *TypePage) rulesRoutes() []api.Route {
	return []api.Route{{
		Method: "POST", Path: "/types/:type/rules", Perm: auth.TypesWrite, Page: true, Long: true, Action: "type.put",
		Summary: "Test or save the rules and the deadline of a type", Handle: p.submitRules,
	}}
}

// addRules adds the form of the rules of t, unless page has a submitted one, and its help.
func (p *TypePage) addRules(r *api.Request, t doc.Type, page *ui.TypePage) error {
	if page.Rules == nil {
		page.Rules = storedRules(t)
		page.Rules.IsSaved = r.QueryBool("saved")
	}
	view := page.Rules
	if len(view.Rows) == 0 && page.May.EditTypes {
		view.Rows = []ui.RuleRow{{}}
	}
	for i := range view.Rows {
		view.Rows[i].Number = i + 1
	}
	addIdentifyingFields(t, view)
	view.CanAdd = len(view.Rows) < rules.MaxRules
	return p.addRulesHelp(r.Context(), t, view)
}

// addIdentifyingFields adds the choice of the fields that identify a document of type t, with a proposal if none is chosen.
func addIdentifyingFields(t doc.Type, view *ui.TypeRules) {
	if !doc.AcceptsIdentifyingFields(t.Name) {
		return
	}
	proposed := t.ProposeIdentifyingFields()
	for _, f := range t.Fields {
		if f.CanIdentify() {
			view.Identifying = append(view.Identifying, ui.Option{Value: f.Name, Text: fieldTitle(f), Selected: slices.Contains(view.IdentifiedBy, f.Name)})
		}
		if len(view.IdentifiedBy) == 0 && slices.Contains(proposed, f.Name) {
			view.Proposed = append(view.Proposed, fieldTitle(f))
		}
	}
}

func storedRules(t doc.Type) *ui.TypeRules {
	view := &ui.TypeRules{Version: t.Version(), DueWithin: t.DueWithin, IdentifiedBy: t.IdentifiedBy}
	for _, rule := range t.Rules {
		view.Rows = append(view.Rows, ui.RuleRow{Check: rule.Check, Message: rule.Message})
	}
	return view
}

// readRulesForm returns the form as it was submitted, including its empty rows.
func readRulesForm(form url.Values) (*ui.TypeRules, error) {
	checks, messages := form["check"], form["message"]
	if len(checks) != len(messages) || len(checks) > rules.MaxRules {
		return nil, errEditorForm
	}
	view := &ui.TypeRules{Version: form.Get("version"), DueWithin: strings.TrimSpace(form.Get("due_within")), IdentifiedBy: form["identified_by"]}
	for i := range checks {
		view.Rows = append(view.Rows, ui.RuleRow{Check: strings.TrimSpace(checks[i]), Message: strings.TrimSpace(messages[i])})
	}
	return view, nil
}

func ruleOf(row ui.RuleRow) doc.Rule { return doc.Rule{Check: row.Check, Message: row.Message} }

// submitRules handles the buttons of the form. Only "save" stores anything.
func (p *TypePage) submitRules(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	stored, err := p.Types.Get(r.Context(), r.RawParam("type"))
	if err != nil {
		return err
	}
	view, err := readRulesForm(form)
	if err != nil {
		return err
	}
	isSaved := false
	switch i, notRemoval := strconv.Atoi(form.Get("remove")); {
	case notRemoval == nil && i >= 1 && i <= len(view.Rows):
		view.Rows = slices.Delete(view.Rows, i-1, i)
	case form.Get("do") == "add":
		view.Rows = append(view.Rows, ui.RuleRow{HasFocus: true})
	default:
		isSaved, err = p.testAndSave(r, stored, view, form)
	}
	view.IsUnsaved = withEntries(stored, view).Version() != stored.Version()
	page := ui.TypePage{Tab: ui.TabRules, Rules: view}
	switch {
	case isSaved:
		return forms.Redirect(r, ui.TypeTabPath(stored.Name, ui.TabRules)+"&saved=true", nil)
	case err == nil:
		r.AuditUnchanged()
	default:
		if page.Error, err = r.FormError(err); err != nil {
			return err
		}
	}
	return p.render(r, page)
}

// testAndSave checks the rules in view, and tests them on recent documents. If form asks for it, testAndSave saves them,
// unless documents fail a new rule and the user has not seen that yet.
func (p *TypePage) testAndSave(r *api.Request, stored doc.Type, view *ui.TypeRules, form url.Values) (isSaved bool, err error) {
	t, err := withFormRules(r, stored, view)
	if err != nil {
		return false, err
	}
	saves := form.Get("do") == "save"
	if saves && t.Version() == stored.Version() {
		r.AuditUnchanged()
		return true, nil
	}
	if saves && view.Version != stored.Version() {
		view.Version, view.Conflicting = stored.Version(), storedRules(stored)
		return false, doc.Errorf(doc.Conflict, "the type was not saved, because someone has changed it since you opened it")
	}
	if err := p.testRules(r, t, view); err != nil || !saves {
		return false, err
	}
	view.NeedsConfirmation = form.Get("tested") != view.Tested && slices.ContainsFunc(view.Rows, func(row ui.RuleRow) bool {
		return len(row.Failing) > 0 && !slices.ContainsFunc(stored.Rules, func(old doc.Rule) bool { return old.Check == row.Check })
	})
	if view.NeedsConfirmation {
		return false, nil
	}
	err = p.Types.Replace(r.Context(), stored, t, r.Principal().String())
	return err == nil, err
}

// withEntries returns t with the entries in view, which it does not check.
func withEntries(t doc.Type, view *ui.TypeRules) doc.Type {
	t.Rules, t.DueWithin, t.IdentifiedBy = nil, view.DueWithin, view.IdentifiedBy
	for _, row := range view.Rows {
		if ruleOf(row) != (doc.Rule{}) {
			t.Rules = append(t.Rules, ruleOf(row))
		}
	}
	return t
}

// withFormRules returns t with the rules and the deadline in view. It adds each error to its place in view.
func withFormRules(r *api.Request, t doc.Type, view *ui.TypeRules) (doc.Type, error) {
	t = withEntries(t, view)
	var invalid error
	for i, row := range view.Rows {
		if ruleOf(row) == (doc.Rule{}) {
			continue
		}
		if _, err := compileOne(t, ruleOf(row)); err != nil {
			view.Rows[i].Error, view.Rows[i].HasFocus, invalid = r.ErrorMessage(err), invalid == nil, err
		}
	}
	if _, err := doc.ParseDueWithin(t.DueWithin); err != nil {
		view.DeadlineError, invalid = r.ErrorMessage(err), err
	}
	if invalid != nil {
		return t, doc.Errorf(doc.Invalid, "nothing was saved, because the form has errors: correct the marked entries")
	}
	return t, nil
}

// compileOne compiles a single rule for the fields of t. Its error does not number the rule.
func compileOne(t doc.Type, rule doc.Rule) (*rules.Set, error) {
	t.Rules = []doc.Rule{rule}
	set, err := rules.Compile(t)
	if numbered, ok := errors.AsType[*doc.Error](err); ok {
		return nil, cmp.Or(errors.Unwrap(numbered), err)
	}
	return set, err
}
