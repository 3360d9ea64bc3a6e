package read

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// joinFiles returns the archive of a joined upload as a container whose only part has the pages of all its files. It
// fails if any content would be left out.
func (r *Reader) joinFiles(ctx context.Context, in Input, sw *stopwatch.Stopwatch) (File, error) {
	files, warnings, err := decode.ListJoinedFiles(ctx, in.Input, r.cfg.Limits)
	if err != nil {
		return File{}, err
	}
	sources, pagesOfFiles := make([]Source, len(files)), make([][]decode.SourcePage, len(files))
	for i, file := range files {
		if sources[i], err = r.openJoinable(ctx, Input{Input: file, Whole: true}); err != nil {
			return File{}, decode.CannotJoin(file.Name, err)
		}
		for n := range sources[i].File.PageCount {
			pagesOfFiles[i] = append(pagesOfFiles[i], decode.SourcePage{Source: i, Page: n + 1})
		}
		for _, w := range sources[i].File.Warnings {
			if !isMarkedInPart(w) {
				warnings = append(warnings, w)
			}
		}
	}
	pages, err := doc.JoinPages(in.Join, pagesOfFiles)
	if err == nil {
		err = r.cfg.Limits.CheckPageCount(len(pages))
	}
	if err != nil {
		return File{}, err
	}
	// The PDF shows an Office file as images, so its exact words reach the document only as a reading of all pages.
	if slices.ContainsFunc(sources, func(s Source) bool { return s.File.isLaidOut() }) {
		for i, s := range sources {
			one := Input{Input: s.Input, Parallel: in.Parallel, Spare: in.Spare, Regions: in.Regions}
			if sources[i].File, err = r.File(ctx, one, sw); err != nil {
				return File{}, decode.CannotJoin(s.Input.Name, err)
			}
		}
	}
	part := r.PagesAsPart(sources, pages)
	part.Name = strings.TrimSuffix(in.Name, path.Ext(in.Name)) + ".pdf"
	return File{Summary: Summary{Warnings: warnings}, Kind: decode.KindArchive, Parts: []decode.Part{part}, IsContainer: true}, nil
}

// openJoinable is like OpenSource, but fails if the file has content besides its pages.
func (r *Reader) openJoinable(ctx context.Context, in Input) (Source, error) {
	f, err := r.Open(ctx, in)
	if err != nil {
		return Source{}, err
	}
	return sourceOf(in, f), errors.Join(checkJoinable(in, f), f.Close())
}

// checkJoinable returns an error if a PDF of the pages of f would lack some of its content.
func checkJoinable(in Input, f *decode.File) error {
	refuse := func(message string) error { return doc.Unreadable(doc.DetailUnsupported, message, nil) }
	if f.Kind == decode.KindArchive || f.Kind == decode.KindMail || len(f.Parts) > 0 {
		return refuse("it contains other files; upload it on its own, or join the files in it")
	}
	const isEInvoice = "it is an e-invoice, whose XML would be lost; upload it on its own"
	if f.Kind == decode.KindXML || f.MayBeEInvoice {
		return refuse(isEInvoice)
	}
	if found, err := parseEInvoices(in, f); err != nil || len(found.invoices)+len(found.warnings) > 0 {
		return refuse(isEInvoice)
	}
	for _, w := range f.WarningDetails {
		if _, holds := w.Hold(); holds && !isMarkedInPart(w) {
			return refuse(w.Text)
		}
	}
	return nil
}

// isMarkedInPart reports whether a warning about a file carries over to a PDF of its pages, as the mark of a damaged source.
func isMarkedInPart(w doc.Warning) bool { return w.Code.Has(doc.TraitLostPages) }
