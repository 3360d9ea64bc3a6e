package e2e_test

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// The rules of the house, kept by a test: who may import whom, where each
// library lives, and how large a file or a function may grow.

const module = "github.com/recto-edge/recto/"

// layers says which of our own packages a package may import. The longest
// prefix of the importing package decides; "" allows nothing of ours.
var layers = map[string][]string{
	"cmd":                        {"node", "node/config", "node/client", "cmd/recto", "node/doc", "node/reader", "node/learn/training", "node/connect", "node/sys/telemetry", "node/sys/container", "node/store/backup", "node/sys/terminal", "node/health"},
	"cmd/recto/learning":         {"node", "node/config", "node/client", "cmd/recto/cli", "node/doc", "node/reader", "node/extract/types", "node/doctypes/jsonschema", "node/learn/training", "node/learn/eval", "node/learn/replay", "node/connect", "node/sys/terminal"},
	"cmd/recto/documents":        {"node/doctypes/jsonschema", "node/client", "cmd/recto/cli", "node/doc", "node/reader", "node/extract/accept", "node/extract/detect", "node/extract/types", "node/llm/standalone", "node/sys/terminal", "node/export/filename", "node/export/files", "node/export/rendition"},
	"cmd/recto/llm":              {"node/client", "cmd/recto/cli", "node/doc", "node/llm/local", "node/sys/terminal"},
	"cluster":                    {},
	"embedded":                   {"embedded/durable", "embedded/wasmcode"},
	"embedded/onnx":              {"embedded/onnx/qconv"},
	"embedded/precompile":        {"embedded/pdfium", "embedded/zxing"},
	"embedded/brokertest":        {"embedded/broker"},
	"ui":                         {},
	"node/config":                {"node/doc", "node/extract/ocr/alphabet", "node/reader/limits", "node/members/nodeaddr"},
	"node/auth/local":            {"node/auth", "embedded/durable"},
	"node/sys/container":         {},
	"node/sys/datadir":           {"node/doc", "embedded/durable"},
	"node/sys/jpegdnl":           {},
	"node/extract/decode":        {"node/doc", "node/extract", "node/sys/jpegdnl"},
	"node/connect/scanner":       {"node/doc", "node/store/setting", "node/sys/background", "node/sys/jpegdnl", "node/auth", "node/api", "node/client", "node/connect", "node/sys/terminal", "ui"},
	"node/sys/memlimit":          {},
	"cmd/recto/doctor":           {"node", "node/config", "node/client", "node/doc", "node/store/blob", "node/extract", "node/reader", "node/store/record", "embedded/durable", "node/health"},
	"node/e2e/nodetest":          {"node", "node/config", "node/client", "node/doc", "node/api"},
	"node":                       {"node", "cluster", "embedded", "ui"},
	"node/doc":                   {},
	"node/doc/listing":           {"node/doc", "node/export/invoicekind"},
	"node/doc/changes":           {"node/doc"},
	"node/doc/sight":             {"node/doc"},
	"node/client":                {"node/doc"},
	"node/extract":               {"node/doc", "node/extract"},
	"node/learn/eval":            {"node/doc"},
	"node/learn/replay":          {"node/doc", "node/client", "node/learn/eval", "node/extract/value"},
	"node/learn/training":        {"node/doc", "node/doctypes/jsonschema", "node/learn/eval", "node/extract", "node/reader", "embedded/durable"},
	"node/api":                   {"node/doc", "node/auth", "node/store/search", "ui", "node/api", "embedded/durable", "node/health"},
	"node/api/documents":         {"node/doc", "node/auth", "node/store/search", "ui", "node/api", "node/health", "node/doctypes/jsonschema"},
	"node/api/bulk":              {"node/doc", "node/auth", "node/api", "node/review", "ui"},
	"docs":                       {},
	"node/api/doctypes":          {"node/doc", "node/auth", "node/api", "node/doctypes/jsonschema", "node/extract/types", "node/extract/value", "ui"},
	"node/api/learning":          {"node/doc", "node/auth", "node/api", "node/extract/types", "ui"},
	"node/api/manual":            {"node/doc", "node/auth", "node/api", "docs", "ui"},
	"node/api/samples":           {"node/doc", "node/auth", "node/api", "packaging/samples"},
	"packaging/samples":          {},
	"node/api/certs":             {"embedded/durable", "node/sys/container"},
	"node/api/exports":           {"node/doc", "node/auth", "node/api", "node/export", "ui"},
	"node/export/batches":        {"node/doc", "node/extract/site", "node/store/setting", "node/store/blob", "node/export"},
	"node/doc/invoiceno":         {"node/doc"},
	"node/export/templates":      {"node/doc", "node/extract/site", "node/store/setting", "node/export", "node/extract/types"},
	"node/export/rendition":      {"node/doc", "node/extract", "node/export/rendition"},
	"node/export/filename":       {"node/doc"},
	"node/export/files":          {"node/doc", "node/export/filename", "node/export/rendition"},
	"node/export/identity":       {"node/doc", "node/extract/site", "node/extract/value"},
	"node/export/datev":          {"node/doc", "node/extract/site", "node/store/setting", "node/export"},
	"node/export/booking":        {"node/doc", "node/export/invoicekind", "node/export/identity"},
	"node/export/ubl":            {"node/doc", "node/export/booking"},
	"node/doc/accounting":        {"node/doc"},
	"node/export":                {"node/doctypes/jsonschema", "node/doc", "node/store/setting", "node/export/invoicekind", "node/extract/types"},
	"node/connect":               {"node/doctypes/jsonschema", "node/doc", "node/store/setting", "node/compliance/audit", "node/store/record", "node/sys/background", "node/auth", "node/api", "node/client", "node/connect", "node/sys/terminal", "ui", "node/health"},
	"node/connect/backups":       {"node/doc", "node/store/backup", "node/sys/background", "node/connect", "embedded/durable", "ui"},
	"node/connect/dial":          {"node/doc"},
	"node/api/reviewui":          {"node/doc", "node/auth", "node/api", "node/review", "node/extract/accept", "node/extract/types", "node/store/search", "ui"},
	"node/api/doclist":           {"node/doc", "node/api", "node/extract/types", "ui"},
	"node/api/reports":           {"node/doc", "node/auth", "node/api", "node/extract/accept", "ui"},
	"node/api/content":           {"node/doc", "node/api", "node/store/blob", "node/worker"},
	"node/worker/remote":         {"node/doc", "node/worker", "node/reader", "node/extract", "node/store/blob", "node/auth", "node/members", "node/sys/memlimit", "node/sys/background", "cluster"},
	"node/intake":                {"node/doc", "embedded/durable"},
	"node/sys/background":        {},
	"node/compliance/retention":  {"node/doc", "node/store/setting", "node/sys/background"},
	"node/api/retention":         {"node/doc", "node/auth", "node/api", "node/compliance/retention", "node/store/owner", "ui"},
	"node/store/hashchain":       {"node/doc", "node/store/setting", "node/store/blob", "embedded/durable"},
	"node/compliance/audit":      {"node/doc", "node/store/setting", "node/store/blob", "node/sys/background", "node/store/hashchain"},
	"cmd/recto/bundle":           {"node/doc"},
	"node/store/backup":          {"node/doc", "node/store/blob"},
	"node/store/restore":         {"node/doc", "node/store/setting", "node/store/backup", "node/store/blob", "node/auth", "node/compliance/retention", "cluster", "embedded/durable"},
	"node/store/record":          {"node/doc", "node/intake", "node/store/queue", "node/store/blob", "node/cache", "node/store/index", "node/sys/background", "embedded/durable"},
	"node/store/location":        {"node/doc", "node/store/setting", "node/store/blob", "embedded/durable"},
	"node/store/owner":           {"node/doc", "node/store/setting", "node/store/blob", "node/store/location", "embedded/durable"},
	"node/store/queue":           {"node/doc"},
	"node/store/blob":            {"node/doc", "embedded/durable", "node/store/blob"},
	"node/store/setting":         {"node/doc", "cluster"}, // only settingtest imports cluster
	"node/store/wipe":            {"node/sys/background"},
	"node/cache":                 {"node/doc", "node/store/search", "node/store/wipe", "embedded/durable"},
	"node/store/index":           {"node/doc", "node/cache", "node/store/search"},
	"node/store/search":          {"node/doc"},
	"node/store/search/pages":    {"node/doc", "node/store/search", "node/sys/background", "node/store/wipe"},
	"node/auth":                  {"node/doc", "node/store/setting"},
	"node/auth/passkey":          {"node/doc", "node/store/setting", "node/auth"},
	"node/api/suppliers":         {"node/doc", "node/auth", "node/api", "node/extract/site", "ui"},
	"node/review/decision":       {"node/doc", "node/extract/accept"},
	"node/review/suppliers":      {"node/doc", "node/store/setting", "node/review/decision", "node/review/ledger", "node/extract", "node/sys/background"},
	"node/review/duplicates":     {"node/doc", "node/review/decision", "node/review/ledger", "node/extract/site", "node/extract/value", "node/sys/background"},
	"node/review/ledger":         {"node/doc", "node/review/decision", "node/review/ledger", "node/sys/background"},
	"node/review/suppliers/list": {"node/doc", "node/extract"},
	"node/learn":                 {"node/doc", "node/store/setting", "node/extract"},
	"node/doctypes/jsonschema":   {"node/doc", "node/extract/locale", "node/extract/types", "node/extract/value"},
	"node/doctypes":              {"node/doc", "node/store/setting", "node/extract/types"},
	"node/review":                {"node/doc", "node/doctypes/jsonschema", "node/store/setting", "node/review/decision", "node/extract"},
	"node/llm/provider":          {"node/doc", "node/store/setting", "node/sys/background"},
	"node/llm/egress":            {"node/doc", "node/store/setting", "node/store/blob", "node/sys/background", "node/store/hashchain", "node/extract/value", "node/llm/budget"},
	"node/llm/prompt":            {"node/doc"},
	"node/llm/budget":            {"node/doc", "node/store/setting"},
	"node/llm/llmtest":           {"node/doc", "node/extract", "node/llm/prompt"},
	"node/llm/burst":             {"node/doc", "node/store/setting", "node/extract/value"},
	"node/llm/local":             {"embedded/durable"},
	"node/llm/standalone":        {"node/doc", "node/extract/types", "node/reader", "node/store/blob", "node/llm"},
	"node/llm/redact":            {"node/doc", "node/extract/value"},
	"node/llm/request":           {"node/doc", "node/extract", "node/llm/redact", "node/llm/prompt"},
	"node/llm/fill":              {"node/doc", "node/extract", "node/llm/request", "node/doctypes/jsonschema"},
	"node/llm/service":           {"node/doc", "node/store/setting", "node/extract", "node/llm/fill", "node/llm/egress", "node/llm/provider", "node/llm/budget", "node/llm/burst", "node/sys/background"},
	"node/auth/secrets":          {"node/doc", "node/store/setting", "node/sys/background", "embedded/durable"},
	"node/connect/bucket":        {"node/doc", "node/store/setting", "node/sys/background", "node/store/blob/s3err", "node/auth", "node/api", "node/client", "node/connect", "node/sys/terminal", "ui"},
	"node/members":               {"node/doc", "node/store/queue", "node/store/blob", "node/sys/background", "node/members", "cluster", "embedded/broker", "embedded/durable", "node/health"},
	"node/health":                {"node/doc", "node/sys/background", "node/sys/telemetry"},
	"node/members/plan":          {"node/doc"},
	"node/sys/telemetry":         {},
	"node/sys/terminal":          {},
	"node/reader":                {"node/doc", "node/doctypes/jsonschema", "node/extract", "node/review/suppliers/list", "node/cache", "node/export/rendition", "embedded"},
	"node/extract/types":         {"node/doc", "node/extract/locale"},
	"node/worker":                {"node/doc", "node/review/decision", "node/extract", "node/reader", "node/store/queue", "node/store/blob", "node/cache", "node/sys/background", "node/export/rendition"},
	"lab/chaos":                  {"node/doc", "node/client", "lab/chaos"},                                                                                                                          // breaks clusters from outside
	"lab/growth":                 {"lab/growth", "node/doc", "node/client", "node/sys/datadir", "node/intake", "node/store/blob", "node/cache", "node/store/index", "node/store/queue", "embedded"}, // makes data folders
	"lab/layouts":                {"node/doc", "node/extract", "node/learn", "node/reader"},
	"lab/mutations":              {"node/doc", "node/doctypes", "node/extract", "node/learn", "node/reader", "node/review", "node/store/setting"},
	"lab/demo":                   {"node/doc", "node/client", "packaging/samples", "embedded/durable"},
	"lab/testrun":                {},
	"lab/standin":                {"node/learn/eval", "node/extract", "node/llm/llmtest"},
	"lab/rules":                  {"node/doc", "node/learn/eval", "node/extract", "node/reader", "node/learn/training", "lab/rules", "embedded/durable"}, // switches reading rules off
	"lab/models":                 {"node/doc", "node/learn/eval", "node/extract", "node/learn/training", "embedded/durable"},
}

