package connect

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// RefusalDelay is how long credentials are not used again after a server has refused them. Lockout policies
// commonly lock an account after ten failed attempts, and then refuse the corrected password too.
const RefusalDelay = 15 * time.Minute

// refusalsKind is the shared state kind of refusals, keyed by the kind and name of the connection.
const refusalsKind = "connection-refusal"

// CredentialsError reports that a server refused a connection's password, secret or token.
type CredentialsError struct{ *doc.Cause }

// Unwrap returns the cause that is shown to the user.
func (e CredentialsError) Unwrap() error { return e.Cause }

// refusal records that a server refused a connection's credentials. It is shared, so that neither a restart nor
// another node repeats the attempt.
type refusal struct {
	Saved time.Time `json:"saved"` // when the refused settings were saved
	Until time.Time `json:"until"`
	Cause doc.Cause `json:"cause"`
}

func (s Site) refusalOf(kind, name string) setting.Setting[refusal] {
	return setting.New[refusal](s.State, refusalsKind, kind+"/"+name)
}

// GuardCredentials calls signIn, which uses the credentials of the Named connection with the given kind and name.
// Once signIn has returned a CredentialsError, GuardCredentials returns that error on all nodes without calling
// signIn, until the settings are saved again, a connection test succeeds or RefusalDelay has passed.
func (s Site) GuardCredentials(ctx context.Context, kind, name string, signIn func() error) error {
	var saved time.Time
	if e, ok := setting.New[savedTimes](s.State, kind, name).Lookup(); ok {
		saved = e.last()
	}
	return s.guardCredentials(ctx, kind, name, saved, signIn)
}

// savedTimes is the part of a systemEntry that identifies the version of its settings.
type savedTimes struct {
	Made  time.Time    `json:"made"`
	Saved logTimestamp `json:"saved"`
}

// last returns when the settings were last saved.
func (e savedTimes) last() time.Time {
	return systemEntry[System]{Made: e.Made, Saved: e.Saved}.lastSaved().At
}

// guardCredentials implements GuardCredentials for the settings that were saved at the given time.
func (s Site) guardCredentials(ctx context.Context, kind, name string, saved time.Time, signIn func() error) error {
	stored := s.refusalOf(kind, name)
	if r, ok := stored.Lookup(); ok && r.Saved.Equal(saved) && time.Now().Before(r.Until) {
		return CredentialsError{&r.Cause}
	}
	err := signIn()
	var refused CredentialsError
	if !errors.As(err, &refused) {
		return err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), savePeriod)
	defer cancel()
	if err := stored.Set(ctx, refusal{saved, time.Now().Add(RefusalDelay).UTC(), *refused.Cause}); err != nil {
		s.Logger.Warn("cannot record that credentials were refused; they will be tried again", "kind", kind, "name", name, "error", err)
	}
	return err
}

// clearRefusal allows the credentials of a connection to be used again at once.
func (s Site) clearRefusal(ctx context.Context, kind, name string) error {
	if stored := s.refusalOf(kind, name); stored.Exists() {
		return stored.Delete(ctx)
	}
	return nil
}
