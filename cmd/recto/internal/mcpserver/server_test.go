package mcpserver

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

const repository = "../../../.."

type arguments = map[string]any

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fixture is a real node, and a folder with documents.
type fixture struct {
	site        *nodetest.Site
	admin       *nodetest.Member
	url, folder string
}

func newFixture(t *testing.T) fixture {
	t.Helper()
	site := nodetest.StartWithDefaults(t, 1)
	admin := site.Members[0]
	access, err := node.LocalAccess(admin.Data)
	check(t, err)
	f := fixture{site, admin, access.URL, filepath.Join(t.TempDir(), "in")}
	check(t, os.CopyFS(f.folder, os.DirFS(repository+"/packaging/samples/lease")))
	batch, err := os.ReadFile(repository + "/node/e2e/testdata/two-invoices-linearised.pdf")
	check(t, err)
	f.write(t, "batch.pdf", batch)
	f.write(t, "invoice.xml", nodetest.Invoice("A-1"))
	return f
}

func (f fixture) write(t *testing.T, name string, content []byte) string {
	t.Helper()
	path := filepath.Join(f.folder, name)
	check(t, os.WriteFile(path, content, 0o600))
	return path
}

// agent is the SDK's client, connected to a server with its own API key. The key has the name of the test.
type agent struct {
	*mcp.ClientSession
	t *testing.T
}

func (f fixture) connect(t *testing.T, role string, scope accessscope.Scope, folders ...string) agent {
	t.Helper()
	key, err := f.admin.NewKey(t.Context(), client.KeyRequest{Name: filepath.Base(t.Name()), Role: role, Sees: scope})
	check(t, err)
	api, err := client.New(f.url, key.Secret, client.TLS{})
	check(t, err)
	near, far := net.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer far.Close()
		Serve(t.Context(), api, Options{Folders: folders}, far, far)
	}()
	session, err := mcp.NewClient(&mcp.Implementation{Name: "test"}, nil).Connect(t.Context(), &mcp.IOTransport{Reader: near, Writer: near}, nil)
	check(t, err)
	t.Cleanup(func() {
		session.Close()
		<-done
		api.Close()
	})
	return agent{session, t}
}

// call returns the text blocks of a tool's result, which must contain each of wanted. The call must fail if and only if
// wanted includes "error".
func (a agent) call(tool string, args any, wanted ...string) []string {
	a.t.Helper()
	result, err := a.CallTool(a.t.Context(), &mcp.CallToolParams{Name: tool, Arguments: args})
	check(a.t, err)
	var blocks []string
	for _, content := range result.Content {
		blocks = append(blocks, content.(*mcp.TextContent).Text)
	}
	text := strings.Join(blocks, "\n")
	isMissing := func(want string) bool { return want != "error" && !strings.Contains(text, want) }
	if result.IsError != slices.Contains(wanted, "error") || slices.ContainsFunc(wanted, isMissing) {
		a.t.Fatalf("%s %v: error: %t, want %q in:\n%.2000s", tool, args, result.IsError, wanted, text)
	}
	return blocks
}

// submit submits a file, waits for the document, and checks its result as call does.
func (a agent) submit(path string, wanted ...string) (d document) {
	a.t.Helper()
	check(a.t, json.Unmarshal([]byte(a.call("submit_document", arguments{"path": path})[1]), &d))
	check(a.t, json.Unmarshal([]byte(a.call("get_document", arguments{"id": d.ID, "wait_seconds": 50}, wanted...)[1]), &d))
	return d
}

