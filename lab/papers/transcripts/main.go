// Command transcripts extracts fields from the receipts of a labelled folder that have a transcript but no image,
// and prints the accuracy by field.
//
//	go run ./lab/papers/transcripts [-part look|last] [-model FILE] [-first] FOLDER
//
// No rule was written with images of these receipts at hand. They are split by vendor: "look" is the development
// set, whose errors are listed, and "last" is the held-out set, for which only totals are printed.
package main

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"io"
	"os"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

func main() {
	part := flag.String("part", "look", "look or last")
	model := flag.String("model", reader.RulesOnly, "model file that was not trained on these suppliers")
	first := flag.Bool("first", false, "only suppliers that have no image in the folder either")
	flag.Parse()
	if err := run(os.Stdout, flag.Arg(0), *part, *model, *first); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run scores the extraction of the receipts in dir with the given model file and writes the accuracy to w. part is
// "look" (the development set) or "last" (the held-out set). If unseenOnly is set, suppliers that have any image
// in dir are omitted.
func run(w io.Writer, dir, part, model string, unseenOnly bool) error {
	all, err := eval.Load(dir)
	if err != nil {
		return err
	}
	receipt, err := types.Find(types.Shipped(), "receipt")
	if err != nil {
		return err
	}
	knowledge, err := reader.LoadKnowledge(model)
	if err != nil {
		return err
	}
	cases := selectCases(all, part, unseenOnly)
	outcomes, err := extractTranscripts(cases, receipt, knowledge)
	if err != nil {
		return err
	}
	report := eval.Score(cases, outcomes, eval.Options{Types: []doc.Type{receipt}, Form: value.CompareForm})
	for _, f := range report.Fields {
		fmt.Fprintf(w, "%-10s %d of %d right\n", f.Name, f.Right, f.Labelled)
	}
	for _, m := range report.Misses {
		if part == "look" {
			fmt.Fprintf(w, "%s %s: %q, not %q\n", m.ID, m.Field, m.Label, m.Got)
		}
	}
	return nil
}

// selectCases returns the cases that have a transcript and no document, from the part "look" (the development set)
// or "last" (the held-out set). If unseenOnly is set, it omits suppliers that have any image in the folder.
func selectCases(all []eval.Case, part string, unseenOnly bool) []eval.Case {
	hasImage := map[string]bool{}
	for _, c := range all {
		hasImage[c.Vendor] = hasImage[c.Vendor] || c.Path != ""
	}
	var out []eval.Case
	for _, c := range all {
		heldOut := sha256.Sum256([]byte(c.Vendor))[0]%2 == 1
		if c.Path == "" && c.Boxes != "" && heldOut == (part == "last") && !(unseenOnly && hasImage[c.Vendor]) {
			out = append(out, c)
		}
	}
	return out
}

// extractTranscripts extracts the fields of type t from each case's transcript.
func extractTranscripts(cases []eval.Case, t doc.Type, known extract.Knowledge) ([]eval.Outcome, error) {
	var out []eval.Outcome
	for _, c := range cases {
		words, err := eval.Transcript(c)
		if err != nil {
			return nil, err
		}
		fs := fields.PickWith(*words, t, known.Of(t.Name))
		out = append(out, eval.Outcome{ID: c.ID, Answer: eval.Answer{Result: doc.Result{Type: t.Name, Fields: fs}, Reading: *words}})
	}
	return out, nil
}
