package auth

import "context"

// Language returns the user's chosen UI language, or "" if there is none.
func (a *Auth) Language(name string) string {
	acc, _, err := a.account(name)
	if err != nil {
		return ""
	}
	return acc.Language
}

// SetLanguage stores the user's UI language. An empty language selects the browser's preference.
func (a *Auth) SetLanguage(ctx context.Context, name, language string) error {
	acc, version, err := a.account(name)
	if err != nil {
		return err
	}
	acc.Language = language
	return a.save(ctx, KindUser, acc.Name, acc, version)
}
