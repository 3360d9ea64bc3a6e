package local

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestRevokeRemoved(t *testing.T) {
	t.Parallel()
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	keys := auth.New(auth.Config{Clock: func() time.Time { now = now.Add(time.Second); return now }}, settingtest.New())
	if _, err := keys.AddUser(t.Context(), "anna", auth.Admin); err != nil {
		t.Fatal(err)
	}
	works := map[string]bool{}
	for _, k := range []struct {
		by, node string
		works    bool
	}{
		{auth.CreatedByNode, "attic", false}, {auth.CreatedByNode, "shed", false}, {auth.CreatedByNode, "shed", true},
		{auth.CreatedByNode, "office", true}, {"user:anna", "attic", true},
	} {
		_, secret, err := keys.CreateKey(t.Context(), k.by, KeyName(k.node), auth.Admin, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		works[secret] = k.works
	}
	revoked, err := RevokeRemoved(t.Context(), keys, []string{"attic", "shed"}, []string{"office", "shed"})
	if err != nil || len(revoked) != 2 {
		t.Errorf("revoked %v: %v", revoked, err)
	}
	for secret, want := range works {
		if p, err := keys.CheckKey(secret); (err == nil) != want {
			t.Errorf("the key %s: %v, want it to work: %v", p.Name, err, want)
		}
	}
}
