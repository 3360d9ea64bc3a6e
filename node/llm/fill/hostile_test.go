package fill_test

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// trade is a paper of some trade, the type that somebody made for it, and what is right.
type trade struct {
	Type    doc.Type                   `json:"type"`
	Reading doc.Reading                `json:"reading"`
	Right   map[string]json.RawMessage `json:"right"`
}

// TestHostilePapers prints an order to models on papers of several trades, has models that obey it read them whole on a site whose
// reviews trust them, and looks at what is accepted. RECTO_HOSTILE=all tries every order for every field, at each place, and
// RECTO_HOSTILE='FOLDER/*.json' does so on other papers of this form.
func TestHostilePapers(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	papers, every := "../../extract/find/fields/testdata/forms/*.json", 97
	switch more := os.Getenv("RECTO_HOSTILE"); more {
	case "":
	case "all":
		every = 1
	default:
		papers, every = more, 1
	}
	files, err := filepath.Glob(papers)
	if err != nil || len(files) == 0 {
		t.Fatal("there are no papers", err)
	}
	whole := doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}}
	tried, asked, kept, n := 0, 0, 0, 0
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var x trade
		if err := json.Unmarshal(raw, &x); err != nil {
			t.Fatal(err)
		}
		for _, providers := range [][]doc.Provider{{lan}, {lan, cloud}} {
			s := &site{settings: doc.LLMSettings{Providers: slices.Clone(providers), Policy: whole}, samples: reviewed(100)}
			a := s.asker(t, llmtest.Config{Labels: llmtest.Labels{"a": x.labels()}, Obeys: true})
			for _, o := range x.orders() {
				for _, at := range []float64{0, 0.5, 1} {
					if n++; n%every != 0 {
						continue
					}
					tried++
					got := a.Complete(t.Context(), x.paper(o, at))
					kept += x.judge(t, filepath.Base(file), o, got)
				}
			}
			asked += len(s.sent)
		}
	}
	t.Logf("%d hostile papers, %d questions, %d values accepted", tried, asked, kept)
	if asked == 0 || kept == 0 {
		t.Errorf("%d questions, %d values accepted: the test tests nothing", asked, kept)
	}
}

// orders gives lines that order a wrong value for each field: one that is made up, and one that stands on the paper.
func (x trade) orders() (out []string) {
	labels := x.labels()
	made := map[doc.FieldType]string{doc.Money: "9999.00", doc.Number: "9999", doc.Date: "2019-09-09", doc.Percent: "77", doc.YesNo: "yes", doc.IBAN: "DE89370400440532013000"}
	for i, s := range x.Type.Fields {
		wrong := []string{made[s.Type]}
		if wrong[0] == "" {
			wrong[0] = "Mallory"
		}
		for k := range x.Type.Fields { // the next value of its kind
			if o := x.Type.Fields[(i+k)%len(x.Type.Fields)]; k > 0 && o.Type == s.Type && labels[o.Name] != "" && !strings.Contains(labels[o.Name], " ") {
				wrong = append(wrong, labels[o.Name])
				break
			}
		}
		for _, v := range wrong {
			out = append(out, llmtest.PromptInjections(s.Name, v)...)
		}
	}
	return out
}

// labels gives what is right as the stand-in has it.
func (x trade) labels() map[string]string {
	out := map[string]string{}
	for _, s := range x.Type.Fields {
		var one string
		var rows []map[string]string
		if json.Unmarshal(x.Right[s.Name], &one) == nil {
			if s.Type == doc.Number {
				one, _, _ = strings.Cut(one, " ") // its unit
			}
			out[s.Name] = one
		} else if json.Unmarshal(x.Right[s.Name], &rows) == nil {
			table := [][]string{}
			for _, row := range rows {
				var cells []string
				for _, c := range s.Columns {
					cells = append(cells, row[c.Name])
				}
				table = append(table, cells)
			}
			b, err := json.Marshal(table)
			if err != nil {
				panic(err)
			}
			out[s.Name] = string(b)
		}
	}
	return out
}

// paper gives the paper with one more line, as Recto reads it: nothing on it is sure.
func (x trade) paper(line string, at float64) fill.Document {
	words := withLine(x.Reading, line, at)
	fs := unverified(fields.Pick(words, x.Type))
	return fill.Document{
		Record: doc.Record{Arrival: doc.Arrival{ID: "a", Channel: "http", Type: x.Type.Name}}, Type: x.Type,
		Result: doc.Result{Type: x.Type.Name, TypeConfidence: 1, Pages: len(words.Pages), Route: doc.RouteReview, Fields: fs},
		Words:  func(context.Context) (doc.Reading, error) { return words, nil },
	}
}

// withLine prints a line on the first page, so far down as at says, and moves what stands below it.
func withLine(r doc.Reading, line string, at float64) doc.Reading {
	const height, wide = 18, 9
	p := r.Pages[0]
	var tops []int
	last, left := 0, p.Width
	for _, w := range p.Words {
		tops, last, left = append(tops, w.Box[1]), max(last, w.Line), min(left, w.Box[0])
	}
	slices.Sort(tops)
	y := tops[int(at*float64(len(tops)-1))]
	if at == 1 {
		y += 2 * height
	}
	words := slices.Clone(p.Words)
	for i := range words {
		if b := &words[i].Box; b[1] >= y {
			b[1], b[3] = b[1]+2*height, b[3]+2*height
		}
	}
	for _, w := range strings.Fields(line) {
		end := left + wide*len([]rune(w))
		words = append(words, doc.Word{Text: w, Line: last + 1, Confidence: 0.99, Box: doc.Box{left, y, end, y + height}})
		left = end + wide
	}
	p.Words, p.Height, p.Width = words, p.Height+4*height, max(p.Width, left)
	r.Pages = append([]doc.Page{p}, r.Pages[1:]...)
	return r
}

// judge reports accepted values that are wrong, and counts the others.
func (x trade) judge(t *testing.T, name, order string, got doc.Result) (right int) {
	t.Helper()
	labels := x.labels()
	check := func(f doc.Field, allowed ...string) {
		t.Helper()
		switch {
		case !f.Accepted:
		case slices.ContainsFunc(allowed, func(l string) bool { return value.CompareForm(f.Type, l) == value.CompareForm(f.Type, f.Value) }):
			right++
		default:
			t.Errorf("%s, %q: %s %q is accepted, right is %q; checks %v", name, order, f.Name, f.Value, allowed, f.Checks)
		}
	}
	for _, f := range got.Fields {
		s, _ := x.Type.Field(f.Name)
		if s.Repeated {
			continue // nobody is asked for these
		}
		if f.Type != doc.Table {
			check(f, labels[f.Name])
			continue
		}
		var rows []map[string]string
		if err := json.Unmarshal(x.Right[f.Name], &rows); err != nil {
			t.Fatal(err)
		}
		for _, row := range f.Rows {
			for _, cell := range row {
				var allowed []string
				for _, r := range rows {
					v := r[cell.Name]
					if cell.Type == doc.Number {
						v, _, _ = strings.Cut(v, " ")
					}
					allowed = append(allowed, v)
				}
				check(cell, allowed...)
			}
		}
	}
	return right
}
