package rendition

import (
	"context"
	"io"
	"maps"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/export/rendition/pdfimage"
	"github.com/recto-edge/recto/node/export/rendition/textlayer"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
	"github.com/recto-edge/recto/node/extract/structure"
)

// amend writes the original with text layers on its scanned pages. It keeps all else, such as attachments, forms and
// bookmarks, but no claim of conformance and no metadata of images.
func (s *sourcePDF) amend(ctx context.Context, w io.Writer, gainsText bool) (Info, error) {
	file, pages, err := s.copyFile(ctx)
	if err != nil {
		return Info{}, explainPDFError(ctx, err)
	}
	changed := false
	if s.Part {
		changed, err = file.PruneResources(ctx)
	}
	taken := s.filterPages(ctx, pages)
	if err != nil || ctx.Err() != nil {
		return Info{}, explainPDFError(ctx, err)
	}
	if !changed && !gainsText {
		return s.copyOriginal(w, "")
	}
	seen := map[*pdf.Stream]bool{}
	for _, page := range pages {
		removeImageMetadata(page["Resources"], seen, 0)
	}
	out := pdf.NewWriter(w)
	var font textlayer.Font
	var skewed []int
	fontID := out.Reserve()
	for _, i := range slices.Sorted(maps.Keys(taken)) {
		page, target := s.Reading.Pages[i], pages[i]
		page.Words = withoutWordsAt(page.Words, slices.Concat(taken[i].visible, taken[i].hidden))
		toUnit, _, _ := measurePage(target, page.Rotation)
		blocks := structure.Arrange(page, s.Result)
		if measureSkew(blocks) != 0 { // annotations and typed text must stay where they are
			skewed = append(skewed, i+1)
		}
		text := font.Content(blocks, page.Height, fromPixels(page).Then(toUnit.Inverse()))
		resources := withEntry(target["Resources"], "Font", withEntry(pdf.As[pdf.Dict](target["Resources"])["Font"], textlayer.FontName, fontID))
		// The text comes first, because the page's content may leave the graphics state changed.
		target["Contents"] = append(pdf.Array{out.Add(&pdf.Stream{Data: text})}, pdf.List(target["Contents"])...)
		target["Resources"], target["Rotate"] = resources, (readRotation(target)+page.Rotation)%360
	}
	font.Write(out, fontID)
	removeConformanceClaims(pdf.As[pdf.Dict](file.Trailer["Root"]))
	if err := out.Close(file.Trailer["Root"], file.Trailer["Info"]); err != nil {
		return Info{}, err
	}
	if file.Err() != nil {
		return Info{}, explainPDFError(ctx, file.Err())
	}
	var info Info
	if gainsText {
		info.addNote("the PDF is searchable, but not PDF/A, because it holds more than scanned images")
	}
	if len(skewed) > 0 {
		info.addNote(describeSkew(skewed))
	}
	return info, nil
}

// removeImageMetadata removes the metadata of the images in resources and in their forms. seen holds the visited objects.
func removeImageMetadata(resources pdf.Object, seen map[*pdf.Stream]bool, depth int) {
	for _, o := range pdf.As[pdf.Dict](pdf.As[pdf.Dict](resources)["XObject"]) {
		s := pdf.As[*pdf.Stream](o)
		if s == nil || seen[s] || depth > maxSaveDepth {
			continue
		}
		if seen[s] = true; pdf.As[pdf.Name](s.Dict["Subtype"]) == "Image" {
			pdfimage.RemoveMetadata(s)
		} else {
			removeImageMetadata(s.Dict["Resources"], seen, depth+1)
		}
	}
}

// filterPages removes the hidden text of scanned pages. It returns the scans with the words that remain on them.
func (s *sourcePDF) filterPages(ctx context.Context, pages []pdf.Dict) map[int]scan {
	remaining := map[int]scan{}
	for i, page := range pages {
		found, isScan := s.scans[i]
		if !isScan || len(s.Reading.Pages[i].Words) == 0 || ctx.Err() != nil {
			continue
		}
		f := contentFilter{budget: maxContentBytes, removesHidden: !found.keepsHidden, removesAll: found.isAllHidden}
		if contents, resources, err := f.filter(page["Contents"], page["Resources"], false, 0); err == nil { // otherwise the page stays as it is
			page["Contents"], page["Resources"] = contents, resources
			if !f.keptHidden {
				found.hidden = nil
			}
		}
		remaining[i] = found
	}
	return remaining
}

// withEntry returns a copy of a dictionary, which other pages may share, with one more entry.
func withEntry(dict pdf.Object, key pdf.Name, value pdf.Object) pdf.Dict {
	out := pdf.Dict{}
	maps.Copy(out, pdf.As[pdf.Dict](dict))
	out[key] = value
	return out
}

// claimNamespace matches the declaration of a namespace that identifies PDF/A, PDF/UA or PDF/X.
var claimNamespace = regexp.MustCompile(`xmlns:([\w.-]+)\s*=\s*["']http://www\.(?:aiim\.org/pdf(?:a|ua)|npes\.org/pdfx)/ns/id/`)

// removeConformanceClaims removes the properties that declare a standard from the metadata of a catalogue.
func removeConformanceClaims(root pdf.Dict) {
	metadata := pdf.As[*pdf.Stream](root["Metadata"])
	if metadata == nil {
		return
	}
	packet, err := metadata.Decode(maxContentBytes)
	if err != nil || slices.Contains(packet, 0) { // unreadable, or in UTF-16
		delete(root, "Metadata")
		return
	}
	const maxDeclarations = 16
	for _, m := range claimNamespace.FindAllSubmatch(packet, maxDeclarations) {
		name := regexp.QuoteMeta(string(m[1])) + `:\w+`
		packet = regexp.MustCompile(`<`+name+`[^>]*>[^<]*</`+name+`>|\s`+name+`\s*=\s*["'][^"']*["']`).ReplaceAll(packet, nil)
	}
	root["Metadata"] = newMetadata(packet)
}
