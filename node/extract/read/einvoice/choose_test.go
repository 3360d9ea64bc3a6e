package einvoice

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestChoose: a PDF may hold the data of other invoices beside its own.
func TestChoose(t *testing.T) {
	t.Parallel()
	file := func(name, number string) File {
		return File{Name: name, Fields: []doc.Field{{Name: "invoice_number", Value: number}, {Name: "gross_total", Type: doc.Money, Value: "119.00"}}}
	}
	pages := printed("Rechnungsnummer RE-815", "Gesamt 119,00")
	for name, c := range map[string]struct {
		files []File
		want  string
	}{
		"the standard's name":  {[]File{file("alt.xml", "RE-700"), file("factur-x.xml", "RE-815")}, "RE-815"},
		"the number shown":     {[]File{file("anlage.xml", "SUB-77"), file("rechnung.xml", "RE-815")}, "RE-815"},
		"nothing tells":        {[]File{file("a.xml", "X-1"), file("b.xml", "X-2")}, "X-1"},
		"name against another": {[]File{file("old.xml", "RE-815"), file("xrechnung.xml", "RE-999")}, "RE-999"},
	} {
		if got := Choose(c.files, pages).Fields[0].Value; got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}
