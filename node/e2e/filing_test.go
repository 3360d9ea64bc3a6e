package e2e_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
	"github.com/recto-edge/recto/node/extract/read/envelope/envelopetest"
)

const (
	filedReferralSchema  = `{"title": "Referral", "type": "object", "properties": {"patient": {"type": "string"}, "number": {"type": "string"}}}`
	filedReferralPattern = "{patient}/{number}"
)

func filedReferralPDF(n int) []byte {
	return seriestest.Document{Pages: []string{fmt.Sprintf("Referral\n\nPatient:   P-%d\nNumber:    R-%d\n", 100+n%3, 1000+n)}}.PDF()
}

func referralApproval(patient, number string) string {
	return fmt.Sprintf(`{"fields": {"patient": %q, "number": %q}, "approve": true, "whole": true}`, patient, number)
}

// filedNames returns the sorted files and empty folders that a receiver sees in dir.
func filedNames(dir string) (names []string) {
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch children, _ := os.ReadDir(filepath.Join(dir, name)); {
		case err != nil || name == ".": // a folder may vanish during the walk
		case name == ".recto":
			return fs.SkipDir
		case !d.IsDir() || len(children) == 0:
			names = append(names, name)
		}
		return nil
	})
	slices.Sort(names)
	return names
}

func filesOfStems(stems ...string) (names []string) {
	for _, stem := range stems {
		names = append(names, stem+".json", stem+".pdf")
	}
	slices.Sort(names)
	return names
}

// awaitFilingState waits until the status of the named filing has the cause code, or is healthy if code is empty.
func (p *process) awaitFilingState(name, code string) {
	p.t.Helper()
	p.until(fmt.Sprintf("the filing %s has the cause %q", name, code), func() bool {
		var all []doc.Connection
		p.ask(http.MethodGet, "/api/v1/connections", "", http.StatusOK, &all)
		return slices.ContainsFunc(all, func(c doc.Connection) bool {
			return c.Kind == "filing" && c.Name == name && (code == "" && c.State == doc.ConnectionOK || c.Cause != nil && c.Cause.Code == code)
		})
	})
}

