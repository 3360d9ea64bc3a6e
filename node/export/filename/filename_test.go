package filename

import (
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

var testTypes = []doc.Type{{Name: "invoice", Fields: []doc.FieldSpec{{Name: "due_date"}, {Name: "type"}, {Name: "line_items", Type: doc.Table}}}}

// invoice returns a processed invoice. An empty value is missing.
func invoice(date, supplier, number string) doc.Record {
	return doc.Record{
		Arrival: doc.Arrival{
			ID: "0123456789abcdefghjkmnpqrs", Name: `C:\scans\scan 1.2.TIF`, Reference: "PO/7", ReceivedAt: time.Date(2026, 12, 1, 9, 0, 0, 0, time.Local),
			Metadata: doc.NewMetadata(map[string]string{"site": "Kiel"}),
		},
		Result: &doc.Result{Type: "invoice", Fields: []doc.Field{
			{Name: "invoice_date", Value: date}, {Name: "seller_name", Value: supplier}, {Name: "invoice_number", Value: number},
			{Name: "gross_total", Value: "1.00"}, {Name: "due_date", Value: "2026-12-24"}, {Name: "type", Value: "own"},
		}},
	}
}

func TestPattern_Name(t *testing.T) {
	t.Parallel()
	full, bare := invoice("2026-11-23", "Müller & Co.", "R/1"), invoice("", "", "")
	for _, c := range []struct {
		pattern string
		record  doc.Record
		want    string
	}{
		{ByValues, full, "2026-11-23 Müller & Co. R-1.pdf"},
		{ByOriginal + ".pdf", full, "scan 1.2.pdf"},
		{"{year}/{month}/{supplier}/{total}", full, "2026/11/Müller & Co/1.00.pdf"},
		{"{type} {field.type} {due_date} {reference} {metadata.site} {received}", full, "invoice own 2026-12-24 PO-7 Kiel 2026-12-01.pdf"},
		{"{date}_{supplier}_{number}", invoice("2026-11-23", "", "7"), "2026-11-23_7.pdf"},
		{"{date}_{supplier}_{number}", invoice("", "A", ""), "A.pdf"},
		{"{supplier} ({number})", invoice("", "A", ""), "A.pdf"},
		{"{supplier}/" + ByValues, bare, "unknown/scan 1.2.pdf"},
		{ByOriginal, doc.Record{Arrival: doc.Arrival{Name: "IT01_7.xml.P7M"}}, "IT01_7.pdf"},
		{ByValues, doc.Record{Arrival: doc.Arrival{ID: "abc"}}, "abc.pdf"},
		{"{supplier}/{number}", invoice("", "../../etc", `..\x:y*?`), "etc/x-y.pdf"},
		{`{supplier}\{number}`, invoice("", "A", `B\1`), "A/B-1.pdf"},
		{"{number} {supplier}", invoice("", "A", "-57.70"), "_-57.70 A.pdf"},
		{"{number}", invoice("", "", "--force"), "force.pdf"},
		{"{supplier}", invoice("", "Nul", ""), "_Nul.pdf"},
		{"{supplier}", invoice("", "com1.txt", ""), "_com1.txt.pdf"},
		{"{supplier}", invoice("", "a\u202efdp.exe\x00\r\nb\xff", ""), "afdp.exe b.pdf"},
		{"{supplier}", invoice("", "Mu\u0308ller {id}", ""), "Müller {id}.pdf"},
		{ByValues, invoice("2026-11-23", strings.Repeat("株", 300), "R-1"), "2026-11-23 " + strings.Repeat("株", 61) + " R-1.pdf"},
		{"{supplier} {date} {number}", doc.Record{Result: &doc.Result{Type: "contract", Fields: []doc.Field{
			{Name: "party", Value: "Hafenbau"}, {Name: "effective_date", Value: "2026-01-01"},
		}}}, "Hafenbau 2026-01-01.pdf"},
	} {
		p, err := Parse(c.pattern, ".pdf", testTypes)
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Name(c.record); got != c.want {
			t.Errorf("%s: got %q, want %q", c.pattern, got, c.want)
		}
	}
}

func TestPattern_ReceivedIsTheLocalDay(t *testing.T) { // not parallel, because it changes the time zone
	local := time.Local
	t.Cleanup(func() { time.Local = local })
	time.Local = time.FixedZone("Kiritimati", 14*60*60)
	p, err := Parse("{received}", ".pdf", nil)
	got := p.Name(doc.Record{Arrival: doc.Arrival{ReceivedAt: time.Date(2026, 12, 1, 23, 0, 0, 0, time.UTC)}})
	if got != "2026-12-02.pdf" {
		t.Errorf("got %q (%v)", got, err)
	}
}

func TestParse_RejectsInvalidPatterns(t *testing.T) {
	t.Parallel()
	for pattern, want := range map[string]string{
		"{suplier}": "unknown placeholder {suplier}", "{line_items}": "unknown placeholder", "{}": "unknown placeholder", "{date": "unmatched brace",
		"/{id}": "without a name", "../{id}": "without a name", "{id}/": "without a name", "a/b/c/d/e": "too long", strings.Repeat("a", 201): "too long",
	} {
		if _, err := Parse(pattern, ".pdf", testTypes); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", pattern, err, want)
		}
	}
}

func TestSet_NumbersEqualNames(t *testing.T) {
	t.Parallel()
	var s Set
	for _, c := range [][2]string{
		{"a (2).pdf", "a (2).pdf"}, {"a.pdf", "a.pdf"}, {"A.pdf", "A (3).pdf"}, {"a (3).pdf", "a (4).pdf"}, {"x/a.pdf", "x/a.pdf"}, {"X/a.pdf", "x/a (2).pdf"},
		{"X/Y/b.pdf", "x/Y/b.pdf"}, {"x/y/c.pdf", "x/Y/c.pdf"},
	} {
		if got := s.Claim(c[0]); got != c[1] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}

func FuzzPattern_Name(f *testing.F) {
	f.Add("{supplier}/{number}", "..", ". .")
	f.Add("{supplier}{number}", "co", "n")
	f.Add("?/"+strings.Repeat("x", 150)+"{supplier}{number}", strings.Repeat("é", 200), "\u202e")
	f.Fuzz(func(t *testing.T, pattern, supplier, number string) {
		p, err := Parse(pattern, ".pdf", testTypes)
		if err != nil {
			return
		}
		name := p.Name(invoice("", supplier, number))
		if !filepath.IsLocal(name) || !utf8.ValidString(name) || strings.Count(name, "/") != strings.Count(pattern, "/")+strings.Count(pattern, `\`) {
			t.Fatalf("%q is not a local path with the pattern's folders", name)
		}
		for part := range strings.SplitSeq(name, "/") {
			if len(part) > 240 || part[0] == '.' || reservedName.MatchString(part) || strings.ContainsAny(part, "\\:*?\"<>|\n\x00\u202e") {
				t.Fatalf("%q is not a portable name", part)
			}
		}
	})
}
