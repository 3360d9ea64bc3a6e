package directory

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// registerPasswordSignIn enables sign-in with an LDAP password, by registering a password check with the node's
// authentication service. get returns the configured LDAP directories by name, and the check tries them in name
// order. The result is always nil: it exists only to match the signature of connect.Named.Besides.
func registerPasswordSignIn(site connect.Site, get func() map[string]Directory) []api.Route {
	site.Deliver.Auth.AddAuthenticator(auth.ExternalAuthenticator{Password: func(ctx context.Context, login, password string) (auth.ExternalUser, error) {
		directories := get()
		err := doc.Errorf(doc.NotFound, "the user was not found in any directory")
		for _, name := range slices.Sorted(maps.Keys(directories)) {
			var ext auth.ExternalUser
			authErr := site.GuardCredentials(ctx, kindName, name, func() (err error) { // every sign-in uses the service account
				ext, err = directories[name].authenticate(ctx, name, login, password)
				return err
			})
			var refused connect.CredentialsError
			if errors.As(authErr, &refused) {
				return auth.ExternalUser{}, wrapUnavailable(refused)
			}
			if doc.CodeOf(authErr) != doc.NotFound {
				return ext, authErr
			}
		}
		return auth.ExternalUser{}, err
	}})
	return nil
}
