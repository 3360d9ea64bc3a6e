package mailbox

import (
	"errors"
	"testing"

	"github.com/emersion/go-imap/v2"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestWrongPasswordIsRecordedAsRefused(t *testing.T) {
	t.Parallel()
	s, state := newServer(t), settingtest.New()
	m := s.setting()
	m.Password = "wrong"
	c := run(t, &door{}, state, m)
	s.until("the mailbox fails", func() bool { return c.Statuses(t.Context())[0].IsFailing() })
	err := connect.Site{State: state}.GuardCredentials(t.Context(), "mailbox", "in", func() error { return nil })
	if err == nil || err.Error() != errSignIn.Error() {
		t.Errorf("the next sign-in: %v, want %v", err, errSignIn)
	}
}

func TestWhichSignInErrorsAreRefusals(t *testing.T) {
	t.Parallel()
	for response, refused := range map[imap.Error]bool{
		{Type: imap.StatusResponseTypeNo, Text: "LOGIN failed."}:              true, // Exchange
		{Type: imap.StatusResponseTypeNo, Code: imap.ResponseCodeExpired}:     true,
		{Type: imap.StatusResponseTypeNo, Code: imap.ResponseCodeUnavailable}: false,
		{Type: imap.StatusResponseTypeBye, Text: "shutting down"}:             false,
	} {
		if err := explainSignInError(&response); errors.As(err, new(connect.CredentialsError)) != refused {
			t.Errorf("%+v: %#v, want refused = %v", response, err, refused)
		}
	}
}
