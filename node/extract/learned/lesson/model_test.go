package lesson_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/trust"
)

// slipType is a type of which the rules know the labels, and not which of two
// dates and two amounts its vendors mean.
var slipType = doc.Type{Name: "slip", Fields: []doc.FieldSpec{
	{Name: "vendor", Type: doc.Name, Hint: "top"},
	{Name: "when", Type: doc.Date, Hint: "first", Labels: []string{"date"}},
	{Name: "sum", Type: doc.Money, Hint: "largest", Labels: []string{"total"}},
}}

// slip is a document of vendor v whose sum is "after deposit", which stands under
// the larger amount that carries the label.
func slip(v, n int) lesson.Lesson {
	total := 1000 + 37*n + 11*v
	deposit := 100 + 7*n
	money := func(c int) string { return fmt.Sprintf("%d.%02d", c/100, c%100) }
	name := []string{"Alder", "Birch", "Cedar", "Dogwood", "Elm", "Fir", "Gorse", "Hazel"}[v%8]
	day := 1 + (n+v)%27
	return lesson.Lesson{
		ID: fmt.Sprintf("%d-%d", v, n), Vendor: name,
		Reading: fixturetest.Lines(name+" Trading Ltd", fmt.Sprintf("%d Long Road", 10+v), "Date|"+fmt.Sprintf("%02d.03.2026", day),
			"Article|"+money(total-300), "Article|3.00", "Total|"+money(total), "Deposit|"+money(deposit), "To pay now|"+money(total-deposit)),
		Labels: map[string]string{"vendor": name + " Trading Ltd", "when": fmt.Sprintf("2026-03-%02d", day), "sum": money(total - deposit)},
	}
}

func slips(vendors, each int) []lesson.Lesson {
	var out []lesson.Lesson
	for v := range vendors {
		for n := range each {
			out = append(out, slip(v, n))
		}
	}
	return out
}

func right(t *testing.T, k lesson.Knowledge, ls []lesson.Lesson, field string) int {
	t.Helper()
	n := 0
	for _, l := range ls {
		f := fixturetest.Field(fields.PickWith(l.Reading, slipType, k), field)
		if value.CompareForm(f.Type, f.Value) == value.CompareForm(f.Type, l.Labels[field]) && f.Value != "" {
			n++
		}
	}
	return n
}

