package e2e_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// command runs recto on the node in a folder, and returns all that it prints and whether it succeeds.
func (n accountingNode) command(folder, input string, args ...string) (output string, ok bool) {
	n.t.Helper()
	bin, err := launch.Binary()
	if err != nil {
		n.t.Fatal(err)
	}
	cmd := exec.CommandContext(n.t.Context(), bin, append(args, "--data", n.member.Data)...)
	cmd.Dir, cmd.Stdin = folder, strings.NewReader(input)
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

// expectCommand requires a command to succeed, and to print each of want.
func (n accountingNode) expectCommand(folder, input, command string, want ...string) {
	n.t.Helper()
	out, ok := n.command(folder, input, strings.Fields(command)...)
	for _, text := range want {
		ok = ok && strings.Contains(out, text)
	}
	if !ok {
		n.t.Fatalf("recto %s fails, or lacks one of %q:\n%s", command, want, out)
	}
}

const listWithCodes = "Supplier No,Name,Status,Buyer\n7001,Alder Fixings Ltd,A,Ada\n7002,Birch Haulage Ltd,Q,Bob\n"

func TestSupplierStatuses_Command(t *testing.T) {
	t.Parallel()
	n, folder := startAccountingNode(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "list.csv"), []byte(listWithCodes), 0o600); err != nil {
		t.Fatal(err)
	}
	expectBlocked := func(want int) {
		t.Helper()
		if out, _ := n.command(folder, "", "suppliers", "ls"); strings.Count(out, "blocked") != want {
			t.Fatalf("want %d blocked suppliers:\n%s", want, out)
		}
	}
	n.expectCommand(folder, "", "suppliers import --yes list.csv", `"Status:A" in 1 row: unknown`, `not used: "Buyer"`, `--status "Status:A=active"`)
	expectBlocked(2)
	if out, ok := n.command(folder, "y\n", "suppliers", "import", "list.csv"); ok {
		t.Fatalf("a confirmation has answered the question about a status:\n%s", out)
	}
	n.expectCommand(folder, "active\nblocked\ny\n", "suppliers import list.csv", "the block is lifted: 7001 Alder Fixings Ltd")
	expectBlocked(1)
	n.expectCommand(folder, "", "suppliers import --yes --status Status:Q=active list.csv", `"Status:A" in 1 row: active`, "lifted: 7002")
	expectBlocked(0)
	n.send(n.admin, "POST", "/api/v1/suppliers/import?name=list.csv&status=A=paid", listWithCodes, http.StatusBadRequest)
}

func TestSupplierStatuses_Browser(t *testing.T) {
	t.Parallel()
	b, p := openTab(t, patience), newProcess(t)
	p.start()
	p.ready()
	b.signUp(p, "http://"+p.addr)
	var earlier doc.SupplierImport
	p.ask(http.MethodPost, "/api/v1/suppliers/import?name=old.csv", "Supplier No,Name,Blocked\n7001,Alder Fixings Ltd,yes\n", http.StatusOK, &earlier)
	p.ask(http.MethodPost, "/api/v1/suppliers/import/apply", `{"digest":"`+earlier.Digest+`"}`, http.StatusNoContent, nil)

	const use = `#use-list button`
	choose := func(key, meaning string) {
		eval[string](b, `document.querySelector('select:has([value="`+key+`=active"])').value = '`+key+`=`+meaning+`'`)
	}
	b.do("open the suppliers", browser.Navigate("http://"+p.addr+"/suppliers"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	eval[bool](b, "(() => { const files = new DataTransfer(); files.items.add(new File([`"+listWithCodes+"`], 'list.csv'));"+
		"return document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: files, bubbles: true, cancelable: true })); })()")
	b.do("wait for the preview", chromedp.WaitReady(chromedp.CSS(`#use-list`)))
	b.shot("supplier-statuses-unknown")
	if eval[bool](b, `!!document.querySelector('`+use+`') || !document.querySelector('[data-unused-columns]').innerText.includes('Buyer')`) {
		t.Fatal("the preview offers the import before its questions are answered, or does not name the unused column")
	}
	choose("Status:A", "blocked")
	choose("Status:Q", "blocked")
	b.do("confirm the meanings", chromedp.Click(chromedp.CSS(`button[formaction]`)), chromedp.WaitReady(chromedp.CSS(use)))
	choose("Status:A", "active")
	b.do("import with a changed answer", chromedp.Click(chromedp.CSS(use)), chromedp.WaitReady(chromedp.CSS(`[data-unblocked] a`)), chromedp.WaitReady(chromedp.CSS(use)))
	b.shot("supplier-statuses-answered")
	b.do("import", chromedp.Click(chromedp.CSS(use)), chromedp.WaitReady(chromedp.CSS(`.wrap:not(:has(#use-list)) [data-active-list]`)))
	var known doc.SupplierPage
	if p.ask(http.MethodGet, "/api/v1/suppliers", "", http.StatusOK, &known); len(known.Suppliers) != 2 || known.Suppliers[0].Blocked || !known.Suppliers[1].Blocked {
		t.Errorf("the suppliers are %+v, want only Birch blocked", known.Suppliers)
	}
}
