package repocheck_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// homes says which packages may import a library.
var homes = map[string][]string{
	"github.com/nats-io/nats-server/":     {"embedded/broker", "lab/chaos"},
	"github.com/nats-io/nats.go":          {"node/store/queue", "lab/chaos"},
	"github.com/hashicorp/raft":           {"cluster"},
	"go.etcd.io/bbolt":                    {"node/store/cache", "node/store/index", "node/store/search/pages", "node/store/wipe", "cluster"},
	"github.com/minio/minio-go/":          {"node/store/blob", "node/connect/bucket", "node/connect/backups", "node/connect/filing", "lab/demo"},
	"github.com/Azure/azure-sdk-for-go/":  {"node/sys/azureclient", "node/connect/bucket", "node/store/blob/azure"},
	"github.com/klippa-app/go-pdfium":     {"embedded/pdfium"},
	"codeberg.org/go-fonts/":              {"embedded/pdfium"},
	"github.com/tetratelabs/wazero":       {"embedded"},
	"github.com/yalue/onnxruntime_go":     {"embedded/onnx"},
	"github.com/jackc/pgx/":               {"node/connect/postgres"},
	"github.com/sashabaranov/go-openai":   {"node/llm/provider"},
	"github.com/parquet-go/":              {"node/export"},
	"github.com/gofiber/fiber/":           {"node/api"},
	"github.com/prometheus/client_golang": {"node/sys/telemetry", "node"},
	"github.com/getkin/kin-openapi":       {"node/api"},
	"github.com/chromedp/":                {"ui", "node/api", "node", "node/e2e/nodetest/browser"},
	"golang.org/x/text/":                  {"embedded/pdfium", "node/extract", "node/extract", "node/review/suppliers/list", "node/auth", "node/doc", "node/sys/charset", "node/store/search", "node/export/datev", "node/extract/jsonschema", "node/export/filename"},
	"github.com/expr-lang/":               {"node/rules"},
	"github.com/santhosh-tekuri/":         {"node/extract/jsonschema"},
	"github.com/fsnotify/":                {"node/intake"},
	"github.com/gogs/chardet":             {"node/sys/charset"},
	"github.com/BurntSushi/toml":          {"node/config"},
	"golang.org/x/crypto/argon2":          {"node/auth"},
	"github.com/emersion/":                {"node/connect/station", "node/connect/mailbox"},
	"github.com/jhillyerd/":               {"node/sys/mailheader"},
	"github.com/wneessen/go-mail":         {"node/connect/alerts"},
	"github.com/pkg/sftp":                 {"node/connect/station"},
	"github.com/fclairamb/":               {"node/connect/station"},
	"golang.org/x/crypto/ssh":             {"node/connect/station"},
	"github.com/go-ldap/":                 {"node/connect/directory", "node"},
	"github.com/coreos/go-oidc/":          {"node/connect/oidc"},
	"github.com/pquerna/otp":              {"node/auth", "node"},
	"github.com/go-webauthn/":             {"node/auth/passkey"},
	"go.opentelemetry.io/":                {"node/connect/traces", "node/connect/all"},
	"filippo.io/age":                      {"cmd", "node/connect/backups"},
	"github.com/yuin/goldmark":            {"node/api/manual", "node/extract/read/textfile"},
	"github.com/xuri/":                    {"node/extract/read/office"},
	"github.com/andybalholm/cascadia":     {"node/extract/read/office/cascade"},
	"github.com/tdewolff/":                {"node/extract/read/office/cascade"},
	"github.com/cenkalti/backoff/": {
		"cluster", "node/client", "node/connect", "node/intake", "node/learn", "node/membership", "node/store/blob/copies",
		"node/store/queue", "node/sys/background", "node/worker/remote",
	},
	"github.com/miekg/dns":             {"node/connect/scanner"},
	"github.com/modelcontextprotocol/": {"cmd/recto/internal/mcpserver"},
}

func TestLibrariesHaveOneHome(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		if s.IsTest {
			continue
		}
		for _, path := range s.Imports() {
			for lib, where := range homes {
				if strings.HasPrefix(path, lib) && !slices.ContainsFunc(where, func(h string) bool { return s.Package == h || (h != "node" && sourcetest.Within(s.Package, h)) }) {
					t.Errorf("%s imports %s, which lives in %v", s.Path, path, where)
				}
			}
		}
	}
}

// A connection is a folder that knows no other one, and whose engine knows neither pages nor commands.
func TestConnectionsStandAlone(t *testing.T) {
	t.Parallel()
	const home = sourcetest.Module + "node/connect/"
	for _, s := range sourcetest.Files(t) {
		own, kind := strings.CutPrefix(s.Package+"/", "node/connect/")
		if !kind || s.IsTest || own == "" || own == "all/" {
			continue
		}
		name := filepath.Base(s.Path)
		isFace := slices.Contains([]string{"routes.go", "page.go", "command.go"}, name) || strings.HasPrefix(name, "page_")
		for _, from := range s.Imports() {
			if other, ok := strings.CutPrefix(from, home); ok && other != "dial" {
				t.Errorf("%s imports another connection: %s", s.Path, other)
			}
			if face := slices.Contains([]string{"node/api", "node/api/forms", "node/client", "ui"}, strings.TrimPrefix(from, sourcetest.Module)); face && !isFace {
				t.Errorf("%s imports %s: that is for routes.go, page.go, page_*.go and command.go", s.Path, from)
			}
		}
	}
}
