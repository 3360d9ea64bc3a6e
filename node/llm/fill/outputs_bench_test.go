//go:build bench

package fill_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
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
	files, dir := openFiles(t), testenv.Data(t, "model_outputs")
	outputs, statuses := loadOutputs(t, dir), newStatusScore()
	routes := map[string]*routeScore{"alone": {}, "route": {}, "compare": {compares: true}}
	for _, id := range slices.Sorted(maps.Keys(outputs)) {
		vendors := slices.Sorted(maps.Keys(outputs[id]))
		d := outputs[id][vendors[0]].read(t, files, dir)
		for _, first := range vendors {
			o, got := outputs[id][first], routes["alone"].replay(t, d, outputs[id], first)
			statuses.add(t, scoredAnswer{document: id, model: first, got: got, wrong: o.wrongPointers(got), isFaulty: len(o.Errors) > 0})
			for _, second := range vendors {
				if second != first {
					routes["route"].replay(t, d, outputs[id], first, second)
					routes["compare"].replay(t, d, outputs[id], first, second)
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

// read returns the document of o, which lies in dir.
func (o modelOutput) read(t *testing.T, files *filereader.Reader, dir string) filereader.Document {
	t.Helper()
	path := filepath.Join(dir, "documents", o.File)
	return readForModel(t, files, path, allWords(t, files, path), readFile(t, dir, "schemas", o.ID+".json"))
}

// response returns o as the response to a request about document d.
func (o modelOutput) response(t *testing.T, d filereader.Document) []byte {
	t.Helper()
	return marshal(t, modelResponse{asFields(d.Type.Fields, o.Data), []object{}})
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

	compares bool
	models   map[string]*commandModels // by the vendors of the route
}

// replay lets the models of a route give their published outputs, and counts and returns the verdict.
func (s *routeScore) replay(t *testing.T, d filereader.Document, outputs map[string]modelOutput, vendors ...string) doc.Extraction {
	t.Helper()
	key := strings.Join(vendors, " ")
	if s.models == nil {
		s.models = map[string]*commandModels{}
	}
	if s.models[key] == nil {
		s.models[key] = openModels(t, doc.SendImages, s.compares, vendors...)
	}
	got := s.models[key].extract(t, d, func(vendor, _ string) string { return string(outputs[vendor].response(t, d)) })
	first, delivered := outputs[vendors[0]], vendors[0] // Recto may keep exact data without a request
	if step, ok := got.result.FinalStep(); ok {
		delivered = step.Model
	}
	passes, isWrong := got.passes(), len(outputs[delivered].Errors) > 0
	if len(first.Errors) == 0 {
		s.passed.add(passes && !isWrong)
	} else {
		s.caught.add(!passes || !isWrong)
	}
	if passes {
		s.wrong.add(isWrong)
	}
	s.trials, s.steps, s.asked = s.trials+1, s.steps+len(got.Steps), s.asked+got.requests
	if os.Getenv("RECTO_FAULTS") != "" && len(vendors) > 1 {
		t.Logf("%s compare=%t %s: first faulty=%t, result faulty=%t, findings %q",
			first.ID, s.compares, describeSteps(got.result), len(first.Errors) > 0, isWrong, findingCodes(got.Extraction))
	}
	return got.Extraction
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