// homes says which packages may import a library.
var homes = map[string][]string{
	"github.com/nats-io/nats-server/":     {"embedded/broker", "lab/chaos"},
	"github.com/nats-io/nats.go":          {"node/store/queue", "lab/chaos"},
	module + "lab/":                       {"lab"}, // the product imports nothing from there
	module + "node/llm/llmtest":           {"lab"}, // it answers for no real model
	"github.com/hashicorp/raft":           {"cluster"},
	"go.etcd.io/bbolt":                    {"node/cache", "node/store/index", "node/store/search/pages", "node/store/wipe", "cluster"},
	"github.com/minio/minio-go/":          {"node/store/blob", "node/connect/bucket", "node/connect/backups", "lab/demo"},
	"github.com/Azure/azure-sdk-for-go/":  {"node/connect/bucket", "node/store/blob/azure"},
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
	"golang.org/x/text/":                  {"embedded/pdfium", "node/extract", "node/review/suppliers/list", "node/auth", "node/doc", "node/store/search", "node/export/datev", "node/doctypes/jsonschema", "node/export/filename"},
	"github.com/santhosh-tekuri/":         {"node/doctypes/jsonschema"},
	"github.com/fsnotify/":                {"node/intake"},
	"github.com/BurntSushi/toml":          {"node/config"},
	"golang.org/x/crypto/argon2":          {"node/auth"},
	"github.com/emersion/":                {"node/connect/station", "node/connect/mailbox"},
	"github.com/wneessen/go-mail":         {"node/connect/alarm"},
	"github.com/pkg/sftp":                 {"node/connect/station"},
	"github.com/fclairamb/":               {"node/connect/station"},
	"golang.org/x/crypto/ssh":             {"node/connect/station"},
	"github.com/go-ldap/":                 {"node/connect/directory", "node"},
	"github.com/coreos/go-oidc/":          {"node/connect/oidc"},
	"github.com/pquerna/otp":              {"node/auth", "node"},
	"github.com/go-webauthn/":             {"node/auth/passkey"},
	"go.opentelemetry.io/":                {"node/connect/traces", "node/connect/all"},
	"filippo.io/age":                      {"cmd", "node/connect/backups"},
	"github.com/yuin/goldmark":            {"node/api/manual"},
	"github.com/miekg/dns":                {"node/connect/scanner"},
}