func TestFiling_FolderAndBucket(t *testing.T) {
	t.Parallel()
	p, server, parent := newProcess(t), buckettest.NewServer(t), t.TempDir()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, share := filepath.Join(parent, "dms"), filepath.Join(parent, "share")
	must(os.Mkdir(dir, 0o750))
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	finish := func(n int, patient string) doc.ID {
		return p.review(p.deliver("scan.pdf", "referral", filedReferralPDF(n)).ID, referralApproval(patient, fmt.Sprint("R-", n))).ID
	}
	inBucket := func() []string {
		return slices.DeleteFunc(server.Keys("dms"), func(key string) bool { return strings.HasPrefix(key, "in/.recto/") })
	}
	awaitFolder := func(stems ...string) {
		t.Helper()
		p.until(fmt.Sprint("the folder has ", stems), func() bool { return slices.Equal(filedNames(dir), filesOfStems(stems...)) })
	}
	awaitBucket := func(stems ...string) {
		t.Helper()
		p.until(fmt.Sprint("the bucket has ", stems), func() bool { return slices.Equal(inBucket(), filesOfStems(stems...)) })
	}
	finish(1, "Early")

	bucket := server.CreateBucket("dms", "in/")
	p.command(bucket.Secret, "connect", "filing", "add", "s3", bucket.URL, "--type", "referral", "--name", filedReferralPattern, "--existing",
		"--access-key", bucket.Key, "--secret", "-", "--private", "127.0.0.1")
	p.command("", "connect", "filing", "add", "dms", dir, "--type", "referral", "--name", filedReferralPattern)
	watched := t.TempDir()
	p.command("", "connect", "folders", "add", "scans", watched)
	for path, body := range map[string]string{
		"filing/field":   fmt.Sprintf(`{"address": %q, "types": ["referral"], "pattern": "{invoice_number}"}`, t.TempDir()),
		"filing/type":    fmt.Sprintf(`{"address": %q, "types": ["none"]}`, t.TempDir()),
		"filing/notices": fmt.Sprintf(`{"address": %q, "pattern": "recto-notices/{id}"}`, t.TempDir()),
		"filing/twice":   fmt.Sprintf(`{"address": %q}`, dir+"/"),
		"filing/watched": fmt.Sprintf(`{"address": %q}`, watched),
		"filing/data":    fmt.Sprintf(`{"address": %q}`, p.data),
		"folders/filed":  fmt.Sprintf(`{"address": %q}`, dir),
	} {
		p.ask(http.MethodPut, "/api/v1/"+path, body, http.StatusBadRequest, nil)
	}
	id := finish(2, "Wrong")
	awaitFolder("Wrong/R-2")
	awaitBucket("in/Early/R-1", "in/Wrong/R-2")
	var short doc.ShortResult
	must(json.Unmarshal([]byte(server.Read("dms", "in/Wrong/R-2.json")), &short))
	info, err := os.Stat(filepath.Join(dir, "Wrong/R-2.pdf"))
	must(err)
	if short.ID != id || !strings.HasPrefix(server.Read("dms", "in/Wrong/R-2.pdf"), "%PDF") || info.Mode().Perm() != 0o640 {
		t.Errorf("result %+v, mode %v", short, info.Mode())
	}

	// An outage: the share is replaced by its empty mount point, and the bucket is down.
	must(os.Rename(dir, share))
	must(os.Mkdir(dir, 0o750))
	server.Kill()
	p.review(id, referralApproval("Right", "R-2"))
	p.awaitFilingState("dms", "marker_missing")
	p.awaitFilingState("s3", "connection_refused")
	if _, health, _ := p.call(http.MethodGet, "/api/v1/health", nil); !strings.Contains(string(health), ".recto/marker") {
		t.Errorf("health lacks the outage: %s", health)
	}
	p.ask(http.MethodPost, "/api/v1/filing/dms/test", "", http.StatusOK, nil)
	must(os.Remove(dir)) // fails if anything was written
	must(os.Rename(share, dir))
	server.Start()
	awaitFolder("Right/R-2")
	awaitBucket("in/Early/R-1", "in/Right/R-2")

	// One document cannot be written, and the next one is.
	must(os.WriteFile(filepath.Join(dir, "Blocked"), nil, 0o600))
	blocked := finish(3, "Blocked")
	p.ask(http.MethodDelete, "/api/v1/documents/"+string(id)+"?related=keep", "", http.StatusOK, nil)
	p.awaitFilingState("dms", "not_filed")
	p.until("the erased document is gone", func() bool { return slices.Equal(filedNames(dir), []string{"Blocked"}) })
	must(os.Remove(filepath.Join(dir, "Blocked")))
	awaitFolder("Blocked/R-3")
	awaitBucket("in/Blocked/R-3", "in/Early/R-1")
	p.awaitFilingState("dms", "")
	ledger := map[string]string{}
	for _, key := range server.Keys("dms") {
		ledger[key] = server.Read("dms", key)
	}
	if text := fmt.Sprint(slices.Collect(maps.Values(ledger))); strings.Contains(text, "Right") || strings.Contains(text, "Wrong") {
		t.Errorf("the bucket keeps a value of the erased document: %q", slices.Collect(maps.Keys(ledger)))
	}

	// A field of the pattern stays, and so does the folder, unless its files have moved or the change is confirmed.
	p.ask(http.MethodPut, "/api/v1/types/referral/schema", strings.Replace(filedReferralSchema, "patient", "ward", 1), http.StatusBadRequest, nil)
	moveTo := func(dir string) []string {
		return []string{"connect", "filing", "add", "dms", dir, "--type", "referral", "--name", filedReferralPattern}
	}
	p.wantOutcome(1, "--leave-files", moveTo(t.TempDir())...)
	p.command("", "connect", "filing", "pause", "dms")
	must(os.Rename(dir, share))
	dir = share
	p.command("", moveTo(dir)...)
	p.command("", "connect", "filing", "resume", "dms")
	p.review(blocked, referralApproval("Moved", "R-3"))
	awaitFolder("Moved/R-3")
	p.command("", append(moveTo(t.TempDir()), "--leave-files")...)
	if settings := p.command("", "connect", "filing", "ls", "--json"); strings.Contains(settings, "leave_files") {
		t.Errorf("the confirmation is stored: %s", settings)
	}
}

func TestFiling_XMLInvoiceIsFiledAsItArrived(t *testing.T) {
	t.Parallel()
	p, dir := newProcess(t), t.TempDir()
	p.start()
	p.ready()
	p.command("", "connect", "filing", "add", "dms", dir, "--name", "{file}")
	invoice := nodetest.Invoice("R-1")
	id := p.deliver("invoice.xml", "invoice", invoice).ID
	p.review(id, `{"approve": true}`)
	p.until("the invoice is filed", func() bool { return slices.Equal(filedNames(dir), []string{"invoice.json", "invoice.xml"}) })
	if got, err := os.ReadFile(filepath.Join(dir, "invoice.xml")); !bytes.Equal(got, invoice) {
		t.Errorf("the filed invoice differs: %s %v", got, err)
	}
	p.ask(http.MethodDelete, "/api/v1/documents/"+string(id)+"?related=keep", "", http.StatusOK, nil)
	p.until("the invoice is removed", func() bool { return len(filedNames(dir)) == 0 })

	for name, encode := range map[string]func([]byte) []byte{"binary": bytes.Clone, "base64": func(b []byte) []byte { return base64.StdEncoding.AppendEncode(nil, b) }} {
		invoice := nodetest.Invoice("R-" + name)
		signed := encode(envelopetest.Sign(invoice, 1000))
		id := p.deliver(name+".xml.p7m", "invoice", signed).ID
		p.review(id, `{"approve": true}`)
		p.until("the signed invoice is filed", func() bool { return slices.Contains(filedNames(dir), name+".json") })
		got, _ := os.ReadFile(filepath.Join(dir, name+".xml"))
		if _, original, _ := p.call(http.MethodGet, "/api/v1/documents/"+string(id)+"/original", nil); !bytes.Equal(got, invoice) || !bytes.Equal(original, signed) {
			t.Errorf("%s: the filed invoice begins with %.20q, and the original with %.20q", name, got, original)
		}
	}
}

