package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/internal/extract/learned/induction/seriestest"
	"github.com/recto-edge/recto/node/doc"
)

// A click on a value without a label teaches its place to the other documents, and confirms nothing else.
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
	eval[bool](e.tab, `((svg) => {
		const { box } = JSON.parse(svg.dataset.words).words.find((word) => word.text === 'Eastfield');
		const { x, y } = new DOMPoint(box[0] + 5, (box[1] + box[3]) / 2).matrixTransform(svg.getScreenCTM());
		return svg.dispatchEvent(new MouseEvent('click', { bubbles: true, clientX: x, clientY: y }));
	})(document.querySelector('.editor-page svg'))`)
	e.until("no label finds the value", `document.querySelector('[data-field=depot] [data-missed]')`)
	e.waitUntilIdle()
	e.saveAndUpload()

	e.p.until("all documents have their depot", func() bool {
		all := e.p.all()
		return len(all) == len(depots) && !slices.ContainsFunc(all, func(s doc.Summary) bool {
			r := e.p.record(s.ID)
			return !s.State.Settled() || r.Result == nil || !slices.Equal(r.Result.Values("depot"), []string{s.Name[:len(s.Name)-len(".pdf")]})
		})
	})
	for _, s := range e.p.all() {
		r := e.p.record(s.ID)
		if r.State != doc.StateReview || r.IsApproved() {
			t.Errorf("%s is %s, with the review %+v", s.Name, r.State, r.Review)
		}
		for _, f := range r.Result.Fields {
			if isClicked := f.Value == depots[0]; f.IsVerified() != isClicked {
				t.Errorf("%s: %s is verified: %t", s.Name, f.Name, f.IsVerified())
			}
		}
	}
}
