// Package passkey implements sign-in with passkeys (WebAuthn) on a phone, computer or security key, instead of a
// password or in addition to it.
//
// It guarantees that a passkey works only for the host name for which it was created, that the device verified its
// user, and that each assertion opens at most one session. Only public keys are stored.
package passkey

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/webauthn"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// Keys registers, lists and verifies the passkeys of all users. It is safe for concurrent use.
type Keys struct {
	Auth  *auth.Auth
	Store setting.Store
}

// Offer is the WebAuthn challenge that is sent to the browser to begin a registration or sign-in.
type Offer struct {
	Ticket  string `json:"ticket"`  // returned with the response
	Options string `json:"options"` // JSON of PublicKeyCredentialCreationOptions or PublicKeyCredentialRequestOptions
}

// Shown describes a passkey in listings, without its credential.
type Shown struct {
	ID      string    `json:"id"`
	Name    string    `json:"name"`
	AddedAt time.Time `json:"added_at"`
}

// userRecord is the stored record of a user's passkeys. It implements webauthn.User.
type userRecord struct {
	ID   []byte          `json:"id"` // random user handle: devices store it, so it holds no personal data
	Keys []storedPasskey `json:"keys"`

	// name is the user's name, and site is the host name at which the browser reaches Recto. Neither is stored.
	name, site string
}

// storedPasskey is one passkey of a user, as stored.
type storedPasskey struct {
	Name       string              `json:"name"`
	AddedAt    time.Time           `json:"added_at"`
	Site       string              `json:"site"` // host name for which it was created
	Credential webauthn.Credential `json:"credential"`
}

// WebAuthnID implements webauthn.User.
func (h userRecord) WebAuthnID() []byte { return h.ID }

// WebAuthnName implements webauthn.User.
func (h userRecord) WebAuthnName() string { return h.name }

// WebAuthnDisplayName implements webauthn.User.
func (h userRecord) WebAuthnDisplayName() string { return h.name }

// WebAuthnCredentials implements webauthn.User. It returns only the credentials for the requesting host.
func (h userRecord) WebAuthnCredentials() []webauthn.Credential {
	var out []webauthn.Credential
	for _, k := range h.Keys {
		if k.Site == h.site {
			out = append(out, k.Credential)
		}
	}
	return out
}

// load returns a user's stored passkeys, and the version of the stored record for a later conditional update. The
// record is empty if none is stored or it is unreadable. host is the host name at which the browser reaches Recto.
// Only passkeys created for that host are offered to WebAuthn.
func (k Keys) load(user, host string) (record userRecord, version uint64) {
	record, version, _ = k.records().At(user).Get()
	record.name, record.site = user, host
	return record, version
}

// save stores a user's passkey record if the stored version still equals version, or deletes the record if it has
// no passkeys left.
func (k Keys) save(ctx context.Context, record userRecord, version uint64) error {
	if len(record.Keys) == 0 {
		return k.records().At(record.name).Delete(ctx)
	}
	return k.records().At(record.name).Put(ctx, record, version)
}

// records returns the stored passkey records, by user name.
func (k Keys) records() setting.Group[userRecord] {
	return setting.NewGroup[userRecord](k.Store, auth.KindPasskey)
}

// relyingParty returns the WebAuthn relying party and host name for the origin at which the browser reaches Recto.
// It returns Invalid for an IP address, and for plain HTTP except on localhost.
func relyingParty(origin string) (*webauthn.WebAuthn, string, error) {
	u, err := url.Parse(origin)
	if err != nil {
		return nil, "", err
	}
	host := u.Hostname()
	if _, err := netip.ParseAddr(host); err == nil || u.Scheme != "https" && host != "localhost" {
		return nil, "", doc.Errorf(doc.Invalid, "passkeys require https and a host name: open Recto at an address like https://recto.example, not at an IP address")
	}
	w, err := webauthn.New(&webauthn.Config{RPID: host, RPDisplayName: "Recto", RPOrigins: []string{origin}, AttestationPreference: protocol.PreferNoAttestation, AuthenticatorSelection: protocol.AuthenticatorSelection{
		ResidentKey: protocol.ResidentKeyRequirementRequired, UserVerification: protocol.VerificationRequired,
	}})
	return w, host, err
}

