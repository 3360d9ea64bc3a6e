//go:build bench

package fill_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/llm/fill"
	filereader "github.com/recto-edge/recto/node/reader"
)

// modelOutput is a record of errors.jsonl: the errors in one model's output for one document.
type modelOutput struct {
	ID, File, Model string
	Errors          []struct{ Pointer, Kind string }
	Data            any // the output itself
}

// TestModelOutputsBenchmark replays the published outputs of real models under the policy images, and counts those that
// --strict stops: for each model alone, and for each route of two. RECTO_WORDS names a folder that caches the words,
// RECTO_SKIP lists the IDs to leave out, and RECTO_FAULTS=1 prints the doubts.
func TestModelOutputsBenchmark(t *testing.T) {
	files, err := filereader.Open(filereader.Config{SavedWords: os.Getenv("RECTO_WORDS")})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	dir := testenv.Data(t, "model_outputs")
	outputs, statuses, routes := loadOutputs(t, dir), newStatusScore(), map[string]*routeScore{"alone": {}, "route": {}, "compare": {}}
	for _, id := range slices.Sorted(maps.Keys(outputs)) {
		vendors := slices.Sorted(maps.Keys(outputs[id]))
		words, err := files.FileWords(t.Context(), extract.Input{Whole: true}, dir+"/documents/"+outputs[id][vendors[0]].File)
		if err != nil {
			t.Fatal(err)
		}
		d := extractWords(t, files, words.Reading, readFile(t, dir, "schemas", id+".json"))
		d.Picture = blankPicture
		for _, first := range vendors {
			o, got := outputs[id][first], routes["alone"].replay(t, d, outputs[id], routeOf(first))
			statuses.add(t, scoredAnswer{document: id, model: first, got: got, wrong: o.wrongPointers(got), isFaulty: len(o.Errors) > 0})
			for _, second := range vendors {
				if second != first {
					routes["route"].replay(t, d, outputs[id], routeOf(first, second))
					routes["compare"].replay(t, d, outputs[id], comparing(first, second))
				}
			}
		}
	}
	set := fmt.Sprint("model_outputs:", len(outputs))
	statuses.report(t, set)
	for _, name := range []string{"alone", "route", "compare"} {
		routes[name].report(t, set, name)
	}
}

// loadOutputs returns the outputs in dir by document and model.
func loadOutputs(t *testing.T, dir string) map[string]map[string]modelOutput {
	t.Helper()
	all := map[string]map[string]modelOutput{}
	for line := range bytes.Lines(readFile(t, dir, "errors.jsonl")) {
		var o modelOutput
		var published struct{ Data any }
		if err := json.Unmarshal(line, &o); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(readFile(t, dir, "results", o.Model, o.ID+".json"), &published); err != nil {
			t.Fatal(err)
		}
		if o.Data = published.Data; slices.Contains(strings.Fields(os.Getenv("RECTO_SKIP")), o.ID) {
			continue
		}
		if all[o.ID] == nil {
			all[o.ID] = map[string]modelOutput{}
		}
		all[o.ID][o.Model] = o
	}
	return all
}

// wrongPointers returns the pointers of the errors in o, and of the cells that got has in surplus rows.
func (o modelOutput) wrongPointers(got doc.Extraction) (wrong []string) {
	for _, e := range o.Errors {
		wrong = append(wrong, e.Pointer)
		for pointer := range got.Values {
			if e.Kind == "extra row" && strings.HasPrefix(pointer, e.Pointer+"/") {
				wrong = append(wrong, pointer)
			}
		}
	}
	return wrong
}

// routeScore counts trials by whether the answer of their first model is right.
type routeScore struct {
	passed       proportion // of the right ones: a right result passes --strict
	caught       proportion // of the faulty ones: no faulty result passes
	wrong        proportion // of the results that pass
	steps, asked int
	trials       int
}

// replay lets the models of a route give their published outputs, and counts and returns the verdict.
func (s *routeScore) replay(t *testing.T, d fill.Document, outputs map[string]modelOutput, settings doc.LLMSettings) doc.Extraction {
	t.Helper()
	models := &routeModels{respond: func(name string, _ doc.LLMRequest) (string, error) {
		return string(marshal(t, object{"fields": asFields(d.Type.Fields, outputs[name].Data), "passages": []object{}})), nil
	}}
	result := models.complete(t, settings, d)
	step, ok := result.FinalStep()
	if !ok {
		t.Fatalf("no answer was used: %q", result.Warnings)
	}
	got, first := withoutMissingPages(verdictOn(t, d, result)), outputs[settings.Providers[0].Name]
	passes, isWrong := !jsonschema.FailsStrict(got), len(outputs[step.Provider].Errors) > 0
	if len(first.Errors) == 0 {
		s.passed.add(passes && !isWrong)
	} else {
		s.caught.add(!passes || !isWrong)
	}
	if passes {
		s.wrong.add(isWrong)
	}
	s.trials, s.steps, s.asked = s.trials+1, s.steps+len(result.Steps), s.asked+len(models.requests)
	if os.Getenv("RECTO_FAULTS") != "" && len(settings.Providers) > 1 {
		t.Logf("%s compare=%t %s: first faulty=%t, result faulty=%t, findings %q",
			first.ID, settings.Routes[0].Compare, describeSteps(result), len(first.Errors) > 0, isWrong, findingCodes(got))
	}
	return got
}

// withoutMissingPages returns e without the problem that pages are missing. Three documents are excerpts, and that problem
// would stop their right and their faulty answers alike.
func withoutMissingPages(e doc.Extraction) doc.Extraction {
	others := slices.DeleteFunc(slices.Clone(e.Problems), func(p doc.ExtractionProblem) bool { return p.Code == string(doc.WarnPagesMissing) })
	if len(others) < len(e.Problems) {
		e.Problems, e.Complete = others, len(others) == 0
	}
	return e
}

func (s *routeScore) report(t *testing.T, set, name string) {
	t.Helper()
	t.Logf("%s: right answers that pass: %s; faulty ones that are stopped or replaced: %s; faulty among the results that pass: %s",
		name, s.passed, s.caught, s.wrong)
	t.Logf("%s: %.2f models and %.2f requests for each document", name, float64(s.steps)/float64(s.trials), float64(s.asked)/float64(s.trials))
	if name != "alone" { // its floors are those of the statuses
		floors.Print(s.passed.met, "statuses/%s/%s/right-answers-passed", set, name)
		floors.Print(s.caught.met, "statuses/%s/%s/faulty-answers-caught", set, name)
		floors.Print(s.asked, "statuses/%s/%s/requests", set, name)
	}
}
