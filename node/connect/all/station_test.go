package all_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/connect/station"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// A copier sends a scan by mail, and the invoice in it is read.
func TestStation_MailIsRead(t *testing.T) {
	t.Parallel()
	testenv.Program(t, "curl")
	s := nodetest.New(t, func(c *config.Config) { c.Station.SMTP = "127.0.0.1:0" })
	m := s.Add()
	key, err := m.NewKey(t.Context(), client.KeyRequest{Name: "Copier", Role: "station"})
	if err != nil || key.Login != "copier" || key.Password == "" {
		t.Fatalf("%+v %v", key, err)
	}
	var v station.StationsView
	s.Until("it takes mail", func(ctx context.Context) bool {
		return m.Call(ctx, http.MethodGet, "/api/v1/stations", nil, &v) == nil && len(v.Ways) == 1 && v.Ways[0].Port != 0 && len(v.Stations) == 1
	})
	invoice, err := os.ReadFile("../../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	letter := "From: copier@site.example\r\nSubject: Scan\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\nContent-Type: application/pdf; name=scan.pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n"
	for b := []byte(base64.StdEncoding.EncodeToString(invoice)); len(b) > 0; b = b[min(len(b), 76):] {
		letter += string(b[:min(len(b), 76)]) + "\r\n"
	}
	cmd := exec.CommandContext(t.Context(), "curl", "-sS", "-v", "--url", fmt.Sprintf("smtp://127.0.0.1:%d", v.Ways[0].Port), "--ssl-reqd", "--insecure", "--user", key.Login+":"+key.Password,
		"--mail-from", "copier@site.example", "--mail-rcpt", "scan@recto", "--upload-file", "-")
	cmd.Stdin = strings.NewReader(letter + "--b--\r\n")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v %s", err, out)
	}
	s.Until("the invoice in it is read", func(ctx context.Context) bool {
		list, err := m.List(ctx, doc.Query{})
		if err != nil {
			return false
		}
		for _, d := range list.Documents {
			if d.Name == "scan.pdf" && d.Type == "invoice" && d.State.Settled() {
				return true
			}
		}
		return false
	})
	s.Until("the way is among the connections", func(ctx context.Context) bool {
		list, err := m.Connections(ctx)
		return err == nil && len(list) == 1 && list[0].ID() == "station/smtp@box1" && list[0].State == doc.ConnectionOK
	})
	look(t, m, "")
	look(t, m, "de")
}

// look sets a device up as an admin does in the browser, and reads what it is told.
func look(t *testing.T, m *nodetest.Member, language string) {
	t.Helper()
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	ask := func(method, path string, form url.Values) string {
		req, err := http.NewRequestWithContext(t.Context(), method, access.URL+path, strings.NewReader(form.Encode()))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+access.Key)
		req.Header.Set("Accept-Language", language)
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		answer, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer answer.Body.Close()
		var body bytes.Buffer
		if _, err := io.Copy(&body, answer.Body); err != nil || answer.StatusCode != http.StatusOK {
			t.Errorf("%s %s: %d %v\n%.3000s", method, path, answer.StatusCode, err, body.String())
		}
		return body.String()
	}
	const at = "/destinations/stations"
	ask(http.MethodGet, at, nil)
	page := ask(http.MethodPost, at, url.Values{"name": {"<b>Kopierer</b>"}, "way": {"smtp"}, "type": {"invoice"}})
	for _, want := range []string{"invoice@recto", "STARTTLS", "&lt;b&gt;Kopierer&lt;/b&gt;"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %s:\n%s", want, page)
		}
	}
}