type source struct {
	path, pkg string // relative to the module root: file, and its folder
	file      *ast.File
	fset      *token.FileSet
	lines     int
	test      bool
}

// sources returns the parsed Go files of the repository. All tests share them, so none may change them.
func sources(t *testing.T) []source {
	t.Helper()
	all, err := parseSources()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) < 20 {
		t.Fatalf("found %d files only: is the test run from its own folder?", len(all))
	}
	return all
}

var parseSources = sync.OnceValues(func() ([]source, error) {
	root := "../.."
	var out []source
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			if n := d.Name(); path != root && (strings.HasPrefix(n, ".") || n == "testdata" || n == "bin") {
				return filepath.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(path, ".go") {
			return nil
		}
		body, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		fset := token.NewFileSet()
		f, err := parser.ParseFile(fset, path, body, parser.ParseComments)
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(root, path)
		if err != nil {
			return err
		}
		out = append(out, source{rel, filepath.ToSlash(filepath.Dir(rel)), f, fset, strings.Count(string(body), "\n"), strings.HasSuffix(rel, "_test.go")})
		return nil
	})
	return out, err
})

func within(pkg, folder string) bool { return pkg == folder || strings.HasPrefix(pkg, folder+"/") }

// allowed gives the rule with the longest prefix of pkg.
func allowed(pkg string) ([]string, bool) {
	best, found := "", false
	for folder := range layers {
		if within(pkg, folder) && len(folder) >= len(best) {
			best, found = folder, true
		}
	}
	return layers[best], found
}

