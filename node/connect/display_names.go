package connect

import (
	"cmp"
	"context"

	"github.com/recto-edge/recto/node/store/setting"
)

// displayNameKind is the kind under which display names are stored. It is part of the data format.
const displayNameKind = "connection_name"

// DisplayNames stores the names of connections and models as users typed them. The key is the identifier that was
// derived from the name, so an entry suits any connection with that identifier, and need not be deleted with a connection.
type DisplayNames struct{ State setting.Store }

// Lookup returns the display name of the identifier id, or id if there is none.
func (d DisplayNames) Lookup(id string) string {
	name, _ := setting.New[string](d.State, displayNameKind, id).Lookup()
	return cmp.Or(name, id)
}

// Save stores the display name of the identifier id.
func (d DisplayNames) Save(ctx context.Context, id, name string) error {
	return setting.New[string](d.State, displayNameKind, id).Overwrite(ctx, name)
}
