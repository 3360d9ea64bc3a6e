//go:build bench

package fill_test

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/induction/seriestest"
	filereader "github.com/recto-edge/recto/node/reader"
)

// TestGeneratedSeriesBenchmark counts the requests for RECTO_SEEDS variants of each generated series of 50 documents. It fails if a
// result differs from the model's.
func TestGeneratedSeriesBenchmark(t *testing.T) {
	seeds, _ := strconv.Atoi(cmp.Or(os.Getenv("RECTO_SEEDS"), "10"))
	files, err := filereader.Open(filereader.Config{SavedWords: os.Getenv("RECTO_WORDS")})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	for _, s := range seriestest.All {
		t.Run(s.Name, func(t *testing.T) {
			var counts []int
			for seed := range max(seeds, 1) {
				n, path := newLearningNode(t, s.Schema), filepath.Join(t.TempDir(), "document.pdf")
				n.wordsOf = func(d seriestest.Document) doc.Reading {
					written := os.WriteFile(path, d.PDF(), 0o600)
					words, err := files.FileWords(t.Context(), extract.Input{}, path)
					if err = errors.Join(written, err); err != nil {
						t.Fatal(err)
					}
					return words.Reading
				}
				requests := n.play(s, uint64(seed), 50)
				if counts = append(counts, len(requests)); len(requests) > 10 {
					t.Logf("seed %d: %q", seed, requests[:min(len(requests), 12)])
				}
			}
			t.Logf("requests: %v", counts)
			floors.Print(counts[0], "generated-series/first-variant/%s/requests", s.Name)
		})
	}
}

// realSeries is a set of public documents, with the properties that a user's schema asks for.
type realSeries struct {
	set        string
	isScan     bool
	properties []string
}

// TestRealSeriesBenchmark processes each public set as one type, with a model that answers from the labels, and counts the
// requests. It fails if a result differs from the model's. RECTO_HALF, RECTO_WORDS and RECTO_FAULTS are as for
// TestPlantedErrorsBenchmark.
func TestRealSeriesBenchmark(t *testing.T) {
	files, err := filereader.Open(filereader.Config{SavedWords: os.Getenv("RECTO_WORDS")})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	for _, s := range []realSeries{
		{"vrdu_adbuy", false, []string{"contract_num", "advertiser", "gross_amount", "flight_from", "flight_to"}},
		{"real_invoices", false, []string{"seller_name", "invoice_number", "gross_total"}},
		{"sroie", true, []string{"company", "date", "total"}},
	} {
		for _, half := range strings.Fields(cmp.Or(os.Getenv("RECTO_HALF"), "development test")) {
			t.Run(s.set+"/"+half, func(t *testing.T) { s.measure(t, files, half) })
		}
	}
}

// maxScansOfVendor limits the OCR that the benchmark needs.
const maxScansOfVendor = 9

// read returns the documents of a half. Of the scans, it takes only those of the vendors with a series.
func (s realSeries) read(t *testing.T, half string) (records []labelled) {
	byVendor := map[string][]labelled{}
	for line := range bytes.Lines(readFile(t, filepath.Join(testenv.Data(t, s.set), "labels.jsonl"))) {
		var r struct {
			labelled
			Printed object
		}
		if err := json.Unmarshal(line, &r); err != nil {
			t.Fatal(err)
		}
		if r.Printed != nil { // a document of real_invoices that is no invoice
			r.Fields = object{"seller_name": r.Printed["seller"], "invoice_number": r.Printed["number"], "gross_total": r.Printed["total"]}
		}
		_, err := os.Stat(filepath.Join(testenv.Data(t, s.set), r.File))
		if isTest := sha256.Sum256([]byte(cmp.Or(r.Vendor, r.ID)))[0]%2 == 1; err == nil && r.File != "" && !r.Scan && isTest == (half == "test") {
			byVendor[r.Vendor] = append(byVendor[r.Vendor], r.labelled)
		}
	}
	for _, vendor := range slices.Sorted(maps.Keys(byVendor)) {
		if own := byVendor[vendor]; !s.isScan {
			records = append(records, own...)
		} else if len(own) >= maxScansOfVendor*2/3 {
			records = append(records, own[:min(len(own), maxScansOfVendor)]...)
		}
	}
	return records
}

// answer returns the labels of r as a model's answer.
func (s realSeries) answer(r labelled) (properties []property) {
	for _, name := range s.properties {
		label := r.Fields[name]
		if text, _ := label.(string); s.isScan && name != "company" {
			label, _ = value.Canonical(map[string]doc.FieldType{"date": doc.Date, "total": doc.Money}[name], text, value.Hints{})
		}
		if label == "" {
			label = nil
		}
		properties = append(properties, typed(name, label))
	}
	return properties
}

// loadWords returns the words of a scan, or the text layer of another document, which is nil if it has none.
func (s realSeries) loadWords(t *testing.T, files *filereader.Reader, path string) (words *doc.Reading) {
	var err error
	if s.isScan {
		var all extract.Words
		all, err = files.FileWords(t.Context(), extract.Input{}, path)
		words = &all.Reading
	} else {
		words, err = files.TextLayer(t.Context(), path)
	}
	if err != nil {
		t.Fatal(err)
	}
	return words
}

func (s realSeries) measure(t *testing.T, files *filereader.Reader, half string) {
	var schema []property
	for _, name := range s.properties {
		schema = append(schema, typed(name, "1"))
	}
	n, byVendor := newLearningNode(t, objectSchema(schema)), map[string]int{}
	n.isCompared, n.extract = true, files.ExtractFields
	var asked, laterOfVendor, laterOfLayout, differing int
	for _, r := range s.read(t, half) {
		words, answer := s.loadWords(t, files, testenv.Data(t, s.set, r.File)), s.answer(r)
		if words == nil {
			continue
		}
		if !slices.ContainsFunc(answer, func(p property) bool { return p.value != nil }) {
			t.Fatalf("%s has no label for any of %q", r.ID, s.properties)
		}
		if byVendor[r.Vendor]++; r.Vendor != "" && byVendor[r.Vendor] > 2 {
			laterOfVendor++
		}
		examples := induction.Read(n.examples, n.docType, doc.ID(r.ID), *words, nil).Examples
		if examples >= 2 {
			laterOfLayout++
		}
		o := n.complete(doc.ID(r.ID), *words, string(marshal(t, modelResponse{Fields: valuesOf(answer)})))
		if o.Usage.Questions > 0 {
			asked++
		}
		if !o.isEqual() {
			differing++
			t.Errorf("%s: %s, but the model gives %s", r.ID, marshal(t, o.got), marshal(t, o.want))
		}
		if os.Getenv("RECTO_FAULTS") != "" {
			t.Logf("%s of %.20s: %d examples, %d requests for %v", r.ID, r.Vendor, examples, o.Usage.Questions, o.NeedsModel)
		}
	}
	t.Logf("%d documents (%d follow two of their issuer, %d follow two examples of their layout): %d sent to the model, %d differ from its result",
		n.count, laterOfVendor, laterOfLayout, asked, differing)
	floors.Print(asked, "generated-series/%s/%s:%d/requests", s.set, half, n.count)
}
