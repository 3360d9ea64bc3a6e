package induction

import (
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

var reviewed = Answer{IsConfirmed: true, IsReviewed: true}

func TestRead_LearnsFromReviews(t *testing.T) {
	for _, s := range []formSeries{accounts, plainTable} {
		r, d := s.replay(t), generated(s.document(9))
		for i, want := range []State{Proposed, Verified} {
			r.teach(generated(s.document(i)), reviewed)
			got := r.read(d)
			v, wrong := got.Values["v"], r.differences(d, got)
			if v.State != want || v.LacksOnlyExamples() != (want == Proposed) || len(v.Witnesses) != i+1 || wrong != nil {
				t.Errorf("%s after %d reviews: %+v %v", s.name, i+1, v, wrong)
			}
		}
	}
}

func TestRead_CorrectionOutranksTheModel(t *testing.T) {
	r := plainTable.trained(t)
	stored := tableOf("other column", "", func(f *form, _ int, name string, n int) object {
		f.line(threeColumns, name, f.amount(), n)
		return object{"name": name, "n": n}
	})
	d, a := generated(stored.document(20)), reviewed
	a.Corrected = []string{"v"}
	for i, want := range []State{Proposed, Verified} {
		r.teach(generated(stored.document(10+i)), a)
		r.teach(generated(plainTable.document(15+i)), Answer{})
		got := r.read(d)
		if v, wrong := got.Values["v"], r.differences(d, got); v.State != want || !v.IsCorrected || wrong != nil {
			t.Errorf("after %d reviews: %v %v", i+1, v.Doubts, wrong)
		}
		a = reviewed
	}
}

func TestRead_OnlyComposedValuesAreUnlearnable(t *testing.T) {
	s := formSeries{"summary", textSchema, func(f *form) any { return fmt.Sprint("A report on ", f.amount(), " lots") }}
	r := s.replay(t)
	for i := range minUnprinted {
		r.process(generated(s.document(i)))
		if v := r.read(generated(s.document(9))).Values["v"]; (v.State == Unlearnable) != (i+1 == minUnprinted) {
			t.Errorf("after %d answers: %+v", i+1, v)
		}
	}
}

func TestReading_HasUsualSurroundings(t *testing.T) {
	s := formSeries{"limit", numberSchema, func(f *form) any { n := f.amount(); f.line("Lots: > %d MT", n); return n }}
	r := s.trained(t)
	for sign, want := range map[string]bool{">": true, "<": false} {
		got := r.read(generated(s.document(9).Replace(">", sign)))
		if got.HasUsualSurroundings("v", "", got.Values["v"].Fields[0]) != want || (got.Doubts == nil) != want {
			t.Errorf("%s: want usual surroundings to be %t; doubts %v", sign, want, got.Doubts)
		}
	}
}

func TestRead_LayoutIsStable(t *testing.T) {
	r := newReplay(t, seriestest.Inspection.Schema)
	for i := range 8 {
		d := generated(seriestest.All[i%2].Document(0, i))
		if r.teach(d, Answer{}); r.read(d).Layout != r.examples[i%2].ID {
			t.Errorf("document %d has the layout %q", i, r.read(d).Layout)
		}
	}
	if got := fmt.Sprint(Group(r.examples)); got != "[[7 5 3 1] [6 4 2 0]]" {
		t.Errorf("groups %s", got)
	}
}

func TestRead_IgnoresOldAndDamagedExamples(t *testing.T) {
	r, old := accounts.trained(t), new(Example)
	if err := json.Unmarshal([]byte(`{"id":"old","fields":{"v":{"absent":true}},"text":[{"l":1}]}`), old); err != nil {
		t.Fatal(err)
	}
	damaged := *r.examples[0]
	damaged.Content = damaged.Content[:len(damaged.Content)-2]
	r.examples = []*Example{old, &damaged}
	if got := r.read(generated(accounts.document(9))); !slices.Equal(got.Doubts, []Doubt{{Reason: ReasonUnknownLayout}}) {
		t.Errorf("doubts %v", got.Doubts)
	}
}

// BenchmarkRead reads tables of 60 rows. heap-MB includes the examples and the cache.
func BenchmarkRead(b *testing.B) {
	s := formSeries{"long", rowsSchema(""), func(f *form) any {
		f.line(threeColumns, "Crop", "Sold", "Stored")
		for range 60 {
			name, n := f.pick(goods...)+" "+f.pick(goods...), f.amount()
			f.line(threeColumns, name, n, f.amount())
			f.add(object{"name": name, "n": n})
		}
		return nil
	}}
	var documents []doc.Reading
	for i := range 50 {
		documents = append(documents, wordsOf(s.document(5000+i).Pages...))
	}
	for _, n := range []int{10, 1000} {
		b.Run(fmt.Sprint(n, " examples"), func(b *testing.B) {
			r := s.replay(b)
			for i := range n {
				r.teach(generated(s.document(i)), Answer{})
				cache.get(last(r.examples), r.docType).samples["v"].table() // fills the cache
			}
			for i := 0; b.Loop(); i++ {
				if doubts := Read(r.examples, r.docType, "new", documents[i%len(documents)], nil).Doubts; doubts != nil {
					b.Fatal(doubts)
				}
			}
			var memory runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.HeapAlloc)/1e6, "heap-MB")
			runtime.KeepAlive(r)
		})
	}
}

// atHomePort returns an inspection whose answer takes the town from the place, or else from the home port.
func atHomePort(n int, isPort bool) document {
	port := []string{"Wexcombe", "Norwick", "Ulsay"}[n%3]
	d := seriestest.Inspection.Document(0, n).Replace("Wexcombe", port)
	if isPort {
		d.Data["unit"].(object)["town"] = port
	}
	return generated(d)
}

func TestRead_FollowsATeacherThatChanges(t *testing.T) {
	r, _ := trained(t, "inspection")
	r.course = ""
	r.teach(atHomePort(14, true), Answer{})
	for i := 15; i < 30; i++ {
		r.process(atHomePort(i, true))
	}
	r.expect(minRecent + 1)
}

func TestRead_CorrectionOutlastsLaterAnswers(t *testing.T) {
	r, _ := trained(t, "inspection")
	r.teach(atHomePort(14, true), Answer{IsConfirmed: true, IsReviewed: true, Corrected: []string{"unit_town"}})
	for i := 15; i < 30; i++ {
		got := r.read(atHomePort(i, true))
		if wrong := r.differences(atHomePort(i, true), got); wrong != nil || !got.Values["unit_town"].IsCorrected {
			t.Errorf("document %d: %v %v", i, got.Doubts, wrong)
		}
		r.teach(atHomePort(i, false), Answer{})
	}
}

func TestRead_TellsRowsApartByTheirDigits(t *testing.T) {
	from := func(first int) formSeries {
		return formSeries{"terms", numberSchema, func(f *form) any {
			rates := map[int]int{}
			for years := first; years < first+3; years++ {
				rates[years] = f.amount()
				f.line("Lease of %d years          %d", years, rates[years])
			}
			return rates[4]
		}}
	}
	r := from(3).trained(t)
	r.process(generated(from(2).document(7)))
	r.process(generated(from(5).document(8)))
	r.expect(minSupport + 1)
}
