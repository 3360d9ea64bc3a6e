package rendition

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// sourcePDF is an original in PDF. There are three outcomes: a pure scan is rebuilt as PDF/A, other files with scanned
// pages are amended, and all remaining files are copied.
type sourcePDF struct {
	Document
	engine         decode.CopyablePDF
	file           *io.SectionReader
	hasAttachments bool

	scans      map[int]scan // by page index
	unindexed  []int        // numbers of the born-digital pages whose images hold a phrase that gets no text
	whole      *pdf.File    // the copy of all pages, if copying them one by one is too expensive
	wholePages []pdf.Dict
}

// scan describes a page with text in images or outlines.
type scan struct {
	visible, hidden []doc.Box // the usable words that the page already has, in the pixels of its upright image
	isAllHidden     bool      // the page has text, and shows none of it
	keepsHidden     bool      // the hidden text may hold words that Recto could not read, so it counts as visible
}

// The number of characters in the images of a born-digital page from which they get a note, and from which they get text.
// Fewer are a logo, which is no reason to rewrite a file.
const (
	minNotedCharacters  = 20
	minPastedCharacters = 40
)

func (s *sourcePDF) write(ctx context.Context, w io.Writer) (Info, error) {
	if err := s.findScans(ctx); err != nil {
		return Info{}, err
	}
	info, err := s.writeScans(ctx, w)
	if len(s.unindexed) > 0 {
		info.addNote("some words in the images on " + namePages(s.unindexed) + " are not searchable: convert the file to text to get them")
	}
	return info, err
}

func (s *sourcePDF) writeScans(ctx context.Context, w io.Writer) (Info, error) {
	gainsText := slices.ContainsFunc(s.Reading.Pages, func(p doc.Page) bool { _, ok := s.scans[p.Number-1]; return ok && len(p.Words) > 0 })
	isPureScan := len(s.scans) == len(s.Reading.Pages) && !s.hasAttachments
	if !gainsText && !isPureScan && !s.Part {
		return s.copyOriginal(w, "")
	}
	signed, err := s.engine.IsSigned(ctx)
	if err != nil {
		return Info{}, explainPDFError(ctx, err)
	}
	if signed {
		return s.copyOriginal(w, "the PDF is unchanged, because a text layer would invalidate its digital signature")
	}
	if isPureScan { // a dry run comes first, because nothing may be written before all pages are known to conform
		err := s.forEachBody(ctx, func(doc.Page, pageBody, float64, float64) error { return nil })
		if err == nil {
			a := newArchive(w, s.Document)
			err = s.forEachBody(ctx, func(p doc.Page, b pageBody, width, height float64) error { return a.addPage(ctx, p, b, width, height) })
			if err != nil {
				return Info{}, err
			}
			return a.close()
		}
		if !errors.Is(err, errNotArchivable) {
			return Info{}, err
		}
	}
	return s.amend(ctx, w, gainsText)
}

func (s *sourcePDF) copyOriginal(w io.Writer, note string) (Info, error) {
	_, err := io.Copy(w, s.file)
	return Info{Unchanged: true, Note: note}, err
}

const damagedMessage = "the PDF is too large or too damaged to add a text layer: download the original instead"

// explainPDFError returns the error for a PDF that PDFium could read, but not write again.
func explainPDFError(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	return doc.Unreadable(doc.DetailDamaged, damagedMessage, err)
}

