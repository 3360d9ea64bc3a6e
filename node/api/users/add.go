package users

import (
	"errors"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// addUser adds a user with an access scope, for the API and the form.
func addUser(r *api.Request, a *auth.Auth, in auth.LocalUser) (auth.User, error) {
	if in.Sees = in.Sees.Clean(); in.Sees.IsRestricted() {
		r.SetAuditDetail(string(in.Role) + ": " + in.Sees.String())
		if err := r.ValidateScope(in.Sees, accessscope.Scope{}); err != nil {
			return auth.User{}, err
		}
	}
	return a.AddLocalUser(r.Context(), in)
}

// addKey creates an API key with its access scope, for the API and the form.
func addKey(r *api.Request, a *auth.Auth, in KeyRequest) (auth.Key, string, error) {
	create, detail := a.CreateKey, string(in.Role)
	if in.Service {
		create, detail = a.CreateServiceKey, detail+" (service)"
		r.SetAuditDetail(detail)
	}
	var scope accessscope.Scope
	if in.Sees != nil {
		scope = in.Sees.Clean()
		r.SetAuditDetail(detail + ": " + scope.String())
		if err := r.ValidateScope(scope, accessscope.Scope{}); err != nil {
			return auth.Key{}, "", err
		}
	}
	key, secret, err := create(r.Context(), r.Principal().String(), in.Name, in.Role, timeOrZero(in.ExpiresAt))
	if err != nil || !scope.IsRestricted() {
		return key, secret, err
	}
	if err := a.SetKeyScope(r.Context(), key.ID, scope); err != nil { // nobody has the secret yet
		return auth.Key{}, "", errors.Join(err, a.DeleteKey(r.Context(), key.ID))
	}
	key.Sees = &scope
	return key, secret, nil
}
