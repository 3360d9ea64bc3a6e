package decode_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"image"
	"image/png"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// wordFile returns a Word document. parts holds names and contents; the ID of a part is its name.
func wordFile(body string, parts ...string) []byte {
	runs := strings.NewReplacer("[", "<r><t>", "]", "</t></r>")
	files := map[string][]byte{"word/document.xml": []byte("<document><body>" + runs.Replace(body) + "</body></document>")}
	links := ""
	for i := 0; i < len(parts); i += 2 {
		links += fmt.Sprintf(`<Relationship Id=%q Target=%[1]q/>`, parts[i])
		if files["word/"+parts[i]] = []byte(parts[i+1]); strings.HasPrefix(parts[i+1], "<") {
			files["word/"+parts[i]] = []byte(runs.Replace(parts[i+1]))
		}
	}
	files["word/_rels/document.xml.rels"] = []byte("<Relationships>" + links + "</Relationships>")
	return zipOf(files)
}

func writerFile(body, styles string) []byte {
	return zipOf(map[string][]byte{
		"mimetype":    []byte("application/vnd.oasis.opendocument.text"),
		"content.xml": []byte("<document-content><body><text>" + body + "</text></body></document-content>"),
		"styles.xml":  []byte("<document-styles>" + styles + "</document-styles>"),
	})
}

// describePages returns the words, watermarks and images of each page of a file, and the parts that were omitted.
func describePages(t *testing.T, file []byte) string {
	t.Helper()
	f := open(t, file)
	var pages []string
	warnings := f.WarningDetails
	for n := 1; n <= f.NumPages; n++ {
		p, err := f.Page(t.Context(), n)
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(texts(p)), " ") + strings.Repeat(" <image>", len(p.Rest))
		if !p.TextOK {
			text += "<scan>"
		}
		pages = append(pages, strings.Join(append([]string{text}, p.Overlays...), " @"))
		warnings = append(warnings, p.WarningDetails...)
	}
	out := strings.Join(pages, " | ")
	for _, w := range warnings {
		if w.Code == doc.WarnPartOmitted {
			out += " !" + w.Params["name"]
		}
	}
	return out
}

