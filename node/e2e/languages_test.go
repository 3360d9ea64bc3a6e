package e2e_test

import (
	"bytes"
	"context"
	"go/ast"
	"go/types"
	"io"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/lab/sourcetest"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/ui"
)

// noEnglish opens every page that a link leads to, in German and French, while documents are done, wait and have failed.
// Nothing on them is English, whoever wrote it: the page, the node, or what reads documents.
func noEnglish(t *testing.T, s *nodetest.Site) {
	m := s.Running()[0]
	invoice, err := os.ReadFile("../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	for name, body := range map[string][]byte{
		"rechnung.pdf": invoice, "kaputt.pdf": []byte("%PDF-1.4\nnichts"), "notiz.txt": []byte("Bitte Herrn Meier anrufen"),
		"daten.bin": []byte("\x00\x01"), "fremd.xml": []byte("<?xml version=\"1.0\"?><Finvoice/>"),
	} {
		r, err := m.Submit(t.Context(), name, bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
		if err != nil {
			t.Fatal(err)
		}
		s.Until(name+" is settled", func(ctx context.Context) bool {
			now, err := m.Get(ctx, r.ID)
			return err == nil && now.State.Settled()
		})
	}
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	for _, language := range ui.Languages[1:] {
		c := crawler{t: t, access: access, language: language, seen: map[string]bool{}}
		c.visit("/")
		if len(c.seen) < 30 {
			t.Errorf("%s: links lead to %d pages only", language, len(c.seen))
		}
	}
}

// crawler opens pages and those that they link to, one of each kind.
type crawler struct {
	t        *testing.T
	access   node.Access
	language string
	seen     map[string]bool
}

var (
	documentID = regexp.MustCompile(`[0-9a-z]{26}`)
	// Pages of document types are full of captions, as documents of all languages have them.
	elsewhere = regexp.MustCompile(`^/(api/|static/|manual/|logout|metrics|types/.)|\.csv`)
)

func (c crawler) visit(path string) {
	at, err := url.Parse(path)
	if err != nil || at.Host != "" || !strings.HasPrefix(at.Path, "/") || elsewhere.MatchString(path) {
		return
	}
	if chosen := at.Query().Get("language"); chosen != "" && chosen != c.language {
		return // offered in another language on purpose
	}
	kind := documentID.ReplaceAllString(at.Path, "ID")
	if path != "/" && strings.HasPrefix(at.Path, "/documents/") {
		kind = at.Path // each of them says something else
	}
	if c.seen[kind] {
		return
	}
	c.seen[kind] = true
	req, err := http.NewRequestWithContext(c.t.Context(), http.MethodGet, c.access.URL+path, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+c.access.Key)
	req.Header.Set("Accept-Language", c.language)
	req.Header.Set("Accept", "text/html")
	req.Close = true
	res, err := http.DefaultTransport.RoundTrip(req)
	if err != nil {
		c.t.Fatal(err)
	}
	body, err := io.ReadAll(res.Body)
	if err := res.Body.Close(); err != nil {
		c.t.Error(err)
	}
	if strings.HasPrefix(res.Header.Get("Content-Disposition"), "attachment") {
		return // a download has the document's own text
	}
	page, errParse := html.Parse(bytes.NewReader(body))
	if err != nil || errParse != nil {
		c.t.Fatalf("%s: %v %v", path, err, errParse)
	}
	for n := range page.Descendants() {
		if n.Type == html.TextNode && !slices.Contains([]string{"script", "style", "code", "pre"}, n.Parent.Data) {
			c.read(path, n.Data)
		}
		for _, a := range n.Attr {
			switch a.Key {
			case "title", "aria-label", "placeholder", "alt":
				c.read(path, a.Val)
			case "href":
				c.visit(a.Val)
			}
		}
	}
}

func (c crawler) read(path, text string) {
	if ui.IsEnglish(text) {
		c.t.Errorf("%s, %s: %s", c.language, path, strings.TrimSpace(text))
	}
}

// forPrograms are sentences that no page shows, since programs and commands get them, and parts of longer ones.
var forPrograms = []string{
	"no decoder for", "declared size is", "fallback decoder", "no usable png", "the png is too large", "CPU time limit", "CMYK samples of more", "this PDF engine", "no PDF engine is",
	"%q is not a valid list digest", "%s is a table", "%s is repeated", "%s: \"values\"", "type %s has no table", "%s is named under", "%d pages were requested", "no worker is free",
	"example: ", // the table editor shows its own sentence
}

// What the node says of documents, reviews, suppliers and accounts has words in every language.
func TestSentencesAreKnown(t *testing.T) {
	t.Parallel()
	pages, err := ui.New(all.Sections()...)
	if err != nil {
		t.Fatal(err)
	}
	verbs := strings.NewReplacer("%%", "%", "%d", "7", "%.0f", "7", "%q", `"x"`, "%s", "x", "%v", "x", "%w", "x")
	german := pages.In("de")
	files := []string{"node/extract/detect/detect.go"}
	packages := []string{
		"node/extract", "node/extract/read/decode", "node/extract/read", "node/extract/read/einvoice",
		"node/extract/find", "node/extract/check", "node/extract/imported",
		"node/review/suppliers", "node/review/duplicates", "node/review/ledger", "node/review", "node/auth", "node/worker",
	}
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || !slices.Contains(files, s.Path) && !slices.Contains(packages, s.Package) {
			continue
		}
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.Field:
				return false // a tag
			case *ast.BinaryExpr:
				return false // a piece of one
			case *ast.CallExpr:
				called := types.ExprString(n.Fun)
				for _, quiet := range []string{"fmt.Errorf", "errors.New", "panic", "regexp.MustCompile", ".Debug", ".Info", ".Warn", ".Error"} {
					if strings.HasSuffix(called, quiet) {
						return false
					}
				}
			case *ast.BasicLit:
				text, err := strconv.Unquote(n.Value)
				if err != nil || len(strings.Fields(text)) < 4 || !ui.IsEnglish(text) || slices.ContainsFunc(forPrograms, func(begin string) bool { return strings.HasPrefix(text, begin) }) {
					return true
				}
				if sample := verbs.Replace(text); strings.HasPrefix(german.Said(sample), "Technische Meldung") {
					t.Errorf("%s: no entry in ui/messages/en.server.json for %q", s.Fset.Position(n.Pos()), text)
				}
			}
			return true
		})
	}
}
