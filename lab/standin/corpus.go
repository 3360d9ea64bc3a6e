package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// labelledDoc is a document with its ground truth, its recognised words and its extraction result.
type labelledDoc struct {
	ID      string            `json:"id"`
	Path    string            `json:"path"`
	Vendor  string            `json:"vendor"`
	Result  doc.Result        `json:"result"`
	Reading doc.Reading       `json:"reading"`
	Labels  map[string]string `json:"labels"`
}

// corpus extracts labelled documents and caches the results in a folder, so that each is processed only once.
type corpus struct {
	reader      *reader.Reader
	plain       *reader.Reader // extracts from words that it is given
	input       extract.Input
	cacheDir    string            // empty: no cache
	extraLabels map[string]string // ground truth common to all documents
	overrides   map[string]doc.Result
}

// openCorpus returns a corpus that caches recognised words in wordsDir and extraction results in cacheDir.
// defaultLabels holds ground truth that applies to all documents.
func openCorpus(wordsDir, cacheDir string, defaultLabels map[string]string) (*corpus, error) {
	r, err := reader.Open(reader.Config{Parallel: reader.Workers(0), SavedWords: wordsDir})
	if err != nil {
		return nil, err
	}
	plain, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		return nil, errors.Join(err, r.Close())
	}
	knowledge, err := reader.LoadKnowledge("")
	if err != nil {
		return nil, errors.Join(err, r.Close(), plain.Close())
	}
	return &corpus{reader: r, plain: plain, cacheDir: cacheDir, extraLabels: defaultLabels, input: extract.Input{Question: extract.Question{Types: types.Shipped(), Knowledge: knowledge}, Whole: true}}, nil
}

func (l *corpus) close() error { return errors.Join(l.reader.Close(), l.plain.Close()) }

// loadOverrides loads the output of `recto eval --answers`, to be used instead of the built-in models' results.
// With --folds, those results come from models that never saw the document's vendor.
func (l *corpus) loadOverrides(file string) error {
	l.overrides = map[string]doc.Result{}
	if file == "" {
		return nil
	}
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	for d := json.NewDecoder(f); d.More(); {
		var line struct {
			ID     string      `json:"id"`
			Result *doc.Result `json:"result"`
		}
		if err := d.Decode(&line); err != nil {
			return fmt.Errorf("read %s: %w", file, err)
		}
		if line.Result != nil {
			l.overrides[line.ID] = *line.Result
		}
	}
	return nil
}

// loadFolder returns the readable documents of a folder in the order of its labels. A positive limit caps the
// number of documents tried.
func (l *corpus) loadFolder(ctx context.Context, dir string, limit int) ([]labelledDoc, error) {
	cases, err := eval.Load(dir)
	if err != nil {
		return nil, err
	}
	if limit > 0 {
		cases = cases[:min(limit, len(cases))]
	}
	var out []labelledDoc
	err = reader.InOrder(ctx, cases, reader.Workers(0), func(ctx context.Context, c eval.Case) *labelledDoc {
		if c.Path == "" {
			return nil
		}
		return l.loadDocument(ctx, filepath.Base(dir), c)
	}, func(p *labelledDoc) error {
		if p != nil {
			out = append(out, *p)
		}
		return nil
	})
	return out, err
}

// loadDocument returns one labelled document of a data set, from the cache or by extracting it. It returns nil if
// the document cannot be read.
func (l *corpus) loadDocument(ctx context.Context, set string, c eval.Case) *labelledDoc {
	p := labelledDoc{ID: set + "/" + c.ID, Path: c.Path}
	file := filepath.Join(l.cacheDir, set+" "+c.ID+".json")
	if b, err := os.ReadFile(file); l.cacheDir == "" || err != nil || json.Unmarshal(b, &p) != nil {
		res := l.reader.File(ctx, l.input, c.Path, reader.FileOptions{Words: true})[0]
		if res.Error != nil || res.Reading == nil {
			return nil
		}
		p.Result, p.Reading = *res.Result, *res.Reading
		if b, err := json.Marshal(p); err == nil && l.cacheDir != "" {
			if err := durable.WriteFile(file, bytesOf(b)); err != nil {
				fmt.Fprintln(os.Stderr, "not cached:", err)
			}
		}
	}
	if override, ok := l.overrides[c.ID]; ok {
		p.Result = override
	}
	p.Vendor = eval.Vendor(c)
	if p.Vendor == "" {
		p.Vendor = fields.Vendor(p.Reading)
	}
	p.Labels = labelsOfCase(c)
	for name, v := range l.extraLabels {
		if _, ok := p.Labels[name]; !ok {
			p.Labels[name] = v
		}
	}
	reroute(&p.Result)
	return &p
}

// reroute sets r's route according to the current built-in types, whichever version of Recto produced r.
func reroute(r *doc.Result) {
	t, ok := builtinType(r.Type)
	if !ok {
		return
	}
	t.AcceptTables(r.Fields)
	r.Route = doc.RouteLocal
	if t.Open(r.Fields, nil) || r.TypeConfidence < minTypeConfidence || r.Split != nil {
		r.Route = doc.RouteReview
	}
}
