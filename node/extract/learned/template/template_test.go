package template

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// billType has no labels, so nothing but a template can read it.
var billType = doc.Type{Name: "bill", Checks: []string{"net+tax=total"}, Fields: []doc.FieldSpec{
	{Name: "seller", Type: doc.Name, Hint: "top"},
	{Name: "number", Type: doc.Identifier, Required: true},
	{Name: "date", Type: doc.Date},
	{Name: "site", Type: doc.Text},
	{Name: "net", Type: doc.Money},
	{Name: "tax", Type: doc.Money},
	{Name: "total", Type: doc.Money, Hint: "largest"},
}}

// bill is a document in an invented language, with its values as printed.
type bill struct {
	seller, register, number, date, site, net, tax, total string
	items                                                 []string
}

func (b bill) page() *Page {
	lines := slices.Concat(
		[]string{b.seller + "|Zakupo " + b.number, "Lirana vesto 12|Dagomi " + b.date, "Rejistar " + b.register, "", "Kupano: Harbour Works", "Lokado: " + b.site, "", "Artiko|Kvanto|Prezo"},
		b.items, []string{"", "|Bazaro|" + b.net, "|Imposto|" + b.tax, "|Pagendo|" + b.total, "", "Dankon pro mendo"})
	reading := fixturetest.Lines(lines...)
	reading.Pages[0].Source = doc.FromText
	return NewPage(layout.Arrange(reading))
}

func (b bill) learn(n int, values ...string) *Sample {
	c := Confirmation{ID: fmt.Sprint("doc", n), At: time.Unix(int64(n), 0), Supplier: b.seller, Marks: []string{MarkOf(b.register)}, Values: map[string]string{"seller": b.seller}}
	for i, v := range values {
		c.Values[billType.Fields[i+1].Name] = v
	}
	return Learn(b.page(), billType, c)
}

func setOf(samples ...*Sample) *Set {
	s := &Set{}
	for _, sample := range samples {
		s.Add(sample)
	}
	return s
}

// read returns the certain values of a document in the order of billType, and the doubts.
func (b bill) read(s *Set) string {
	r := readAndCompare(s.Match(b.page()))
	if r == nil {
		return "no template"
	}
	var out []string
	for _, spec := range billType.Fields[1:] {
		if v := r.Values[spec.Name]; v.Certain {
			out = append(out, v.Value)
		} else {
			out = append(out, "?")
		}
	}
	return strings.Join(append(out, r.Doubts...), "|")
}

var (
	firstBill   = bill{"Oak Mill", "44017788", "A-101", "14.03.2026", "North Yard", "100,00", "20,00", "120,00", []string{"Planks|1|100,00"}}
	firstValues = []string{"A-101", "2026-03-14", "North Yard", "100.00", "20.00", "120.00"}
	secondBill  = bill{"Oak Mill", "44017788", "A-102", "02.04.2026", "Old South Quay", "1 500,00", "300,00", "1 800,00", []string{"Beams|2|900,00", "Nails|1|100,00", "Shingles|5|500,00"}}
)

const secondRead = "A-102|2026-04-02|Old South Quay|1500.00|300.00|1800.00"

func TestOneSampleReadsTheNextDocument(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ first, second [5]string }{ // number, date, net, tax and total
		"decimal comma":  {[5]string{"A-101", "14.03.2026", "100,00", "20,00", "120,00"}, [5]string{"A-102", "02.04.2026", "1 500,00", "300,00", "1 800,00"}},
		"month first":    {[5]string{"#A-101", "03/14/2026", "$100.00", "$20.00", "$120.00"}, [5]string{"#A-102", "04/02/2026", "$1,500.00", "$300.00", "$1,800.00"}},
		"four decimals":  {[5]string{"n.A-101", "2026-03-14", "100,0000", "20,0000", "120,0000"}, [5]string{"n.A-102", "2026-04-02", "1.500,0000", "300,0000", "1.800,0000"}},
		"month names":    {[5]string{"A-101/7", "14 March 2026", "100.00", "20.00", "120.00"}, [5]string{"A-102/1", "2 April 2026", "1'500.00", "300.00", "1'800.00"}},
		"whole amounts":  {[5]string{"A - 101", "14. 3. 2026", "100,-", "20,-", "120,-"}, [5]string{"A - 102", "2. 4. 2026", "1 500,-", "300,-", "1 800,-"}},
		"attached signs": {[5]string{"A-101", "14. März 2026", "100,00€", "20,00€", "120,00€"}, [5]string{"A-102", "2. April 2026", "1.500,00€", "300,00€", "1.800,00€"}},
	} {
		first, second := firstBill, secondBill
		first.number, first.date, first.net, first.tax, first.total = c.first[0], c.first[1], c.first[2], c.first[3], c.first[4]
		second.number, second.date, second.net, second.tax, second.total = c.second[0], c.second[1], c.second[2], c.second[3], c.second[4]
		if got := second.read(setOf(first.learn(1, firstValues...))); got != secondRead {
			t.Errorf("%s: read %s", name, got)
		}
	}
}

func TestAmbiguousDateOrderIsNotCertain(t *testing.T) {
	t.Parallel()
	first := firstBill
	first.date = "03/03/2026"
	second := secondBill
	second.date = "02/04/2026"
	if got := second.read(setOf(first.learn(1, "A-101", "2026-03-03"))); !strings.HasPrefix(got, "A-102|?") {
		t.Errorf("read %s", got)
	}
}

