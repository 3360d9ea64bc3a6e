package read

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/read/decode"
	"github.com/recto-edge/recto/node/doc"
)

// PagesAsPart returns the pages with the given numbers as a file of their own. f is the content of in.
func (r *Reader) PagesAsPart(in Input, f File, numbers []int) decode.Part {
	batch := decode.Input{Name: in.Name, R: in.R, Size: in.Size}
	part := decode.PagesOf(batch, f.Kind, r.cfg.Limits, r.cfg.PDF, partName(in.Name, numbers), numbers)
	part.Reading = readingOf(f, numbers)
	return part
}

// readingOf gives what was read of some pages, to be the reading of the file they
// become; nil when that file shows them at another size.
func readingOf(f File, numbers []int) *doc.Reading {
	isLaidOut := f.Kind == decode.KindOffice || f.Kind == decode.KindText
	if f.Kind != decode.KindPDF && !isLaidOut {
		return nil
	}
	out := &doc.Reading{}
	for i, n := range numbers {
		p := f.Reading.Pages[n-1]
		p.Number = i + 1
		p.Form = slices.Clone(p.Form)
		for j := range p.Form {
			p.Form[j].Page = p.Number
		}
		if isLaidOut && i == 0 { // what the file omits may belong to any of its documents
			p.Warnings, p.WarningDetails = slices.Clone(p.Warnings), slices.Clone(p.WarningDetails)
			p.AddWarnings(f.Warnings...)
		}
		out.Pages = append(out.Pages, p)
	}
	return out
}

// partName names the file of some pages after the batch they come from.
func partName(batch string, pages []int) string {
	base := path.Base(strings.ReplaceAll(batch, `\`, "/"))
	base = strings.TrimSuffix(base, path.Ext(base))
	if first, last := pages[0], pages[len(pages)-1]; first != last {
		return fmt.Sprintf("%s, pages %d-%d.pdf", base, first, last)
	}
	return fmt.Sprintf("%s, page %d.pdf", base, pages[0])
}
