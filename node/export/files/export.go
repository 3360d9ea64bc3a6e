package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/export/filename"
	"github.com/recto-edge/recto/node/export/rendition"
)

// ReportName is the name of the last file of an export that left documents out. It has one line for each of them, with
// the ID, the name of the original and the reason, separated by tabs.
const ReportName = "_NOT-EXPORTED.txt"

// NotesName is the name of a file like ReportName that lists the exported files with a note, such as that text may be
// missing. Its lines have the name of the exported file.
const NotesName = "_NOTES.txt"

// pageSize is the number of records held in memory at a time.
const pageSize = 50

// Export describes an export of several documents.
type Export struct {
	Format  rendition.Format
	Pattern filename.Pattern
	Query   doc.Query
	After   doc.ID   // continue after this document
	IDs     []doc.ID // if not empty, these documents instead of those of Query
	// Audit is called before the file of a document is written. An error ends the export.
	Audit func(context.Context, doc.ID) error
	// Explain returns the text that the report shows for the error of a document.
	Explain func(error) string
}

// exporter holds the state of a running export.
type exporter struct {
	Export
	service Service
	out     Destination
	names   filename.Set

	report, notes strings.Builder
}

// Write adds the file of each selected document to out, and closes out. A document without a file is listed in the
// file ReportName. After an error out stays unfinished, so that it cannot be mistaken for a complete export.
func (s Service) Write(ctx context.Context, out Destination, export Export) error {
	e := exporter{Export: export, service: s, out: out}
	e.names.Claim(ReportName)
	e.names.Claim(NotesName)
	if err := e.addDocuments(ctx); err != nil {
		return err
	}
	if err := errors.Join(e.addList(NotesName, e.notes.String()), e.addList(ReportName, e.report.String())); err != nil {
		return err
	}
	return out.Close()
}

// addList adds a file with the given lines, if there are any.
func (e *exporter) addList(name, lines string) error {
	if lines == "" {
		return nil
	}
	return e.out.Add(Entry{name, int64(len(lines)), time.Now()}, strings.NewReader(lines))
}

// addDocuments adds all selected documents. A query leaves out an archive, e-mail or split batch, whose parts are
// documents of their own.
func (e *exporter) addDocuments(ctx context.Context) error {
	for _, id := range e.IDs {
		if err := e.addDocument(ctx, id); err != nil {
			return err
		}
	}
	for after, more := e.After, len(e.IDs) == 0; more; more = after != "" {
		found, last, err := e.service.Documents.Select(ctx, e.Query, after, pageSize)
		if err != nil {
			return err
		}
		for _, r := range found {
			if lifecycle.IsErased(r) || lifecycle.IsReplaced(r) || r.Result != nil && lifecycle.IsContainer(r) {
				continue
			}
			if err := e.addDocument(ctx, r.ID); err != nil {
				return err
			}
		}
		after = last
	}
	return nil
}

// addDocument adds the file of a document, or a line of the report.
func (e *exporter) addDocument(ctx context.Context, id doc.ID) error {
	f, err := e.service.Open(ctx, id, e.Format)
	if err == nil {
		if err = accessscope.CheckExport(f.Record); err != nil {
			_ = f.Close() // a temporary file
		}
	}
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if err != nil {
		rec, _ := e.service.Documents.Get(ctx, id) // a document outside the access scope has no name
		fmt.Fprintf(&e.report, "%s\t%s\t%s\n", id, oneLine(rec.Name), oneLine(e.Explain(err)))
		return nil
	}
	defer f.Close()
	if err := e.Audit(ctx, id); err != nil {
		return err
	}
	name := e.names.Claim(e.Pattern.Name(f.Record))
	if f.Info.Note != "" {
		fmt.Fprintf(&e.notes, "%s\t%s\t%s\n", id, name, f.Info.Note)
	}
	return e.out.Add(Entry{name, f.Size(), f.Record.ReceivedAt}, io.NewSectionReader(f, 0, f.Size()))
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
