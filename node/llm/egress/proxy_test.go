package egress

import (
	"bytes"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestProxyPasswordIsEncrypted(t *testing.T) {
	t.Parallel()
	const first, second = "http://svc:first-secret@proxy.example:3128", "http://svc:second-secret@proxy.example:3128"
	g, isUpgrading := newSettingsGate(t), true
	g.cfg.Secrets, g.cfg.NeedsPlainProxy = settingtest.New(), func() bool { return isUpgrading }
	want := func(when, proxy string, isPlain bool) {
		t.Helper()
		s, _ := g.settings.Get()
		raw, _, _ := g.settings.state.Get(stateKind, keySettings)
		if got, err := g.completeProxy(s.Proxy); err != nil || got != proxy || bytes.Contains(raw, []byte("-secret")) != isPlain {
			t.Errorf("%s: the proxy is %q, and the settings are %s: %v", when, got, raw, err)
		}
	}
	mustEdit(t, g, func(s *doc.LLMSettings) { s.Proxy = first })
	want("while an earlier release needs the password", first, true)
	isUpgrading = false
	if err := g.encryptStoredProxy(t.Context()); err != nil {
		t.Fatal(err)
	}
	want("after the upgrade", first, false)
	mustEdit(t, g, func(s *doc.LLMSettings) { s.MaxPages = 3 })
	want("after another change", first, false)
	mustEdit(t, g, func(s *doc.LLMSettings) { s.Proxy = second })
	want("with a new password", second, false)
	mustEdit(t, g, func(s *doc.LLMSettings) { s.Proxy = "" })
	if want("without a proxy", "", false); len(g.storedProxies().Keys("")) > 0 {
		t.Error("the password of the former proxy is still stored")
	}
}