func TestImportsPointDownward(t *testing.T) {
	t.Parallel()
	for _, s := range sources(t) {
		if s.test || s.pkg == "node" { // the composition root wires everything; tests may wire what they test
			continue
		}
		rule, ok := allowed(s.pkg)
		if !ok {
			t.Errorf("%s: package %s is in no layer", s.path, s.pkg)
		}
		for _, imp := range s.file.Imports {
			path, err := strconv.Unquote(imp.Path.Value)
			if err != nil {
				t.Fatal(err)
			}
			own, ours := strings.CutPrefix(path, module)
			if (own == "embedded/porttest" || own == "embedded/testenv") && (strings.HasSuffix(s.pkg, "test") || strings.Contains(s.pkg, "test/")) {
				continue // available to every test helper
			}
			if ours && !within(own, s.pkg) && !slices.ContainsFunc(rule, func(r string) bool {
				return own == r || (r != "node" && within(own, r))
			}) {
				t.Errorf("%s imports %s, which its layer may not", s.path, own)
			}
		}
	}
}

// A connection is a folder that knows no other one, and whose engine knows neither pages nor commands.
func TestConnectionsStandAlone(t *testing.T) {
	t.Parallel()
	const home = module + "node/connect/"
	for _, s := range sources(t) {
		own, kind := strings.CutPrefix(s.pkg+"/", "node/connect/")
		if !kind || s.test || own == "" || own == "all/" {
			continue
		}
		for _, imp := range s.file.Imports {
			from := strings.Trim(imp.Path.Value, `"`)
			if other, ok := strings.CutPrefix(from, home); ok && other != "dial" {
				t.Errorf("%s imports another connection: %s", s.path, other)
			}
			if face := slices.Contains([]string{"node/api", "node/api/forms", "node/client", "ui"}, strings.TrimPrefix(from, module)); face && !slices.Contains([]string{"routes.go", "page.go", "command.go"}, filepath.Base(s.path)) {
				t.Errorf("%s imports %s: that is for routes.go, page.go and command.go", s.path, from)
			}
		}
	}
}

