package retention

import (
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/compliance/retention"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// ruleForm returns the route of a form that sets the rules that parse finds in it. If they shorten a period or erase more
// documents, the page first shows the effect, and asks for confirmation.
func (h Pages) ruleForm(path, summary string, parse func(url.Values) ([]doc.RetentionRule, error)) api.Route {
	do := func(r *api.Request, form url.Values) (string, error) {
		rules, err := parse(form)
		if err != nil {
			return "", err
		}
		policy, err := h.Keeper.Rules()
		if err != nil {
			return "", err
		}
		for _, rule := range rules {
			replaceRule(&policy, rule)
		}
		if form.Get("confirmed") == "" {
			preview, err := h.Keeper.PreviewChange(r.Context(), policy, time.Time{})
			if err != nil {
				return "", err
			}
			if preview.NeedsConfirmation {
				return "", h.askToConfirm(r, form, ui.RetentionChange{Action: pagePath + path, Rules: rules, Preview: preview})
			}
		}
		return pagePath, h.saveRules(r, policy)
	}
	return forms.Form{Path: pagePath + path, Action: "keeping.set", Summary: summary, Perm: auth.Maintain, Again: h.renderPage, Do: do}.Route()
}

// askToConfirm renders the page with a dialog that shows the effect of a change, and submits form again.
func (h Pages) askToConfirm(r *api.Request, form url.Values, change ui.RetentionChange) error {
	for _, name := range []string{"type", "years", "days", "erase", "country"} {
		if form.Has(name) {
			change.Fields = append(change.Fields, ui.Option{Text: name, Value: form.Get(name)})
		}
	}
	r.AuditUnchanged()
	return h.render(r, ui.Retention{Change: &change})
}

// replaceRule replaces the retention rule for rule.Type in policy. A rule without a period only removes the old rule.
func replaceRule(policy *doc.Retention, rule doc.RetentionRule) {
	policy.Rules = slices.DeleteFunc(policy.Rules, func(old doc.RetentionRule) bool { return old.Type == rule.Type })
	if rule.Years != 0 || rule.Days != 0 {
		policy.Rules = append(policy.Rules, rule)
	}
}

// parseRuleForm returns the rule in the dialog for a period.
func parseRuleForm(form url.Values) (rules []doc.RetentionRule, err error) {
	rule := doc.RetentionRule{Type: form.Get("type"), Erase: form.Get("erase") != ""}
	if years := form.Get("years"); years != "" {
		if rule.Years, err = strconv.Atoi(years); err != nil {
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid number of years", years)
		}
	}
	if days := form.Get("days"); days != "" {
		if rule.Days, err = strconv.Atoi(days); err != nil {
			return nil, doc.Errorf(doc.Invalid, "%q is not a valid number of days", days)
		}
	}
	return []doc.RetentionRule{rule}, nil
}

// parseCountryForm returns the statutory rules of the form's country.
func parseCountryForm(form url.Values) ([]doc.RetentionRule, error) {
	all, err := retention.StatutoryRules()
	if err != nil {
		return nil, err
	}
	rules, ok := all[form.Get("country")]
	if !ok {
		return nil, doc.Errorf(doc.Invalid, "choose a country")
	}
	return rules, nil
}
