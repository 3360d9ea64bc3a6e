package party_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// TestLogoBesideAddress: large letters beside an address are no part of it.
func TestLogoBesideAddress(t *testing.T) {
	t.Parallel()
	r := fixturetest.Lines("ORKID HARDWARE TRADING", "OHT No. 9, Jalan Besar, Kampung Baru,", "43900 Sepang, Selangor", "14 Feb 2017", "Total|9.50")
	for i := range r.Pages[0].Words {
		if w := &r.Pages[0].Words[i]; w.Text == "OHT" {
			w.Box[3] += 2 * w.Box.H()
		}
	}
	if got, want := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "receipt")), "address").Value, "No. 9, Jalan Besar, Kampung Baru, 43900 Sepang, Selangor"; got != want {
		t.Errorf("address = %q, want %q", got, want)
	}
}

// TestCommaLeavesRoom: letters of one width leave a gap behind a comma that would end a cell elsewhere.
func TestCommaLeavesRoom(t *testing.T) {
	t.Parallel()
	p := fixturetest.Lines("Seller:", "Blue Door LLC", "12 Mill Creek Rd", "", "", "", "Invoice no. 12", "Total|12.00")
	for i, w := range []string{"Fremont,", "CA", "94538"} {
		x := 40 + 106*i
		p.Pages[0].Words = append(p.Pages[0].Words, doc.Word{Text: w, Box: doc.Box{x, 130, x + 80, 150}, Confidence: 1, Line: 99})
	}
	p.Pages[0].Words[len(p.Pages[0].Words)-1].Box = doc.Box{176, 130, 226, 150}
	if got := fixturetest.Field(fields.Pick(p, fixturetest.Type(t, "invoice")), "seller_city").Value; got != "Fremont" {
		t.Errorf("the town is read as %q", got)
	}
}

// TestStreetIsNoName: a receipt without a name in print begins with its address.
func TestStreetIsNoName(t *testing.T) {
	t.Parallel()
	r := lesson.New(fixturetest.Lines("Ahornweg 21", "04207 Leipzig", "Tel. 0341 00 04 718", "Total|18.30"), fixturetest.Type(t, "receipt"))
	for _, c := range r.Choices.Party.LetterheadCandidates(doc.FieldSpec{Name: "company", Type: doc.Name, Hint: "top"}) {
		if c.Value == "Ahornweg 21" || c.Value == "Leipzig" {
			t.Errorf("%q may be the company", c.Value)
		}
	}
}

func TestLabelOfANumberIsNotTheCompany(t *testing.T) {
	t.Parallel()
	company := func(header ...string) string {
		r := fixturetest.Lines(append(header, "", "Datum 17.05.2025", "Summe|18,30")...)
		return fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "receipt")), "company").Value
	}
	for _, line := range []string{
		"USt-IdNr. DE958273640", "USt-IdNr.: DE 958273640", "St.-Nr. 026/123/45678", "Steuernummer 02612345678",
		"VAT Reg. No. GB123456789", "SIRET 12345678900012", "P.IVA 01234567890", "Telefon 0561 123456",
	} {
		if got := company("Ahornweg 21", "34117 Kassel", line); got != "" {
			t.Errorf("%s: the company is %q, want none", line, got)
		}
	}
	for _, name := range []string{"Tax Corner", "RCS Trading", "RCS 24 Bakery"} {
		if got := company(name, "Ahornweg 21", "34117 Kassel", "USt-IdNr. DE958273640"); got != name {
			t.Errorf("the company is %q, want %q", got, name)
		}
	}
}

func TestFontShowsWhereTheNameEnds(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		first, second string
		sizes         [2]float32
		want          string
		accepted      bool
	}{
		{"Kestrel Northern", "Inland Water Boards", [2]float32{28, 28}, "Kestrel Northern Inland Water Boards", true},
		{"Marc Lefort", "Graphiste indépendant", [2]float32{28, 20}, "Marc Lefort", true},
		{"Kestrel Northern", "Timber Yards", [2]float32{28, 20}, "Kestrel Northern", false}, // may be the rest of the name
	} {
		r := fixturetest.Lines(c.first, c.second, "12 Mill Road", "Leeds LS1 4AB", "", "Invoice no. 1207", "",
			"Bill to:", "Blue Door Ltd", "3 Dock Road", "Hull HU1 2AB", "", "Total|12.00")
		for i := range r.Pages[0].Words {
			w := &r.Pages[0].Words[i]
			if w.Font, w.Size = 1, 20; w.Line <= len(c.sizes) {
				w.Size = c.sizes[w.Line-1]
			}
		}
		f := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "invoice")), "seller_name")
		if f.Value != c.want || slices.Contains(f.Checks, "proven") != c.accepted {
			t.Errorf("%s above %s: the seller is %q, with the checks %q", c.first, c.second, f.Value, f.Checks)
		}
	}
}

func TestLogoIsNoPartOfTheName(t *testing.T) {
	t.Parallel()
	r := fixturetest.Lines("Supplier:", "Blue Door Ltd BDL", "", "12 Mill Road", "Leeds LS1 4AB", "", "Invoice no. 1207", "Total|12.00")
	for i := range r.Pages[0].Words {
		if w := &r.Pages[0].Words[i]; w.Text == "BDL" {
			w.Box[1], w.Box[3] = w.Box[1]-10, w.Box[3]+15
		}
	}
	if got := fixturetest.Field(fields.Pick(r, fixturetest.Type(t, "invoice")), "seller_name").Value; got != "Blue Door Ltd" {
		t.Errorf("the seller is %q", got)
	}
}