const (
	purposeRegister = "add passkey"
	purposeLogin    = "enter with passkey"
	maxPasskeys     = 10  // per user
	maxNameLength   = 100 // in bytes
)

// List returns the user's passkeys.
func (k Keys) List(user string) []Shown {
	h, _ := k.load(user, "")
	out := []Shown{}
	for _, x := range h.Keys {
		out = append(out, Shown{ID: credentialID(x), Name: x.Name, AddedAt: x.AddedAt})
	}
	return out
}

// credentialID returns the base64url-encoded credential ID of k.
func credentialID(k storedPasskey) string {
	return base64.RawURLEncoding.EncodeToString(k.Credential.ID)
}

// ceremonyState is the state of a WebAuthn registration or sign-in, carried in a ticket between its two steps.
type ceremonyState struct {
	// User and ID are the name and the WebAuthn user handle of the user who registers a passkey.
	User    string               `json:"user,omitempty"`
	ID      []byte               `json:"id,omitempty"`
	Session webauthn.SessionData `json:"session"`
}

// newOffer builds the challenge with which the browser begins a passkey registration or sign-in. options holds the
// WebAuthn options, which are sent as JSON. state is needed to verify the browser's response, and travels with the
// challenge in a signed token. That token is valid only for purpose (registration or sign-in).
func (k Keys) newOffer(ctx context.Context, purpose string, options any, state ceremonyState) (Offer, error) {
	raw, err := json.Marshal(options)
	if err != nil {
		return Offer{}, err
	}
	ticket, err := k.Auth.IssueTicket(ctx, purpose, state)
	return Offer{Ticket: ticket, Options: string(raw)}, err
}

// BeginRegistration starts adding a passkey for a signed-in local user and returns the challenge for the browser. origin is
// the URL at which the browser reaches Recto.
func (k Keys) BeginRegistration(ctx context.Context, user, origin string) (Offer, error) {
	w, host, err := relyingParty(origin)
	if err != nil {
		return Offer{}, err
	}
	if err := k.Auth.RequireLocalUser(user); err != nil {
		return Offer{}, err
	}
	h, _ := k.load(user, host)
	if len(h.Keys) >= maxPasskeys {
		return Offer{}, doc.Errorf(doc.Conflict, "you have %d passkeys: remove one first", maxPasskeys)
	}
	if h.ID == nil {
		h.ID = make([]byte, 32)
		if _, err := rand.Read(h.ID); err != nil {
			return Offer{}, err
		}
	}
	options, session, err := w.BeginRegistration(h, webauthn.WithExclusions(webauthn.Credentials(h.WebAuthnCredentials()).CredentialDescriptors()))
	if err != nil {
		return Offer{}, err
	}
	return k.newOffer(ctx, purposeRegister, options.Response, ceremonyState{User: user, ID: h.ID, Session: *session})
}

var errPasskeyRejected = doc.Errorf(doc.Invalid, "this passkey was not accepted: try again")

// FinishRegistration completes adding a passkey for a user, and stores the passkey under the display name given in
// name. ticket is the signed token from BeginRegistration, and response is the browser's WebAuthn response to
// verify. origin is the URL at which the browser reaches Recto.
func (k Keys) FinishRegistration(ctx context.Context, user, origin, ticket, response, name string) error {
	w, host, err := relyingParty(origin)
	if err != nil {
		return err
	}
	var state ceremonyState
	use, err := k.Auth.RedeemTicket(purposeRegister, ticket, &state)
	if err != nil || state.User != user {
		return errPasskeyRejected
	}
	parsed, err := protocol.ParseCredentialCreationResponseBytes([]byte(response))
	if err != nil {
		return errPasskeyRejected
	}
	h, version := k.load(user, host)
	h.ID = state.ID
	credential, err := w.CreateCredential(h, state.Session, parsed)
	if err != nil {
		return errPasskeyRejected
	}
	if err := use(ctx); err != nil {
		return err
	}
	if name = strings.TrimSpace(name); name == "" || len(name) > maxNameLength {
		name = host
	}
	credential.Attestation = webauthn.CredentialAttestation{} // not needed again
	h.Keys = append(h.Keys, storedPasskey{Name: name, AddedAt: time.Now().UTC(), Site: host, Credential: *credential})
	return k.save(ctx, h, version)
}

