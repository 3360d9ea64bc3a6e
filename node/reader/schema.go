package reader

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// builtInKnowledge returns the built-in models. What a node has learned is not used with a schema, because it comes
// from documents that the caller may not be allowed to see.
var builtInKnowledge = sync.OnceValues(func() (extract.Knowledge, error) { return LoadKnowledge("") })

// ReadWithSchema extracts the file in as the type t that was converted from a JSON Schema. Of several documents of that
// type in a PDF or an image, it extracts the first. It caches nothing.
// in.Question is only used to detect the document's type, unless its Type names t: then its knowledge applies too.
// If t is the zero value, the whole file is extracted as its detected type, with all of in.Question.
// An archive or e-mail must contain one document.
// complete is as in FileOptions. The result has either Error or Result.
func (r *Reader) ReadWithSchema(ctx context.Context, in extract.Input, t doc.Type, complete func(context.Context, Document) doc.Result) FileResult {
	if in.Regions == nil {
		in.Regions = new(callRegions)
	}
	return r.readWithSchema(ctx, in, FileOptions{Schema: &t, Complete: complete}, true, 0)[0]
}

// readWithSchema returns a result for the file in, or for each document in it if it is an archive or an e-mail. If
// single is set, several documents are an error. It returns at least one result.
func (r *Reader) readWithSchema(ctx context.Context, in extract.Input, o FileOptions, single bool, depth int) []FileResult {
	digest := sha256.New()
	if _, err := io.Copy(digest, io.NewSectionReader(in.R, 0, in.Size)); err != nil {
		return []FileResult{{File: in.Name, Error: UserError(err)}}
	}
	res := FileResult{File: in.Name, SHA256: hex.EncodeToString(digest.Sum(nil))}
	in = forSchema(in)
	out, detected, err := r.extractAndDetect(ctx, in, *o.Schema, o.Complete != nil)
	switch {
	case err != nil:
	case len(out.Parts) > 0 && depth >= maxNesting:
		err = doc.Unreadable(doc.DetailDepth, "archives are nested too deeply", nil)
	case len(out.Parts) > 1 && single:
		err = doc.Errorf(doc.Invalid, "the file contains %d documents: send each in a request of its own", len(out.Parts))
	case len(out.Parts) > 0:
		return r.readPartsWithSchema(ctx, in, out, o, single, depth)
	}
	if err != nil {
		res.Error = UserError(err)
		return []FileResult{res}
	}
	if res.Result, res.DetectedType = &out.Result, detected[0].Name; o.Complete != nil {
		d := r.document(in, out)
		d.IsDetectionUncertain = out.IsDetectionUncertain
		if d.SHA256, d.Type, d.Detected = res.SHA256, *o.Schema, detected; d.Type.Name == "" {
			d.Type = detected[0]
		}
		out.Result = o.Complete(ctx, d)
	}
	holdNotice(&out.Result)
	markMergedUnread(&out.Result)
	if o.Words {
		res.Reading = &out.Reading
	}
	return []FileResult{res}
}

// readPartsWithSchema returns the results of the documents in a container. If a file in it was left out that may be a
// document, the first result is an error.
func (r *Reader) readPartsWithSchema(ctx context.Context, in extract.Input, container extract.Output, o FileOptions, single bool, depth int) (all []FileResult) {
	omitted := slices.DeleteFunc(slices.Clone(container.Result.WarningDetails), func(w doc.Warning) bool { return w.Code.Hold() != doc.HoldIncomplete })
	if len(omitted) > 0 {
		all = []FileResult{{File: in.Name, Error: doc.Errorf(doc.Invalid, "%s", strings.Join(doc.WarningTexts(omitted), "; "))}}
		if single {
			return all
		}
	}
	for _, p := range container.Parts {
		part := in
		content, err := r.readPart(p)
		if part.Name = in.Name + "/" + p.Name; err != nil {
			all = append(all, FileResult{File: part.Name, Error: UserError(err)})
			continue
		}
		part.R, part.Size, part.RefuseText = bytes.NewReader(content), int64(len(content)), true
		all = append(all, withUnreadEmail(p.CoveringText, r.readWithSchema(ctx, part, o, single, depth+1))...)
	}
	return all
}

// extractAndDetect extracts in as the type t, and returns the type that in would have had otherwise. If eachPart is set,
// the types of the documents into which in would have been split follow.
func (r *Reader) extractAndDetect(ctx context.Context, in extract.Input, t doc.Type, eachPart bool) (extract.Output, []doc.Type, error) {
	ctx, cancel := context.WithTimeout(ctx, r.limits.FileTimeout)
	defer cancel()
	detection := in.Question
	known, err := builtInKnowledge()
	if err != nil {
		return extract.Output{}, nil, err
	}
	switch t.Name {
	case "":
	case in.Type:
		in.Types = slices.DeleteFunc(slices.Clone(in.Types), func(saved doc.Type) bool { return saved.Name == t.Name })
		in.Types = append(in.Types, t)
	default:
		all := slices.DeleteFunc(slices.Clone(types.Shipped()), func(shipped doc.Type) bool { return shipped.Name == t.Name })
		in.Question = extract.Question{Type: t.Name, Types: append(all, t), Knowledge: known, Site: in.Site}
	}
	words, err := r.engine.Words(ctx, in)
	if err != nil {
		return extract.Output{}, nil, err
	}
	out, whole, err := r.engine.AnswerAndDetect(words, in.Question, detection)
	if err != nil || len(out.Parts) > 0 {
		return out, nil, err
	}
	detected := []doc.Type{whole}
	if eachPart && len(words.Reading.Pages) > 1 {
		in.Whole, in.Reading = false, &words.Reading
		detected, err = r.appendTypesOfParts(ctx, detected, in, detection, &out)
	}
	return out, detected, err
}

// appendTypesOfParts appends the types that detected lacks of the documents into which in is split, in their order.
// It notes an uncertain type in out.
func (r *Reader) appendTypesOfParts(
	ctx context.Context, detected []doc.Type, in extract.Input, detection extract.Question, out *extract.Output,
) ([]doc.Type, error) {
	split, err := r.engine.Words(ctx, in)
	if err != nil {
		return nil, err
	}
	for _, p := range split.Parts {
		if p.Reading == nil {
			continue
		}
		t, isCertain, err := extract.DetectTypeAndCertainty(extract.WordsFromPages(*p.Reading), detection)
		if err != nil {
			return nil, err
		}
		out.IsDetectionUncertain = out.IsDetectionUncertain || !isCertain
		if !slices.ContainsFunc(detected, func(seen doc.Type) bool { return seen.Name == t.Name }) {
			detected = append(detected, t)
		}
	}
	return detected, nil
}
