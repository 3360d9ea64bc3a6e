//go:build bench

package fill_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/llm/fill"
	filereader "github.com/recto-edge/recto/node/reader"
)

// modelOutput is a record of errors.jsonl: the errors in one model's output for one document.
type modelOutput struct {
	ID, File, Model string
	Errors          []struct{ Pointer string }
}

// TestModelOutputsBenchmark replays the published outputs of real models, and counts the outputs that --strict stops.
// RECTO_WORDS names a folder that caches the words, RECTO_SKIP lists the IDs to leave out, and RECTO_FAULTS=1 prints
// the doubts.
func TestModelOutputsBenchmark(t *testing.T) {
	files, err := filereader.Open(filereader.Config{SavedWords: os.Getenv("RECTO_WORDS")})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	dir, documents, score := testenv.Data(t, "model_outputs"), map[string]fill.Document{}, newStatusScore()
	for line := range bytes.Lines(readFile(t, dir, "errors.jsonl")) {
		var o modelOutput
		if err := json.Unmarshal(line, &o); err != nil {
			t.Fatal(err)
		}
		if slices.Contains(strings.Fields(os.Getenv("RECTO_SKIP")), o.ID) {
			continue
		}
		if _, isRead := documents[o.ID]; !isRead {
			words, err := files.FileWords(t.Context(), extract.Input{Whole: true}, dir+"/documents/"+o.File)
			if err != nil {
				t.Fatal(err)
			}
			documents[o.ID] = extractWords(t, files, words.Reading, readFile(t, dir, "schemas", o.ID+".json"))
		}
		o.replay(t, documents[o.ID], readFile(t, dir, "results", o.Model, o.ID+".json"), score)
	}
	score.report(t, fmt.Sprint("model_outputs:", len(documents)))
}

// extractWords returns the document that the rules read from words with a schema.
func extractWords(t *testing.T, files *filereader.Reader, words doc.Reading, schema []byte) fill.Document {
	t.Helper()
	docType, err := jsonschema.Convert(schema, "imported")
	if err != nil {
		t.Fatal(err)
	}
	question := extract.Question{Types: append(types.Shipped(), docType), Type: docType.Name}
	out, err := files.ExtractFields(extract.WordsFromPages(words), question)
	if err != nil {
		t.Fatal(err)
	}
	return fill.Document{
		Record: doc.Record{Arrival: doc.Arrival{ID: "a", Channel: "http", Type: docType.Name}},
		Type:   docType, Result: out.Result,
		Words: func(context.Context) (doc.Reading, error) { return words, nil },
	}
}

// replay merges the published output into document d, and adds the verdict and the statuses to score.
func (o modelOutput) replay(t *testing.T, d fill.Document, published []byte, score *statusScore) {
	t.Helper()
	var output struct{ Data any }
	if err := json.Unmarshal(published, &output); err != nil {
		t.Fatal(err)
	}
	result := readOverHTTP(t, d, doc.AllPages, func(string) object { return asFields(d.Type.Fields, output.Data) })
	var wrong []string
	for _, e := range o.Errors {
		wrong = append(wrong, e.Pointer)
	}
	score.add(t, scoredAnswer{document: o.ID, model: o.Model, got: deliverResult(t, d, result), wrong: wrong, isFaulty: len(wrong) > 0})
}

// deliverResult returns the result as a user of the schema receives it.
func deliverResult(t *testing.T, d fill.Document, result doc.Result) doc.Extraction {
	t.Helper()
	got, err := jsonschema.Extraction(d.Type, result, "", true)
	if err != nil {
		t.Fatal(err)
	}
	return got
}
