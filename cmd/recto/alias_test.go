package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// recordRequests runs a command line against a server that responds with empty results. It returns the exit code
// and the requests that the server received.
func recordRequests(t *testing.T, commandLine string) (code int, requests string) {
	t.Helper()
	var log strings.Builder
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		fmt.Fprintf(&log, "%s %s %s\n", r.Method, r.URL.RequestURI(), body)
		fmt.Fprint(w, "null")
	}))
	code, _ = runCommandLine(append(strings.Fields(commandLine), "--url", server.URL, "--key", "rk_x")...)
	server.Close() // waits for the handlers
	return code, log.String()
}

func TestFormerNamesSendTheSameRequests(t *testing.T) {
	t.Parallel()
	for former, current := range map[string]string{
		"cloud":                          "llm",
		"cloud trial m":                  "llm evaluate m",
		"cloud drop m":                   "llm discard m",
		"cloud back":                     "llm rollback",
		"cloud caps month=3":             "llm limits month=3",
		"cloud wait invoice=20:00-07:00": "llm defer invoice=20:00-07:00",
		"cloud proof":                    "llm validation",
		"cloud asked":                    "llm usage",
		"cloud again":                    "llm retry",
		"keep hold d1 lawsuit":           "retention hold d1 lawsuit",
		"site set Acme":                  "companies set Acme",
		"users second admins":            "users mfa admins",
		"users lost anna":                "users reset-mfa anna",
		"users sees anna --types a":      "users scope anna --types a",
		"keys sees k1 --types a":         "keys scope k1 --types a",
		"suppliers forget s1":            "suppliers delete s1",

		"cloud add m --at http://m --picture 85 --pictures --ends 2027-01-14": "llm add m --endpoint http://m --image-tokens 85 --images --retires 2027-01-14",
		"export --sure --least 1 --most 2":                                    "export --accepted-only --min-amount 1 --max-amount 2",
		"export --sure=false":                                                 "export",
		"webhook add erp http://erp --only-sure":                              "webhook add erp http://erp --accepted-only",
	} {
		formerCode, got := recordRequests(t, former)
		currentCode, want := recordRequests(t, current)
		if formerCode != cli.ExitOK || currentCode != cli.ExitOK || got != want || want == "" {
			t.Errorf("recto %s: exit code %d, requests:\n%srecto %s: exit code %d, requests:\n%s", former, formerCode, got, current, currentCode, want)
		}
	}
}

// The flags of "llm add" are applied by name, so a name that is not handled would be ignored silently.
func TestLLMAddAppliesRenamedFlags(t *testing.T) {
	t.Parallel()
	_, requests := recordRequests(t, "llm add m --endpoint http://m --image-tokens 85 --images --retires 2027-01-14")
	for _, want := range []string{`"http://m"`, `"base":85`, `"pictures":true`, `"2027-01-14"`} {
		if !strings.Contains(requests, want) {
			t.Errorf("the requests lack %s:\n%s", want, requests)
		}
	}
}

func TestFormerFlagsAreAccepted(t *testing.T) {
	t.Parallel()
	for _, commandLine := range []string{"egress --pictures dir", "eval --deal 2", "nodes --members 3", "smb --old"} {
		if code, output := runCommandLine(append(strings.Fields(commandLine), "--help")...); code != cli.ExitOK {
			t.Errorf("recto %s: exit code %d: %s", commandLine, code, output)
		}
	}
}
