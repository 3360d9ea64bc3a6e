package auth

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"image/png"
	"strings"
	"time"

	"github.com/pquerna/otp"
	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// KindSecond is the store kind of the encrypted TOTP secrets, keyed by user name. The second factor is a six-digit
// code from an authenticator app that changes every 30 seconds (RFC 6238).
const KindSecond = "second_factor"

const (
	totpPeriod   = 30 * time.Second
	challengeTTL = 5 * time.Minute // time allowed to enter a code after the password
)

// DetailCode is the Detail of an error that requires a second factor in addition to the password.
const DetailCode = "code_needed"

// MFARequiredError indicates that the password was correct but a TOTP code or passkey is also required. It wraps a
// *doc.Error with code Unauthorized and DetailCode.
type MFARequiredError struct {
	Token   string // for ConfirmTOTP
	Passkey bool   // the user has no TOTP secret and must use a passkey
}

// Error implements error.
func (c *MFARequiredError) Error() string { return c.Unwrap().Error() }

// Unwrap returns the underlying *doc.Error.
func (c *MFARequiredError) Unwrap() error {
	if c.Passkey {
		return &doc.Error{Code: doc.Unauthorized, Detail: DetailCode, Message: "sign in with your passkey: the password alone is not enough here"}
	}
	return &doc.Error{Code: doc.Unauthorized, Detail: DetailCode, Message: "also enter the code from your authenticator app"}
}

// storedTOTP is the stored TOTP state of a user.
type storedTOTP struct {
	Key  string `json:"key"`
	Last uint64 `json:"last"` // time step of the last code used, to prevent replay
}

// SetSecretStore sets the encrypted store for TOTP secrets and the session key. It must be called before the first
// sign-in; without it, TOTP is unavailable.
func (a *Auth) SetSecretStore(s setting.Store) { a.sealed = s }

// HasTOTP reports whether the named user has set up TOTP.
func (a *Auth) HasTOTP(name string) bool {
	if a.sealed == nil {
		return false
	}
	return a.totpOf(name).Exists()
}

// TOTPSetup is a new TOTP secret to show to a user. It takes effect once SetTOTP has verified a code for it.
type TOTPSetup struct {
	Key     string // for manual entry in an authenticator app
	Picture []byte // QR code for an app, as PNG
}

// NewTOTP generates a TOTP secret and its QR code for the named user, without storing them.
func (a *Auth) NewTOTP(name string) (TOTPSetup, error) {
	key, err := totp.Generate(totp.GenerateOpts{Issuer: "Recto", AccountName: cleanName(name), Rand: a.cfg.Rand})
	if err != nil {
		return TOTPSetup{}, fmt.Errorf("generate TOTP secret: %w", err)
	}
	return renderTOTPSetup(key)
}

// ShowTOTP rebuilds the QR code for a secret that NewTOTP generated earlier. It returns Invalid for a malformed
// secret.
func (a *Auth) ShowTOTP(name, secret string) (TOTPSetup, error) {
	raw, err := totp.GenerateCodeCustom(secret, time.Unix(0, 0), totp.ValidateOpts{Digits: otp.DigitsSix})
	if err != nil || raw == "" {
		return TOTPSetup{}, doc.Errorf(doc.Invalid, "invalid two-step sign-in key: start the setup again")
	}
	key, err := otp.NewKeyFromURL("otpauth://totp/Recto:" + cleanName(name) + "?issuer=Recto&secret=" + strings.ToUpper(secret))
	if err != nil {
		return TOTPSetup{}, fmt.Errorf("build TOTP URL: %w", err)
	}
	return renderTOTPSetup(key)
}

// renderTOTPSetup returns the secret of key together with its QR code.
func renderTOTPSetup(key *otp.Key) (TOTPSetup, error) {
	img, err := key.Image(240, 240)
	if err != nil {
		return TOTPSetup{}, fmt.Errorf("render TOTP QR code: %w", err)
	}
	var out bytes.Buffer
	if err := png.Encode(&out, img); err != nil {
		return TOTPSetup{}, err
	}
	return TOTPSetup{Key: key.Secret(), Picture: out.Bytes()}, nil
}

// matchTOTPStep reports whether code is a valid one-time code for the TOTP secret key. If so, it also returns the
// number of the time step (the TOTP counter) that the code belongs to. It accepts the current step and, to allow
// for clock skew, the steps just before and after.
func (a *Auth) matchTOTPStep(key, code string) (uint64, bool) {
	now := uint64(a.cfg.Clock().Unix()) / uint64(totpPeriod.Seconds())
	for _, s := range []uint64{now, now - 1, now + 1} {
		ok, err := hotp.ValidateCustom(strings.ReplaceAll(code, " ", ""), s, key, hotp.ValidateOpts{Digits: otp.DigitsSix})
		if err == nil && ok {
			return s, true
		}
	}
	return 0, false
}

var errCode = &doc.Error{Code: doc.Invalid, Message: "this code is wrong or already used: enter the current code from your authenticator app"}

var errUnreadableTOTP = &doc.Error{
	Code: doc.Forbidden,
	Message: "your code cannot be checked, because the secret of your authenticator app cannot be decrypted, as after a restore: " +
		"ask an admin to reset your second factor",
}