// Remove deletes one of the user's passkeys. Errors: NotFound, Conflict if it is the user's last required second
// factor.
func (k Keys) Remove(ctx context.Context, user, id string) error {
	h, version := k.load(user, "")
	left := slices.DeleteFunc(slices.Clone(h.Keys), func(x storedPasskey) bool { return credentialID(x) == id })
	if len(left) == len(h.Keys) {
		return doc.Errorf(doc.NotFound, "you have no such passkey")
	}
	if !k.Auth.HasTOTP(user) {
		if err := k.Auth.CheckFactorRemoval(user, len(left)); err != nil {
			return err
		}
	}
	h.Keys = left
	return k.save(ctx, h, version)
}

// BeginLogin starts a passkey sign-in and returns the challenge for the browser. No user name is needed, because the
// device identifies the user.
func (k Keys) BeginLogin(ctx context.Context, origin string) (Offer, error) {
	w, _, err := relyingParty(origin)
	if err != nil {
		return Offer{}, err
	}
	options, session, err := w.BeginDiscoverableLogin(webauthn.WithUserVerification(protocol.VerificationRequired))
	if err != nil {
		return Offer{}, err
	}
	return k.newOffer(ctx, purposeLogin, options.Response, ceremonyState{Session: *session})
}

var errUnknown = &doc.Error{Code: doc.Unauthorized, Message: "unknown passkey: sign in another way"}

// FinishLogin completes a passkey sign-in and opens a session for the passkey's owner. ticket is the signed token
// from BeginLogin, and response is the browser's WebAuthn response to verify. origin is the URL at which the
// browser reaches Recto. Errors: Unauthorized.
func (k Keys) FinishLogin(ctx context.Context, origin, ticket, response string) (auth.Session, error) {
	w, host, err := relyingParty(origin)
	if err != nil {
		return auth.Session{}, err
	}
	var state ceremonyState
	use, err := k.Auth.RedeemTicket(purposeLogin, ticket, &state)
	if err != nil {
		return auth.Session{}, err
	}
	parsed, err := protocol.ParseCredentialRequestResponseBytes([]byte(response))
	if err != nil {
		return auth.Session{}, errUnknown
	}
	var h userRecord
	var version uint64
	_, credential, err := w.ValidatePasskeyLogin(func(_, handle []byte) (webauthn.User, error) {
		for _, user := range k.records().Keys("") {
			if h, version = k.load(user, host); len(handle) > 0 && bytes.Equal(h.ID, handle) {
				return h, nil
			}
		}
		return nil, errUnknown
	}, state.Session, parsed)
	if err != nil || credential.Authenticator.CloneWarning {
		return auth.Session{}, errUnknown
	}
	if err := use(ctx); err != nil {
		return auth.Session{}, err
	}
	if at := slices.IndexFunc(h.Keys, func(x storedPasskey) bool { return bytes.Equal(x.Credential.ID, credential.ID) }); at >= 0 && h.Keys[at].Credential.Authenticator.SignCount != credential.Authenticator.SignCount {
		h.Keys[at].Credential = *credential // store the signature counter, which exposes cloned devices
		if err := k.save(ctx, h, version); err != nil && doc.CodeOf(err) != doc.Conflict {
			return auth.Session{}, err
		}
	}
	return k.Auth.OpenSession(ctx, h.name)
}
