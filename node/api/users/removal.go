package users

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
)

// resetSecondFactors deletes the second factors of the named user, and audits that only if the user had any.
func resetSecondFactors(r *api.Request, a *auth.Auth, name string) error {
	hadFactor := a.HasTOTP(name) || a.HasPasskey(name)
	return r.AuditIfChanged(hadFactor, a.ResetSecondFactors(r.Context(), name))
}

// removeUser deletes the named user, and audits each API key that this revokes, even if the removal then fails.
func removeUser(r *api.Request, a *auth.Auth, name string) error {
	owned, err := a.KeysOf(name)
	if err != nil {
		return err
	}
	err = r.Audit(a.DeleteUser(r.Context(), name))
	remaining, listErr := a.KeysOf(name)
	for _, key := range owned {
		if err == nil || listErr == nil && !slices.ContainsFunc(remaining, func(k auth.Key) bool { return k.ID == key.ID }) {
			r.AuditEffect("key.delete", key.Name, string(auth.ByKey)+":"+key.ID)
		}
	}
	return err
}
