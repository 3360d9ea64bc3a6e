package induction

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
)

// trained returns a replay that reads the returned document alone.
func trained(t *testing.T, name string) (*replay, seriestest.Document) {
	t.Helper()
	s := seriestest.All[slices.IndexFunc(seriestest.All, func(s seriestest.Series) bool { return s.Name == name })]
	r := newReplay(t, s.Schema)
	for i := range 14 {
		r.process(generated(s.Document(0, i)))
	}
	d := s.Document(0, 14)
	if doubts := r.read(generated(d)).Doubts; len(doubts) > 0 {
		t.Fatalf("the layout is not learned: %v", doubts)
	}
	return r, d
}

func TestRead_DoubtsAChange(t *testing.T) {
	for series, changes := range map[string][]struct{ name, pattern, text string }{
		"inspection": {
			{"an absent property appears", "Keep this", "Note: Grease the hook\n$0"},
			{"another heading", "Force", "Mass"},
			{"another title", "Davit record", "Provisional davit record"},
			{"a blank value", "(Place:).*", "$1"},
			{"a placeholder", "(Place: +).*", "${1}n/a"},
			{"a footnote", "Place:.*", "$0 **2"},
			{"a blank cell", `\d{3}( +N?OK\n\n)`, "   $1"},
			{"a row without a number", "\n\nKeep", "\nJib                           not tested          OK$0"},
			{"an unseen option", "\n\nKeep", "\nJib                           120                 n/a$0"},
			{"a row after a gap", "\nKeep", "\n\n\n\n\nJib                           120                 OK$0"},
			{"a second line", "\nHome port:", "\n                        North Basin$0"},
			{"a word after an option", "\nRevisit:", " until May$0"},
			{"a word before an option", "Verdict: +", "${0}Not "},
		},
		"admission": {
			{"another unit", " kg", " lb"}, {"a factor", " kg", "$0 x 3"},
			{"a filled blank", " kg", "$0                       Dr Amsel"},
		},
		"repair": {
			{"a zero becomes an amount", "(Nachlass +)0", "${1}25"},
			{"a revised total", "Summe.*\n", "$0        Berichtigt" + strings.Repeat(" ", 53) + "12,00\n"},
			{"a second amount", "Summe.*", "$0     12,00"},
			{"a cancellation", "Monteur", "CANCELLED\n$0"},
		},
		"permit":      {{"a filled blank", "Extended until:", "$0 18:00"}, {"no ticks", `\[x\]`, "[ ]"}},
		"certificate": {{"another label", `(Mentor:.*\n\n)?Module`, "Tutor: Jo Amsel\n\nModule"}},
	} {
		t.Run(series, func(t *testing.T) {
			r, d := trained(t, series)
			for _, c := range changes {
				text := regexp.MustCompile(c.pattern).ReplaceAllString(d.Pages[0], c.text)
				if len(Read(r.examples, r.docType, "new", wordsOf(text), nil).Doubts) == 0 {
					t.Errorf("%s raises no doubt:\n%s", c.name, text)
				}
			}
		})
	}
}

var accounts = formSeries{"accounts", numberSchema, func(f *form) any {
	n := f.amount()
	f.line("Amounts in thousands\n\n"+threeColumns, "Account", f.day.Year(), f.day.Year()-1)
	f.line(strings.Repeat(threeColumns+"\n", 3),
		"Rent", f.amount(), f.amount(), "Fees", n, f.amount(), "Tolls", f.amount(), f.amount())
	return n
}}

func (s formSeries) trained(t *testing.T) *replay {
	t.Helper()
	r := s.replay(t)
	for i := range 6 {
		r.process(generated(s.document(i)))
	}
	r.expect(minSupport)
	return r
}

func TestRead_DoubtsTheWholeDocument(t *testing.T) {
	r, text := accounts.trained(t), accounts.document(9).Pages[0]
	stamped := wordsOf(text)
	stamped.Pages[0].Overlays = []string{"CANCELLED"}
	for name, words := range map[string]doc.Reading{
		"stamp":          stamped,
		"cancellation":   wordsOf("CANCELLED\n" + text),
		"another scale":  wordsOf(strings.Replace(text, "thousands", "millions", 1)),
		"revised amount": wordsOf(text + "Revised fees: 120\n"),
	} {
		if got := Read(r.examples, r.docType, "new", words, nil); !got.HasGeneralDoubt() || last(got.Doubts).Reason != ReasonNewText {
			t.Errorf("%s: doubts %v", name, got.Doubts)
		}
	}
}

func TestRead_SwappedColumns(t *testing.T) {
	columns := regexp.MustCompile(`(?m)^(.{26})(    .{10})(    .{10})$`)
	for _, s := range []formSeries{accounts, plainTable} {
		r := s.trained(t)
		for i := 6; i < 30; i++ { // into the next year
			d := s.document(i)
			if i%2 == 0 {
				d.Pages[0] = columns.ReplaceAllString(d.Pages[0], "$1$3$2")
			}
			r.process(generated(d))
		}
		r.expect(2 * minSupport)
	}
}

func TestRead_NeverGuessesASelectionOfRows(t *testing.T) {
	s := tableOf("large", "", func(f *form, _ int, name string, n int) object {
		f.line(threeColumns, name, n, f.amount())
		return []object{nil, {"name": name, "n": n}}[bit(n > 400)]
	})
	r := s.replay(t)
	for i := range 40 {
		r.process(generated(s.document(i)))
	}
	r.expect(40)
}

// careless returns a teacher that changes or omits 2 % of the values and cells.
func careless(random *rand.Rand) (distort func(*doc.Field)) {
	return func(f *doc.Field) {
		for _, row := range f.Rows {
			for k := range row {
				careless(random)(&row[k])
			}
		}
		switch {
		case f.Value == "" || random.IntN(50) > 0:
		case f.Type == doc.YesNo:
			f.Value = []string{"yes", "no"}[bit(f.Value == "yes")]
		case random.IntN(3) == 0:
			f.Value = ""
		default:
			f.Value = f.Value[:len(f.Value)-1] + fmt.Sprint(1+random.IntN(9))
		}
	}
}

// stress replays documents in another order with a careless teacher, and then for each property on its own.
func stress(t *testing.T, schema string, documents []document, seed uint64) {
	t.Helper()
	random := rand.New(rand.NewPCG(seed, 2))
	play := func(r *replay) {
		for _, i := range random.Perm(len(documents)) {
			r.process(documents[i])
		}
		r.expect(len(documents))
	}
	whole := newReplay(t, schema)
	whole.distort = careless(random)
	play(whole)
	for _, spec := range whole.docType.Fields {
		r := newReplay(t, schema)
		r.docType.Fields = []doc.FieldSpec{spec}
		play(r)
	}
}

func TestRead_NoneWrongUnderStress(t *testing.T) {
	testenv.Slow(t)
	for _, s := range seriestest.All {
		t.Run(s.Name, func(t *testing.T) {
			var documents []document
			for i := range 40 {
				documents = append(documents, generated(s.Document(1, i)))
			}
			stress(t, s.Schema, documents, 1)
		})
	}
}
