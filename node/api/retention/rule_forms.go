package retention

import (
	"context"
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
		stored := policy
		policy.Rules = slices.Clone(policy.Rules)
		for _, rule := range rules {
			replaceRule(&policy, rule)
		}
		isNew := func(rule doc.RetentionRule) bool { return !slices.Contains(stored.Rules, rule) }
		if len(policy.Rules) == len(stored.Rules) && !slices.ContainsFunc(policy.Rules, isNew) {
			r.AuditUnchanged()
			return pagePath, nil
		}
		if form.Get("confirmed") == "" {
			preview, err := h.Keeper.PreviewChange(r.Context(), policy, time.Time{})
			if err != nil {
				return "", err
			}
			if preview.NeedsConfirmation {
				if preview, err = h.withoutOtherRules(r.Context(), preview, stored, rules); err != nil {
					return "", err
				}
				return "", h.askToConfirm(r, form, ui.RetentionChange{Action: pagePath + path, Rules: rules, Preview: preview})
			}
		}
		return pagePath, h.saveRules(r, policy)
	}
	return forms.Form{Path: pagePath + path, Action: "keeping.set", Summary: summary, Perm: auth.Maintain, Again: h.renderPage, Do: do}.Route()
}

// withoutOtherRules returns preview, which shows the policy stored with the rules changed, without the documents that the
// other rules erase or delay.
func (h Pages) withoutOtherRules(
	ctx context.Context, preview doc.RetentionPreview, stored doc.Retention, changed []doc.RetentionRule,
) (doc.RetentionPreview, error) {
	rest := doc.Retention{Rules: slices.Clone(stored.Rules)}
	for _, rule := range changed {
		if rule.Years != 0 || rule.Days != 0 { // a removed rule stays, so that no other rule takes over its documents
			replaceRule(&rest, rule)
		}
		if i := slices.IndexFunc(rest.Rules, func(r doc.RetentionRule) bool { return r.Type == rule.Type }); i >= 0 {
			rest.Rules[i].Erase = false
		}
	}
	others, err := h.Keeper.PreviewChange(ctx, rest, preview.At)
	if err != nil {
		return preview, err
	}
	isOther := map[doc.ID]bool{}
	for _, d := range others.Documents {
		isOther[d.ID] = true
	}
	preview.Documents = slices.DeleteFunc(preview.Documents, func(d doc.ExpiredDocument) bool { return isOther[d.ID] })
	preview.Count, preview.Protected = len(preview.Documents), max(preview.Protected-others.Protected, 0)
	for _, other := range others.Delayed {
		isSame := func(d doc.ErasureDelay) bool { return d.Reason == other.Reason && d.Destination == other.Destination }
		if i := slices.IndexFunc(preview.Delayed, isSame); i >= 0 {
			preview.Delayed[i].Documents -= other.Documents
		}
	}
	preview.Delayed = slices.DeleteFunc(preview.Delayed, func(d doc.ErasureDelay) bool { return d.Documents <= 0 })
	return preview, nil
}

// withRuleTypes returns types so that the dialog offers every type that has one of rules, even if the type was switched
// off or deleted.
func withRuleTypes(types []ui.Option, rules []doc.RetentionRule) []ui.Option {
	for _, rule := range rules {
		if i := slices.IndexFunc(types, func(o ui.Option) bool { return o.Value == rule.Type }); i >= 0 {
			types[i].Selected = true
		} else if rule.Type != "*" {
			types = append(types, ui.Option{Value: rule.Type, Text: rule.Type, Selected: true})
		}
	}
	return types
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
	if rule.Erase && rule.Years == 0 && rule.Days == 0 {
		return nil, doc.Errorf(doc.Invalid, "nothing was saved, because automatic erasure needs a period: enter years or days, or switch automatic erasure off")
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