// TestLearnFindsWhatTheRulesCannot: the rules take the labelled, larger amount;
// eight documents of others show that what is below is meant, also at a vendor
// that was never seen.
func TestLearnFindsWhatTheRulesCannot(t *testing.T) {
	t.Parallel()
	strangers := []lesson.Lesson{slip(6, 3), slip(6, 4), slip(7, 5)}
	if n := right(t, lesson.Knowledge{}, strangers, "sum"); n != 0 {
		t.Fatalf("the rules are right %d times: the test tests nothing", n)
	}
	m, err := fields.Learn(slipType, slips(6, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	for _, field := range []string{"vendor", "when", "sum"} {
		if n := right(t, lesson.Knowledge{Model: m}, strangers, field); n != len(strangers) {
			t.Errorf("%s: %d of %d right", field, n, len(strangers))
		}
	}
	f := fixturetest.Field(fields.PickWith(strangers[0].Reading, slipType, lesson.Knowledge{Model: m}), "sum")
	if f.Model != m.Digest() || f.Confidence <= 0 || f.Confidence > 1 || f.Box == nil || f.Method != "scorer" {
		t.Errorf("%+v: want the model's name, a confidence and a place", f)
	}
}

func TestModelKeepsItsName(t *testing.T) {
	t.Parallel()
	m, err := fields.Learn(slipType, slips(4, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	b, err := m.Encode()
	if err != nil {
		t.Fatal(err)
	}
	again, err := lesson.DecodeModel(b)
	if err != nil {
		t.Fatal(err)
	}
	other, err := fields.Learn(slipType, slips(4, 3), lesson.LearnOptions{Card: lesson.Card{MadeAt: time.Unix(1e9, 0)}})
	if err != nil {
		t.Fatal(err)
	}
	if again.Digest() != m.Digest() || other.Digest() != m.Digest() {
		t.Errorf("kept: %s, trained again: %s, want %s", again.Digest(), other.Digest(), m.Digest())
	}
	l := slip(7, 1)
	if a, b := fixturetest.Field(fields.PickWith(l.Reading, slipType, lesson.Knowledge{Model: m}), "sum"), fixturetest.Field(fields.PickWith(l.Reading, slipType, lesson.Knowledge{Model: again}), "sum"); a.Confidence != b.Confidence || a.Value != b.Value {
		t.Errorf("kept and read again it says %v, not %v", b, a)
	}
}

// TestDecodeModelRefuses: a damaged file is an error with a reason, never a
// model that reads on.
func TestDecodeModelRefuses(t *testing.T) {
	t.Parallel()
	m, err := fields.Learn(slipType, slips(4, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	b, err := m.Encode()
	if err != nil {
		t.Fatal(err)
	}
	edited := func(from, to string) []byte {
		z, err := gzip.NewReader(bytes.NewReader(b))
		if err != nil {
			t.Fatal(err)
		}
		raw, err := io.ReadAll(z)
		if err != nil {
			t.Fatal(err)
		}
		changed := strings.Replace(string(raw), from, to, 1)
		if changed == string(raw) {
			t.Fatalf("the file does not hold %s", from)
		}
		var out bytes.Buffer
		w := gzip.NewWriter(&out)
		if _, err := io.WriteString(w, changed); err != nil {
			t.Fatal(err)
		}
		if err := w.Close(); err != nil {
			t.Fatal(err)
		}
		return out.Bytes()
	}
	for name, c := range map[string]struct {
		file []byte
		say  string
	}{
		"empty":          {nil, "not a model file"},
		"something else": {[]byte("%PDF-1.7"), "not a model file"},
		"cut":            {b[:len(b)/2], "truncated"},
		"one bit":        {flipped(b), ""},
		"other format":   {edited(`"format":1`, `"format":2`), "another version"},
		"other columns":  {edited(`"columns":"`, `"columns":"x`), "another version"},
		"cut tree":       {edited(`"v":[`, `"v":[1,`), "damaged"},
	} {
		if _, err := lesson.DecodeModel(c.file); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), c.say) {
			t.Errorf("%s: error %v, want invalid and %q", name, err, c.say)
		}
	}
}

// flipped has one bit of its middle turned: the checksum of the file notices.
func flipped(b []byte) []byte {
	b = slices.Clone(b)
	b[len(b)/2] ^= 4
	return b
}

func TestLearnRefuses(t *testing.T) {
	t.Parallel()
	blank := slip(1, 1)
	blank.Reading = doc.Reading{Pages: []doc.Page{{Number: 1}}}
	unnamed := slips(3, 2)
	for i := range unnamed {
		unnamed[i].Labels = map[string]string{"colour": "red"}
	}
	for name, c := range map[string]struct {
		lessons []lesson.Lesson
		say     string
	}{
		"nothing":          {nil, "too few"},
		"too few":          {slips(2, 1), "too few"},
		"one vendor":       {slips(1, 6), "one vendor"},
		"no readable page": {append(slips(3, 2), blank), blank.ID},
		"no field":         {unnamed, "no label names a field"},
	} {
		if _, err := fields.Learn(slipType, c.lessons, lesson.LearnOptions{}); doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), c.say) {
			t.Errorf("%s: error %v, want invalid and %q", name, err, c.say)
		}
	}
}

// TestMemoryTeachesAtOnce: one confirmed document of a vendor is enough for the
// next one of it, and says nothing about others.
func TestMemoryTeachesAtOnce(t *testing.T) {
	t.Parallel()
	k := lesson.Knowledge{Memory: lesson.NewMemory(slipType, []lesson.Lesson{slip(2, 1)})}
	next := []lesson.Lesson{slip(2, 2), slip(2, 5), slip(2, 9)}
	if n := right(t, k, next, "sum"); n != len(next) {
		t.Errorf("%d of %d right after one correction", n, len(next))
	}
	f := fixturetest.Field(fields.PickWith(next[0].Reading, slipType, k), "sum")
	if !slices.Contains(f.Checks, "vendor") {
		t.Errorf("checks %v do not say that the vendor is known", f.Checks)
	}
	stranger := slip(5, 2)
	if f := fixturetest.Field(fields.PickWith(stranger.Reading, slipType, k), "sum"); slices.Contains(f.Checks, "vendor") || f.Value == stranger.Labels["sum"] {
		t.Errorf("a stranger was read by what another vendor does: %+v", f)
	}
}

// TestMemoryNeverOverrulesThePage: a confirmed name is not found where it does not
// stand; a misread letter of it is put right, another number is not.
func TestMemoryNeverOverrulesThePage(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "slip", Fields: []doc.FieldSpec{{Name: "vendor", Type: doc.Name, Hint: "top"}, {Name: "address", Type: doc.Address, Hint: "top"}}}
	read := func(lines ...string) doc.Reading {
		r := blurred(fixturetest.Lines(append(lines, "Tel 03-6185 5688", "VAT DE123456788", "Date|01.03.2026", "Total|12.00")...))
		r.Pages[0].Source = doc.FromOCR
		return r
	}
	l := lesson.Lesson{ID: "1", Vendor: "lian", Reading: read("Lian Vong Stationery Ltd", "27, Jalan Redup 13", "81100 Johor Bahru"),
		Labels: map[string]string{"vendor": "Lian Vong Stationery Ltd", "address": "27, Jalan Redup 13, 81100 Johor Bahru"}}
	k := lesson.Knowledge{Memory: lesson.NewMemory(typ, []lesson.Lesson{l})}
	fs := fields.PickWith(read("Ljan Vong Statlonery Ltd", "27, Jalan Redup 18", "81100 Johor Bahru"), typ, k)
	if f := fixturetest.Field(fs, "vendor"); f.Value != "Lian Vong Stationery Ltd" || slices.Contains(f.Checks, "found-on-page") {
		t.Errorf("vendor %q, checks %v: want the confirmed name, and no claim that it stands there so", f.Value, f.Checks)
	}
	if f := fixturetest.Field(fs, "address"); !strings.Contains(f.Value, "Redup 18") {
		t.Errorf("address %q: another number is another address", f.Value)
	}
	fs = fields.PickWith(read("Quite Another Name Ltd", "27, Jalan Redup 13", "81100 Johor Bahru"), typ, k)
	if f := fixturetest.Field(fs, "vendor"); f.Value != "Quite Another Name Ltd" {
		t.Errorf("vendor %q: want what stands on the page", f.Value)
	}
}

// TestAccepts: what was picked from words is accepted only by the model that the
// threshold is for, above it, found on the page and with no failed check.
func TestAccepts(t *testing.T) {
	t.Parallel()
	m, err := fields.Learn(slipType, slips(4, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	k := lesson.Knowledge{Model: m, Accept: map[string]float64{"": 0.9, "sum": 0.95}, AcceptKnown: map[string]float64{"": 0.8}}
	good := doc.Field{Name: "when", Confidence: 0.92, Model: m.Digest(), Checks: []string{"found-on-page"}}
	for name, c := range map[string]struct {
		change func(*doc.Field)
		want   bool
	}{
		"as it should be":     {func(*doc.Field) {}, true},
		"below":               {func(f *doc.Field) { f.Confidence = 0.89 }, false},
		"a stricter field":    {func(f *doc.Field) { f.Name = "sum" }, false},
		"another model":       {func(f *doc.Field) { f.Model = "rules" }, false},
		"not on the page":     {func(f *doc.Field) { f.Checks = []string{"derived"} }, false},
		"a check contradicts": {func(f *doc.Field) { f.FailedChecks = []string{"sum"} }, false},
		"known vendor":        {func(f *doc.Field) { f.Confidence, f.Checks = 0.85, append(f.Checks, "vendor") }, true},
	} {
		f := good
		f.Checks = slices.Clone(good.Checks)
		c.change(&f)
		if got := k.Accepts(f); got != c.want {
			t.Errorf("%s: accepted %v", name, got)
		}
	}
	byRules := lesson.Knowledge{AcceptKnown: map[string]float64{"": 0.8}}
	read := doc.Field{Name: "when", Confidence: 0.85, Source: doc.FromText, Checks: []string{"found-on-page", "vendor"}}
	typed, stranger := read, read
	typed.Source, stranger.Checks = doc.FromPerson, read.Checks[:1]
	if !byRules.Accepts(read) || byRules.Accepts(typed) || byRules.Accepts(stranger) {
		t.Errorf("by rules that are proven for known vendors: %v, typed by a person %v, of another vendor %v", byRules.Accepts(read), byRules.Accepts(typed), byRules.Accepts(stranger))
	}
	none := lesson.Know(m, nil, trust.Target{Precision: 0.99})
	good.Confidence = 1
	if none.Accepts(good) {
		t.Error("four vendors are too few for any promise, and something was accepted")
	}
}

// TestLearnStandsOnABase: a site's few documents correct the model they begin
// from, and what they do not speak of stays as it was.
func TestLearnStandsOnABase(t *testing.T) {
	t.Parallel()
	base, err := fields.Learn(slipType, slips(6, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	few := []lesson.Lesson{slip(6, 1), slip(6, 2), slip(7, 1), slip(7, 2)}
	for i := range few {
		few[i].Labels = map[string]string{"when": few[i].Labels["when"]} // nobody looked at the sum
	}
	m, err := fields.Learn(slipType, few, lesson.LearnOptions{Base: base})
	if err != nil {
		t.Fatal(err)
	}
	next := []lesson.Lesson{slip(7, 5), slip(5, 9)}
	for _, field := range []string{"sum", "when"} {
		if n := right(t, lesson.Knowledge{Model: m}, next, field); n != len(next) {
			t.Errorf("%s: %d of %d right with the model that stands on another", field, n, len(next))
		}
	}
	b, err := m.Encode()
	if err != nil {
		t.Fatal(err)
	}
	again, err := lesson.DecodeModel(b)
	if err != nil {
		t.Fatal(err)
	}
	if n := right(t, lesson.Knowledge{Model: again}, next, "sum"); n != len(next) || again.Card.Base != base.Digest() {
		t.Errorf("kept and read again: %d right, base %s", n, again.Card.Base)
	}
}

// TestOneDoubtfulLetterIsHeard: the mean confidence of a word hides one letter of ten
// that may well be another. It is enough to make a date wrong.
func TestOneDoubtfulLetterIsHeard(t *testing.T) {
	t.Parallel()
	m, err := fields.Learn(slipType, slips(6, 3), lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	sure := func(mean float64) float64 {
		l := slip(7, 5)
		ws := l.Reading.Pages[0].Words
		for i := range ws {
			if ws[i].Confidence = 1; strings.Contains(ws[i].Text, ".03.2026") {
				ws[i].Confidence = mean
			}
		}
		return fixturetest.Field(fields.PickWith(l.Reading, slipType, lesson.Knowledge{Model: m}), "when").Confidence
	}
	clear, doubtful := sure(1), sure(math.Pow(.5, .1)) // one of the ten as likely as not
	if doubtful > clear-.05 {
		t.Errorf("a date of which one letter is as likely wrong as right is sure by %v, a clear one by %v", doubtful, clear)
	}
}

// valuesOf gives the values of each field, those of a repeated one one a line.
func valuesOf(fs []doc.Field) map[string]string {
	out, r := map[string]string{}, doc.Result{Fields: fs}
	for _, f := range fs {
		out[f.Name] = doc.JoinValues(r.Values(f.Name))
	}
	return out
}

// TestLearnRepeated: a scorer learns of a repeated field each of its values, and finds as many as
// there are on documents of vendors that it has not seen.
func TestLearnRepeated(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "crew", Fields: []doc.FieldSpec{{Name: "fee", Type: doc.Money, Repeated: true, Labels: []string{"fee"}}}}
	var lessons []lesson.Lesson
	sheet := func(n int) (doc.Reading, string) {
		lines, fees := []string{"Crew of ship " + string(rune('A'+n))}, []string{}
		for k := range 2 + n%3 {
			fee := string(rune('1'+n%9)) + string(rune('1'+k)) + ".50"
			lines, fees = append(lines, "Fee | "+fee, "Deposit | "+string(rune('1'+k))+"00.00"), append(fees, fee)
		}
		return fixturetest.Lines(lines...), doc.JoinValues(fees)
	}
	for n := range 12 {
		r, fees := sheet(n)
		lessons = append(lessons, lesson.Lesson{ID: string(rune('a' + n)), Vendor: string(rune('a' + n)), Reading: r, Labels: map[string]string{"fee": fees}})
	}
	m, err := fields.Learn(typ, lessons, lesson.LearnOptions{})
	if err != nil {
		t.Fatal(err)
	}
	r, want := sheet(13)
	got := fields.PickWith(r, typ, lesson.Knowledge{Model: m})
	if d := cmp.Diff(map[string]string{"fee": want}, valuesOf(got)); d != "" {
		t.Errorf("(-want +got):\n%s", d)
	}
	for _, f := range got {
		if f.Model != m.Digest() || f.Confidence < 0.5 {
			t.Errorf("%+v was not judged by the model", f)
		}
	}
	if d := fields.Doubts(typ, []lesson.Lesson{{ID: "x", Reading: r, Labels: map[string]string{"fee": want + "\n77.77"}}}); len(d) != 1 {
		t.Errorf("doubts %v: 77.77 stands nowhere", d)
	}
}
