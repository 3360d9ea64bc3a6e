// Package training evaluates extraction on directories of labelled documents and trains models for document types
// from them. It guarantees that evaluation data is not used for training: a held-out supplier contributes nothing
// to the model. Package eval does the scoring, and package reader the extraction.
package training

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/reader"
)

// ReadLabelled reads the documents of a labelled directory as Evaluate does, and passes their page text to emit in
// label order. Documents that are unreadable or contain other documents are skipped.
func ReadLabelled(ctx context.Context, dir string, o EvalOptions, emit func(eval.Case, doc.Reading) error) error {
	isScored, err := eval.Saying(o.Only)
	if err != nil {
		return err
	}
	cases, err := o.loadCases(dir, isScored)
	if err != nil {
		return err
	}
	workers := reader.Workers(o.Workers)
	r, err := reader.Open(reader.Config{Parallel: workers, SavedWords: o.Readings, Languages: o.Languages, DisableAVX2Kernel: o.DisableAVX2Kernel})
	if err != nil {
		return err
	}
	in := extract.Input{PictureOnly: o.Rasterise, Whole: true}
	type answer struct {
		c     eval.Case
		pages doc.Reading
	}
	err = reader.InOrder(ctx, cases, workers, func(ctx context.Context, c eval.Case) answer {
		if c.Path == "" {
			return answer{}
		}
		w, err := r.FileWords(ctx, in, c.Path)
		if err != nil {
			return answer{} // skipped
		}
		return answer{c, w.Reading}
	}, func(a answer) error {
		if len(a.pages.Pages) == 0 {
			return nil
		}
		return emit(a.c, a.pages)
	})
	if err = errors.Join(err, r.Close()); err != nil {
		return fmt.Errorf("read labelled folder: %w", err)
	}
	return nil
}

// labelledReader returns a function that extracts one labelled document with r and the settings in. The function
// also returns the document's true text, if known. That is the data set's transcript or, in image-only mode, the
// file's text layer if it agrees with the image.
func labelledReader(r *reader.Reader, in extract.Input) eval.Read {
	return func(ctx context.Context, c eval.Case) (eval.Answer, error) {
		truth, err := eval.Transcript(c)
		if err != nil {
			return eval.Answer{}, err
		}
		res := r.File(ctx, in, c.Path, reader.FileOptions{Words: true})[0]
		if res.Error != nil {
			return eval.Answer{}, res.Error
		}
		a := eval.Answer{Result: *res.Result, Truth: truth}
		if res.Reading != nil {
			a.Reading = *res.Reading
		}
		if truth == nil && in.PictureOnly {
			a.Truth, err = r.TextLayer(ctx, c.Path)
		}
		return a, err
	}
}
