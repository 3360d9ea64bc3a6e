package e2e_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// TestScreenshots follows the guides, and writes the manual's images to the folder RECTO_MANUAL_IMAGES. Package
// lab/internal/repocheck compares the file names in this file with the images that the manual uses.
func TestScreenshots(t *testing.T) {
	folder := os.Getenv("RECTO_MANUAL_IMAGES")
	if folder == "" {
		t.Skip("runs in make screenshots")
	}
	for _, guide := range []struct {
		name   string
		follow func(camera)
	}{
		{"samples", captureSamples}, {"tutorial", captureTutorial}, {"types", captureTypeGrid},
		{"pages", capturePageEditor}, {"llm", captureModelRoute}, {"users", captureUsers},
	} {
		t.Run(guide.name, func(t *testing.T) { guide.follow(newCamera(t, folder)) })
	}
}

// samplePaths returns the absolute paths of files in packaging/samples.
func (c camera) samplePaths(names ...string) []string {
	c.t.Helper()
	var paths []string
	for _, name := range names {
		path, err := filepath.Abs(filepath.Join(readmeRoot, "packaging/samples", name))
		if err != nil {
			c.t.Fatal(err)
		}
		paths = append(paths, path)
	}
	return paths
}

// findDocument returns the ID of the document that has the given file name.
func (c camera) findDocument(name string) string {
	c.t.Helper()
	all := c.p.all()
	i := slices.IndexFunc(all, func(s doc.Summary) bool { return s.Name == name })
	if i < 0 {
		c.t.Fatalf("the node has no document %s", name)
	}
	return string(all[i].ID)
}

// captureSamples shows the dashboard, a finished invoice and the review screen.
func captureSamples(c camera) {
	c.open("/")
	c.click(`[action="/samples"] button`)
	c.p.settled(3)
	c.p.command("", append([]string{"submit", "--wait"}, c.samplePaths("invoice-scanned.pdf")...)...)
	c.p.command("", "review", c.findDocument("invoice-scanned.pdf"), "--approve") // a supplier's first invoice needs a reader
	c.resize(680)
	c.open("/")
	c.save("overview.png", "Success rate", "1 of 1 ready", "Quillmere Packaging Ltd", "Start review")

	c.resize(812)
	c.open("/documents/" + c.findDocument("invoice-scanned.pdf"))
	c.save("document.png", "Quillmere Packaging Ltd", "Done", "INV-48213", "520.29", "Payment instruction")

	c.open("/review/" + c.findDocument("Sample invoice to review.pdf"))
	c.save("review.png", "Sample Catering Ltd", "To check", "Invoice number", "Approve")
}

// proposeType opens the editor for a new type, and has it propose fields for the files.
func (c camera) proposeType(paths []string) typeEditor {
	c.t.Helper()
	e := typeEditor{c.clerk()}
	c.open("/types")
	e.click(`main [href="/new-type"]`)
	c.do("choose the files", chromedp.SetUploadFiles(chromedp.CSS("#files"), paths))
	c.waitFor(`document.querySelector('.editor-page')`)
	e.waitUntilIdle()
	return e
}

// selectCell selects a cell of the grid, and waits for the image of its page.
func (c camera) selectCell(file, field string) {
	c.t.Helper()
	c.click(fmt.Sprintf(`.doc-grid [data-correctable]:has(a[title=%q]) td[data-name=%s]`, file, field))
	c.waitFor(`document.querySelector('.grid-view image[href]')`)
	await[bool](c.tab, `document.querySelector('.grid-view image').decode().then(() => true)`)
}

// captureTutorial follows docs/tutorial.md in the browser, until the third ticket needs no review.
func captureTutorial(c camera) {
	e := c.proposeType(c.samplePaths("tutorial/ticket-1.pdf", "tutorial/ticket-2.pdf"))
	const others = `.def-row:not([data-field=ticket_no], [data-field=date])`
	for eval[bool](c.tab, `!!document.querySelector('`+others+`')`) {
		e.click(others + ` [data-do=remove]`)
	}
	e.addFields("Net weight")
	c.do("choose the format", chromedp.SetValue(chromedp.CSS(`[data-field=net_weight] [name=kind]`), "number"))
	e.waitUntilIdle()
	for eval[bool](c.tab, `!!document.querySelector('.def-row [name=required]:not(:checked)')`) {
		c.click(`.def-row [name=required]:not(:checked)`)
		e.waitUntilIdle()
	}
	e.click(`[data-do=preview]`)
	e.click(`[data-do=zoomIn]`)
	e.click(`[data-do=zoomIn]`)
	c.resize(900)
	eval[bool](c.tab, `document.activeElement.blur(), document.querySelector('.editor-pages').scrollTo(0, 0), scrollTo(0, 0), true`)
	c.save("tutorial-fields.png", "Weighbridge ticket", "WT-7711", "WT-7738", "Net weight", "Number", "Not found", "Save type")

	e.saveAndUpload()
	c.resize(820)
	c.waitFor(`document.querySelectorAll('.type-page [data-correctable]').length === 2`)
	c.selectCell("ticket-1.pdf", "net_weight")
	at := await[[2]float64](c.tab, `(async (svg) => {
		const { words } = await (await fetch(svg.querySelector('image').getAttribute('href').replace('.jpg', '/words'))).json();
		const { box } = words.find((word) => word.text === '13440');
		const { x, y } = new DOMPoint((box[0] + box[2]) / 2, (box[1] + box[3]) / 2).matrixTransform(svg.getScreenCTM());
		return [x, y];
	})(document.querySelector('.grid-view svg'))`)
	c.do("click the weight", chromedp.MouseClickXY(at[0], at[1]))
	c.waitFor(`/13,?440/.test(document.querySelector('#grid-value').value)`)
	c.save("tutorial-correct.png", "WT-7711", "WT-7738", "Net weight", "440", "Save value")

	c.click(`.grid-pane form > button`)
	c.waitFor(`document.querySelectorAll('td[data-name=net_weight] data').length === 2 && document.querySelectorAll('.doc-grid :checked').length === 2`)
	c.click(`#grid-approval button`)
	c.waitFor(`document.querySelectorAll('.doc-grid [data-state=done]').length === 2`)
	if out := c.p.command("", append([]string{"submit", "--wait"}, c.samplePaths("tutorial/ticket-3.pdf")...)...); !strings.Contains(out, "  done  ") {
		c.t.Errorf("the third ticket needs a review:\n%s", out)
	}
}

