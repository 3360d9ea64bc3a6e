package auth

import (
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// KindView is the store kind of saved views, keyed by user name.
const KindView = "view"

// Limits on a user's saved views.
const (
	maxViews           = 30
	maxViewNameLength  = 60
	maxViewQueryLength = 1000
)

// View is a saved view of the document list. Query holds its filters and sort order as a URL query string.
type View struct {
	Name  string `json:"name"`
	Query string `json:"query"`
}

// Views returns the user's saved views, sorted by name, or nil if they cannot be read.
func (a *Auth) Views(user string) []View {
	all, _, err := a.loadViews(user)
	if err != nil {
		return nil // the document list must still be shown
	}
	return all
}

// loadViews returns the user's saved views and the version of their store entry.
func (a *Auth) loadViews(user string) (all []View, version uint64, err error) {
	version, _, err = a.load(KindView, user, &all)
	return all, version, err
}

// SaveView saves a view for the user, replacing any view with the same name. Errors: Invalid.
func (a *Auth) SaveView(ctx context.Context, user string, v View) error {
	v.Name = strings.Join(strings.Fields(v.Name), " ")
	if v.Name == "" || utf8.RuneCountInString(v.Name) > maxViewNameLength {
		return doc.Errorf(doc.Invalid, "give the view a name of up to %d characters", maxViewNameLength)
	}
	if len(v.Query) > maxViewQueryLength {
		return doc.Errorf(doc.Invalid, "these filters are too long to be saved")
	}
	all, version, err := a.loadViews(user)
	if err != nil {
		return err
	}
	all = append(withoutView(all, v.Name), v)
	if len(all) > maxViews {
		return doc.Errorf(doc.Invalid, "you can save at most %d views: remove one first", maxViews)
	}
	slices.SortFunc(all, func(x, y View) int { return strings.Compare(strings.ToLower(x.Name), strings.ToLower(y.Name)) })
	return a.save(ctx, KindView, user, all, version)
}

// DeleteView deletes the user's saved view with the given name. A missing view is not an error.
func (a *Auth) DeleteView(ctx context.Context, user, name string) error {
	all, version, err := a.loadViews(user)
	if err != nil || len(all) == 0 {
		return err
	}
	return a.save(ctx, KindView, user, withoutView(all, name), version)
}

// withoutView removes the view with the given name from all, in place.
func withoutView(all []View, name string) []View {
	return slices.DeleteFunc(all, func(v View) bool { return v.Name == name })
}
