package auth

import (
	"errors"
	"testing"

	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestUnreadableAuthenticatorSecretIsExplained(t *testing.T) {
	t.Parallel()
	a, _, _ := setup(t)
	secrets := settingtest.New()
	a.SetSecretStore(secrets)
	mustUser(t, a, "anna", Admin)
	if err := secrets.Put(t.Context(), KindSecond, "anna", []byte("encrypted with another key"), 0); err != nil {
		t.Fatal(err)
	}
	_, err := a.Login(t.Context(), "anna", goodPassword, "127.0.0.1")
	half, ok := errors.AsType[*MFARequiredError](err)
	if !ok {
		t.Fatalf("signing in gives %v, want a request for the code", err)
	}
	if _, err := a.ConfirmTOTP(t.Context(), half.Token, "123456", "127.0.0.1"); !errors.Is(err, errUnreadableTOTP) {
		t.Errorf("the code gives %v, want the reason why it cannot be checked", err)
	}
}