// findScans sets s.scans and s.unindexed. A born-digital page counts as a scan if a passage is pasted into it as an image,
// unless the file has attachments: the PDF of an e-invoice must keep its conformance.
func (s *sourcePDF) findScans(ctx context.Context) error {
	s.scans = map[int]scan{}
	for i, page := range s.Reading.Pages {
		recognised := page.Words
		if page.Source != doc.FromOCR {
			recognised = slices.DeleteFunc(slices.Clone(page.Words), func(w doc.Word) bool { return w.Confidence == 0 || w.Confidence >= 1 })
			if countCharacters(recognised) < minNotedCharacters {
				continue
			}
		} else if !s.mayHaveText(ctx, i) {
			s.scans[i] = scan{}
			continue
		}
		source, err := s.engine.Page(ctx, i)
		if err != nil {
			return explainPDFError(ctx, err)
		}
		found := scan{isAllHidden: len(source.Words) > 0}
		isComplete := len(page.Words) > 0 && !isIncomplete(page) && !page.HasWarning(doc.WarnScriptSkipped)
		for _, w := range source.Words {
			found.isAllHidden = found.isAllHidden && w.Invisible
			switch box := toPixels(w.Box, source, page); {
			case w.Broken > 0 || w.Garbled || w.Misplaced:
			case w.Invisible:
				found.hidden = append(found.hidden, box)
			default:
				found.visible = append(found.visible, box)
			}
		}
		if !isComplete && len(found.hidden) > 0 {
			found = scan{visible: slices.Concat(found.visible, found.hidden), keepsHidden: true}
		}
		added := withoutWordsAt(recognised, found.visible)
		if len(found.visible) == 0 || 2*len(added) > len(page.Words) {
			s.scans[i] = found
			continue
		}
		switch n := countCharacters(withoutWordsAt(added, found.hidden)); {
		case n >= minPastedCharacters && !s.hasAttachments:
			s.scans[i] = scan{visible: slices.Concat(found.visible, found.hidden), keepsHidden: true}
		case n >= minNotedCharacters:
			s.unindexed = append(s.unindexed, i+1)
		}
	}
	return nil
}

func countCharacters(words []doc.Word) (n int) {
	for _, w := range words {
		n += utf8.RuneCountInString(w.Text)
	}
	return n
}

// mayHaveText reports whether the page with index i may show text. It examines a copy, because the engine keeps the images
// of each page that it loads from the original in memory.
func (s *sourcePDF) mayHaveText(ctx context.Context, i int) bool {
	_, page, err := s.copyPage(ctx, i)
	if err != nil {
		return true
	}
	f := contentFilter{budget: maxContentBytes}
	_, _, err = f.filter(page["Contents"], page["Resources"], false, 0)
	return err != nil || f.sawText
}

// toPixels returns the place of a rectangle of source on the upright image of page.
func toPixels(r decode.PDFRect, source *decode.PDFPage, page doc.Page) doc.Box {
	m := pdf.Matrix{1 / source.Width, 0, 0, -1 / source.Height, 0, 1}.Then(rotate(page.Rotation))
	m = m.Then(pdf.Matrix{float64(page.Width), 0, 0, -float64(page.Height), 0, float64(page.Height)})
	a, b := pdf.Matrix{4: r.X0, 5: r.Y0}.Then(m), pdf.Matrix{4: r.X1, 5: r.Y1}.Then(m)
	return doc.Box{int(min(a[4], b[4])), int(min(a[5], b[5])), int(max(a[4], b[4])) + 1, int(max(a[5], b[5])) + 1}
}

// withoutWordsAt returns the words that do not coincide with one of the boxes.
func withoutWordsAt(words []doc.Word, boxes []doc.Box) []doc.Word {
	return slices.DeleteFunc(slices.Clone(words), func(w doc.Word) bool {
		return slices.ContainsFunc(boxes, func(b doc.Box) bool {
			common := doc.Box{max(b[0], w.Box[0]), max(b[1], w.Box[1]), min(b[2], w.Box[2]), min(b[3], w.Box[3])}
			return !common.Empty() && 2*common.W() > min(b.W(), w.Box.W()) && 2*common.H() > min(b.H(), w.Box.H()) && b.H() < 3*w.Box.H()
		})
	})
}

