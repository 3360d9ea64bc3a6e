package e2e_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// A click on a value without a label teaches its place to the other documents, and confirms nothing. Without the upload,
// the editor warns before it saves.
func TestTypeEditor_ClickIsAnExample(t *testing.T) {
	t.Parallel()
	e, dir := openTypeEditor(t), t.TempDir()
	depots := []string{"Eastfield", "Northgate", "Southmead"}
	var paths []string
	for n, depot := range depots {
		page := fmt.Sprintf("Vehicle inspection report\n\n\n\n%s\n\n\nReport no:    VR-52%d\nDriver:       Ines Marlowe\n\n"+
			"Keep this form for two years.", depot, n)
		paths = append(paths, filepath.Join(dir, depot+".pdf"))
		if err := os.WriteFile(paths[n], seriestest.Document{Pages: []string{page}}.PDF(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	e.do("choose the documents", chromedp.SetUploadFiles(chromedp.CSS("#files"), paths))
	e.until("the first is shown", `document.querySelector('.editor-page')`)
	e.waitUntilIdle()
	e.addFields("Depot")
	e.click("[data-field=depot] [data-do=point]")
	e.clickWord("Eastfield")
	e.until("no label finds the value", `document.querySelector('[data-field=depot] [data-missed]')`)
	e.waitUntilIdle()
	e.do("keep the files", chromedp.Click(chromedp.CSS("#upload")))
	e.click("#save")
	e.expect("[data-part=error]", "not saved yet", "Eastfield", "only from stored documents", "Save without these clicks")
	e.shot("click-lost")
	e.p.ask(http.MethodGet, "/api/v1/types/vehicle_inspection_report", "", http.StatusNotFound, nil)
	e.do("upload the files", chromedp.Click(chromedp.CSS("#upload")))
	e.saveAndUpload()
	e.storedType("vehicle_inspection_report")

	e.p.until("all documents have their depot", func() bool {
		all := e.p.all()
		return len(all) == len(depots) && !slices.ContainsFunc(all, func(s doc.Summary) bool {
			r := e.p.record(s.ID)
			return !s.State.Settled() || r.Result == nil || !slices.Equal(r.Result.Values("depot"), []string{s.Name[:len(s.Name)-len(".pdf")]})
		})
	})
	for _, s := range e.p.all() {
		r := e.p.record(s.ID)
		if r.State != doc.StateReview || r.Review != nil {
			t.Errorf("%s is %s, with the review %+v", s.Name, r.State, r.Review)
		}
		for _, f := range r.Result.Fields {
			if f.IsVerified() {
				t.Errorf("%s: %s is verified", s.Name, f.Name)
			}
		}
	}
}
