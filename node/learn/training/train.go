package training

import (
	"bytes"
	"context"
	"errors"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// TrainOptions configures the training of a model.
type TrainOptions struct {
	// Type is the name of the document type to train for.
	Type string
	// TypesDir is a directory with further document type definitions; empty: none.
	TypesDir  string
	Rasterise bool   // use page images only, where there are pages
	Group     string // record field or label that identifies the supplier; empty: vendor
	Readings  string // directory that caches page text; empty: none
	Workers   int    // 0: one per core
	Out       string // output file for the model
	// Languages are the codes of the languages expected in scans; see reader.Config.
	Languages []string
	// DisableAVX2Kernel turns off Recto's own native OCR kernel; see reader.Config.
	DisableAVX2Kernel bool
	// Licences lists the licences to record in the model's metadata.
	Licences []string
	// MadeAt is the creation time to record in the model's metadata.
	MadeAt   time.Time
	Progress func(file string, n, of int)
}

// TrainResult describes a newly trained model.
type TrainResult struct {
	// Digest is the hash that identifies the model.
	Digest string `json:"digest"`
	// Bytes is the size of the model file.
	Bytes int `json:"bytes"`
	// Card is the model's metadata.
	Card lesson.Card `json:"card"`
	// Promises holds the model's confidence thresholds for the default accuracy target.
	Promises lesson.Promises `json:"promises"`
	Doubts   []string        `json:"doubts,omitempty"` // labels whose value was not found on their document
}

// Train trains a model for a document type from labelled directories and writes it to o.Out, if set. An existing
// file is replaced atomically.
func Train(ctx context.Context, dirs []string, o TrainOptions) (TrainResult, error) {
	all, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return TrainResult{}, err
	}
	t, err := types.Find(all, o.Type)
	if err != nil {
		return TrainResult{}, err
	}
	r, err := reader.Open(reader.Config{Parallel: reader.Workers(o.Workers), SavedWords: o.Readings, Languages: o.Languages, DisableAVX2Kernel: o.DisableAVX2Kernel})
	if err != nil {
		return TrainResult{}, err
	}
	var lessons []lesson.Lesson
	card := lesson.Card{MadeAt: o.MadeAt.UTC().Truncate(time.Second), Licences: o.Licences}
	for _, dir := range dirs {
		ls, err := o.loadExamples(ctx, r, t, dir)
		if err != nil {
			return TrainResult{}, errors.Join(err, r.Close())
		}
		lessons, card.Sources = append(lessons, ls...), append(card.Sources, filepath.Base(dir))
	}
	if err := r.Close(); err != nil {
		return TrainResult{}, err
	}
	m, err := fields.Learn(t, lessons, lesson.LearnOptions{Card: card})
	if err != nil {
		return TrainResult{}, err
	}
	b, err := m.Encode()
	if err != nil {
		return TrainResult{}, err
	}
	out := TrainResult{Digest: m.Digest(), Bytes: len(b), Card: m.Card, Promises: m.Promises(reader.DefaultTarget), Doubts: fields.Doubts(t, lessons)}
	if o.Out == "" {
		return out, nil
	}
	return out, durable.WriteFile(o.Out, bytes.NewReader(b))
}

// loadExamples reads the labelled directory dir and returns its training examples.
func (o TrainOptions) loadExamples(ctx context.Context, r *reader.Reader, t doc.Type, dir string) ([]lesson.Lesson, error) {
	all, err := eval.Load(dir)
	if err != nil {
		return nil, err
	}
	cases, transcripts := separateTranscripts(all)
	in := extract.Input{Question: extract.Question{Type: t.Name, Types: []doc.Type{t}}, PictureOnly: o.Rasterise, Whole: true}
	answers := map[string]eval.Answer{}
	for _, x := range eval.Run(ctx, cases, labelledReader(r, in), eval.RunOptions{Workers: o.Workers, Progress: o.Progress}) {
		if x.Err == nil {
			answers[x.ID] = x.Answer
		}
	}
	builder := exampleBuilder{
		docType: t, labelled: labelledFields(t, all), vendor: vendorFunc(o.Group), answers: answers,
		read: func(context.Context, eval.Case) (eval.Answer, error) { // every case has already been attempted
			return eval.Answer{}, doc.Errorf(doc.Invalid, "the document could not be read")
		},
	}
	return builder.buildExamples(ctx, cases, transcripts)
}
