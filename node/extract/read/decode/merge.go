package decode

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/pdffile"
)

// merger makes one PDF from the pages of several files.
type merger struct {
	out     *pdffile.Merger
	limits  Limits
	engine  PDF
	damaged bool // a source may lack content
}

// selection lists the pages that are taken from one source.
type selection struct {
	numbers   []int // in the source, from 1
	positions []int // in the result, from 0
}

// mergePages returns a PDF of pages from several files. It opens each file once, and one at a time.
func mergePages(sources []Source, pages []SourcePage, limits Limits, engine PDF) ([]byte, error) {
	var order []int // of first use, so that the order of sources does not change the bytes
	taken := make([]selection, len(sources))
	for position, p := range pages {
		s := &taken[p.Source]
		if len(s.numbers) == 0 {
			order = append(order, p.Source)
		}
		s.numbers, s.positions = append(s.numbers, p.Page), append(s.positions, position)
	}
	var out bytes.Buffer
	m := merger{out: pdffile.NewMerger(&out, len(pages)), limits: limits, engine: engine}
	for _, i := range order {
		add := m.addImages
		if sources[i].Kind == KindPDF {
			add = m.addPDF
		}
		err := guard("take pages of "+sources[i].Name, func() error {
			in, err := unwrap(sources[i].Input)
			if err != nil {
				return err
			}
			return add(in, taken[i])
		})
		if err != nil {
			return nil, CannotJoin(sources[i].Name, explain(context.Background(), err))
		}
	}
	if err := m.out.Close(); err != nil {
		return nil, err
	}
	if m.damaged {
		out.WriteString(damagedSourceMark)
	}
	return out.Bytes(), nil
}

// CannotJoin returns err with the name of the file that caused it.
func CannotJoin(name string, err error) error {
	cause, ok := errors.AsType[*doc.Error](err)
	if !ok {
		return fmt.Errorf("join %s: %w", name, err)
	}
	out := *cause
	if cause.Detail == doc.DetailPassword { // a password would not help, because the result is stored unencrypted
		out.Detail, out.Message = doc.DetailUnsupported, "it has a password; save it without one"
	}
	out.Message = fmt.Sprintf("%s cannot be joined: %s", name, out.Message)
	return &out
}

// checkSize returns an error if the result has become too large.
func (m *merger) checkSize() error {
	if int64(m.out.Size()) > m.limits.MaxUnpacked {
		return doc.Errorf(doc.TooLarge, "the document would be larger than %d MB; join fewer pages, or scan at 300 dpi", m.limits.MaxUnpacked>>20)
	}
	return nil
}

// addPDF copies pages of a PDF.
func (m *merger) addPDF(in Input, s selection) error {
	ctx, budget := withCPULimit(context.Background(), m.limits.FileTimeout)
	defer budget.stop()
	in.Password = "" // the result is stored unencrypted
	d, mended, err := openDocument(ctx, in, m.engine)
	if err != nil {
		return explain(ctx, err)
	}
	m.damaged = m.damaged || mended || isTruncatedPDF(in) || hasDamagedSource(in)
	f, indices, err := m.parsePDF(ctx, d, s.numbers)
	if err = errors.Join(err, d.Close()); err == nil {
		err = m.out.AddPages(ctx, f, indices, s.positions)
	}
	if err != nil {
		return explain(ctx, err)
	}
	return m.checkSize()
}

// parsePDF returns a copy of d, and the indices that the pages with the given numbers have in it. The copy is of the whole
// file, because only that has the form fields and layers.
func (m *merger) parsePDF(ctx context.Context, d PDFDocument, numbers []int) (*pdffile.File, []int, error) {
	copier, ok := d.(CopyablePDF)
	if !ok {
		return nil, nil, doc.Errorf(doc.Unavailable, "this PDF engine cannot extract pages from a file")
	}
	if i := slices.IndexFunc(numbers, func(n int) bool { return n < 1 || n > d.NumPages() }); i >= 0 {
		return nil, nil, doc.Errorf(doc.NotFound, "there is no page %d", numbers[i])
	}
	data, err := copier.Copy(ctx, int(m.limits.MaxUnpacked))
	if err != nil {
		return nil, nil, err
	}
	indices := pageIndices(numbers)
	if f, err := pdffile.Parse(data); err == nil && len(f.Pages()) == d.NumPages() {
		return f, indices, nil
	}
	// The page tree is irregular, so only the engine can determine which page has which number.
	if data, err = copier.Extract(ctx, indices, int(m.limits.MaxUnpacked)); err != nil {
		return nil, nil, err
	}
	f, err := pdffile.Parse(data)
	if err != nil {
		return nil, nil, err
	}
	for i := range indices {
		indices[i] = i
	}
	_, err = f.PruneResources(ctx)
	return f, indices, err
}

// addImages adds pages of another format than PDF as images. Opening the file and each page have their own time limits.
func (m *merger) addImages(in Input, s selection) (err error) {
	ctx := context.Background()
	in.Password = ""
	f, err := Open(ctx, in, m.limits, m.engine)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	m.damaged = m.damaged || f.mayLackPages() && slices.Contains(s.numbers, f.NumPages)
	for i, n := range s.numbers {
		p, err := f.Page(ctx, n)
		if err != nil {
			return err
		}
		m.damaged = m.damaged || slices.ContainsFunc(p.WarningDetails, func(w doc.Warning) bool {
			return w.Code == doc.WarnJPEGDamaged || w.Code == doc.WarnPNGDamaged
		})
		page, err := imagePage(ctx, f, p)
		if err != nil {
			return err
		}
		m.out.AddPage(s.positions[i], page)
		if err := m.checkSize(); err != nil {
			return err
		}
	}
	return nil
}
