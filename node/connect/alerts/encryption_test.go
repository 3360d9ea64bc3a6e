package alerts

import (
	"strings"
	"testing"
)

func TestNewMailServerNeedsTLS(t *testing.T) {
	t.Parallel()
	const relay = "smtp://relay.example:25"
	for name, c := range map[string]struct {
		updated, stored Recipients
		want            string
	}{
		"new":               {Recipients{Address: relay}, Recipients{}, encryptionRequired},
		"plain on request":  {Recipients{Address: relay, Encryption: encryptionNone}, Recipients{}, encryptionNone},
		"of earlier origin": {Recipients{Address: relay}, Recipients{Address: relay}, ""},
		"saved again":       {Recipients{Address: relay}, Recipients{Address: relay, Encryption: encryptionRequired}, encryptionRequired},
		"another server":    {Recipients{Address: relay}, Recipients{Address: "smtp://former.example:25"}, encryptionRequired},
		"loopback":          {Recipients{Address: "smtp://127.0.0.1:25"}, Recipients{}, ""},
	} {
		if got := c.updated.withEncryption(c.stored).Encryption; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}

	address, mails := mailbox(t) // offers no STARTTLS
	a := Recipients{Address: address, To: []string{"anna@site.example"}, From: "recto@site.example", Private: []string{"127.0.0.1"}}
	a.Encryption = encryptionRequired
	if err := a.Test(t.Context()); err == nil || !strings.Contains(err.Error(), "does not offer encryption") {
		t.Errorf("with required encryption: %v", err)
	}
	if a.Encryption = encryptionNone; a.Check() != nil || a.Test(t.Context()) != nil || <-mails == "" {
		t.Error("plain text was requested, but no mail arrived")
	}
	if a.User = "recto"; a.Check() == nil {
		t.Error("a login in plain text is accepted")
	}
}
