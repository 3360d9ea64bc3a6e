package reader

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// FileOptions say how files are read without a node.
type FileOptions struct {
	Type     string // document type; empty: recognised
	TypesDir string // folder with further types; empty: none
	Password string
	// Encoding is the character encoding of the text files among the documents.
	Encoding string
	// Languages are the codes of the languages expected in images; see Config.
	Languages []string
	Workers   int  // files read at the same time; 0: one a core
	Words     bool // give the words of every page too
	// Schema, if not nil, is a type that was converted from a JSON Schema. Each file is then extracted as this type,
	// with one result, and Type is ignored.
	Schema *doc.Type
	// Lists holds the reference lists that the rules of types read. It may be nil.
	Lists reflist.Source
	MasterDataFiles
	// Progress is told of each finished step of a file; may be nil.
	Progress func(file, stage string, n, of int)
	// Note is told what was read of the list of suppliers; may be nil.
	Note func(string)
	// Complete, if not nil, returns an improved result for a document, such as one that a language model has read.
	// It is called concurrently.
	Complete func(context.Context, Document) doc.Result
	// Whole keeps each file in one piece, even if it is a batch of several documents.
	Whole bool
	// Save, if not nil, stores each document in Format: pdf for a searchable PDF, text or markdown. It calls write with
	// a new file, and returns the file's path. It is called concurrently, and not with Schema.
	Save   func(write func(io.Writer) error) (path string, err error)
	Format string
	// OnlySaves states that the caller uses no type and no fields, so that they may be missing from the results.
	OnlySaves bool
	// DisableAVX2Kernel turns off Recto's own native OCR kernel; see Config.
	DisableAVX2Kernel bool
}

// FileResult is the answer about one file: one JSON object a line.
type FileResult struct {
	File   string `json:"file"`
	SHA256 string `json:"sha256,omitempty"`
	*doc.Result
	Reading *doc.Reading `json:"reading,omitempty"`
	Error   *doc.Error   `json:"error,omitempty"`
	// DetectedType is the type that the document would have had without FileOptions.Schema.
	DetectedType string `json:"-"`
	// Saved is the path that FileOptions.Save returned. It is empty for a file that only contains other documents.
	Saved string `json:"-"`
	// SavedNote explains why the saved file differs from what a user may expect. It is usually empty.
	SavedNote string `json:"-"`
	// SavedIncomplete reports that the saved file lacks some text, or shows it illegibly. SavedNote has the details.
	SavedIncomplete bool `json:"-"`
}

// Extract reads files right here and calls emit with each answer, in the order
// of files, from one goroutine. A file that cannot be read is an answer with an
// error, and the others go on. Archives and e-mails answer for each file in them.
func Extract(ctx context.Context, o FileOptions, files []string, emit func(FileResult) error) error {
	all, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return err
	}
	if o.Type != "" {
		if _, err := types.Find(all, o.Type); err != nil {
			return err
		}
	}
	at, err := o.MasterDataFiles.Open(o.Note)
	if err != nil {
		return err
	}
	workers := Workers(o.Workers)
	r, err := Open(Config{Parallel: workers, Encoding: o.DefaultEncoding, Languages: o.Languages, DisableAVX2Kernel: o.DisableAVX2Kernel})
	if err != nil {
		return err
	}
	known, err := LoadKnowledge("")
	if err != nil {
		return errors.Join(err, r.Close())
	}
	in := extract.Input{Question: extract.Question{Type: o.Type, Types: all, Knowledge: known, Site: at}, Password: o.Password, Parallel: max(1, workers/len(files))}
	in.Whole, in.Encoding = o.Whole, o.Encoding
	one := func(ctx context.Context, path string) []FileResult { return r.File(ctx, in, path, o) }
	return errors.Join(InOrder(ctx, files, min(workers, len(files)), one, func(rs []FileResult) error {
		for _, res := range rs {
			if err := emit(res.withRules(ctx, all, o)); err != nil {
				return err
			}
		}
		return nil
	}), r.Close())
}

// InOrder runs fn over items with n workers and hands the answers to emit in
// the order of items.
func InOrder[T, R any](ctx context.Context, items []T, n int, fn func(context.Context, T) R, emit func(R) error) error {
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	answers := make([]chan R, len(items))
	for i := range answers {
		answers[i] = make(chan R, 1)
	}
	next := make(chan int)
	wg.Go(func() {
		defer close(next)
		for i := range items {
			select {
			case next <- i:
			case <-ctx.Done():
				return
			}
		}
	})
	for range n {
		wg.Go(func() {
			for i := range next {
				answers[i] <- fn(ctx, items[i])
			}
		})
	}
	for i := range items {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case a := <-answers[i]:
			if err := emit(a); err != nil {
				return err
			}
		}
	}
	return nil
}

