package list_test

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

// packSheet returns a valid workbook around the XML of a sheet's rows and of one shared string.
func packSheet(t *testing.T, rows, shared string) []byte {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for name, body := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet name="a" id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Target="s.xml"/></Relationships>`,
		"xl/s.xml":                   "<worksheet>" + rows + "</worksheet>",
		"xl/sharedStrings.xml":       "<sst><si><t>" + shared + "</t></si></sst>",
	} {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name})
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(w, body)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// FuzzSupplierList reads b as a file or, if isSheet is set, as the rows of a workbook.
func FuzzSupplierList(f *testing.F) {
	files, err := filepath.Glob("testdata/*.[ct][sx][vt]")
	if err != nil || len(files) == 0 {
		f.Fatalf("no seeds: %v", err)
	}
	for _, name := range files {
		b, err := os.ReadFile(name)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b, false)
	}
	f.Add([]byte(`<row><c t="str"><v>Name</v></c><c t="str"><v>IBAN</v></c><c r="D1" t="str"><v>Supplier number</v></c></row>`+
		`<row r="3"><c t="s"><v>0</v></c><c t="str"><v>DE89370400440532013000</v></c><c r="D3"><v>7.0001E4</v></c></row>`), true)
	f.Fuzz(func(t *testing.T, b []byte, isSheet bool) {
		if isSheet {
			b = packSheet(t, string(b), "Nordlicht GmbH")
		}
		report, err := list.Read("list", b, list.Options{})
		if err != nil {
			if code := doc.CodeOf(err); code != doc.Invalid && code != doc.TooLarge {
				t.Fatalf("error with code %s: %v", code, err)
			}
			return
		}
		if n := len(report.Suppliers); n == 0 || n+len(report.Skipped) > report.Rows {
			t.Fatalf("%d suppliers and %d skipped rows from %d rows", n, len(report.Skipped), report.Rows)
		}
		for _, s := range report.Suppliers {
			if s.Name == "" || s.DaysToPay < 0 || s.DaysToPay > 365 {
				t.Fatalf("invalid supplier %+v", s)
			}
		}
	})
}

func TestWorkbookThatRepeatsALongStringIsRefused(t *testing.T) {
	t.Parallel()
	b := packSheet(t, strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 5000), strings.Repeat("x", 256<<10))
	if _, err := list.Read("list", b, list.Options{}); doc.CodeOf(err) != doc.TooLarge {
		t.Errorf("error %v, want TooLarge", err)
	}
}
