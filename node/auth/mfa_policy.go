package auth

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// MFAPolicy specifies which users with a local password must have a second factor.
type MFAPolicy string

// The MFA policies.
const (
	MFAOptional  MFAPolicy = ""
	MFAForAdmins MFAPolicy = "admins"
	MFAForAll    MFAPolicy = "all"
)

const settingMFAPolicy = "second_factor"

// MFAPolicy returns the setting that specifies who must have a second factor, or the strictest policy if the stored
// setting is unreadable.
func (a *Auth) MFAPolicy() MFAPolicy {
	var policy MFAPolicy
	if _, _, err := a.load(KindSetting, settingMFAPolicy, &policy); err != nil {
		return MFAForAll // corrupt setting: fail closed
	}
	return policy
}

// SetMFAPolicy sets the MFA policy. Affected users without a second factor must enrol at their next sign-in.
// Errors: Invalid, Unavailable.
func (a *Auth) SetMFAPolicy(ctx context.Context, policy MFAPolicy) error {
	if policy != MFAOptional && policy != MFAForAdmins && policy != MFAForAll {
		return doc.Errorf(doc.Invalid, "two-step sign-in can be required for %q, %q or nobody, not for %q", MFAForAdmins, MFAForAll, policy)
	}
	if a.sealed == nil {
		return doc.Errorf(doc.Unavailable, "this node cannot store second factors")
	}
	var old MFAPolicy
	version, _, err := a.load(KindSetting, settingMFAPolicy, &old)
	if err != nil {
		return err
	}
	return a.save(ctx, KindSetting, settingMFAPolicy, policy, version)
}

// requiresMFA reports whether the MFA policy requires acc to have a second factor. External users are exempt.
func (a *Auth) requiresMFA(acc account) bool {
	if acc.From != "" || a.sealed == nil {
		return false
	}
	policy := a.MFAPolicy()
	return policy == MFAForAll || policy == MFAForAdmins && acc.Role == Admin
}

// CheckFactorRemoval checks whether the named user may remove a second factor, given the number of passkeys that
// would remain. It returns Conflict if the MFA policy applies to the user and no passkey would remain.
func (a *Auth) CheckFactorRemoval(name string, passkeys int) error {
	acc, _, err := a.account(name)
	if err != nil || !a.requiresMFA(acc) || passkeys > 0 {
		return err
	}
	return doc.Errorf(doc.Conflict, "your organisation requires two-step sign-in: add a passkey first")
}

// DetailSecond is the Detail of an error that requires the user to set up a second factor.
const DetailSecond = "second_needed"

// EnrolmentRequiredError indicates that the password was correct but the user must set up a second factor before
// signing in. It wraps a *doc.Error with code Unauthorized and DetailSecond.
type EnrolmentRequiredError struct {
	Token string // shows that the password was verified; pass it to Auth.Enrol
	// TOTPSetup is the new TOTP secret for the user to set up.
	TOTPSetup
}

// Error implements error.
func (s *EnrolmentRequiredError) Error() string { return s.Unwrap().Error() }

// Unwrap returns the underlying *doc.Error.
func (s *EnrolmentRequiredError) Unwrap() error {
	return &doc.Error{Code: doc.Unauthorized, Detail: DetailSecond, Message: "two-step sign-in is required: sign in with a browser to set it up"}
}

// enrolTokenPrefix is the domain separator of the signed tokens that Enrol accepts.
const enrolTokenPrefix = "recto enrol 1\n"

// newEnrolmentError builds the error that makes a user set up a second factor before signing in. The result is an
// *EnrolmentRequiredError that holds a new TOTP secret and a token for acc. If either cannot be created, that
// failure is returned instead.
func (a *Auth) newEnrolmentError(ctx context.Context, acc account) error {
	setup, err := a.NewTOTP(acc.Name)
	if err != nil {
		return err
	}
	token, err := a.signChallenge(ctx, enrolTokenPrefix, acc)
	if err != nil {
		return err
	}
	return &EnrolmentRequiredError{Token: token, TOTPSetup: setup}
}

// Enrol sets up a user's first second factor and signs the user in. token, from an EnrolmentRequiredError, shows
// that the password was verified; code must be valid for the TOTP secret; addr is the client address, for
// throttling. Errors: Unauthorized, Invalid for a wrong code, *Throttled.
func (a *Auth) Enrol(ctx context.Context, token, secret, code, addr string) (Session, error) {
	acc, err := a.verifyChallenge(enrolTokenPrefix, token)
	if err != nil {
		return Session{}, err
	}
	if a.HasTOTP(acc.Name) || a.HasPasskey(acc.Name) { // enrolled meanwhile: a password alone must not add another factor
		return Session{}, errSession
	}
	if err := a.throttle.enter("code "+acc.Name, addr); err != nil {
		return Session{}, err
	}
	if err := a.SetTOTP(ctx, acc.Name, secret, code); err != nil {
		return Session{}, err
	}
	a.throttle.forgive("code "+acc.Name, addr)
	return a.open(ctx, acc)
}