func TestSecondSampleRemovesCoincidences(t *testing.T) {
	t.Parallel()
	withDelivery := func(b bill, date string) bill {
		b.items = append([]string{"Liveri tago " + date}, b.items...)
		return b
	}
	first := withDelivery(firstBill, firstBill.date).learn(1, firstValues...)
	third := withDelivery(secondBill, "28.03.2026")
	if got := third.read(setOf(first)); !strings.HasPrefix(got, "A-102|?") {
		t.Errorf("two dates coincided on the only sample, but read %s", got)
	}
	if got := third.read(setOf(first, withDelivery(firstBill, "01.03.2026").learn(2, firstValues...))); got != secondRead {
		t.Errorf("read %s", got)
	}
}

func TestSameSoftwareIsNotSameSupplier(t *testing.T) {
	t.Parallel()
	set := setOf(firstBill.learn(1, firstValues...))
	for _, seller := range []string{"Elm Forge", "Oak Mill Logistics"} {
		other := secondBill
		other.seller, other.register = seller, "55028899"
		if m := set.Match(other.page()); m.Supplier != "" || len(m.Samples) > 0 || len(m.Similar) != 1 {
			t.Errorf("%s: supplier %q, %d samples, %d similar", seller, m.Supplier, len(m.Samples), len(m.Similar))
		}
	}
	namesake := secondBill
	namesake.register = "55028899"
	if got := namesake.read(set); !strings.HasSuffix(got, "supplier uncertain") {
		t.Errorf("a namesake with another registration number: %s", got)
	}
}

// supplierBill returns the first bill of supplier n. All suppliers use the same software.
func supplierBill(n int) bill {
	b := firstBill
	b.seller = strings.Map(func(r rune) rune { return r - '0' + 'a' }, fmt.Sprintf("%05d", n*7919%100000)) + " Mill"
	b.register = fmt.Sprint(10000000 + n)
	return b
}

func TestOrderOfSamplesHasNoEffect(t *testing.T) {
	t.Parallel()
	var samples []*Sample
	for n := range 60 {
		samples = append(samples, supplierBill(n%5).learn(n, firstValues...))
	}
	describe := func(s *Set) string {
		encoded, err := json.Marshal(s)
		if err != nil {
			t.Fatal(err)
		}
		out := s.Digest() + string(encoded)
		for _, sample := range s.Match(supplierBill(3).page()).Samples {
			out += sample.ID
		}
		return out
	}
	want := describe(setOf(samples...))
	if !strings.HasSuffix(want, "doc58doc53doc48doc43doc38") {
		t.Errorf("matched %s", want[len(want)-30:])
	}
	testenv.Rand(t, 1, 2).Shuffle(len(samples), func(i, j int) { samples[i], samples[j] = samples[j], samples[i] })
	half := setOf(samples[:30]...)
	before, whole := describe(half), half.Clone()
	for _, s := range samples[30:] {
		whole.Add(s)
	}
	encoded, err := json.Marshal(whole)
	var decoded Set
	if err != nil || json.Unmarshal(encoded, &decoded) != nil {
		t.Fatal("cannot encode and decode the set")
	}
	if describe(whole) != want || describe(&decoded) != want {
		t.Error("another order of arrival, or decoding, gives another set")
	}
	if describe(half) != before {
		t.Error("adding to a clone changed the original")
	}
}

func TestOldSupplierIsFoundAmongMany(t *testing.T) {
	t.Parallel()
	set := &Set{}
	for n := range 200 {
		set.Add(supplierBill(n).learn(n, firstValues...))
	}
	next := secondBill
	next.seller, next.register = supplierBill(0).seller, supplierBill(0).register
	if got := next.read(set); got != secondRead {
		t.Errorf("read %s", got)
	}
}

func BenchmarkMatch(b *testing.B) {
	for _, suppliers := range []int{10, 10000} {
		b.Run(fmt.Sprint(suppliers, " suppliers"), func(b *testing.B) {
			set := &Set{}
			for n := range suppliers {
				set.Add(supplierBill(n).learn(n, firstValues...))
			}
			text := supplierBill(0).page().text
			for b.Loop() {
				if m := set.Match(NewPage(text)); !m.Certain || len(m.Samples) != 1 {
					b.Fatalf("matched %+v", m)
				}
			}
		})
	}
}

func FuzzLearnAndRead(f *testing.F) {
	f.Add("No.A-1/2  (1 234,5600)  -$3.00  14 March 2026", "A-1")
	f.Add("a@b  1.2.3-  ,5\nOak\nMill", "Oak Mill")
	f.Fuzz(func(_ *testing.T, text, confirmed string) {
		p := NewPage(layout.Arrange(fixturetest.Pages(text + "\nalpha bravo charlie delta echo")))
		c := Confirmation{Supplier: confirmed, Marks: []string{MarkOf(confirmed)}, Values: map[string]string{}, Read: map[string]string{}}
		for _, spec := range billType.Fields {
			c.Values[spec.Name], c.Read[spec.Name] = confirmed, text
		}
		m := setOf(Learn(p, billType, c)).Match(p)
		readAndCompare(m)
		for _, spec := range billType.Fields {
			m.RepeatsError(spec, text, value.Hints{})
		}
	})
}

// readAndCompare reads a bill's values, and compares the bill with its samples.
func readAndCompare(m *Match) *Reading {
	r := m.ReadValues(billType, value.Hints{}, nil)
	if r == nil {
		return nil
	}
	d := Document{Type: billType, Known: heading.Known{Names: []string{m.Supplier}}}
	for _, v := range r.Values {
		if !v.Box.Empty() && v.Page == m.page.firstPage() {
			d.Known.Boxes = append(d.Known.Boxes, v.Box)
		}
	}
	m.Compare(d, r)
	return r
}
