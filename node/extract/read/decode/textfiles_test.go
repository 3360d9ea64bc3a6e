package decode_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/sys/charset"
)

// openText opens a file that needs no PDF engine.
func openText(t *testing.T, in decode.Input, content string) (*decode.File, error) {
	t.Helper()
	in.R, in.Size = strings.NewReader(content), int64(len(content))
	return decode.Open(t.Context(), in, decode.Limits{}, nil)
}

// textLines returns the lines of all pages of a text file, with a tab wherever the words are far apart. It checks that
// every word has a box on its page.
func textLines(t *testing.T, content string) string {
	t.Helper()
	f, err := openText(t, decode.Input{}, content)
	if err != nil {
		t.Fatalf("%.60q: %v", content, err)
	}
	return linesOf(t, f)
}

// linesOf is like textLines, for an open file.
func linesOf(t *testing.T, f *decode.File) string {
	t.Helper()
	var out strings.Builder
	for n := 1; n <= f.NumPages; n++ {
		page, err := f.Page(t.Context(), n)
		if err != nil {
			t.Fatal(err)
		}
		for i, w := range page.Words {
			switch {
			case w.Box.W() <= 0 || w.Box[2] >= page.Width || w.Box[3] >= page.Height:
				t.Errorf("%q has the box %v on a page of %d x %d", w.Text, w.Box, page.Width, page.Height)
			case i == 0 || w.Line != page.Words[i-1].Line:
				out.WriteByte('\n')
			case w.Box[0]-page.Words[i-1].Box[2] > w.Box.H():
				out.WriteByte('\t')
			default:
				out.WriteByte(' ')
			}
			out.WriteString(w.Text)
		}
	}
	return strings.TrimPrefix(out.String(), "\n")
}

func TestTextFormats(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]string{
		"Lease\r\n\r\nRent: 1,200.00\r\nDeposit: 2,400.00\r\n":                      "Lease\nRent: 1,200.00\nDeposit: 2,400.00",
		"Dear Bob, hello\rThanks, Ann\r":                                            "Dear Bob, hello\nThanks, Ann",
		"# of items: 3\nCard ****1234****\n":                                        "# of items: 3\nCard ****1234****",
		"{\"a\":\"x\",\"b\":2}\n{\"a\":\"y\",\"b\":3}\n":                            "{\"a\":\"x\",\"b\":2}\n{\"a\":\"y\",\"b\":3}",
		"\ufeffBMW part,Price\n\"Nut, large\",\"1,200.00\"\n\n7,8\n":                "BMW part\tPrice\nNut, large\t1,200.00\n7\t8",
		"Liste\nTeil;Preis;Menge\nRohr 5\";1,50;2\nMutter;0,20;3\n":                 "Liste\nTeil\tPreis\tMenge\nRohr 5\"\t1,50\t2\nMutter\t0,20\t3",
		"a, b, c\n1, \"x, y\", 3\n4, 5, 6\n":                                        "a\tb\tc\n1\tx, y\t3\n4\t5\t6",
		"```csv\na,b\n\x1b[1m**x**\x1b[0m,2\n```\n":                                 "a\tb\n**x**\t2",
		"<book><by><name>X</name></by><by><name>Y</name></by><name>Z</name></book>": "book\nby\nname: X\nby\nname: Y\n(end of by)\nname: Z",
		"a\tb c\n1\t2\n": "a\tb c\n1\t2",
		"<!-- x -->\n# Lease\n\n**Rent:** 12\n\n| a | b |\n|--|-:|\n|1|x\\|y|\n": "Lease\nRent: 12\na\tb\n1\tx|y",
		`<!doctype html><script>no</script><img src="x.png"><p>Name: <input value="Ann"><pre>a` + "\n" + `b</pre>` +
			`<table><caption>Fees</caption><tr><td>x<td>1</table>`: "Name: Ann\na\nb\nFees\nx\t1",
		"<html><p>می\u200cخواهم</p><p>&zwnj;&nbsp;Rech&shy;nung</p>": "می\u200cخواهم\nRechnung",
		`<?xml version="1.0"?><!DOCTYPE o [<!ENTITY co "Acme"><!ENTITY ext SYSTEM "other.txt">]>` +
			`<o xmlns="urn:x" orderId="7"><UnitPrice currency="EUR">2.50</UnitPrice><n><![CDATA[a<b]]> &co; &ext;</n></o>`: "o\torder Id: 7\nUnit Price: 2.50\tcurrency: EUR\nn: a<b Acme &ext;",
		"שם הלקוח: Acme Ltd 12\n": "שם הלקוח: Acme Ltd 12",
	} {
		if got := textLines(t, content); got != want {
			t.Errorf("%q:\n got %q\nwant %q", content, got, want)
		}
	}
}

