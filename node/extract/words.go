package extract

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/extract/split"
	"github.com/recto-edge/recto/node/extract/structured/einvoice"
)

// maxXML bounds a plain XML file, in bytes.
const maxXML = 64 << 20

// Words is what was read of one file, before anybody asked what it means. It is data:
// asking about it changes nothing, opens no file and needs no engine.
type Words struct {
	Reading doc.Reading
	Parts   []Part // for an archive, e-mail or batch: the files in it

	invoice  []doc.Field // from an e-invoice that the file is or holds
	pages    int
	unpacked bool // an archive or e-mail: there is nothing but Parts
	// incomplete: something was left out of Parts that may be a document.
	incomplete bool
	plan       split.Plan // how the pages fall into documents
	warnings   []string
	spent      map[string]time.Duration
}

// Words reads what stands on the pages of a file, and what exact sources in it say.
// Errors are *doc.Error with a Detail, or the cause of ctx when it ends first.
func (r *Reader) Words(ctx context.Context, in Input) (Words, error) {
	sw := newStopwatch()
	stop := sw.stage("open")
	f, err := r.open(ctx, in)
	stop()
	if err != nil {
		return Words{}, err
	}
	w := Words{pages: f.NumPages, warnings: slices.Clone(f.Warnings), incomplete: f.Incomplete}
	if f.NumPages == 0 && len(f.Parts) > 0 {
		w.Parts, w.unpacked = f.Parts, true // they read from in.R, which outlives f
	} else {
		err = r.words(ctx, in, f, sw, &w)
	}
	w.spent = sw.times()
	return w, errors.Join(err, f.Close())
}

func (r *Reader) words(ctx context.Context, in Input, f *decode.File, sw *stopwatch, w *Words) error {
	var invoices []einvoice.File
	if !in.PictureOnly || f.Kind == decode.KindXML {
		stop := sw.stage("structured")
		var notes []string
		var err error
		invoices, notes, err = invoicesXML(in, f)
		stop()
		if err != nil {
			return err
		}
		w.warnings = append(w.warnings, notes...)
	}
	in.exact = len(invoices) > 0
	if in.Reading != nil {
		w.Reading = *in.Reading
	} else if err := r.readPages(ctx, in, f, sw, &w.Reading); err != nil {
		return err
	}
	if len(invoices) > 0 {
		chosen := einvoice.Choose(invoices, w.Reading.Pages)
		w.invoice, w.warnings = chosen.Fields, append(w.warnings, chosen.Warnings...)
	}
	w.plan = batchOf(in, f, w.Reading.Pages, w.invoice)
	switch {
	case w.batch():
		w.Parts = r.partsOf(in, f, w.Reading, w.plan)
	case len(w.invoice) == 0 && !in.Whole && !in.PictureOnly: // what an e-invoice encloses belongs to it
		w.Parts, w.unpacked = f.Parts, len(f.Parts) > 0 && decode.Cover(w.Reading.Pages)
	}
	return nil
}

// Alone says whether the file holds nothing but its pages and raised no doubt, so that they are all there is to know of it.
func (w Words) Alone() bool { return len(w.Parts)+len(w.invoice)+len(w.warnings) == 0 && !w.unpacked }

// PagesAlone gives the words of such a file, which is one document, by its pages.
func PagesAlone(pages doc.Reading) Words { return Words{Reading: pages, pages: len(pages.Pages)} }

// batch says whether the file holds several documents, which are in Parts.
func (w Words) batch() bool { return len(w.plan.Documents) > 0 && !w.plan.Whole() }

// used names the models that had a part in a reading.
func (r *Reader) used(reading doc.Reading) []string {
	if slices.ContainsFunc(reading.Pages, func(p doc.Page) bool { return p.Source == doc.FromOCR }) {
		return r.Models()
	}
	return []string{Revision}
}

func orEmpty[T any](s []T) []T {
	if s == nil {
		return []T{}
	}
	return s
}

// invoicesXML reads the e-invoices that the file is or holds. A PDF whose
// attachment looks like one and cannot be read is read by its picture, with a
// warning; an XML file that is no invoice cannot be read at all.
func invoicesXML(in Input, f *decode.File) (out []einvoice.File, warnings []string, err error) {
	if f.Kind == decode.KindXML {
		raw, err := io.ReadAll(io.NewSectionReader(in.R, 0, min(in.Size, maxXML+1)))
		if err != nil {
			return nil, nil, fmt.Errorf("read xml: %w", err)
		}
		fs, _, notes, err := einvoice.Parse(raw)
		return []einvoice.File{{Name: in.Name, Fields: fs, Warnings: notes}}, nil, err
	}
	for _, a := range f.Attachments {
		if !strings.HasSuffix(strings.ToLower(a.Name), ".xml") {
			continue
		}
		fs, _, notes, err := einvoice.Parse(a.Data)
		if err == nil {
			out = append(out, einvoice.File{Name: a.Name, Fields: fs, Warnings: notes})
		} else if doc.DetailOf(err) != doc.DetailUnsupported {
			warnings = append(warnings, "the attached invoice data cannot be read, the page was read instead: "+err.Error())
		}
	}
	if len(out) > 0 {
		warnings = nil // there is another
	}
	return out, warnings, nil
}

func message(err error) string {
	if e, ok := errors.AsType[*doc.Error](err); ok {
		return e.Message
	}
	return err.Error()
}
