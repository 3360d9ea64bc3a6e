package worker

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
)

// This file handles containers that bring the file of an erased document again.

// reasonErased is the reason why such a file is left out.
const reasonErased = "the identical file was erased earlier, and this copy is stored until you erase it too"

// erasedPartWarning returns the warning that holds a container for review because of its erased part.
func erasedPartWarning(part extract.Part) doc.Warning {
	return doc.NewWarning(doc.WarnPartOmitted, part.Name, reasonErased)
}

// warnOfErasedPart adds a warning to result if the container rec has brought part, the erased document id, again. A part
// that was erased after rec had been unpacked needs none, because that erasure has named rec.
func (w *Worker) warnOfErasedPart(ctx context.Context, rec doc.Record, id doc.ID, part extract.Part, result *doc.Result) error {
	if rec.Cut != nil { // an edit of pages is refused before it can use erased ones
		return nil
	}
	warning := erasedPartWarning(part)
	if slices.Contains(rec.Children, id) && (rec.Result == nil || !slices.ContainsFunc(rec.Result.WarningDetails, warning.Equal)) {
		tombstone, _, err := w.cfg.Log.Latest(ctx, id)
		if err != nil || tombstone.UpdatedAt.After(rec.ReceivedAt) {
			return err
		}
	}
	result.AddWarnings(warning)
	return nil
}

// erasedPartsText returns the text of the erased parts that the container r has brought again, so that a search finds r
// by it. in is the file of r. Nothing is cached, and a file that cannot be read has no text. The error is only that of ctx.
func (w *Worker) erasedPartsText(ctx context.Context, r doc.Record, in extract.Input) (string, error) {
	if r.Result == nil || !slices.ContainsFunc(r.Result.WarningDetails, func(w doc.Warning) bool { return w.Params["reason"] == reasonErased }) {
		return "", nil
	}
	var text strings.Builder
	in.SHA256 = ""
	container, _ := w.cfg.Reader().Words(ctx, in)
	warnings := r.Result.WarningDetails
	for _, part := range container.Parts {
		if !slices.ContainsFunc(warnings, erasedPartWarning(part).Equal) {
			continue
		}
		words, _ := w.readPart(ctx, part)
		for _, page := range words.Reading.Pages {
			for _, word := range page.Words {
				text.WriteString(" " + word.Text)
			}
		}
	}
	return text.String(), context.Cause(ctx)
}

// readPart reads the pages of part without caching them.
func (w *Worker) readPart(ctx context.Context, part extract.Part) (extract.Words, error) {
	file, err := part.Open()
	if err != nil {
		return extract.Words{}, err
	}
	defer file.Close()
	content, err := io.ReadAll(file)
	if err != nil {
		return extract.Words{}, err
	}
	return w.cfg.Reader().Words(ctx, extract.Input{Name: part.Name, R: bytes.NewReader(content), Size: int64(len(content)), Whole: true})
}
