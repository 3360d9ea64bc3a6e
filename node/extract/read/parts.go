package read

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// Source is a file from which pages are taken.
type Source struct {
	Input decode.Input
	// File is the content of Input. Its Reading is empty if the pages have not been read.
	File File
}

// OpenSource returns a file as a source of pages. It reads no page, but uses in.Reading if that is set.
func (r *Reader) OpenSource(ctx context.Context, in Input) (Source, error) {
	f, err := r.Open(ctx, in)
	if err != nil {
		return Source{}, err
	}
	return sourceOf(in, f), f.Close()
}

// sourceOf returns the source in, which is open as f.
func sourceOf(in Input, f *decode.File) Source {
	out := File{Summary: Summary{PageCount: f.NumPages, Warnings: slices.Clone(f.WarningDetails)}, Kind: f.Kind, Parts: f.Parts}
	if in.Reading != nil {
		out.Reading = *in.Reading
	}
	return Source{in.Input, out}
}

// PagesAsPart returns the given pages, in that order, as one PDF; see [decode.Assemble]. The part has a Reading if the
// readings of all sources are valid for it.
func (r *Reader) PagesAsPart(sources []Source, pages []decode.SourcePage) decode.Part {
	files := make([]decode.Source, len(sources))
	for i, s := range sources {
		files[i] = decode.Source{Input: s.Input, Kind: s.File.Kind}
	}
	part := decode.Assemble(files, pages, r.cfg.Limits, r.cfg.PDF, "")
	if len(pages) > 0 && !slices.ContainsFunc(pages, func(p decode.SourcePage) bool { return p.Source < 0 || p.Source >= len(sources) }) {
		part.Name, part.Reading = partName(sources[pages[0].Source].Input.Name, pages), r.readingOf(sources, pages)
	}
	return part
}

// isLaidOut reports whether the pages of f were laid out from text, so that their words are exact.
func (f File) isLaidOut() bool { return f.Kind == decode.KindOffice || f.Kind == decode.KindText }

// readingOf returns the readings of pages as the reading of the PDF that they become. It returns nil if a page has not
// been read, or if the PDF shows it differently. The reading of a TIFF is scaled to the PDF's page images.
func (r *Reader) readingOf(sources []Source, pages []decode.SourcePage) *doc.Reading {
	_, _, isOneFile := decode.OnlySource(pages)
	out, warned := &doc.Reading{}, map[int]bool{}
	for i, at := range pages {
		f := sources[at.Source].File
		if at.Page < 1 || at.Page > len(f.Reading.Pages) {
			return nil
		}
		p := f.Reading.Pages[at.Page-1]
		switch {
		case isOneFile && f.Kind == decode.KindTIFF:
			var ok bool
			if p, ok = r.asExtractedImage(p); !ok {
				return nil
			}
		case isOneFile && f.Kind != decode.KindPDF && !f.isLaidOut():
			return nil
		case !isOneFile && f.Kind != decode.KindPDF:
			var samePixels bool
			if p.DPI, samePixels = r.cfg.Limits.MergedResolution(p.Width, p.Height, p.DPI); !samePixels {
				return nil
			}
			p.Rotation = p.Turned // the PDF applies the EXIF orientation
		}
		p.Number = i + 1
		p.Form = slices.Clone(p.Form)
		for j := range p.Form {
			p.Form[j].Page = p.Number
		}
		if f.isLaidOut() && !warned[at.Source] { // what the file omits may belong to any of its documents
			p.Warnings, p.WarningDetails = slices.Clone(p.Warnings), slices.Clone(p.WarningDetails)
			p.AddWarnings(f.Warnings...)
			warned[at.Source] = true
		}
		out.Pages = append(out.Pages, p)
	}
	if countForms(sources, pages) > 1 { // equal field names are renamed
		return nil
	}
	return out
}

// countForms returns how many of the sources of pages have a filled-in form on these pages.
func countForms(sources []Source, pages []decode.SourcePage) int {
	withForm := map[int]bool{}
	for _, at := range pages {
		if len(sources[at.Source].File.Reading.Pages[at.Page-1].Form) > 0 {
			withForm[at.Source] = true
		}
	}
	return len(withForm)
}

// partName names the PDF of some pages after first, the file of the first page.
func partName(first string, pages []decode.SourcePage) string {
	base := path.Base(strings.ReplaceAll(first, `\`, "/"))
	base = strings.TrimSuffix(base, path.Ext(base))
	if _, _, isOneFile := decode.OnlySource(pages); !isOneFile {
		return base + ", joined.pdf"
	}
	if first, last := pages[0].Page, pages[len(pages)-1].Page; first != last {
		return fmt.Sprintf("%s, pages %d-%d.pdf", base, first, last)
	}
	return fmt.Sprintf("%s, page %d.pdf", base, pages[0].Page)
}
