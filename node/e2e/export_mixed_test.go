package e2e_test

import (
	"archive/zip"
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// The main button of a selection with several types downloads every document. A template lists those that it leaves out.
func TestDownloadOfSeveralTypes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.StartWithDefaults(t, 1)
	s := atMember(t, site, site.Members[0])
	admin := s.key("admin", "")
	files := map[string][]byte{
		"invoice.xml": invoiceXML("A-1"), "broken.pdf": []byte("%PDF-1.7 broken"),
		"letter.txt": []byte("Dear Anna,\n\nThe garden is in flower, and we hope to see you on Sunday.\n\nBen\n"),
	}
	var ticked []string
	for name, content := range files {
		ticked = append(ticked, "id="+string(s.upload(name, content).ID))
	}
	selection := strings.Join(ticked, "&")
	page := s.must(admin, "POST", "/many/download", selection)
	main := textBetween(page, "<main", "</main>")
	if strings.Count(main, "button primary") != 1 || !regexp.MustCompile(`action="/many/excel">.*button primary`).MatchString(main) {
		t.Errorf("the file with all documents is not the only main button: %s", main)
	}
	main = textBetween(s.must(admin, "POST", "/many/download", selection+"&template=xero"), "<main", "</main>")
	omitted := textBetween(main, `data-list="omitted_documents"`, "</section>")
	if !strings.Contains(omitted, "letter.txt") || !strings.Contains(omitted, "broken.pdf") {
		t.Errorf("the template does not report its omissions: %s", visibleText(main))
	}
	workbook := s.must(admin, "POST", "/many/excel", selection)
	archive, err := zip.NewReader(strings.NewReader(workbook), int64(len(workbook)))
	s.check(err)
	var sheets []byte
	names, _ := fs.Glob(archive, "xl/worksheets/*.xml")
	for _, name := range names {
		sheet, err := fs.ReadFile(archive, name)
		s.check(err)
		sheets = append(sheets, sheet...)
	}
	for name := range files {
		if !strings.Contains(string(sheets), name) {
			t.Errorf("the workbook lacks %s", name)
		}
	}
	for _, path := range []string{"/", "/documents", "/download", "/reports"} {
		if strings.Contains(s.must(admin, "GET", path, ""), "television") {
			t.Errorf("%s offers the type for television advertising", path)
		}
	}
}
