package e2e_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/doc"
)

// filesContaining returns the files below dir whose bytes, unpacked if they are gzip, contain a lower-case text in any case.
func filesContaining(t *testing.T, dir string, texts []string) (found []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		var raw []byte
		if err == nil && d.Type().IsRegular() {
			raw, err = os.ReadFile(path)
		}
		if errors.Is(err, fs.ErrNotExist) { // the node is running
			return nil
		}
		if z, notGzip := gzip.NewReader(bytes.NewReader(raw)); notGzip == nil {
			raw, err = io.ReadAll(z)
		}
		for i, c := range raw {
			if 'A' <= c && c <= 'Z' {
				raw[i] += 'a' - 'A'
			}
		}
		if i := slices.IndexFunc(texts, func(text string) bool { return bytes.Contains(raw, []byte(text)) }); i >= 0 {
			found = append(found, strings.TrimPrefix(path, dir)+": "+texts[i])
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// TestKillDuringBulkErasure kills the node in the middle of a bulk erasure. Every erased document must have an audit
// event, no other document may be logged as erased, and no erased value may remain in the data folder.
func TestKillDuringBulkErasure(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const documents = 24
	p := newProcess(t)
	p.start()
	p.ready()
	form, canaries := url.Values{}, map[doc.ID]string{}
	for i := range documents {
		canary := fmt.Sprintf("canary%cq", 'a'+i) // in the file name, the supplier's name and the invoice number
		r, ok := p.upload(canary+".pdf", batchPDF(typed(canary+" GmbH", "Lindenweg 4", "10115 Berlin", "", "Invoice", "Invoice number: "+canary+"-7", "Invoice date: 2026-11-02", fmt.Sprintf("Amount due: %d.00 EUR", 100+i))))
		if !ok {
			t.Fatal("the upload was refused")
		}
		form.Add("id", string(r.ID))
		canaries[r.ID] = canary
	}
	p.settled(documents)
	first := doc.ID(form.Get("id"))
	p.ask(http.MethodPost, documentPath(first)+"/review", `{"fields":{"seller_name":"`+canaries[first]+` GmbH"}}`, http.StatusOK, nil) // into the vendor memory
	p.until("the pages are searchable", func() bool {
		_, body, err := p.call(http.MethodGet, "/api/v1/documents?q=lindenweg&limit=1", nil)
		return err == nil && strings.Contains(string(body), fmt.Sprintf(`"matched":%d`, documents))
	})
	p.killDuringErasure(form, doc.ID(form["id"][documents/3]))
	p.start()
	p.ready()

	var log struct{ Deeds []doc.AuditEvent }
	_, body, err := p.call(http.MethodGet, "/api/v1/audit/entries?action=document.erase", nil)
	if err != nil || json.Unmarshal(body, &log) != nil {
		t.Fatalf("audit log: %s %v", body, err)
	}
	var erased, kept []string
	for id, canary := range canaries {
		events := slices.DeleteFunc(slices.Clone(log.Deeds), func(d doc.AuditEvent) bool { return d.Document != id })
		if p.record(id).State == doc.StateErased {
			if erased = append(erased, canary); len(events) != 1 || events[0].Status >= http.StatusBadRequest {
				t.Errorf("erased document %s has the events %+v", id, events)
			}
		} else if kept = append(kept, canary); len(events) > 0 && events[0].Status != http.StatusProcessing {
			t.Errorf("document %s exists and has the events %+v", id, events)
		}
	}
	t.Logf("%d documents erased, %d kept, %d audit events", len(erased), len(kept), len(log.Deeds))
	if len(kept) > 0 && len(filesContaining(t, p.data, kept)) == 0 {
		t.Error("the search does not find the remaining documents, so it shows nothing")
	}
	found := filesContaining(t, p.data, erased)
	for deadline := time.Now().Add(patience); len(found) > 0 && time.Now().Before(deadline); found = filesContaining(t, p.data, erased) {
		<-time.After(time.Second / 2)
	}
	if len(found) > 0 {
		t.Errorf("erased values remain in %q", found)
	}
}

// killDuringErasure starts a bulk erasure and kills the node once the document at has been erased.
func (p *process) killDuringErasure(form url.Values, at doc.ID) {
	p.t.Helper()
	access, err := node.LocalAccess(p.data)
	if err != nil {
		p.t.Fatal(err)
	}
	form.Set("related", string(doc.KeepRelated))
	req, err := http.NewRequestWithContext(p.t.Context(), http.MethodPost, access.URL+"/many/erase", strings.NewReader(form.Encode()))
	if err != nil {
		p.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+access.Key)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if res, err := http.DefaultClient.Do(req); err == nil { // the kill usually ends the request
			_ = res.Body.Close()
		}
	}()
	p.until("the erasure is under way", func() bool { return p.record(at).State == doc.StateErased })
	p.kill()
	<-ended
}