func TestTextEncodings(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{"utf-16le", "\ufeffСчёт 请求书"}, {"utf-16be", "\ufeffΤιμή 12"}, {"utf-16le", "Größe 12 m"}, {"utf-8", "\ufeff請求書 €"},
		{"windows-1252", "Größe: 12 m³, café, Søren, 5 €"}, {"windows-1250", "Spółka Złoty Dąb"}, {"windows-1250", "Příjemce zboží"},
		{"windows-1252", "Total £85"}, {"windows-1252", "We don’t sell “seconds” – O’Brien"}, {"macintosh", "Müller, Große Straße"},
		{"windows-874", "ใบกำกับภาษี รวมเงินทั้งสิ้น"}, {"windows-1255", "חשבונית מס ללקוח"}, {"windows-1256", "فاتورة ضريبية للعميل"}, {"euc-jp", "請求書の合計金額"},
		{"windows-1254", "Satış faturası"}, {"windows-1251", "Договор аренды нежилого помещения"}, {"koi8-r", "Договор аренды нежилого помещения"},
		{"windows-1253", "Τιμολόγιο παροχής υπηρεσιών προς τον πελάτη"}, {"shift_jis", "請求書 株式会社さくら 合計金額"},
		{"gbk", "增值税发票 北京有限公司 合计金额"}, {"big5", "統一發票 台北有限公司 合計金額"}, {"euc-kr", "세금계산서 주식회사 합계 금액"},
	} {
		e, err := htmlindex.Get(c[0])
		if err != nil {
			t.Fatal(err)
		}
		file, err := e.NewEncoder().String(c[1])
		if err != nil {
			t.Fatal(err)
		}
		want := strings.TrimPrefix(c[1], "\ufeff")
		f, err := openText(t, decode.Input{Encoding: charset.Hints{Chosen: c[0]}}, file)
		if err != nil || linesOf(t, f) != want || f.GuessedEncoding != "" {
			t.Errorf("%s: the chosen encoding does not give %q: %v", c[0], want, err)
		}
		isCertain := want != c[1] || c[0] == "windows-1252" // it has a byte order mark, or is the most common guess
		if f, err = openText(t, decode.Input{}, file); err != nil && c[0] == "utf-16le" && !isCertain {
			continue
		}
		if err != nil || (f.GuessedEncoding == "") != (want != c[1]) || isCertain && linesOf(t, f) != want {
			t.Errorf("%s: %q gives %+v, %v", c[0], want, f, err)
		}
	}
	if got := textLines(t, "<?xml version='1.0' encoding='ISO-8859-2'?><a>Plze\xf2</a>"); got != "a: Plzeň" {
		t.Errorf("declared encoding: got %q", got)
	}
}

func TestWideAndLongTextLosesNothing(t *testing.T) {
	t.Parallel()
	csv := func(columns, rows int) string {
		var b bytes.Buffer
		for row := range rows + 1 {
			for column := range columns {
				if fmt.Fprintf(&b, "%s", strings.Repeat(",", min(column, 1))); row == 0 {
					fmt.Fprintf(&b, "head %c%c", 'a'+column/26, 'a'+column%26)
				} else {
					fmt.Fprintf(&b, "cell %d/%d", row, column)
				}
			}
			b.WriteByte('\n')
		}
		return b.String()
	}
	wide := csv(40, 50)
	if got := textLines(t, wide); got != strings.ReplaceAll(strings.TrimSpace(wide), ",", "\t") {
		t.Errorf("40 columns: got %.300q", got)
	}
	if got := textLines(t, csv(300, 2)); !strings.HasSuffix(got, "\nhead lm: cell 2/298\nhead ln: cell 2/299") {
		t.Errorf("300 columns: got …%q", got[len(got)-100:])
	}
	f, err := openText(t, decode.Input{}, csv(2, 120))
	if err != nil || f.NumPages != 3 {
		t.Fatalf("120 rows: %+v, %v", f, err)
	}
	if page, err := f.Page(t.Context(), 3); err != nil || page.Words[0].Text != "head" || page.Words[5].Text != "101/0" {
		t.Errorf("the third page does not begin with the header and row 101: %v", err)
	}
	for _, long := range []string{strings.Repeat("word ", 3000), "see " + strings.Repeat("x", 600), strings.Repeat("本契約は、東京で締結する。", 300)} {
		if got := textLines(t, long); strings.Join(strings.Fields(got), "") != strings.Join(strings.Fields(long), "") {
			t.Errorf("%.20s: got %.100q", long, got)
		}
	}
}

