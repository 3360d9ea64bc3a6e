package users

import (
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// expiryWarningPeriod is how long before its expiry an API key is highlighted.
const expiryWarningPeriod = 14 * 24 * time.Hour

// keyLifetimeDays are the lifetimes offered for a new API key. 0 means no expiry.
var keyLifetimeDays = []int{0, 30, 90, 365}

// keysPage renders the API keys, newest first.
func (h handlers) keysPage(r *api.Request) error { return h.renderKeys(r, ui.Keys{}) }

// renderKeys adds the list of API keys to view and renders the keys page.
func (h handlers) renderKeys(r *api.Request, view ui.Keys) error {
	list, err := h.auth.ListKeys()
	if err != nil {
		return err
	}
	view.NewestKey = forms.NewestKey(list)
	slices.Reverse(list)
	view.Frame, view.StationExtract = r.Frame(menuSection), h.auth.KeyPolicy().StationExtract
	if view.Roles == nil {
		view.Roles, view.Periods = roleOptions(""), lifetimeOptions("")
	}
	if view.NewScope, err = h.scopeChoices(r, accessscope.Scope{}); err != nil {
		return err
	}
	_, view.MaxDays = h.policyFields()
	view.Periods = slices.DeleteFunc(view.Periods, func(o ui.Option) bool {
		days, _ := strconv.Atoi(o.Value)
		return view.MaxDays.Value > 0 && days >= view.MaxDays.Value
	})
	now := time.Now()
	for _, k := range list {
		until := timeOrZero(k.ExpiresAt)
		view.List = append(view.List, ui.Key{
			ID: k.ID, Name: k.Name, Role: string(k.Role), By: h.auth.DisplayName(k.CreatedBy), MadeAt: k.CreatedAt, Until: until, UsedAt: timeOrZero(k.UsedAt),
			LimitedTo: string(k.LimitedTo), HasOwner: k.Owner != "", Rule: h.ruleFor(auth.ByKey, k.ID),
			Suspended: k.Suspended, Sees: h.scopeSize(k.Sees), Admin: k.Role == auth.Admin, Old: !until.IsZero() && until.Before(now), Soon: !until.IsZero() && until.Before(now.Add(expiryWarningPeriod)),
		})
	}
	return r.Render(ui.PageKeys, view)
}

// lifetimeOptions returns the options of the key lifetime selector.
func lifetimeOptions(selected string) []ui.Option {
	var out []ui.Option
	for _, n := range keyLifetimeDays {
		out = append(out, ui.Option{Value: strconv.Itoa(n), Selected: strconv.Itoa(n) == selected})
	}
	return out
}

// renderKeysWithError renders the keys page with the user's input and errorMessage.
func (h handlers) renderKeysWithError(r *api.Request, form url.Values, errorMessage string) error {
	view := ui.Keys{Error: errorMessage}
	if form.Has("name") { // the form for a new key
		view.Name, view.Roles, view.Periods = form.Get("name"), roleOptions(auth.Role(form.Get("role"))), lifetimeOptions(form.Get("days"))
	}
	return h.renderKeys(r, view)
}

// createKey creates an API key from the form and renders the keys page with the key's secret. The secret is shown
// only once. The returned redirect URL is always empty, because the page has already been rendered.
func (h handlers) createKey(r *api.Request, form url.Values) (string, error) {
	n, err := strconv.Atoi(form.Get("days"))
	if err != nil || !slices.Contains(keyLifetimeDays, n) {
		return "", doc.Errorf(doc.Invalid, "choose how long the key is valid")
	}
	if err := forms.CheckKeyIsNew(h.auth, form); err != nil {
		return "", err
	}
	in := KeyRequest{Name: form.Get("name"), Role: auth.Role(form.Get("role")), Service: form.Has("service")}
	if n > 0 {
		in.ExpiresAt = new(time.Now().AddDate(0, 0, n))
	}
	if scope := parseScope(form); scope.IsRestricted() {
		in.Sees = &scope
	}
	key, secret, err := addKey(r, h.auth, in)
	if r.Audit(err) != nil {
		return "", err
	}
	return "", h.renderKeys(r, ui.Keys{New: &ui.Secret{Name: key.Name, Role: string(key.Role), Secret: secret, Origin: r.Origin()}})
}

// removeKey deletes the API key named in the path and returns the URL to redirect to.
func (h handlers) removeKey(r *api.Request, _ url.Values) (string, error) {
	id, err := r.Param("key")
	if err != nil {
		return "", err
	}
	return "/keys", h.auth.DeleteKey(r.Context(), id)
}
