package local

import (
	"context"
	"errors"
	"slices"

	"github.com/recto-edge/recto/node/auth"
)

// KeyName returns the name of the API key that the named node creates for its command line.
func KeyName(node string) string { return "Command line on " + node }

// RevokeRemoved deletes the command line keys of removed nodes, and returns the deleted keys. removed and present hold
// node names. A replacement may have the name of a removed node, and then keeps the newest key of that name.
func RevokeRemoved(ctx context.Context, keys *auth.Auth, removed, present []string) (revoked []auth.Key, err error) {
	if len(removed) == 0 {
		return nil, nil
	}
	all, err := keys.ListKeys()
	present = slices.Clone(present)
	for _, key := range slices.Backward(all) {
		isOf := func(node string) bool { return key.CreatedBy == auth.CreatedByNode && key.Name == KeyName(node) }
		if i := slices.IndexFunc(present, isOf); i >= 0 {
			present = slices.Delete(present, i, i+1)
		} else if slices.ContainsFunc(removed, isOf) {
			if deleteErr := keys.DeleteKey(ctx, key.ID); deleteErr != nil {
				return revoked, errors.Join(err, deleteErr)
			}
			revoked = append(revoked, key)
		}
	}
	return revoked, err
}