func TestLibrariesHaveOneHome(t *testing.T) {
	t.Parallel()
	for _, s := range sources(t) {
		if s.test {
			continue
		}
		for _, imp := range s.file.Imports {
			path, err := strconv.Unquote(imp.Path.Value)
			if err != nil {
				t.Fatal(err)
			}
			for lib, where := range homes {
				if strings.HasPrefix(path, lib) && !slices.ContainsFunc(where, func(h string) bool { return s.pkg == h || (h != "node" && within(s.pkg, h)) }) {
					t.Errorf("%s imports %s, which lives in %v", s.path, path, where)
				}
			}
		}
	}
}

// TestOnlyTheDecisionFinishesDocuments fails if another package assigns, returns or moves to the state done.
func TestOnlyTheDecisionFinishesDocuments(t *testing.T) {
	t.Parallel()
	exempt := []string{"node/review/decision", "lab", "node/export/booking", "node/export/datev", "node/export/templates"} // exports only query by state
	for _, s := range sources(t) {
		if s.test || slices.ContainsFunc(exempt, func(folder string) bool { return within(s.pkg, folder) }) {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			var values []ast.Expr
			switch n := n.(type) {
			case *ast.AssignStmt:
				values = n.Rhs
			case *ast.ReturnStmt:
				values = n.Results
			case *ast.CallExpr:
				if fn, ok := n.Fun.(*ast.SelectorExpr); ok && fn.Sel.Name == "Next" {
					values = n.Args
				}
			}
			for _, v := range values {
				if name, ok := v.(*ast.SelectorExpr); ok && name.Sel.Name == "StateDone" {
					t.Errorf("%s: propose doc.StateReview and call Decider.Decide instead of setting the state done", s.fset.Position(v.Pos()))
				}
			}
			return true
		})
	}
}

