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

// Demand returns the MFA policy, or the strictest policy if the stored setting is unreadable.
func (a *Auth) Demand() MFAPolicy {
	var d MFAPolicy
	if _, _, err := a.load(KindSetting, settingMFAPolicy, &d); err != nil {
		return MFAForAll // corrupt setting: fail closed
	}
	return d
}

// SetMFAPolicy sets the MFA policy. Affected users without a second factor must enrol at their next sign-in.
// Errors: Invalid, Unavailable.
func (a *Auth) SetMFAPolicy(ctx context.Context, d MFAPolicy) error {
	if d != MFAOptional && d != MFAForAdmins && d != MFAForAll {
		return doc.Errorf(doc.Invalid, "two-step sign-in is for %q, %q or nobody: %q is neither", MFAForAdmins, MFAForAll, d)
	}
	if a.sealed == nil {
		return doc.Errorf(doc.Unavailable, "second factors cannot be kept on this node")
	}
	var old MFAPolicy
	version, _, err := a.load(KindSetting, settingMFAPolicy, &old)
	if err != nil {
		return err
	}
	return a.save(ctx, KindSetting, settingMFAPolicy, d, version)
}

// requiresMFA reports whether the MFA policy requires acc to have a second factor. External users are exempt.
func (a *Auth) requiresMFA(acc account) bool {
	if acc.From != "" || a.sealed == nil {
		return false
	}
	d := a.Demand()
	return d == MFAForAll || d == MFAForAdmins && acc.Role == Admin
}

// CheckFactorRemoval checks whether the named user may remove a second factor, given the number of passkeys that
// would remain. It returns Conflict if the MFA policy applies to the user and no passkey would remain.
func (a *Auth) CheckFactorRemoval(name string, passkeys int) error {
	acc, _, err := a.account(name)
	if err != nil || !a.requiresMFA(acc) || passkeys > 0 {
		return err
	}
	return doc.Errorf(doc.Conflict, "two-step sign-in is required on this site: add a passkey first")
}

// DetailSecond is the Detail of an error that requires the user to set up a second factor.
const DetailSecond = "second_needed"

// EnrolmentRequiredError indicates that the password was correct but the user must set up a second factor before
// signing in. It wraps a *doc.Error with code Unauthorized and DetailSecond.
type EnrolmentRequiredError struct {
	Token string // for Enrol
	Second
}

// Error implements error.
func (s *EnrolmentRequiredError) Error() string { return s.Unwrap().Error() }

// Unwrap returns the underlying *doc.Error.
func (s *EnrolmentRequiredError) Unwrap() error {
	return &doc.Error{Code: doc.Unauthorized, Detail: DetailSecond, Message: "two-step sign-in is required: sign in with a browser to set it up"}
}

// enrolTokenPrefix is the domain separator of the signed tokens that Enrol accepts.
const enrolTokenPrefix = "recto enrol 1\n"

// newEnrolmentError returns an *EnrolmentRequiredError with a new TOTP secret and an enrolment token for acc, or
// the error that prevented creating them.
func (a *Auth) newEnrolmentError(ctx context.Context, acc account) error {
	made, err := a.NewTOTP(acc.Name)
	if err != nil {
		return err
	}
	token, err := a.signChallenge(ctx, enrolTokenPrefix, acc)
	if err != nil {
		return err
	}
	return &EnrolmentRequiredError{Token: token, Second: made}
}

// Enrol sets up the first second factor of a user whose password was verified, as shown by token, and signs the
// user in. The code must be valid for the TOTP secret key. Errors: Unauthorized, Invalid for a wrong code,
// *Throttled.
func (a *Auth) Enrol(ctx context.Context, token, key, code, addr string) (Session, error) {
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
	if err := a.SetTOTP(ctx, acc.Name, key, code); err != nil {
		return Session{}, err
	}
	a.throttle.forgive("code "+acc.Name, addr)
	return a.open(ctx, acc)
}
