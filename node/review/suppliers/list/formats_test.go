package list_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

func fixture(t testing.TB, name string) []byte {
	t.Helper()
	b, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// packODS returns an OpenDocument spreadsheet with the given content.
func packODS(t testing.TB, content, manifest string) []byte {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for name, body := range map[string]string{"mimetype": "application/vnd.oasis.opendocument.spreadsheet", "content.xml": content, "META-INF/manifest.xml": manifest} {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name})
		if err == nil {
			_, err = io.WriteString(w, body)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestWorkbookFormatsMatchCSV(t *testing.T) {
	t.Parallel()
	want := read(t, "plain.csv", fixture(t, "plain.csv")).Suppliers
	if len(want) != 3 {
		t.Fatalf("plain.csv has %d suppliers, want 3", len(want))
	}
	for _, name := range []string{"excel-97.xls", "excel-xml.xls", "calc.ods"} {
		if r := read(t, name, fixture(t, name)); !reflect.DeepEqual(r.Suppliers, want) || len(r.Doubts) > 0 {
			t.Errorf("%s:\n got %+v, doubts %v\nwant %+v", name, r.Suppliers, r.Doubts, want)
		}
	}
}

// The fixture was written by xlwt. Its shared strings span several records, and it has a hidden sheet and row.
func TestXLSWithContinuedStrings(t *testing.T) {
	t.Parallel()
	r := read(t, "continued.xls", fixture(t, "continued.xls"))
	if len(r.Suppliers) != 299 || fmt.Sprint(r.Skipped) != "[{Lieferanten 301 Bürobedarf Nordlicht 300 hidden}]" {
		t.Fatalf("%d suppliers, skipped %v", len(r.Suppliers), r.Skipped)
	}
	if got, want := summary(r.Suppliers[:2]), "70001 Łódzka Spółdzielnia 1 4711(2024-12-31); 70002 Bürobedarf Nordlicht 2 blocked"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for i, s := range r.Suppliers {
		name := fmt.Sprint([]string{"Łódzka Spółdzielnia ", "Bürobedarf Nordlicht "}[i%2], i+1)
		if s.Name != name || s.Number != fmt.Sprint(70001+i) || s.Postcode != "01067" {
			t.Errorf("row %d: %+v", i+2, s)
		}
	}
}

// Each sample has the same two suppliers, with the format's ways to skip, merge and hide cells.
const (
	sampleHTML = `<html><style>td{}</style><table><tr><td><table><tr><th colspan=2>Kreditor<th>Ort<th>Name
		<tr><td>00071<td><td rowspan=2>Kiel<td><b>Anker</b> &amp;<br>S&ouml;hne KG<script>x()</script>
		<tr><td colspan="2">72</td><td>Brise&nbsp;AG</td></tr><tr style="display: none"><td>73<td><td><td>Alt AG</table></table>`
	sampleExcelXML = `<?xml version="1.0" encoding="windows-1252"?><ss:Workbook xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet">
		<Styles><Style ss:ID="z"><NumberFormat ss:Format="00000"/></Style></Styles><Worksheet ss:Name="A"><Table>
		<Row><Cell ss:MergeAcross="1"><Data>Kreditor</Data></Cell><Cell><Data>Name</Data></Cell></Row>
		<Row><Cell ss:StyleID="z"><Data ss:Type="Number">71</Data></Cell><Cell ss:Index="3"><Data><B>Anker</B> & S` + "\xf6" + `hne KG</Data><Comment><Data>x</Data></Comment></Cell></Row>
		<Row ss:Index="9"><Cell><Data ss:Type="Number">7.2E1</Data></Cell><Cell/><Cell><Data>Brise AG</Data></Cell></Row>
		<Row ss:Hidden="1"><Cell><Data>73</Data></Cell><Cell/><Cell><Data>Alt AG</Data></Cell></Row></Table></Worksheet>
		<Worksheet ss:Name="B"><Table><Row><Cell><Data>Name</Data></Cell></Row><Row><Cell><Data>Alt AG</Data></Cell></Row></Table>
		<WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet></ss:Workbook>`
	sampleODS = `<document-content><automatic-styles><style name="h" family="table"><table-properties display="false"/></style></automatic-styles><table name="A">
		<table-row><table-cell><p>Kreditor</p></table-cell><covered-table-cell/><table-cell/><table-cell><p>Name</p></table-cell></table-row>
		<table-row><table-cell value="71"><p>00071</p></table-cell><table-cell number-columns-repeated="2"/>
		<table-cell><annotation><p>x</p></annotation><p>Anker<s/>&amp;</p><p><span>Söhne</span> KG</p></table-cell></table-row>
		<table-row><table-cell value="72"><p>72,00</p></table-cell><table-cell number-columns-repeated="2"/><table-cell><p>Brise AG</p></table-cell></table-row>
		<table-row number-rows-repeated="1048000"><table-cell number-columns-repeated="16384"/></table-row></table>
		<table name="B" style-name="h"><table-row><table-cell><p>Name</p></table-cell></table-row><table-row><table-cell><p>Alt AG</p></table-cell></table-row></table></document-content>`
)

func TestMarkupFormats(t *testing.T) {
	t.Parallel()
	for name, b := range map[string][]byte{"HTML": []byte(sampleHTML), "Excel XML": []byte(sampleExcelXML), "ODS": packODS(t, sampleODS, "")} {
		if got, want := summary(read(t, name, b).Suppliers), "00071 Anker & Söhne KG; 72 Brise AG"; got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

func TestUnreadableWorkbooksAreRefused(t *testing.T) {
	t.Parallel()
	xls := fixture(t, "continued.xls")
	const bof = "\x09\x08\x10\x00\x00\x06"
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"truncated .xls":  {xls[:len(xls)/2], "damaged"},
		"Excel 95":        {bytes.Replace(xls, []byte(bof), []byte(bof[:5]+"\x05"), 1), "old Excel format"},
		"encrypted .xls":  {bytes.Replace(xls, []byte("\xe1\x00\x02\x00"), []byte("\x2f\x00\x02\x00"), 1), "password"},
		"truncated XML":   {[]byte(sampleExcelXML[:len(sampleExcelXML)/2]), "damaged"},
		"truncated HTML":  {[]byte(sampleHTML[:len(sampleHTML)/2]), "damaged"},
		"other XML":       {[]byte("<Invoice><ID>1</ID></Invoice>"), "is not a table"},
		"encrypted .ods":  {packODS(t, "\x01\x02", "<encryption-data/>"), "password"},
		"repeated filled": {packODS(t, `<table><table-row number-rows-repeated="999999999"><table-cell><p>x</p></table-cell></table-row></table>`, ""), "more than 200000 rows"},
	} {
		if _, err := list.Read("list", c.file, list.Options{}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: error %v, want %q", name, err, c.want)
		}
	}
}

func TestAmbiguousColumnsAreReported(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"Nr;Lieferantennummer;Name\n1;70001;Anker KG\n":                  "[{ 1 Lieferantennummer / Nr which-number}]",
		"Kreditor;Name;Kontonummer\n70001;Anker KG;47110000\n":           "[{ 1 Kreditor / Kontonummer which-number}]",
		"Kreditor;Firma;Name\n70001;Anker KG;Jana Ohlsen\n":              "[{ 1 Firma / Name which-name}]",
		"Nr;Kreditor;Firma;Name\n70001;70001;Anker KG;Anker KG\n":        "[]",
		"Kreditor;Name;Kontonummer;BLZ\n70001;Anker KG;4711000;99990000": "[]",
	} {
		if got := fmt.Sprint(read(t, "list", []byte(text)).Doubts); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}

func TestListsOfBusinessPartners(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"CardCode;CardName;CardType;GroupCode;PayTermsGrpCode;Series;SalesPersonCode\nCardCode;CardName;CardType;GroupCode;GroupNum;Series;SlpCode\nV1;Anker KG;S;1;2;3;4\nC1;Brise AG;C;1;2;3;4\n",
		"CardCode;CardName;CardType;GroupCode;Series;SlpCode\nBP Code;BP Name;BP Type;Group Code;Series;Sales Employee\nV1;Anker KG;S;1;2;3\nL1;Brise AG;L;1;2;3\n",
		"Id,Name,Alias name,Customer,Vendor,Customer code,Vendor code\n1,Anker KG,,0,1,,V1\n2,Brise AG,,1,0,C1,\n",
		"ID;Name;Kunde;Lieferant;Kundennummer;Lieferantennummer\n1;Anker KG;1;1;C2;V1\n2;Brise AG;1;0;C1;\n",
	} {
		if got := summary(read(t, "list", []byte(text)).Suppliers); got != "V1 Anker KG" {
			t.Errorf("%q: got %s", text, got)
		}
	}
}

// FuzzWorkbookFormats reads b as a file or, if isODS is set, as the content of an OpenDocument spreadsheet.
func FuzzWorkbookFormats(f *testing.F) {
	f.Add(fixture(f, "excel-97.xls"), false)
	f.Add([]byte(sampleHTML), false)
	f.Add([]byte(sampleExcelXML), false)
	f.Add([]byte(sampleODS), true)
	f.Fuzz(func(t *testing.T, b []byte, isODS bool) {
		if isODS {
			b = packODS(t, string(b), "")
		}
		r, err := list.Read("list", b, list.Options{})
		if code := doc.CodeOf(err); err != nil && code != doc.Invalid && code != doc.TooLarge || err == nil && len(r.Suppliers) == 0 {
			t.Fatalf("%d suppliers, error %v", len(r.Suppliers), err)
		}
	})
}
