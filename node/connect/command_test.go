package connect

import (
	"crypto/x509"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/sys/outbound"
)

func TestNameFlag(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(nil)
	defer server.Close()
	_, notAllowed := outbound.Target{}.Dial(t.Context(), "tcp", server.Listener.Addr().String())
	for flag, err := range map[string]error{"--private ADDRESS": notAllowed, "--trust FILE": outbound.Explain(x509.UnknownAuthorityError{})} {
		if got := NameFlag(err, "trust"); got == nil || !strings.Contains(got.Error(), flag) {
			t.Errorf("got %v, want the flag %s", got, flag)
		}
	}
}
