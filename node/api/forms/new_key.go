package forms

import (
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// The response to a form that creates an API key shows the secret, so it cannot be a redirect, and reloading it submits
// the form again. The form's field "newest_key" lets any node recognise that.

// NewestKey returns the value of the field "newest_key". keys is oldest first.
func NewestKey(keys []auth.Key) string {
	var createdAt time.Time
	if len(keys) > 0 {
		createdAt = keys[len(keys)-1].CreatedAt
	}
	return createdAt.Format(time.RFC3339Nano)
}

// CheckKeyIsNew returns a Conflict if a key with the name in form was created after the form was shown.
func CheckKeyIsNew(accounts *auth.Auth, form url.Values) error {
	if !form.Has("newest_key") {
		return nil
	}
	newest, _ := time.Parse(time.RFC3339Nano, form.Get("newest_key")) // the zero time precedes every key
	keys, err := accounts.ListKeys()
	for _, key := range keys {
		if key.Name == strings.TrimSpace(form.Get("name")) && key.CreatedAt.After(newest) {
			return doc.Errorf(doc.Conflict, "%q has just been created, so it was not created again: if you lack its secret, remove it first", key.Name)
		}
	}
	return err
}
