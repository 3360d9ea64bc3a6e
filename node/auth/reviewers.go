package auth

import (
	"slices"
	"strings"
	"time"
)

// FindReviewers returns the active users and API keys that have the given name, in any letter case, and may review.
func (a *Auth) FindReviewers(name string) ([]Principal, error) {
	users, err := a.ListUsers()
	if err != nil {
		return nil, err
	}
	keys, err := a.ListKeys()
	if err != nil {
		return nil, err
	}
	var all []Principal
	for _, u := range users {
		if !u.Suspended {
			all = append(all, Principal{Kind: ByPassword, Name: u.Name, ID: u.Name, Role: u.Role})
		}
	}
	for _, k := range keys {
		if !k.Suspended && (k.ExpiresAt == nil || k.ExpiresAt.After(time.Now())) {
			all = append(all, Principal{Kind: ByKey, Name: k.Name, ID: k.ID, Role: k.Role})
		}
	}
	return slices.DeleteFunc(all, func(p Principal) bool { return !strings.EqualFold(p.Name, name) || !p.Role.may(Review) }), nil
}
