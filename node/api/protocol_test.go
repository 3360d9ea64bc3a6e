package api

import (
	"fmt"
	"net/netip"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// sendRaw sends a request as an admin, exactly as given. rest holds the further header lines, a blank line and the body.
func (w *world) sendRaw(method, target, rest string) answer {
	w.t.Helper()
	conn, responses := w.raw()
	fmt.Fprintf(conn, "%s %s HTTP/1.1\r\nHost: node:81\r\nAuthorization: Bearer %s\r\n%s", method, target, w.keys[auth.Admin], rest)
	return readAnswer(w.t, responses)
}

func TestPathIsNotNormalised(t *testing.T) {
	t.Parallel()
	w := start(t)
	for _, path := range []string{"/%6detrics", "/./metrics", "/static/../metrics", "/static/%2e%2e/metrics", "/api/v1/types/../documents"} {
		wantStatus(t, path, w.sendRaw("GET", path, "\r\n"), 404)
	}
	for sent, want := range map[string]string{
		"..": "document", "%2e%2e": "document", ".a.pdf": ".a.pdf", "100%25.pdf": "100%.pdf", "%2500.pdf": "%00.pdf", "%c3%a4.pdf": "ä.pdf",
	} {
		a := w.sendRaw("PUT", "/api/v1/documents/"+sent, fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(sent), sent))
		if got := decode[doc.Receipt](t, a).Name; a.StatusCode != 202 || got != want {
			t.Errorf("PUT %s: %d with the name %q, want 202 with %q", sent, a.StatusCode, got, want)
		}
	}
	wantFailure(t, "a stray percent sign", w.sendRaw("PUT", "/api/v1/documents/%%34%31", "Content-Length: 1\r\n\r\nx"), 400, doc.Invalid, "")
}

func TestJSONHasNoCharset(t *testing.T) {
	t.Parallel()
	w := start(t)
	for _, path := range []string{"/healthz", "/api/v1/nothing"} {
		if got := w.do("GET", path, nil).Header.Get("Content-Type"); got != "application/json" {
			t.Errorf("%s: Content-Type %q", path, got)
		}
	}
}

func TestMalformedJSONIsRefusedWithItsCause(t *testing.T) {
	t.Parallel()
	w := start(t)
	path := "/api/v1/documents/" + string(w.put("a.txt", "a").ID) + "/review"
	for body, want := range map[string]string{
		"{\"fields\":{\"seller_name\":\"M\xfcller\"}}": "UTF-8",
		`{"fields":{},}`: "invalid JSON at byte 1",
		`{"fields":{`:    "incomplete",
	} {
		if a := w.as(auth.Admin, "POST", path, body); a.StatusCode != 400 || !strings.Contains(a.failure(t).Message, want) {
			t.Errorf("%q: %d %+v, want 400 with %q", body, a.StatusCode, a.failure(t), want)
		}
	}
}

func TestFiberFeaturesAreOff(t *testing.T) {
	t.Parallel()
	w := start(t)
	if got := w.sendRaw("GET", "/healthz", "Cookie: fiber_flash=90\r\n\r\n").Header.Get("Set-Cookie"); got != "" {
		t.Errorf("a flash cookie is answered with Set-Cookie %q", got)
	}
	wantFailure(t, "QUERY", w.sendRaw("QUERY", "/nothing", "\r\n"), 405, doc.Invalid, "")
	var trailers strings.Builder
	for i := range 20 {
		fmt.Fprintf(&trailers, "Trailer: X-%d\r\n", i)
	}
	a := w.sendRaw("PUT", "/api/v1/documents/a.pdf", trailers.String()+"Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\nX-1: y\r\n\r\n")
	wantStatus(t, "an upload that announces trailers", a, 202)
}

func TestOriginBehindProxy(t *testing.T) {
	t.Parallel()
	for proxy, isTrusted := range map[string]bool{"": true, "127.0.0.1/32": true, "127.0.0.2/32": false} {
		w := start(t, func(c *Config) {
			if proxy != "" {
				c.TrustedProxies = TrustedProxies{netip.MustParsePrefix(proxy)}
			}
		})
		for headers, want := range map[string]string{
			"Accept: */*": "http://node:81",
			"X-Forwarded-Proto: https, http\r\nX-Forwarded-Host: recto.example:8443, inner": "https://recto.example:8443",
			"X-Forwarded-Proto: http\r\nX-Forwarded-Ssl: on":                                "https://node:81",
			"X-Url-Scheme: https": "https://node:81",
		} {
			if !isTrusted {
				want = "http://node:81"
			}
			a := w.sendRaw("POST", "/api/v1/users/anna/link", headers+"\r\n\r\n")
			if got := decode[struct{ URL string }](t, a).URL; !strings.HasPrefix(got, want+"/") {
				t.Errorf("trusted proxy %q, headers %q: link %q, want the origin %s", proxy, headers, got, want)
			}
		}
	}
}
