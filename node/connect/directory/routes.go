package directory

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// registerPasswordSignIn registers a password check with package auth that tries each configured directory in name
// order. It adds no routes.
func registerPasswordSignIn(site connect.Site, get func() map[string]Directory) []api.Route {
	site.Deliver.Auth.Ask(auth.ExternalAuthenticator{Password: func(ctx context.Context, person, password string) (auth.ExternalUser, error) {
		set := get()
		err := doc.Errorf(doc.NotFound, "no directory knows this name")
		for _, which := range slices.Sorted(maps.Keys(set)) {
			g, wrong := set[which].authenticate(ctx, which, person, password)
			if doc.CodeOf(wrong) != doc.NotFound {
				return g, wrong
			}
		}
		return auth.ExternalUser{}, err
	}})
	return nil
}
