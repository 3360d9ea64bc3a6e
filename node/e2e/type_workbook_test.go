package e2e_test

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

const certificateCount = 12

// writeCertificates returns the paths and labels of certificates with a table. Only a sentence names the vessel.
func writeCertificates(t *testing.T) (paths []string, labels llmtest.Labels) {
	t.Helper()
	dir, labels := t.TempDir(), llmtest.Labels{}
	for n := range certificateCount {
		batch, seal, vessel := fmt.Sprintf("B-%d", 7100+n), fmt.Sprintf("S-%d", 5200+n), fmt.Sprintf("V-%d", 3300+n)
		lines := [][3]any{
			{60, 790, "Certificate of analysis"},
			{60, 740, "Batch number:"}, {200, 740, batch}, {60, 720, "Product:"}, {200, 720, "Citric acid"},
			{60, 700, "Seal number:"}, {200, 700, seal},
			{60, 650, "Test"}, {240, 650, "Method"}, {420, 650, "Result"},
			{60, 520, "The goods were drawn from " + vessel + " and meet the agreed specification."},
		}
		var rows [][3]string
		for i, test := range []string{"Purity", "Moisture", "Sulphate"} {
			row, y := [3]string{test, fmt.Sprintf("M%d-%d", i, 900+n), fmt.Sprintf("%d.5", 10*i+n)}, 630-18*i
			lines = append(lines, [3]any{60, y, row[0]}, [3]any{240, y, row[1]}, [3]any{420, y, row[2]})
			rows = append(rows, row)
		}
		values := map[string]string{"batch_number": batch, "product": "Citric acid", "seal_number": seal, "vessel": vessel}
		labels[batch] = labelled(values, "tests", rows, "certificate", "")
		paths = append(paths, filepath.Join(dir, fmt.Sprintf("certificate-%d.pdf", n)))
		if err := os.WriteFile(paths[n], page(lines...), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return paths, labels
}

// A user goes from an empty node to a workbook of twelve documents, adds a field, and finds it in all of them.
func TestTypeEditor_FromAnEmptyNodeToAWorkbook(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, addedField, valueFormat, cost string
		firstValue                          int
		hasModel                            bool
	}{
		{"without a model", "Seal number", "S-%d", "No model costs", 5200, false},
		{"with a model", "Vessel", "V-%d", "Likely cost", 3300, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			e := openTypeEditor(t)
			paths, labels := writeCertificates(t)
			e.do("choose the documents", chromedp.SetUploadFiles(chromedp.CSS("#files"), paths))
			e.until("the first is shown", `document.querySelector('.editor-page')`)
			e.expect("[data-field=batch_number] .def-value", "B-7100")
			e.expect("[data-kind=table] .def-value", "3 rows")
			e.until("all are in the grid", `document.querySelector('#chosen[aria-busy=false]')`)
			e.expect("#chosen", "12 of 12", "B-7100", "B-7111")
			e.do("select a cell", chromedp.Focus(chromedp.CSS(`[data-document=file-3] [data-name=batch_number]`)))
			e.until("its place is marked", `document.querySelector('.editor-page .selected')`)
			e.expect("[data-field=batch_number] .def-value", "B-7103")
			e.enter("#title", "Certificate")
			e.enter("[data-kind=table] [name=name]", "Tests")
			e.click("[data-field=seal_number] [data-do=remove]")
			if c.hasModel {
				e.setUpModel(labels)
				e.click("[data-do=askModel]")
				e.expect("[data-model-use]", "A language model has read")
			}
			e.saveAndUpload()
			e.p.until("all documents are read", func() bool {
				all := e.p.all()
				return len(all) == certificateCount && !slices.ContainsFunc(all, func(s doc.Summary) bool {
					return !s.State.Settled() || e.p.record(s.ID).AwaitsModel()
				})
			})
			e.expectInWorkbook("B-%d", 7100, true)
			e.expectInWorkbook("M2-%d", 900, true)
			e.expectInWorkbook(c.valueFormat, c.firstValue, false)
			for _, s := range e.p.all() { // after an approval, the node would update unclaimed waiting documents by itself
				e.p.ask(http.MethodPut, documentPath(s.ID)+"/claim", "", http.StatusOK, nil)
			}
			approved := e.p.review(e.p.all()[0].ID, `{"approve":true,"fields":{"product":"Corrected acid"}}`)

			e.do("open the type again", browser.Navigate(e.site+"/types/certificate/edit"))
			e.waitUntilIdle()
			e.expect("[data-field=batch_number] .def-value", "B-71")
			e.addFields(c.addedField)
			e.save()
			e.expect("[data-part=update]", "Update 12 documents", c.cost)
			e.shot("editor-update")
			e.click("[data-do=update]")
			e.until("the documents are up to date", `!document.querySelector('[data-updated]').hidden`)
			e.expectInWorkbook(c.valueFormat, c.firstValue, true)
			if f := e.p.record(approved.ID).Result.Field("product"); f == nil || f.Value != "Corrected acid" || !f.Accepted {
				t.Errorf("the approved value is now %+v", f)
			}

			e.click("[data-field=product] [data-do=remove]")
			e.addFields("Substance")
			e.click("#save")
			e.expect("#losses[open]", "Product", "12 documents would lose their values")
			e.enter("#losses select", "substance")
			e.click("#losses .primary")
			e.until("the type is saved", `document.querySelector('[data-part=saved] .notice')`)
			var renamed struct{ Data struct{ Substance string } }
			e.p.ask(http.MethodGet, "/api/v1/documents/"+string(approved.ID), "", http.StatusOK, &renamed)
			if renamed.Data.Substance != "Corrected acid" {
				t.Errorf("the renamed field has %q", renamed.Data.Substance)
			}
		})
	}
}

// expectInWorkbook downloads the workbook of the type's page, and looks for a cell with each certificate's numbered value.
func (e typeEditor) expectInWorkbook(format string, first int, want bool) {
	e.t.Helper()
	encoded := await[string](e.tab, `fetch(location.pathname.replace('/edit', '')).then((r) => r.text())
		.then((html) => fetch(new DOMParser().parseFromString(html, 'text/html').querySelector('[data-workbook]').href))
		.then((r) => r.arrayBuffer()).then((b) => btoa(String.fromCharCode(...new Uint8Array(b))))`)
	content, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		e.t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		e.t.Fatal(err)
	}
	var cells strings.Builder
	for _, file := range archive.File {
		part, err := fs.ReadFile(archive, file.Name)
		if err != nil {
			e.t.Fatal(err)
		}
		cells.Write(part)
	}
	for n := range certificateCount {
		if value := fmt.Sprintf(format, first+n); strings.Contains(cells.String(), ">"+value+"<") != want {
			e.t.Errorf("the workbook has %s: %t, want %t", value, !want, want)
		}
	}
}
