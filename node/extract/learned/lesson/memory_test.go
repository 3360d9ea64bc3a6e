package lesson

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// slip is a lesson about a vendor's slip.
func slip(vendor, vat, amount string) Lesson {
	p := doc.Page{Number: 1, Width: 600, Height: 800, Source: doc.FromText}
	for n, line := range []string{vendor, "VAT " + vat, "Amount " + amount + " EUR"} {
		x := 40
		for _, w := range strings.Fields(line) {
			p.Words = append(p.Words, doc.Word{Text: w, Box: doc.Box{x, 40 + 30*n, x + 8*len(w), 52 + 30*n}, Confidence: 0.99, Line: n})
			x += 8*len(w) + 6
		}
	}
	return Lesson{ID: vat, Vendor: vendor, Reading: doc.Reading{Pages: []doc.Page{p}}, Labels: map[string]string{"company": vendor, "amount": amount}}
}

// TestMemory_Next: what is learned goes into the next memory alone, which costs a copy of one vendor and not of all.
func TestMemory_Next(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "company", Type: doc.Name, Hint: "top"}, {Name: "amount", Type: doc.Money, Labels: []string{"total"}}}}
	oak, elm := slip("Oak Works Ltd.", "DE136695976", "12.50"), slip("Elm Mill GmbH", "DE115235681", "7.10")
	m := NewMemory(typ, []Lesson{oak, elm})
	if len(m.Vendors) != 2 {
		t.Fatalf("%d vendors", len(m.Vendors))
	}
	stored, err := json.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	var copied Memory
	if err := json.Unmarshal(stored, &copied); err != nil {
		t.Fatal(err)
	}
	next := m.Clone()
	again := slip("Oak Works Ltd.", "DE136695976", "99.00")
	if learned := next.Remember(typ, again); learned.New {
		t.Error("the vendor was forgotten")
	}
	copied.Remember(typ, again)
	if now, err := json.Marshal(m); err != nil || string(now) != string(stored) {
		t.Errorf("%v: the memory that others read was changed", err)
	}
	if next.Fingerprint() != copied.Fingerprint() {
		t.Error("it learned something else than a whole copy does")
	}
	if next.Vendors[1] == m.Vendors[1] || next.Vendors[0] != m.Vendors[0] {
		t.Error("one vendor is to be copied, the other not")
	}
}