func TestNamesAreNouns(t *testing.T) {
	t.Parallel()
	for _, s := range sources(t) {
		name := strings.TrimSuffix(s.file.Name.Name, "_test")
		if slices.Contains([]string{"util", "utils", "common", "helper", "helpers", "manager", "models", "misc", "base"}, name) {
			t.Errorf("%s: package name %q says nothing", s.path, name)
		}
	}
}

func TestPackagesSayWhatTheyOwn(t *testing.T) {
	t.Parallel()
	documented := map[string]bool{}
	for _, s := range sources(t) {
		if !s.test {
			documented[s.pkg] = documented[s.pkg] || s.file.Doc != nil
		}
	}
	for pkg, ok := range documented {
		if !ok {
			t.Errorf("package %s has no package comment", pkg)
		}
	}
}

func TestFilesAndFunctionsStaySmall(t *testing.T) {
	t.Parallel()
	const maxFile, maxFunc = 700, 80
	for _, s := range sources(t) {
		if s.test {
			continue
		}
		if s.lines > maxFile {
			t.Errorf("%s has %d lines, over %d", s.path, s.lines, maxFile)
		}
		for _, decl := range s.file.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			n := s.fset.Position(fn.End()).Line - s.fset.Position(fn.Pos()).Line + 1
			if n > maxFunc && !strings.Contains(fn.Doc.Text(), "One piece") {
				t.Errorf("%s: %s has %d lines, over %d (say \"One piece: why\" in its comment if it must)", s.path, fn.Name.Name, n, maxFunc)
			}
		}
	}
}

// packageSize is the size of a package without its tests.
type packageSize struct{ files, lines int }

// maxPackageSize applies to every package that sizeLimits does not name.
var maxPackageSize = packageSize{files: 35, lines: 5000}

// sizeLimits has the limits of the packages that outgrew maxPackageSize. Lower a limit when its package shrinks.
var sizeLimits = map[string]packageSize{
	"cluster":               {38, 5600},
	"node":                  {35, 3100}, // it only wires the other packages
	"node/doc":              {58, 6800},
	"node/extract":          {38, 5000},
	"node/extract/decode":   {57, 7500},
	"node/extract/party":    {35, 5600},
	"node/extract/template": {35, 6200},
	"ui":                    {43, 5000},
}