func TestTextPagesKeepThePixelLimit(t *testing.T) {
	const limit = 1 << 20
	for name, content := range map[string]string{
		"text":       "Invoice 7\nTotal 12.00\n",
		"wide table": strings.Repeat("heading,", 29) + "Total\n" + strings.Repeat(strings.Repeat("value,", 29)+"12.00\n", 3),
		"e-mail":     "From: a@example.com\r\nTo: b@example.com\r\nSubject: Invoice\r\n\r\nTotal 12.00\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			firstPage := func(maxPixels int) (*decode.Page, error) {
				f, err := tryOpen([]byte(content), decode.Limits{MaxPixels: maxPixels})
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = f.Close() })
				return f.Page(t.Context(), 1)
			}
			full, err := firstPage(0)
			if err != nil {
				t.Fatal(err)
			}
			reduced, err := firstPage(limit)
			if err != nil {
				t.Fatal(err)
			}
			if pixels := reduced.Width * reduced.Height; pixels > limit || pixels < limit*9/10 {
				t.Errorf("the page has %d x %d pixels, want just under %d", reduced.Width, reduced.Height, limit)
			}
			if len(full.Words) == 0 || len(reduced.Words) != len(full.Words) {
				t.Errorf("the page has %d words, and %d at full resolution", len(reduced.Words), len(full.Words))
			}
			if len(full.Warnings) != 0 || len(reduced.Warnings) != 1 || reduced.WarningDetails[0].Code != doc.WarnResolutionReduced {
				t.Errorf("the warnings are %v, and %v at full resolution", reduced.Warnings, full.Warnings)
			}
			if _, err := firstPage(1000); err == nil || !strings.Contains(err.Error(), "too large to be read") {
				t.Errorf("with a limit of 1,000 pixels: %v", err)
			}
		})
	}
}

func TestTextRefusals(t *testing.T) {
	t.Parallel()
	for content, want := range map[string]string{
		"\x00\x01\x02\x03 junk \x00\x10":                  doc.DetailUnsupported,
		"\x8f\x03\x11\xfe\x07\x99 junk \x02":              doc.DetailUnsupported,
		`{\rtf1 text}`:                                    doc.DetailUnsupported,
		`<?xml version="1.0"?><order><id>1</id><open>cut`: doc.DetailDamaged,
	} {
		if _, err := openText(t, decode.Input{}, content); doc.DetailOf(err) != want {
			t.Errorf("%q: got %v, want %s", content, err, want)
		}
	}
	if _, err := openText(t, decode.Input{}, strings.Repeat("a long text\n", 400_000)); doc.CodeOf(err) != doc.TooLarge {
		t.Errorf("5 MB of text: %v", err)
	}
	for _, sidecar := range []string{"pages: 2", "a,b\nc,d\n", "<html><p>x</p>", "<scan><pages>2</pages></scan>"} {
		if _, err := openText(t, decode.Input{RefuseText: true}, sidecar); doc.DetailOf(err) != doc.DetailUnsupported {
			t.Errorf("%q although text is refused: %v", sidecar, err)
		}
	}
}

func TestEInvoicesAreNotGeneralXML(t *testing.T) {
	t.Parallel()
	const ubl = `<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"><ID>1</ID>`
	for _, content := range []string{ubl, ubl + "</Invoice>", `<Comprobante xmlns="http://www.sat.gob.mx/cfd/4"/>`} {
		if f, err := openText(t, decode.Input{}, content); err != nil || f.Kind != decode.KindXML || f.NumPages != 0 {
			t.Errorf("%s: %+v, %v", content, f, err)
		}
	}
	for content, want := range map[string]bool{
		`<Finvoice><a>1</a></Finvoice>`: true, `<Invoice xmlns="urn:mistyped"/>`: true, `<Envelope><Body>` + ubl + `</Invoice></Body></Envelope>`: true,
		`<order><InvoiceAddress>x</InvoiceAddress></order>`: false,
	} {
		if f, err := openText(t, decode.Input{}, content); err != nil || f.MayBeEInvoice != want {
			t.Errorf("%s: %+v, %v", content, f, err)
		}
	}
	if f, err := openText(t, decode.Input{AllText: true}, ubl+"</Invoice>"); err != nil || f.Kind != decode.KindXML || f.NumPages != 1 {
		t.Errorf("an e-invoice with all text: %+v, %v", f, err)
	}
}

func TestEncodingOfMailBody(t *testing.T) {
	t.Parallel()
	const mail = "From: a@example.org\r\nTo: b@example.org\r\nSubject: Racun\r\nMIME-Version: 1.0\r\nContent-Type: text/plain\r\n\r\nPekara Peri\xe6: 120,50 EUR\r\n"
	if f, err := openText(t, decode.Input{}, mail); err != nil || f.GuessedEncoding == "" {
		t.Errorf("the guess is not reported: %+v, %v", f, err)
	}
	for _, hints := range []charset.Hints{{Chosen: "windows-1250"}, {Default: "windows-1250"}} {
		if f, err := openText(t, decode.Input{Encoding: hints}, mail); err != nil || f.GuessedEncoding != "" || !strings.Contains(linesOf(t, f), "Perić") {
			t.Errorf("%+v: %+v, %v", hints, f, err)
		}
	}
}
