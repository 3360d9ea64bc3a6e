package e2e_test

import (
	"archive/zip"
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// Files in Windows-1250 that name Perić.
const (
	legacyList    = "Supplier No;Name;IBAN\n9001;Pekara Peri\xe6 d.o.o.;HR1210010051863000160\n9002;Other Trading Ltd;\n"
	legacyInvoice = "INVOICE\n\nFrom: Peri\xe6 Design Ltd\nTo: Globex Corporation\n\nInvoice number: 1001\nDate: 15 March 2026\n\n" +
		"Logo design      1   600.00   600.00\n\nSubtotal: 600.00 GBP\nTax 20%: 120.00 GBP\nTotal: 720.00 GBP\n"
)

func TestGuessedEncoding_Reprocessing(t *testing.T) {
	t.Parallel()
	n, folder := startAccountingNode(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "a.txt"), []byte(legacyInvoice), 0o600); err != nil {
		t.Fatal(err)
	}
	expect := func(id doc.ID, isGuessed bool) {
		t.Helper()
		r, err := n.member.Wait(t.Context(), id, nil)
		if err != nil || r.Result == nil {
			t.Fatal(r.Reason, err)
		}
		seller := r.Result.Field("seller_name")
		if r.Result.HasWarning(doc.WarnEncodingGuessed) != isGuessed || seller.Accepted == isGuessed || !r.Result.Field("invoice_number").Accepted {
			t.Fatalf("guessed %v: got %+v with %q", isGuessed, r.Result.Fields, r.Result.Warnings)
		}
		words := n.send(n.admin, "GET", "/api/v1/documents/"+string(id)+"/pages/1/words", "", http.StatusOK)
		if strings.Contains(words, "Perić") == isGuessed || strings.Contains(seller.Value, "Perić") == isGuessed {
			t.Fatalf("guessed %v: got %s on the page %s", isGuessed, seller.Value, words)
		}
	}
	receipt, err := n.member.Submit(t.Context(), "a.txt", strings.NewReader(legacyInvoice), -1, client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	id := string(receipt.ID)
	expect(receipt.ID, true)
	image := n.send(n.admin, "GET", "/api/v1/documents/"+id+"/pages/1.jpg", "", http.StatusOK)
	n.send(n.admin, "POST", "/api/v1/documents/"+id+"/retry", `{"encoding": "klingon"}`, http.StatusBadRequest)
	n.send(n.admin, "PUT", "/api/v1/documents/b.txt?encoding=klingon", "text", http.StatusBadRequest)
	n.expectCommand(folder, "", "submit --encoding cp1250 a.txt", "recto review --encoding windows-1250 "+id)
	n.expectCommand(folder, "", "review --encoding windows-1250 "+id)
	expect(receipt.ID, false)
	if n.send(n.admin, "GET", "/api/v1/documents/"+id+"/pages/1.jpg", "", http.StatusOK) == image {
		t.Error("the image still shows the guess")
	}

	for number, encoding := range map[string]string{"1002": "", "1003": "cp1250"} {
		var archive bytes.Buffer
		z := zip.NewWriter(&archive)
		w, _ := z.Create("c.eml") // a buffer cannot fail
		_, _ = w.Write([]byte("From: a@example.org\nTo: b@example.org\nSubject: Invoice\nMIME-Version: 1.0\n\n" + strings.Replace(legacyInvoice, "1001", number, 1)))
		_ = z.Close()
		if receipt, err = n.member.Submit(t.Context(), "c.zip", &archive, -1, client.SubmitOptions{Encoding: encoding}); err != nil {
			t.Fatal(err)
		}
		r, err := n.member.Wait(t.Context(), receipt.ID, nil)
		if err != nil || len(r.Children) != 1 {
			t.Fatal(r, err)
		}
		expect(r.Children[0], encoding == "")
		refusal := n.send(n.admin, "POST", "/api/v1/documents/"+string(r.ID)+"/retry", `{"encoding": "cp1250"}`, http.StatusBadRequest)
		if !strings.Contains(refusal, "for the part") {
			t.Errorf("a choice for the container is refused with %s", refusal)
		}
		n.expectCommand(folder, "", "review --encoding windows-1250 "+string(r.Children[0]))
		expect(r.Children[0], false)
	}
}

func TestGuessedEncoding_ListCommand(t *testing.T) {
	t.Parallel()
	n, folder := startAccountingNode(t), t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "list.csv"), []byte(legacyList), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, ok := n.command(folder, "", "suppliers", "import", "--yes", "list.csv"); ok || !strings.Contains(out, "nothing was changed") {
		t.Fatalf("--yes confirms a guess:\n%s", out)
	}
	n.expectCommand(folder, "y\n", "suppliers import list.csv", "Warning: the character encoding was guessed as", "! line 2: Pekara")
	n.expectCommand(folder, "", "suppliers import --yes --encoding cp1250 list.csv", "1 changed")
	n.expectCommand(folder, "", "suppliers ls", "Pekara Perić d.o.o.")
}

func TestGuessedEncoding_ListBrowser(t *testing.T) {
	t.Parallel()
	b, p := openTab(t, patience), newProcess(t)
	p.start()
	p.ready()
	b.signUp(p, "http://"+p.addr)
	const use = `#use-list button`
	b.do("open the suppliers", browser.Navigate("http://"+p.addr+"/suppliers"), chromedp.WaitReady(chromedp.CSS(`html[data-started]`)))
	eval[bool](b, "(() => { const files = new DataTransfer(); files.items.add(new File([Uint8Array.from(`"+strings.Replace(legacyList, "\xe6", "æ", 1)+
		"`, c => c.charCodeAt(0))], 'list.csv'));"+
		"return document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: files, bubbles: true, cancelable: true })); })()")
	b.do("wait for the preview", chromedp.WaitReady(chromedp.CSS(`[data-encoding] .notice`)))
	b.shot("supplier-encoding-guessed")
	if eval[bool](b, `!!document.querySelector('`+use+`')`) {
		t.Fatal("the preview offers the import before the encoding is confirmed")
	}
	eval[string](b, `document.querySelector('select[name=encoding]').value = 'windows-1250'`)
	b.do("confirm the encoding", chromedp.Click(chromedp.CSS(`button[formaction]`)), chromedp.WaitReady(chromedp.CSS(use)))
	b.shot("supplier-encoding-chosen")
	b.do("import", chromedp.Click(chromedp.CSS(use)), chromedp.WaitReady(chromedp.CSS(`.wrap:not(:has(#use-list)) [data-active-list]`)))
	if page := eval[string](b, `document.querySelector('.supplier-list').innerText`); !strings.Contains(page, "Pekara Perić") {
		t.Errorf("the suppliers are %s", page)
	}
}