func TestRoomsStaySmall(t *testing.T) {
	t.Parallel()
	sizes := map[string]packageSize{}
	for _, s := range sources(t) {
		if !s.test {
			sizes[s.pkg] = packageSize{sizes[s.pkg].files + 1, sizes[s.pkg].lines + s.lines}
		}
	}
	for pkg, size := range sizes {
		if limit := cmp.Or(sizeLimits[pkg], maxPackageSize); size.files > limit.files || size.lines > limit.lines {
			t.Errorf("package %s has %d files and %d lines without tests, but may have only %d and %d: split it by purpose",
				pkg, size.files, size.lines, limit.files, limit.lines)
		}
	}
}

// forbidden calls (embedded/onnx/pack and embedded/precompile are programs of the build): selector, where it is allowed, and why it is forbidden.
var forbidden = []struct {
	pkg, name string
	homes     []string
	tests     bool // also in tests
	why       string
}{
	{"os", "WriteFile", []string{"embedded/durable", "embedded/onnx/pack", "embedded/precompile", "lab/testrun", "node/e2e/nodetest/promise"}, false, "data files are written by embedded/durable alone"},
	{"os", "Exit", []string{"cmd", "lab/chaos/cmd", "lab/demo", "lab/growth", "lab/layouts", "lab/models", "lab/rules", "lab/standin", "lab/testrun", "embedded/onnx/pack", "embedded/precompile"}, false, "only main ends the process"},
	{"log", "Fatal", nil, false, "only main ends the process"},
	{"time", "Sleep", []string{"embedded", "cluster", "node/client"}, false, "wait for events or a timer with a context"},
	{"http", "DefaultClient", nil, false, "it has no timeout"},
}

func TestForbiddenCalls(t *testing.T) {
	t.Parallel()
	for _, s := range sources(t) {
		ast.Inspect(s.file, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			x, ok := sel.X.(*ast.Ident)
			if !ok {
				return true
			}
			for _, f := range forbidden {
				if x.Name != f.pkg || sel.Sel.Name != f.name || (s.test && !f.tests) {
					continue
				}
				if !slices.ContainsFunc(f.homes, func(h string) bool { return within(s.pkg, h) }) {
					t.Errorf("%s:%d: %s.%s: %s", s.path, s.fset.Position(n.Pos()).Line, f.pkg, f.name, f.why)
				}
			}
			return true
		})
	}
}

// ownContexts are the places in which the API leaves the sight of who asks behind, with why that is right.
var ownContexts = map[string]string{
	"node/api/api.go":                 "the server's own context, which sees nothing",
	"node/api/openapi/openapi.go":     "checks the description",
	"node/api/audit_events.go":        "writes down who saw what",
	"node/api/documents/documents.go": "whoever names a delivery had its bytes, and hears how it stands",
	"node/api/request.go":             "puts the sight of who asks into the context",
}

// What a route gives out is looked up with the request's context, which carries what who asks may see. A context of its own
// would see everything.
func TestRoutesKeepTheSightOfWhoAsks(t *testing.T) {
	t.Parallel()
	for _, s := range sources(t) {
		face := within(s.pkg, "node/connect") && slices.Contains([]string{"routes.go", "page.go", "named_routes.go"}, filepath.Base(s.path))
		if s.test || !face && !within(s.pkg, "node/api") || ownContexts[filepath.ToSlash(s.path)] != "" {
			continue
		}
		ast.Inspect(s.file, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			if x, ok := sel.X.(*ast.Ident); ok && slices.Contains([]string{"context.Background", "context.TODO", "sight.With", "sight.Whole"}, x.Name+"."+sel.Sel.Name) {
				t.Errorf("%s:%d: %s.%s: a route passes on the request's context", s.path, s.fset.Position(n.Pos()).Line, x.Name, sel.Sel.Name)
			}
			return true
		})
	}
}
