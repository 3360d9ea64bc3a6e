package rendition

import (
	"context"
	"fmt"
	"html"
	"io"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition/pdfimage"
	"github.com/recto-edge/recto/node/export/rendition/textlayer"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
	"github.com/recto-edge/recto/node/extract/structure"
)

// The limits of PDF/A for the sides of a page, in points.
const (
	minPageSide = 3
	maxPageSide = 14400
)

// archive writes a PDF/A-2b file page by page.
type archive struct {
	Document
	w              *pdf.Writer
	font           textlayer.Font
	fontID, treeID pdf.ID
	pages          pdf.Array

	straightened, skewed []int // page numbers
}

// pageBody is the visible content of a page. It conforms to PDF/A.
type pageBody struct {
	content   []byte
	resources pdf.Dict
	fonts     pdf.Dict   // embedded fonts that content uses; may be nil
	toUnit    pdf.Matrix // maps the content's coordinates to the upright unit square
}

func newArchive(w io.Writer, d Document) *archive {
	out := pdf.NewWriter(w)
	return &archive{Document: d, w: out, fontID: out.Reserve(), treeID: out.Reserve()}
}

// addPage adds a page of the given size in points, with body and the words of page.
func (a *archive) addPage(ctx context.Context, page doc.Page, body pageBody, width, height float64) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	shrink := min(1, maxPageSide/max(width, height))
	width, height = max(minPageSide, width*shrink), max(minPageSide, height*shrink)
	toPage := scaleBy(width, height)
	blocks := structure.Arrange(page, a.Result)
	place := fmt.Sprintf("%s cm", body.toUnit.Then(toPage))
	if s, ok := newStraightening(page, blocks); ok { // the clipping path hides what lay outside the original page
		place = fmt.Sprintf("%s cm 0 0 %.2f %.2f re W n %s", toPage.Inverse().Then(s.ofUnitSquare()).Then(toPage), width, height, place)
		forEachLine(blocks, s.moveWords)
		a.straightened = append(a.straightened, len(a.pages)+1)
	} else if measureSkew(blocks) != 0 {
		a.skewed = append(a.skewed, len(a.pages)+1)
	}
	content := fmt.Appendf(nil, "q %s\n%sQ\n", place, body.content)
	content = append(content, a.font.Content(blocks, page.Height, fromPixels(page).Then(toPage))...)
	body.resources["Font"] = withEntry(body.fonts, textlayer.FontName, a.fontID)
	a.pages = append(a.pages, a.w.Add(pdf.Dict{
		"Type": pdf.Name("Page"), "Parent": a.treeID, "MediaBox": pdf.Array{0, 0, width, height},
		"Resources": body.resources, "Contents": &pdf.Stream{Data: content},
	}))
	return a.w.Flush()
}

// close completes the file and describes it.
func (a *archive) close() (Info, error) {
	a.font.Write(a.w, a.fontID)
	a.w.Set(a.treeID, pdf.Dict{"Type": pdf.Name("Pages"), "Kids": a.pages, "Count": len(a.pages)})
	info, titleXML := pdf.Dict{"Producer": pdf.Literal("(Recto)")}, ""
	if title := cleanTitle(a.Title); title != "" {
		info["Title"], titleXML = pdf.TextString(title), fmt.Sprintf(xmpTitle, html.EscapeString(title))
	}
	intent := pdf.Dict{
		"Type": pdf.Name("OutputIntent"), "S": pdf.Name("GTS_PDFA1"), "OutputConditionIdentifier": pdf.Literal("(sRGB IEC61966-2.1)"),
		"DestOutputProfile": &pdf.Stream{Dict: pdf.Dict{"N": 3}, Data: pdfimage.SRGBProfile()},
	}
	root := pdf.Dict{"Type": pdf.Name("Catalog"), "Pages": a.treeID, "OutputIntents": pdf.Array{intent}, "Metadata": newMetadata(fmt.Appendf(nil, xmp, titleXML))}
	out := Info{PDFA: true}
	if len(a.straightened) > 0 {
		out.addNote("the skewed scan on " + namePages(a.straightened) + " was straightened, so that its phrases can be found")
	}
	if len(a.skewed) > 0 {
		out.addNote(describeSkew(a.skewed))
	}
	return out, a.w.Close(a.w.Add(root), a.w.Add(info))
}

func newMetadata(packet []byte) *pdf.Stream {
	return &pdf.Stream{Dict: pdf.Dict{"Type": pdf.Name("Metadata"), "Subtype": pdf.Name("XML")}, Data: packet}
}

// cleanTitle shortens a title, and removes the characters that XML does not allow.
func cleanTitle(title string) string {
	const maxRunes = 500
	runes := []rune(strings.Join(strings.FieldsFunc(title, func(r rune) bool { return unicode.IsControl(r) || r == 0xfffe || r == 0xffff }), " "))
	return strings.TrimSpace(string(runes[:min(len(runes), maxRunes)]))
}

const (
	xmpTitle = `<dc:title><rdf:Alt><rdf:li xml:lang="x-default">%s</rdf:li></rdf:Alt></dc:title>`
	xmp      = `<?xpacket begin="` + "\ufeff" + `" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/"
 xmlns:pdf="http://ns.adobe.com/pdf/1.3/" xmlns:dc="http://purl.org/dc/elements/1.1/">
<pdfaid:part>2</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance><pdf:Producer>Recto</pdf:Producer>%s
</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="w"?>`
)