func TestVisiblePartsAreReadOrReported(t *testing.T) {
	t.Parallel()
	var encoded bytes.Buffer
	if err := png.Encode(&encoded, image.NewGray(image.Rect(0, 0, 200, 200))); err != nil {
		t.Fatal(err)
	}
	img := encoded.String()
	picture := func(side int, data string) []byte {
		return wordFile(fmt.Sprintf(`<p>[A]<r><pict><shape style="width:%dpt;height:%[1]dpt"><imagedata id="i"/></shape>
			</pict></r></p>`, side), "i", data)
	}
	const footers = `<footerReference type="first" id="f"/><footerReference type="default" id="d"/>`
	footerParts := []string{"f", "<ftr><p>[First]</p></ftr>", "d", `<ftr><p>[p]<fldSimple instr="PAGE">[1]</fldSimple></p></ftr>`}
	const masters = `<styles><style family="paragraph" name="B"><paragraph-properties break-before="page"/></style></styles>
		<master-styles><master-page name="Old"><footer><p>Old</p></footer></master-page><master-page name="Standard">
		<footer><p>New<custom-shape transform="rotate (0.78)"><p>DRAFT</p></custom-shape></p></footer></master-page></master-styles>`
	for want, file := range map[string][]byte{
		"12 34 !content of an unknown kind": wordFile(`<p>[12]<novel>x</novel>[34]</p>`),
		"1234":                              wordFile(`<p>[12]<bookmarkStart/><del>[9]</del><ins>[34]</ins></p>`),
		"5⯑2 !a symbol beside a number":     wordFile(`<p>[5]<r><sym font="Other" char="F041"/></r>[2]</p>`),
		"A !a chart":                        wordFile(`<p>[A]<r><drawing><chart/></drawing></r></p>`),
		"A !an inserted document":           wordFile(`<p>[A]</p><altChunk id="c.rtf"/>`, "c.rtf", `{\rtf1 B}`),
		"A First | B p2": wordFile(`<p>[A]<r><br type="page"/></r>[B]<r><br type="page"/></r></p><sectPr>`+footers+
			`<titlePg/></sectPr>`, footerParts...),
		"A p1 | B p1": wordFile(`<p><pPr><sectPr>`+footers+`</sectPr></pPr>[A]</p><p>[B]</p>
			<sectPr><pgNumType start="1"/></sectPr>`, footerParts...),
		"A B": wordFile(`<p><pPr><sectPr/></pPr>[A]</p><p>[B]</p><sectPr><type val="continuous"/></sectPr>`),

		"A":           picture(20, img),
		"A <image>":   picture(200, img),
		"<scan>":      picture(500, img),
		"A !an image": picture(200, img[:60]),

		"Label": wordFile(`<p><sdt><sdtPr><temporary/><showingPlcHdr/></sdtPr><sdtContent>[Label]</sdtContent></sdt>
			<sdt><sdtPr><temporary/><showingPlcHdr/></sdtPr><sdtContent>[&#91;Type here&#93;]</sdtContent></sdt></p>`),

		"A New @DRAFT | B New @DRAFT": writerFile(`<p>A<placeholder>Name</placeholder></p><p style-name="B">B</p>`, masters),
		"1 2 !an embedded object":     writerFile(`<p>1<frame anchor-type="as-char"><object-ole/></frame>2</p>`, ""),

		"4 1/2 µg | B":          []byte(`<p>4<math><mfrac><mn>1</mn><mn>2</mn></mfrac></math> <font face=Symbol>m</font>g<p style="break-before:page">B`),
		"10⁻³ 2 1/3 10.50 EUR":  []byte(`<p>10<sup>-3</sup> 2<sup>1</sup>/<sub>3</sub> 10<sup>50</sup> EUR`),
		"C !an embedded object": []byte(`<p><svg><text>C</text></svg><iframe src="a.html"></iframe>`),
		"D <image>":             []byte(`<p>D<img src="data:image/png;base64,` + base64.StdEncoding.EncodeToString([]byte(img)) + `">`),
		"One | Two":             []byte("One\n\fTwo\n\f"),
		"Note Ltd <Sales Team>": []byte("# Note\n\nLtd <Sales Team>\n"),
	} {
		if got := describePages(t, file); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The font of this watermark measures one point, and its shape enlarges the text.
func TestWatermarkOfLibreOffice(t *testing.T) {
	t.Parallel()
	if got := describePages(t, []byte(readOfficeFixture(t, "watermark.odt"))); !strings.HasSuffix(got, " @CANCELLED") {
		t.Errorf("got %q", got)
	}
}

func TestOfficeRefusalsNameTheFormat(t *testing.T) {
	t.Parallel()
	for want, file := range map[string][]byte{
		"(.xlsb)":      zipOf(map[string][]byte{"xl/workbook.bin": {1}}),
		"(.doc)":       []byte(readOfficeFixture(t, "old.doc")),
		"saved as XML": []byte(`<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"/>`),
		"only a chart": wordFile(`<p><r><drawing><chart/></drawing></r></p>`),
	} {
		_, err := decode.Open(t.Context(), decode.Input{R: bytes.NewReader(file), Size: int64(len(file))}, decode.Limits{}, nil)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "Recto reads") {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestSpacedCSVWithAnInchMark(t *testing.T) {
	t.Parallel()
	pages, _ := statedPages(t, "Item, Name, Count\nA1, \"Bolt, zinc\", 4\nA2, Pipe 3\" long, 2\n")
	if got := outlineOf(pages); !strings.Contains(got, "A1|Bolt, zinc|4") || !strings.Contains(got, `A2|Pipe 3" long|2`) {
		t.Errorf("got\n%s", got)
	}
}