// File reads one file as in says, whose bytes and name are taken from path. Of o only
// Words, Schema, Progress and Complete count.
func (r *Reader) File(ctx context.Context, in extract.Input, path string, o FileOptions) []FileResult {
	f, err := os.Open(path)
	if err != nil {
		return []FileResult{{File: path, Error: doc.Errorf(doc.NotFound, "%w", err)}}
	}
	defer f.Close()
	info, err := f.Stat()
	if err == nil && info.IsDir() {
		err = doc.Errorf(doc.Invalid, "%s is a folder; name the files in it", path)
	}
	if err != nil {
		return []FileResult{{File: path, Error: UserError(err)}}
	}
	if o.Schema != nil {
		if in.Name, in.R, in.Size, in.Type = path, f, info.Size(), ""; o.Progress != nil {
			in.Progress = func(stage string, n, of int) { o.Progress(path, stage, n, of) }
		}
		return r.readWithSchema(ctx, in, o, false, 0)
	}
	return r.bytes(ctx, in, path, f, info.Size(), o, 0)
}

// maxNesting bounds archives within archives.
const maxNesting = 4

func (r *Reader) bytes(ctx context.Context, in extract.Input, name string, body io.ReaderAt, size int64, o FileOptions, depth int) []FileResult {
	h := sha256.New()
	if _, err := io.Copy(h, io.NewSectionReader(body, 0, size)); err != nil {
		return []FileResult{{File: name, Error: UserError(err)}}
	}
	in.Name, in.R, in.Size, in.SHA256 = name, body, size, hex.EncodeToString(h.Sum(nil))
	if o.Progress != nil {
		in.Progress = func(stage string, n, of int) { o.Progress(name, stage, n, of) }
	}
	untimed := ctx // waiting for a model does not count towards the time limit
	ctx, cancel := context.WithTimeout(ctx, r.limits.FileTimeout)
	defer cancel()
	out, err := r.readFor(ctx, in, o)
	if err == nil && len(out.Parts) > 0 && depth >= maxNesting {
		err = doc.Unreadable(doc.DetailDepth, "archives are nested too deeply", nil)
	}
	if err != nil {
		return []FileResult{{File: name, SHA256: in.SHA256, Error: UserError(err)}}
	}
	if o.Complete != nil {
		ctx = untimed // each part still has a limit of its own
		if len(out.Parts) == 0 {
			out.Result = r.completeResult(ctx, in, out, o.Complete)
		}
	}
	holdNotice(&out.Result)
	markMergedUnread(&out.Result)
	var all []FileResult
	whole := out.Result.Split == nil && out.Result.Pages > 0
	if len(out.Parts) == 0 || whole || out.Result.Route == doc.RouteReview {
		res := FileResult{File: name, SHA256: in.SHA256, Result: &out.Result}
		if o.Words {
			res.Reading = &out.Reading
		}
		if o.Save != nil && (len(out.Parts) == 0 || whole) {
			r.save(ctx, &res, in, rendition.Document{Reading: out.Reading, Result: res.Result, Title: filepath.Base(name), Part: in.IsPart}, o)
		}
		all = append(all, res)
	}
	in.Whole, in.IsPart = false, out.Result.Split != nil
	for _, p := range out.Parts {
		all = append(all, withUnreadEmail(p.CoveringText, r.part(ctx, in, name, p, o, depth+1))...)
	}
	return all
}

// readFor reads as much of in as the options need.
func (r *Reader) readFor(ctx context.Context, in extract.Input, o FileOptions) (extract.Output, error) {
	if !o.OnlySaves || o.Complete != nil || rendition.Format(o.Format) == rendition.PDF {
		return r.Read(ctx, in)
	}
	words, err := r.Words(ctx, in)
	if err != nil {
		return extract.Output{}, err
	}
	return r.engine.AnswerForText(words, in.Question)
}

// holdNotice holds r if it is a reminder, because only a stored one is compared with the invoices that were received.
func holdNotice(r *doc.Result) {
	if r.Type == doc.TypeNotice {
		r.AddHolds(doc.ReviewHold{Code: doc.HoldUnmatched})
	}
}

// save stores d, which was read from in, through o.Save, and records the outcome in res.
func (r *Reader) save(ctx context.Context, res *FileResult, in extract.Input, d rendition.Document, o FileOptions) {
	saved, err := o.Save(func(w io.Writer) error {
		info, err := r.WriteRendition(ctx, w, rendition.Format(o.Format), in, d)
		res.SavedNote, res.SavedIncomplete = info.Note, info.Incomplete
		return err
	})
	if err != nil {
		res.Error = UserError(err)
		return
	}
	res.Saved = saved
}

func (r *Reader) part(ctx context.Context, in extract.Input, parent string, p extract.Part, o FileOptions, depth int) []FileResult {
	name := parent + "/" + p.Name
	b, err := r.readPart(p)
	if err != nil {
		return []FileResult{{File: name, Error: UserError(err)}}
	}
	in.Reading, in.RefuseText = p.Reading, true
	if p.Type != "" {
		in.Type = p.Type
	}
	return r.bytes(ctx, in, name, bytes.NewReader(b), int64(len(b)), o, depth)
}

// readPart returns the content of a file inside another file.
func (r *Reader) readPart(p extract.Part) ([]byte, error) {
	body, err := p.Open()
	if err != nil {
		return nil, err
	}
	defer body.Close()
	b, err := io.ReadAll(io.LimitReader(body, r.limits.MaxBytes+1))
	if err == nil && int64(len(b)) > r.limits.MaxBytes {
		err = doc.Errorf(doc.TooLarge, "the file inside is larger than %d bytes", r.limits.MaxBytes)
	}
	return b, err
}
