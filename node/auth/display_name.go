package auth

import (
	"cmp"
	"context"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
)

// maxDisplayName is the longest display name, in characters.
const maxDisplayName = 100

// DisplayName returns the name under which pages show a principal: "Carla Jensen" for user:carla if that user has a
// display name, and otherwise the AccountName.
func (a *Auth) DisplayName(principal string) string {
	if name, ok := strings.CutPrefix(principal, string(ByPassword)+":"); ok {
		return a.UserDisplayName(name)
	}
	return a.AccountName(principal)
}

// UserDisplayName returns the display name of the user with the given sign-in name, or name if there is none.
func (a *Auth) UserDisplayName(name string) string {
	acc, _, _ := a.account(name) // empty for a deleted user
	return cmp.Or(acc.DisplayName, name)
}

// cleanDisplayName returns a display name in the form in which it is stored.
func cleanDisplayName(displayName string) string {
	return norm.NFC.String(strings.Join(strings.Fields(displayName), " "))
}

// CheckDisplayName returns Invalid if displayName is malformed. It returns Conflict if displayName is a name of a
// user other than the named one, because colleagues must be able to tell who approved a document.
func (a *Auth) CheckDisplayName(name, displayName string) error {
	displayName = cleanDisplayName(displayName)
	unprintable := strings.ContainsFunc(displayName, func(r rune) bool { return !unicode.IsPrint(r) || r == utf8.RuneError })
	if unprintable || utf8.RuneCountInString(displayName) > maxDisplayName {
		return doc.Errorf(doc.Invalid, "invalid full name: use up to %d printable characters", maxDisplayName)
	}
	users, err := a.ListUsers()
	for _, u := range users {
		if displayName != "" && u.Name != cleanName(name) && (strings.EqualFold(displayName, u.Name) || strings.EqualFold(displayName, u.DisplayName)) {
			return doc.Errorf(doc.Conflict, "another user is already called %s: add an initial or a department", displayName)
		}
	}
	return err
}

// SetDisplayName stores a user's display name; an empty one removes it. The user stays signed in. Errors: NotFound,
// and those of CheckDisplayName.
func (a *Auth) SetDisplayName(ctx context.Context, name, displayName string) error {
	if err := a.CheckDisplayName(name, displayName); err != nil {
		return err
	}
	acc, version, err := a.account(name)
	if displayName = cleanDisplayName(displayName); err != nil || acc.DisplayName == displayName {
		return err
	}
	acc.DisplayName = displayName
	return a.save(ctx, KindUser, acc.Name, acc, version)
}

// SuggestUserName derives a sign-in name from a display name: "Carla Jensen" becomes "carla.jensen".
func SuggestUserName(displayName string) string {
	name := []rune(strings.Trim(notInName.ReplaceAllString(cleanName(strings.ReplaceAll(displayName, ".", " ")), "."), ".'-"))
	return string(name[:min(len(name), maxNameLength)])
}