func TestServerWithARealNode(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	invoice := f.connect(t, "integration", accessscope.Scope{}, f.folder).submit("invoice.xml", `"value":"A-1"`, `"invoice_number":"A-1"`, `"/invoice_number":"confirmed"`)

	t.Run("tools", func(t *testing.T) {
		a := f.connect(t, "admin", accessscope.Scope{})
		var changing []string
		for tool, err := range a.Tools(t.Context(), nil) {
			if check(t, err); !tool.Annotations.ReadOnlyHint {
				changing = append(changing, tool.Name)
			}
		}
		if !slices.Equal(changing, []string{"extract_file", "submit_document"}) {
			t.Errorf("tools that are not read-only: %v", changing)
		}
		a.call("list_types", nil, `"name":"gross_total"`)
		a.call("get_document", arguments{"id": ""}, "error", "not a document ID")
		a.call("search_documents", arguments{"type": "invoices"}, "error", "unknown document type")
		a.call("submit_document", arguments{"path": filepath.Join(f.folder, "invoice.xml")}, "error", "File access is disabled")
	})
	t.Run("extraction", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, f.folder)
		schema := json.RawMessage(`{"type":"object","required":["pet"],"properties":{"tenant":{"type":"string"},"deposit":{"type":"number"},"pet":{"type":"string"}}}`)
		a.call("extract_file", arguments{"path": "lease.pdf", "schema": schema}, "is incomplete", `"pointer":"/pet"`, `{"tenant":"Example Bakery Ltd","deposit":5550`)
		a.call("extract_file", arguments{"path": "batch.pdf", "type": "invoice"}, "several documents")
		a.call("extract_file", arguments{"path": "batch.pdf"}, "several documents")
		if got := a.call("get_document", arguments{"id": invoice.ID, "short": true}, `"invoice_number":"A-1"`); strings.Contains(got[1], `"fields"`) {
			t.Errorf("the short view has fields: %v", got)
		}
		a.call("extract_file", arguments{"path": "invoice.xml"}, `"type":"invoice"`, `"payment":{`, `"invoice_number":"A-1"`)
		a.call("extract_file", arguments{"path": "lease.pdf", "type": "contract", "schema": schema}, "error", "either type or schema")
	})
	t.Run("verdicts", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, f.folder)
		a.call("submit_document", arguments{"path": "invoice.xml"}, "submitted before", string(invoice.ID))
		broken := a.submit(f.write(t, "broken.pdf", make([]byte, 100)), "has failed", `"reason"`)
		a.call("get_document_markdown", arguments{"id": broken.ID}, "error", "has failed")
		child, err := f.admin.Wait(t.Context(), a.submit("batch.pdf", "other documents (2)").Children[0], nil)
		check(t, err)
		a.call("get_document", arguments{"id": child.ID}, "Verdict: unverified.", `[{"code":"unread_wording"}]`) // its method is assumed
		_, err = f.admin.Review(t.Context(), child.ID, doc.Correction{Approve: true})
		check(t, err)
		a.call("get_document", arguments{"id": child.ID}, "Verdict: accepted.", `"line_items_status":"missing"`)
		cancelled := []byte("Invoice\n\nMarrowgate Fixings Ltd\n\nInvoice number: MF-2041\nInvoice date: 14 October 2026\n\n" +
			"Subtotal: 400.00 GBP\nVAT 20 %: 80.00 GBP\nTotal: 480.00 GBP\n\nThis invoice has been cancelled.\n")
		child, err = f.admin.Wait(t.Context(), a.submit(f.write(t, "cancelled.txt", cancelled), "see doubts").ID, nil)
		check(t, err)
		doubts, _ := json.Marshal(child.DataDoubts)
		for tool, args := range map[string]arguments{"get_document": {"id": child.ID}, "get_document_markdown": {"id": child.ID}, "search_documents": {"type": "invoice"}} {
			a.call(tool, args, "see doubts", `"doubts":`+string(doubts))
		}
		var first, second searchResult
		check(t, json.Unmarshal([]byte(a.call("search_documents", arguments{"limit": 1}, "For more")[1]), &first))
		check(t, json.Unmarshal([]byte(a.call("search_documents", arguments{"cursor": first.NextCursor}, string(invoice.ID))[1]), &second))
		if first.Documents[0].ID == second.Documents[0].ID {
			t.Error("the cursor was ignored")
		}
	})
	t.Run("long result", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, f.folder)
		var text []byte
		for i := range 120 {
			text = fmt.Appendf(text, "Paragraph %d %s\n\n", i, strings.Repeat("übermäßig ausführlich ", 12))
		}
		id := a.submit(f.write(t, "long.md", text)).ID
		first := a.call("get_document_markdown", arguments{"id": id}, "part 1 of 2")
		summary, _, _ := strings.Cut(first[0], "\n")
		second := a.call("continue_result", json.RawMessage(regexp.MustCompile(`\{.*\}`).FindString(first[0])), summary, "part 2 of 2")
		body, err := f.admin.DocumentFile(t.Context(), id, "markdown")
		check(t, err)
		defer body.Close()
		if want, _ := io.ReadAll(body); first[2]+second[1] != string(want) {
			t.Error("the parts differ from the node's Markdown")
		}
		_, err = f.admin.EraseWithChoice(t.Context(), id, doc.KeepRelated)
		check(t, err)
		a.call("continue_result", json.RawMessage(regexp.MustCompile(`\{.*\}`).FindString(first[0])), "error", "discarded")
	})
	t.Run("reader", func(t *testing.T) {
		a := f.connect(t, "reader", accessscope.Scope{}, f.folder)
		a.call("submit_document", arguments{"path": "lease.pdf"}, "error", "reader")
		a.call("extract_file", arguments{"path": "lease.pdf", "type": "contract"}, "error", "reader")
	})
	t.Run("station", func(t *testing.T) {
		path := f.write(t, "second.xml", nodetest.Invoice("A-2"))
		f.connect(t, "station", accessscope.Scope{}, f.folder).call("submit_document", arguments{"path": path}, "is stored", "not available")
	})
	t.Run("scope", func(t *testing.T) {
		a := f.connect(t, "reader", accessscope.Scope{Types: []string{"receipt"}})
		a.call("search_documents", nil, "0 of 0")
		a.call("get_document", arguments{"id": invoice.ID}, "error", "no document")
		a.call("get_document_markdown", arguments{"id": invoice.ID}, "error", "no document")
	})
	t.Run("paths", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, f.folder)
		outside := f.write(t, "../in-private.xml", nodetest.Invoice("B-1"))
		for link, target := range map[string]string{"absolute": outside, "parent": "..", "inside": "invoice.xml"} {
			check(t, os.Symlink(target, filepath.Join(f.folder, link)))
		}
		check(t, syscall.Mkfifo(filepath.Join(f.folder, "pipe"), 0o600))
		for _, path := range []string{outside, "../in-private.xml", f.folder + "/../in-private.xml", "absolute", "parent/in-private.xml", "pipe", "", "missing"} {
			a.call("submit_document", arguments{"path": path}, "error", "cannot read")
			a.call("extract_file", arguments{"path": path, "type": "invoice"}, "error", "cannot read")
		}
		a.call("extract_file", arguments{"path": "inside", "type": "invoice"}, "A-1")
	})
	t.Run("audit", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, t.TempDir(), f.folder)
		a.call("extract_file", arguments{"path": filepath.Join(f.folder, "invoice.xml"), "type": "invoice"})
		a.call("search_documents", arguments{"query": "Papier"})
		a.call("get_document_markdown", arguments{"id": a.submit(filepath.Join(f.folder, "lease.pdf")).ID}, "Mill Lane")
		for _, action := range []string{"document.extract", "document.search", "document.view", "document.download"} {
			f.site.Until("the audit log has "+action, func(ctx context.Context) bool {
				events, _, _ := f.admin.AuditEvents(ctx, nil)
				return slices.ContainsFunc(events, func(e doc.AuditEvent) bool { return e.Name == "audit" && e.Action == action })
			})
		}
	})
	t.Run("node down", func(t *testing.T) {
		a := f.connect(t, "integration", accessscope.Scope{}, f.folder)
		f.admin.Stop()
		a.call("search_documents", nil, "error", "cannot reach the node")
		a.call("submit_document", arguments{"path": "invoice.xml"}, "error", "cannot reach the node")
		a.call("get_document", arguments{"id": invoice.ID, "wait_seconds": 1}, "error", "cannot reach the node")
	})
}