// SetTOTP stores the TOTP secret key for the named user, provided that code is currently valid for it.
func (a *Auth) SetTOTP(ctx context.Context, name, key, code string) error {
	step, ok := a.matchTOTPStep(key, code)
	if !ok || a.sealed == nil {
		return errCode
	}
	if _, _, err := a.account(name); err != nil {
		return err
	}
	return a.totpOf(name).Set(ctx, storedTOTP{Key: key, Last: step})
}

// totpOf returns a handle for reading and writing the named user's TOTP secret and last used time step, which are
// stored encrypted.
func (a *Auth) totpOf(name string) setting.Setting[storedTOTP] {
	return setting.New[storedTOTP](a.sealed, KindSecond, cleanName(name))
}

// RemoveTOTP deletes a user's TOTP secret, at the user's request or by an admin after the phone is lost.
func (a *Auth) RemoveTOTP(ctx context.Context, name string) error {
	if a.sealed == nil {
		return nil
	}
	return a.totpOf(name).Delete(ctx)
}

// mfaTokenPrefix is the domain separator of the signed tokens that ConfirmTOTP accepts. It prevents their use as
// session tokens.
const mfaTokenPrefix = "recto code 1\n"

// requireSecondFactor returns an *MFARequiredError if acc must present a second factor, an *EnrolmentRequiredError
// if the policy requires setting one up, and nil if the password is sufficient.
func (a *Auth) requireSecondFactor(ctx context.Context, acc account) error {
	hasTOTP, hasPasskey := a.HasTOTP(acc.Name), a.HasPasskey(acc.Name)
	switch {
	case a.isSuspended(acc.Name):
		return errSuspended
	case !hasTOTP && !a.requiresMFA(acc):
		return nil
	case !hasTOTP && !hasPasskey:
		return a.newEnrolmentError(ctx, acc)
	}
	token, err := a.signChallenge(ctx, mfaTokenPrefix, acc)
	if err != nil {
		return err
	}
	return &MFARequiredError{Token: token, Passkey: !hasTOTP}
}

// signChallenge returns a signed token that proves that the password of acc was correct, for use in the next step
// of the sign-in. prefix names that step, such as entering a TOTP code. It is signed too, so the token is valid
// for no other step.
func (a *Auth) signChallenge(ctx context.Context, prefix string, acc account) (string, error) {
	key, err := a.sessionKey(ctx)
	if err != nil {
		return "", err
	}
	body, err := json.Marshal(claims{User: acc.Name, Epoch: acc.Epoch, Start: a.cfg.Clock().Unix()})
	if err != nil {
		return "", err
	}
	b64 := base64.RawURLEncoding
	return b64.EncodeToString(body) + "." + b64.EncodeToString(mac(key, append([]byte(prefix), body...))), nil
}

// verifyChallenge verifies a "password was correct" token that signChallenge issued with the same prefix at most
// five minutes ago, and returns its account. Errors: Unauthorized.
func (a *Auth) verifyChallenge(prefix, token string) (account, error) {
	c, err := a.signed(prefix, token)
	if err != nil || a.cfg.Clock().Sub(time.Unix(c.Start, 0)) > challengeTTL {
		return account{}, errSession
	}
	acc, _, err := a.account(c.User)
	if err != nil || acc.Epoch != c.Epoch || a.isSuspended(acc.Name) {
		return account{}, errSession
	}
	return acc, nil
}

// ConfirmTOTP completes a sign-in: it verifies the token of an MFARequiredError and the TOTP code, and opens a
// session. Errors: Unauthorized, Invalid for a wrong code, *Throttled.
func (a *Auth) ConfirmTOTP(ctx context.Context, token, code, addr string) (Session, error) {
	acc, err := a.verifyChallenge(mfaTokenPrefix, token)
	if err != nil {
		return Session{}, err
	}
	if err := a.throttle.enter("code "+acc.Name, addr); err != nil {
		return Session{}, err
	}
	if a.sealed == nil {
		return Session{}, errSession
	}
	s, version, err := a.totpOf(acc.Name).Get()
	if version == 0 || err != nil {
		if a.HasTOTP(acc.Name) {
			return Session{}, errUnreadableTOTP
		}
		return Session{}, errSession
	}
	step, ok := a.matchTOTPStep(s.Key, code)
	if !ok || step <= s.Last {
		return Session{}, errCode
	}
	s.Last = step
	if err := a.totpOf(acc.Name).Put(ctx, s, version); err != nil {
		if doc.CodeOf(err) == doc.Conflict { // the same code was used concurrently
			return Session{}, errCode
		}
		return Session{}, err
	}
	a.throttle.forgive("code "+acc.Name, addr)
	return a.open(ctx, acc)
}

// OpenSession opens a session for the named user without checking credentials. The caller must have authenticated
// the user, for example by a passkey or by a password change that ended the user's other sessions.
func (a *Auth) OpenSession(ctx context.Context, name string) (Session, error) {
	acc, _, err := a.account(name)
	if err != nil {
		return Session{}, err
	}
	return a.open(ctx, acc)
}
