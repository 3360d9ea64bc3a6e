package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
	llmprovider "github.com/recto-edge/recto/node/llm/provider"
)

// writeTypes writes a document type for each schema, with the printed labels where they are known.
func writeTypes(folder string) error {
	return forEachDocument(folder, "schemas", func(id string) error {
		t, _, err := typeFromSchema(folder, id)
		if err == nil {
			err = applyPrintedLabels(id, t.Fields)
		}
		if err != nil {
			return err
		}
		return writeJSON(filepath.Join(folder, "types", t.Name+".json"), t)
	})
}

// forEachDocument calls do with the ID of each JSON file in the subfolder kind, and stops at the first error.
func forEachDocument(folder, kind string, do func(id string) error) error {
	files, err := filepath.Glob(filepath.Join(folder, kind, "*.json"))
	if err != nil {
		return fmt.Errorf("find documents: %w", err)
	}
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".json")
		if err := do(id); err != nil {
			return fmt.Errorf("%s: %w", id, err)
		}
	}
	return nil
}

// typeFromSchema builds and validates a document type from the JSON schema of document id. It also returns the
// fields with their schema paths.
func typeFromSchema(folder, id string) (doc.Type, []field, error) {
	var s schema
	if err := readJSON(filepath.Join(folder, "schemas", id+".json"), &s); err != nil {
		return doc.Type{}, nil, err
	}
	t := doc.Type{Name: "paper_" + strings.ToLower(id), Title: id}
	all := flattenSchema(s, nil)
	for _, f := range all {
		t.Fields = append(t.Fields, f.FieldSpec)
	}
	return t, all, t.Validate()
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func readJSON(path string, v any) error {
	b, err := os.ReadFile(path)
	if err == nil {
		err = json.Unmarshal(b, v)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return nil
}

func writeJSON(path string, x any) error {
	b, err := json.MarshalIndent(x, "", " ")
	if err == nil {
		err = durable.MkdirAll(filepath.Dir(path))
	}
	if err == nil {
		err = durable.WriteFile(path, bytes.NewReader(b))
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return nil
}

// extractAll extracts every document, completes each result with the recorded responses of the given models,
// writes the results and prints their accuracy. If described is set, the printed labels are found automatically
// instead of being taken from the type files.
func extractAll(ctx context.Context, folder string, models []string, described bool) error {
	name := strings.Join(append([]string{"recto"}, models...), "_")
	if described {
		name += "_described"
	}
	var all accuracy
	err := forEachDocument(folder, "words", func(id string) error {
		t, fs, err := typeFromSchema(folder, id)
		if err != nil {
			return err
		}
		if typeFile := filepath.Join(folder, "types", t.Name+".json"); !described && exists(typeFile) { // may have the printed labels
			if err := readJSON(typeFile, &t); err != nil {
				return err
			}
		}
		reading, err := loadReading(filepath.Join(folder, "words", id+".json"))
		if err != nil {
			return err
		}
		if described {
			t = forms.AdaptLabels(reading, t)
		}
		result, err := extractAs(t, reading)
		if err != nil {
			return err
		}
		for _, m := range models {
			if result, err = completeWithRecorded(ctx, folder, id, m, t, fs, result, reading); err != nil {
				return err
			}
		}
		var label object
		if err := readJSON(filepath.Join(folder, "labels", id+".json"), &label); err != nil {
			return err
		}
		all.add(result, fs, label)
		return writeJSON(filepath.Join(folder, "results", name, id+".json"), object{"status": "ok", "data": toSchemaData(result, fs)})
	})
	fmt.Printf("%s\n  header values: %s\n  cells of tables: %s\n", name, all.heads, all.cells)
	return err
}

// noopOCR is an OCR engine that finds no words, for documents whose words are already known.
type noopOCR struct{}

func (noopOCR) Read(context.Context, image.Image) ([]doc.Word, int, error) { return nil, 0, nil }
func (noopOCR) Digests() []string                                          { return nil }

// extractAs extracts the fields of type t from words that were recognised earlier.
func extractAs(t doc.Type, reading doc.Reading) (doc.Result, error) {
	out, err := extract.New(extract.Config{OCR: noopOCR{}}).Answer(extract.Words{Reading: reading}, extract.Question{Type: t.Name, Types: []doc.Type{t}})
	return out.Result, err
}

// stubBackend stands in for the review history, the response cache and the egress gate. It has no reviews of
// fields or vendors and no cached responses. It presents every model as validated, as after enough reviews, so
// that cross-checks alone decide which values are accepted.
type stubBackend struct{}

// ReviewSamples returns 400 synthetic reviews, all correct, so that any model counts as validated.
func (stubBackend) ReviewSamples(string, string) ([]trust.Sample, doc.Targets) {
	var out []trust.Sample
	for i := range 400 {
		out = append(out, trust.Sample{Group: strconv.Itoa(i), Field: "any", Score: 0.3 + 0.001*float64(i%700), Right: true})
	}
	return out, doc.Targets{Default: doc.Target{Precision: 0.96, Delta: 0.1, Apart: true}}
}

func (stubBackend) Said(string, string) []doc.FieldFeedback   { return nil }
func (stubBackend) ReviewedCount(doc.Type, doc.Reading) int   { return 0 }
func (stubBackend) Put(context.Context, string, []byte) error { return nil }
func (stubBackend) Get(context.Context, string) ([]byte, error) {
	return nil, doc.Errorf(doc.NotFound, "no cached response")
}

// Send implements provider.Gate by forwarding the request to the local fake provider.
func (stubBackend) Send(ctx context.Context, x doc.EgressRequest, r *http.Request) (*http.Response, func(doc.EgressOutcome) (doc.Cost, error), error) {
	r.Header.Set(llmtest.DocumentHeader, string(x.Document))
	resp, err := http.DefaultTransport.RoundTrip(r.WithContext(ctx))
	return resp, func(o doc.EgressOutcome) (doc.Cost, error) { return o.Cost, nil }, err
}

// completeWithRecorded completes result r through a fake LLM provider that replays the response that model gave
// for the document.
func completeWithRecorded(ctx context.Context, folder, id, model string, t doc.Type, fs []field, r doc.Result, reading doc.Reading) (doc.Result, error) {
	var recorded struct{ Data object }
	if err := readJSON(filepath.Join(folder, "results", model, id+".json"), &recorded); err != nil {
		return r, err
	}
	labels := map[string]string{}
	for _, f := range fs {
		given := valueAt(recorded.Data, f.Path)
		if f.Type != doc.Table {
			labels[f.Name] = scalarText(given)
			continue
		}
		rows := [][]*string{}
		list, _ := given.([]any)
		for _, x := range list {
			var row []*string
			for _, c := range f.Columns {
				text := scalarText(valueAt(x, c.Path))
				row = append(row, &text)
			}
			rows = append(rows, row)
		}
		b, err := json.Marshal(rows)
		if err != nil {
			return r, fmt.Errorf("write rows: %w", err)
		}
		labels[f.Name] = string(b)
	}
	server := httptest.NewServer(llmtest.New(llmtest.Config{Labels: llmtest.Labels{id: labels}}))
	defer server.Close()
	quiet := slog.New(slog.DiscardHandler)
	provider := doc.Provider{Name: model, Model: "small-local", URL: server.URL + "/v1", On: true, LAN: true, Abilities: doc.ModelCapabilities{Schema: true}}
	a := fill.New(fill.Config{
		Settings: func() (doc.LLMSettings, error) { return doc.LLMSettings{Providers: []doc.Provider{provider}}, nil },
		Model:    llmprovider.New(stubBackend{}, nil, quiet), Answers: stubBackend{}, Reviews: stubBackend{}, Audit: -1, Logger: quiet,
	})
	r.Route = doc.RouteReview
	return a.Complete(ctx, fill.Document{
		Record: doc.Record{Arrival: doc.Arrival{ID: doc.ID(id), Channel: "http"}}, Type: t, Result: r,
		Words: func(context.Context) (doc.Reading, error) { return reading, nil },
	}), nil
}

// toSchemaData converts an extraction result to a JSON object in the shape of the schema.
func toSchemaData(r doc.Result, fs []field) object {
	out := object{}
	for _, f := range fs {
		x := r.Field(f.Name)
		if x == nil {
			continue
		}
		if f.Type != doc.Table {
			setValue(out, f, x.Value)
			continue
		}
		rows := []any{}
		for _, row := range x.Rows {
			o := object{}
			for _, c := range f.Columns {
				for _, cell := range row {
					if cell.Name == c.Name {
						setValue(o, c, cell.Value)
					}
				}
			}
			rows = append(rows, o)
		}
		o, last := parentObject(out, f.Path)
		o[last] = rows
	}
	return out
}

// setValue stores v in root at the path of field f, as a boolean or number if the schema requires one.
func setValue(root object, f field, v string) {
	o, last := parentObject(root, f.Path)
	o[last] = v
	if f.Type == doc.YesNo {
		o[last] = v == "yes"
	}
	if n, err := strconv.ParseFloat(v, 64); f.Numbers && err == nil {
		o[last] = n
	}
}

// parentObject returns the object that holds the last element of path, creating objects as needed, and that
// element's name.
func parentObject(o object, path []string) (object, string) {
	for _, name := range path[:len(path)-1] {
		inner, ok := o[name].(object)
		if !ok {
			inner = object{}
			o[name] = inner
		}
		o = inner
	}
	return o, path[len(path)-1]
}

// accuracy compares extracted values with the ground truth, separately for header values and table cells.
type accuracy struct{ heads, cells valueCounts }

// valueCounts counts the labelled values, and the accepted and unverified extracted values with their errors.
type valueCounts struct{ labelled, accepted, acceptedWrong, open, openWrong int }

func (c valueCounts) String() string {
	return fmt.Sprintf("of %d labelled %d are accepted, %d of these are wrong; %d more are read or suggested, %d of these are wrong", c.labelled, c.accepted, c.acceptedWrong, c.open, c.openWrong)
}

// add scores result r against the ground truth in label, and prints each accepted value that is wrong.
func (c *accuracy) add(r doc.Result, fs []field, label object) {
	for _, f := range fs {
		c.countLabelled(f, valueAt(label, f.Path))
		x := r.Field(f.Name)
		if x == nil {
			continue
		}
		if f.Type != doc.Table {
			right := equalNormalised(x.Value, scalarText(valueAt(label, f.Path)))
			if x.Accepted && !right {
				fmt.Printf("accepted: %s %q, labelled %q\n", f.Name, x.Value, scalarText(valueAt(label, f.Path)))
			}
			c.heads.count(*x, right)
			continue
		}
		labels, _ := valueAt(label, f.Path).([]any)
		for _, row := range x.Rows {
			for _, cell := range row {
				right := false
				for _, l := range labels {
					for _, col := range f.Columns {
						right = right || col.Name == cell.Name && equalNormalised(cell.Value, scalarText(valueAt(l, col.Path)))
					}
				}
				if cell.Accepted && !right {
					fmt.Printf("accepted: %s.%s %q is in no row\n", f.Name, cell.Name, cell.Value)
				}
				c.cells.count(cell, right)
			}
		}
	}
}

// countLabelled counts the non-empty ground truth values in x, the label of field f.
func (c *accuracy) countLabelled(f field, x any) {
	if f.Type != doc.Table {
		if scalarText(x) != "" {
			c.heads.labelled++
		}
		return
	}
	rows, _ := x.([]any)
	for _, row := range rows {
		for _, col := range f.Columns {
			if scalarText(valueAt(row, col.Path)) != "" {
				c.cells.labelled++
			}
		}
	}
}

// count counts one extracted value as accepted or unverified, and as wrong unless right is set.
func (c *valueCounts) count(f doc.Field, right bool) {
	n, wrong := &c.open, &c.openWrong
	if f.Accepted {
		n, wrong = &c.accepted, &c.acceptedWrong
	}
	*n++
	if !right {
		*wrong++
	}
}