func TestFiling_NewerFilesAreDecidedOnThePage(t *testing.T) {
	t.Parallel()
	b, lost, p, dir := openTab(t, deadline.Journey), newProcess(t), newProcess(t), t.TempDir()
	backup := filepath.Join(t.TempDir(), "backup.tar")
	add := []string{"connect", "filing", "add", "dms", dir, "--type", "referral", "--name", filedReferralPattern, "--existing"}
	await := func(stems ...string) {
		t.Helper()
		p.until(fmt.Sprint("the folder has ", stems), func() bool { return slices.Equal(filedNames(dir), filesOfStems(stems...)) })
	}
	lost.start()
	p.start()
	lost.ready()
	lost.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	lost.command("", add...)
	older := lost.review(lost.deliver("scan.pdf", "referral", filedReferralPDF(1)).ID, referralApproval("Wrong", "R-1")).ID
	erased := lost.review(lost.deliver("scan.pdf", "referral", filedReferralPDF(3)).ID, referralApproval("Erased", "R-3")).ID
	lost.command("", "backup", backup)
	lost.review(older, referralApproval("Right", "R-1"))
	missing := lost.review(lost.deliver("scan.pdf", "referral", filedReferralPDF(2)).ID, referralApproval("New", "R-2")).ID
	await("Erased/R-3", "New/R-2", "Right/R-1")
	lost.kill()

	p.ready()
	p.command("", "backup", "restore", backup)
	var tombstone doc.Record
	p.ask(http.MethodDelete, "/api/v1/documents/"+string(erased)+"?related=keep", "", http.StatusOK, &tombstone)
	if tombstone.Reason == nil || !strings.Contains(tombstone.Reason.Message, "added it again") {
		t.Errorf("before the filing is added again, the erasure has the reason %v", tombstone.Reason)
	}
	p.command("", add...)
	p.until("health lists both documents", func() bool {
		_, health, _ := p.call(http.MethodGet, "/api/v1/health", nil)
		return strings.Contains(string(health), string(older)) && strings.Contains(string(health), string(missing))
	})
	if held := strings.Join(strings.Fields(p.command("", "connect", "filing", "held", "dms")), " "); !strings.Contains(held, string(older)+" older Right/R-1.pdf") ||
		!strings.Contains(held, string(missing)+" missing New/R-2.pdf") {
		t.Errorf("the command prints %s", held)
	}
	if list := p.command("", "connect", "filing", "ls"); !strings.Contains(list, "New/R-2.pdf") {
		t.Errorf("the list of filings lacks the held files: %s", list)
	}
	p.ask(http.MethodPost, "/api/v1/filing/dms/decide", `{"keep": "both", "all": true}`, http.StatusBadRequest, nil)
	p.ask(http.MethodPost, "/api/v1/filing/dms/decide", `{"keep": "recto", "documents": ["none"]}`, http.StatusNotFound, nil)

	origin := "http://" + p.addr
	b.signUp(p, origin)
	form := func(id doc.ID, keep string) string {
		return fmt.Sprintf(`#held-dms form:has([name=document][value="%s"]):has([name=keep][value=%s]) `, id, keep)
	}
	b.do("open the page", browser.Navigate(origin+"/destinations/filing"), chromedp.WaitVisible(`#held-dms`))
	b.shot("filing-held")
	b.do("keep the corrected files", chromedp.Click(form(older, "files")+"button"), chromedp.WaitNotPresent(form(older, "files")))
	b.do("remove the other files", browser.Navigate(origin+"/destinations/filing"), chromedp.Click(form(missing, "recto")+"summary"), chromedp.Click(form(missing, "recto")+"button"))
	await("Right/R-1")
	p.awaitFilingState("dms", "")
}

func TestFiling_IsAddedOnThePageOfOutputs(t *testing.T) {
	t.Parallel()
	b, p, dir := openTab(t, deadline.Journey), newProcess(t), t.TempDir()
	p.start()
	p.ready()
	origin := "http://" + p.addr
	b.signUp(p, origin)
	p.ask(http.MethodPut, "/api/v1/types/referral/schema", filedReferralSchema, http.StatusOK, nil)
	p.review(p.deliver("scan.pdf", "referral", filedReferralPDF(1)).ID, referralApproval("P-1", "R-1"))
	b.do("fill in the form",
		browser.Navigate(origin+"/destinations/filing#add"),
		chromedp.SendKeys(`dialog input[name=name]`, "dms"),
		chromedp.SendKeys(`dialog input[name=address]`, dir),
		chromedp.SendKeys(`dialog input[name=pattern]`, filedReferralPattern),
		chromedp.Click(`dialog input[name=types][value=referral]`),
		chromedp.Click(`dialog input[name=existing]`))
	b.shot("filing-form")
	b.do("save", chromedp.Click(`dialog form.plain-form button.primary`), chromedp.WaitVisible(`.notice.good`))
	b.shot("filing-saved")
	p.until("the document is filed", func() bool { return slices.Equal(filedNames(dir), filesOfStems("P-1/R-1")) })
}
