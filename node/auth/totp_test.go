package auth

import (
	"errors"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// TestSecondFactor: the password alone opens no session, a code works once, and no token of one step serves for the other.
func TestSecondFactor(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	a := New(Config{Clock: func() time.Time { return now }, Cost: Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, settingtest.New())
	a.SetSecretStore(settingtest.New())
	if _, err := a.CreateUser(t.Context(), "anna", "correct horse battery", Admin); err != nil {
		t.Fatal(err)
	}
	made, err := a.NewTOTP("anna")
	if err != nil || len(made.Picture) < 200 {
		t.Fatalf("%v, a picture of %d bytes", err, len(made.Picture))
	}
	code := func() string {
		t.Helper()
		c, err := totp.GenerateCode(made.Key, now)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	if err := a.SetTOTP(t.Context(), "anna", made.Key, "000000"); doc.CodeOf(err) != doc.Invalid || a.HasTOTP("anna") {
		t.Fatalf("switched on without a code: %v", err)
	}
	if err := a.SetTOTP(t.Context(), "anna", made.Key, code()); err != nil {
		t.Fatal(err)
	}
	signIn := func() string {
		t.Helper()
		_, err := a.Login(t.Context(), "anna", "correct horse battery", "10.0.0.9")
		var half *MFARequiredError
		if !errors.As(err, &half) || doc.DetailOf(err) != DetailCode {
			t.Fatalf("the password alone: %v", err)
		}
		return half.Token
	}
	token := signIn()
	if _, err := a.Resume(t.Context(), token); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("half a sign-in is a session: %v", err)
	}
	if _, err := a.ConfirmTOTP(t.Context(), token, code(), "10.0.0.9"); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("the code that switched it on works again: %v", err)
	}
	now = now.Add(time.Minute)
	s, err := a.ConfirmTOTP(t.Context(), token, code(), "10.0.0.9")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := a.ConfirmTOTP(t.Context(), s.Token, code(), "10.0.0.9"); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("a session serves as half a sign-in: %v", err)
	}
	late := signIn()
	now = now.Add(6 * time.Minute)
	if _, err := a.ConfirmTOTP(t.Context(), late, code(), "10.0.0.9"); doc.CodeOf(err) != doc.Unauthorized {
		t.Errorf("after six minutes: %v", err)
	}
	token = signIn()
	for range 10 {
		_, err = a.ConfirmTOTP(t.Context(), token, "123456", "10.0.0.9")
	}
	var slow *Throttled
	if !errors.As(err, &slow) {
		t.Errorf("ten wrong codes: %v", err)
	}
	if err := a.RemoveTOTP(t.Context(), "anna"); err != nil {
		t.Fatal(err)
	}
	if _, err := a.Login(t.Context(), "anna", "correct horse battery", "10.0.0.9"); err != nil {
		t.Errorf("without the phone: %v", err)
	}
}