// forEachBody calls visit with the PDF/A content of each page, and its upright size in points.
func (s *sourcePDF) forEachBody(ctx context.Context, visit func(page doc.Page, body pageBody, width, height float64) error) error {
	for i, page := range s.Reading.Pages {
		file, source, err := s.copyPage(ctx, i)
		if err != nil || s.scans[i].keepsHidden {
			return errors.Join(errNotArchivable, err)
		}
		body, err := conformPage(source, s.scans[i].isAllHidden)
		if err = cmp.Or(err, file.Err()); err != nil {
			return errors.Join(errNotArchivable, err)
		}
		var width, height float64
		body.toUnit, width, height = measurePage(source, page.Rotation)
		if err := visit(page, body, width, height); err != nil {
			return err
		}
	}
	return nil
}

// copyPage returns the page with index i in a copy. Pages are copied one by one, so that memory does not grow with the file.
// If all pages share their resources, each copy would hold the whole file, so they are copied together.
func (s *sourcePDF) copyPage(ctx context.Context, i int) (*pdf.File, pdf.Dict, error) {
	const fewPages = 8
	if s.whole == nil {
		data, err := s.engine.Extract(ctx, []int{i}, s.copyLimit())
		if err != nil {
			return nil, nil, err
		}
		if len(s.Reading.Pages) <= fewPages || int64(len(data)) <= s.file.Size()/2 {
			file, pages, err := parsePages(data, 1)
			if err != nil {
				return nil, nil, err
			}
			return file, pages[0], nil
		}
		if s.whole, s.wholePages, err = s.copyFile(ctx); err != nil {
			return nil, nil, err
		}
	}
	return s.whole, s.wholePages[i], nil
}

// copyLimit returns the size limit of a copy, in which PDFium has expanded the object streams.
func (s *sourcePDF) copyLimit() int { return int(2*s.file.Size()) + 64<<20 }

func (s *sourcePDF) copyFile(ctx context.Context) (*pdf.File, []pdf.Dict, error) {
	data, err := s.engine.Copy(ctx, s.copyLimit())
	if err != nil {
		return nil, nil, err
	}
	return parsePages(data, len(s.Reading.Pages))
}

func parsePages(data []byte, count int) (*pdf.File, []pdf.Dict, error) {
	file, err := pdf.Parse(data)
	if err != nil {
		return nil, nil, err
	}
	pages := file.Pages()
	if len(pages) != count {
		return nil, nil, fmt.Errorf("the copy has %d pages instead of %d", len(pages), count)
	}
	return file, pages, nil
}

// measurePage returns the transformation from the visible area of a page to the upright unit square, and the upright size
// in points. rotation adds to the page's own.
func measurePage(page pdf.Dict, rotation int) (toUnit pdf.Matrix, width, height float64) {
	box, ok := readRectangle(page["MediaBox"])
	if !ok {
		box = [4]float64{0, 0, 612, 792} // as PDFium assumes
	}
	if crop, ok := readRectangle(page["CropBox"]); ok {
		box = [4]float64{max(box[0], crop[0]), max(box[1], crop[1]), min(box[2], crop[2]), min(box[3], crop[3])}
	}
	width, height, rotation = box[2]-box[0], box[3]-box[1], rotation+readRotation(page)
	toUnit = pdf.Matrix{width, 0, 0, height, box[0], box[1]}.Inverse().Then(rotate(rotation))
	if rotation%180 != 0 {
		width, height = height, width
	}
	unit, _ := pdf.Number(page["UserUnit"])
	unit = cmp.Or(max(unit, 0), 1)
	return toUnit, width * unit, height * unit
}

func readRotation(page pdf.Dict) int {
	degrees, _ := pdf.Number(page["Rotate"])
	return int(degrees) / 90 & 3 * 90
}

func readRectangle(o pdf.Object) (r [4]float64, ok bool) {
	corners := pdf.As[pdf.Array](o)
	if len(corners) != len(r) {
		return r, false
	}
	for i := range r {
		r[i], _ = pdf.Number(corners[i])
	}
	r = [4]float64{min(r[0], r[2]), min(r[1], r[3]), max(r[0], r[2]), max(r[1], r[3])}
	return r, r[0] < r[2] && r[1] < r[3]
}