// captureTypeGrid shows the page of a type whose documents wait for approval.
func captureTypeGrid(c camera) {
	var paths []string
	folder := c.t.TempDir()
	for n := range 4 {
		paths = append(paths, filepath.Join(folder, fmt.Sprintf("report-%d.pdf", n+1)))
		if err := os.WriteFile(paths[n], serviceForm(n), 0o600); err != nil {
			c.t.Fatal(err)
		}
	}
	c.proposeType(paths).saveAndUpload()
	c.waitFor(`document.querySelectorAll('.type-page [data-correctable]').length === 4`)
	c.open("/types/service_report")
	c.selectCell(eval[string](c.tab, `document.querySelector('.doc-grid a').title`), "report_number")
	c.waitFor(`document.querySelectorAll('.doc-grid :checked').length >= 2`)
	c.save("type-grid.png", "Service report", "Layouts", "Download workbook", "Approve ticked rows", "SR-410", "Drive belt")
}

// inspectionPage returns page n of an invented report with four pages.
func inspectionPage(n int) string {
	section := []string{"Roof", "Walls", "Doors", "Cellar"}[n-1]
	page := "0.85 0.92 0.91 rg 0 742 595 100 re f 0 g\nBT /F 26 Tf 60 782 Td (Building inspection report) Tj ET\n" +
		fmt.Sprintf("BT /F 40 Tf 60 660 Td (%d. %s) Tj ET\n", n, section)
	for i, check := range []string{"Damp", "Cracks", "Insulation", "Fire safety", "Drainage", "Earlier repairs"}[:7-n] {
		y := 580 - 60*i
		page += fmt.Sprintf("BT /F 18 Tf 60 %d Td (%s) Tj 260 0 Td (No defects found) Tj ET 0.7 G 60 %d m 535 %[3]d l S\n", y, check, y-22)
	}
	return page + fmt.Sprintf("BT /F 18 Tf 250 50 Td (Page %d of 4) Tj ET\n", n)
}

// capturePageEditor joins the fronts and the backs of a scan, as docs/pages.md does.
func capturePageEditor(c camera) {
	fronts, backs := c.add("fronts.pdf", inspectionPage(1), inspectionPage(3)), c.add("backs.pdf", inspectionPage(4), inspectionPage(2))
	c.open("/documents")
	c.click(`[data-tick][value="` + string(fronts) + `"]`)
	c.click(`[data-tick][value="` + string(backs) + `"]`)
	c.click(`[data-join]`)
	c.expectPages("A1 B2 A2 B1")
	c.resize(940)
	c.save("page-editor.png", "fronts.pdf", "backs.pdf", "Matches the page numbers", "Save pages")

	c.open("/review/" + string(c.submit("post.pdf", batchPDF(invoiceWithLetter(1)...))))
	c.resize(860)
	c.save("boundary-question.png", "Document boundaries", "Split into 2 documents", "Keep as one document")
}

// captureModelRoute sets up the models of docs/llm.md with test servers, a route for all types, and a route for one type.
func captureModelRoute(c camera) {
	for _, flags := range [][]string{
		{"--lan", "--model", "qwen", "--confirms"},
		{"--provider", "openai", "--limit", "10"},
	} {
		server := httptest.NewServer(llmtest.New(llmtest.Config{Models: []llmtest.Model{{ID: "qwen"}, {ID: "gpt-6-luna"}}}))
		c.t.Cleanup(server.Close)
		c.p.command("test-key\n", append([]string{"llm", "setup", "--endpoint", server.URL, "--send", "unredacted"}, flags...)...)
	}
	c.p.command("", "llm", "route", "local-qwen", "gpt-6-luna")
	c.p.command("", "llm", "route", "local-qwen", "--type", "contract")
	c.open("/cloud")
	// The list of models is left out, because it shows the addresses of the test servers.
	c.saveArea("model-route.png", c.around("#routes"), "All types local-qwen Your network gpt-6-luna External", "Contract local-qwen")
}

// captureUsers shows the list of users.
func captureUsers(c camera) {
	for _, user := range []string{
		`{"name":"carla","display_name":"Carla Jensen","role":"reviewer"}`,
		`{"name":"jdupont","display_name":"Jean Dupont","role":"auditor","password":"correct horse battery"}`,
		`{"name":"mweber","display_name":"Mara Weber","role":"operator","password":"correct horse battery"}`,
	} {
		c.p.ask(http.MethodPost, "/api/v1/users", user, http.StatusCreated, nil)
	}
	c.resize(480)
	c.open("/people")
	c.save("people.png", "Anna Berg", "Carla Jensen", "Reviewer", "No password yet", "Add a user")
}
