package rendition_test

import (
	"bytes"
	"compress/lzw"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/envelope/envelopetest"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

const (
	typedText = "BT /F 12 Tf 50 400 Td (A typed page with its own text) Tj ET"
	formats   = "../../extract/read/decode/testdata/"
)

var total = line(100, 100, "Total 12.50")

// checkArchive writes the PDF of a scan, and checks its text, its first page's image and that it is reproducible.
func checkArchive(t *testing.T, original []byte, d rendition.Document) []byte {
	t.Helper()
	file, info := write(t, rendition.PDF, input(original), d)
	if again, _ := write(t, rendition.PDF, input(original), d); !info.PDFA || info.Unchanged || !bytes.Equal(file, again) {
		t.Errorf("got %+v; equal when repeated: %v", info, bytes.Equal(file, again))
	}
	checkSameImage(t, render(t, file, 1, 0), render(t, original, 1, d.Reading.Pages[0].Turned))
	checkWords(t, file, d.Reading, 0)
	return file
}

// checkWords checks that file has each word of r once, and the given number of other words.
func checkWords(t *testing.T, file []byte, r doc.Reading, others int) {
	t.Helper()
	for _, p := range r.Pages {
		others += len(p.Words)
	}
	if missing, found := findMissingWords(t, file, r); len(missing) > 0 || found != others {
		t.Errorf("pdftotext found %d words, want %d; missing: %q", found, others, missing)
	}
}

// pageOfImage returns a page as large as the upright image of the file's first page.
func pageOfImage(t *testing.T, file []byte, turned int) doc.Page {
	size := render(t, file, 1, turned).Bounds().Size()
	return doc.Page{Width: size.X, Height: size.Y, Turned: turned, Source: doc.FromOCR, Words: line(10, 10, "Total")}
}

func TestScansBecomePDFA(t *testing.T) {
	testenv.Slow(t)
	files := map[string][]byte{}
	for orientation := 1; orientation <= 8; orientation++ {
		name, original := fmt.Sprint("orientation", orientation), newJPEG("", orientation)
		t.Run(name, func(t *testing.T) {
			files[name] = checkArchive(t, original, documentOf(pageOfImage(t, original, orientation/2%4*90)))
			if !containsJPEG(files[name], original) {
				t.Error("the JPEG was recompressed, or has its EXIF data")
			}
		})
	}
	for name := range strings.FieldsSeq("cmyk.jpg fax.tif fax3.tif fax3-lsb.tif jpeg.tif packbits.tif tiled.tif small.jp2 small.png small.webp") {
		t.Run(name, func(t *testing.T) {
			original := must(os.ReadFile(filepath.Join(formats, name)))
			pages := must(decode.Open(t.Context(), decode.Input{R: bytes.NewReader(original), Size: int64(len(original))}, decode.Limits{}, nil)).NumPages
			files[name] = checkArchive(t, original, documentOf(slices.Repeat([]doc.Page{pageOfImage(t, original, 0)}, pages)...))
		})
	}
	for name, content := range map[string]string{
		"image only": paintScan, "unbalanced states": "Q q q " + paintScan, "hidden layer": paintScan + "BT 3 Tr /F 10 Tf 50 742 Td (Tota1) Tj ET",
		"layer in a form": paintScan + "/Layer Do", "text below the image": "BT /F 10 Tf 50 742 Td (Tota1) Tj ET " + paintScan,
	} {
		t.Run(name, func(t *testing.T) {
			files[name] = checkArchive(t, buildPDF(nil, nil, content), documentOf(scannedPage(total)))
			if !containsJPEG(files[name], newJPEG("image A", 1)) || bytes.Contains(files[name], []byte("image B")) {
				t.Error("want the painted image as it was, and no other")
			}
		})
	}
	t.Run("rotated and cropped", func(t *testing.T) {
		original := buildPDF(pdf.Dict{"Rotate": -270, "CropBox": pdf.Array{30, 40, 600, 800}}, nil, paintScan)
		page := pageOfImage(t, original, 180)
		page.Rotation = 180
		files["rotated"] = checkArchive(t, original, documentOf(page))
	})
	t.Run("shared resources", func(t *testing.T) {
		original := buildPDF(nil, nil, slices.Repeat([]string{paintScan}, 9)...)
		files["shared"] = checkArchive(t, original, documentOf(slices.Repeat([]doc.Page{scannedPage(total)}, 9)...))
		if n := bytes.Count(files["shared"], []byte("image A")); n != 1 {
			t.Errorf("the image is stored %d times", n)
		}
	})
	t.Run("part of a TIFF", func(t *testing.T) {
		batch := must(os.ReadFile(formats + "fax.tif"))
		part := decode.PagesOf(decode.Input{R: bytes.NewReader(batch), Size: int64(len(batch))}, decode.KindTIFF, decode.Limits{}, nil, "part", []int{1})
		original := must(io.ReadAll(must(part.Open())))
		d := documentOf(pageOfImage(t, original, 0))
		d.Part = true
		files["part"] = checkArchive(t, original, d)
	})
	t.Run("veraPDF", func(t *testing.T) { validatePDFA(t, files) })
}

func TestTextLayerHoldsAnyScript(t *testing.T) {
	words := slices.Concat(
		line(100, 100, "Größe (netto) a\\b 1 2 3 Σύνολο Итого"), line(100, 200, "合計 𠮷野家 합계 รวม कुल"),
		[]doc.Word{{Text: "Margin", Box: doc.Box{20, 900, 40, 1000}, Line: 900}, {Text: "note", Box: doc.Box{20, 820, 40, 890}, Line: 900}},
	)
	for i, w := range line(100, 400, "these words slope down the page") {
		w.Box[1], w.Box[3] = w.Box[1]+6*i, w.Box[3]+6*i
		words = append(words, w)
	}
	d := documentOf(scannedPage(words))
	file, _ := write(t, rendition.PDF, input(newJPEG("", 1)), d)
	checkWords(t, file, d.Reading, 0)

	for _, phrase := range []string{"חשבונית מס מקור", "فاتورة ضريبية مبسطة"} {
		words := line(100, 100, phrase)
		for i, w := range words {
			words[i].Box[0], words[i].Box[2] = 1200-w.Box[2], 1200-w.Box[0]
		}
		file, _ := write(t, rendition.PDF, input(newJPEG("", 1)), documentOf(scannedPage(words)))
		if text := runTool(t, "pdftotext", file, "-", "-"); !strings.Contains(text, phrase) {
			t.Errorf("got %q, want %q", text, phrase)
		}
	}
}

func TestMixedPDFGainsTextWithoutClaimingConformance(t *testing.T) {
	packet := `<x:xmpmeta xmlns:x="adobe:ns:meta/" xmlns:id="http://www.aiim.org/pdfa/ns/id/" id:part="3"><id:conformance>B</id:conformance>kept</x:xmpmeta>`
	attachment := pdf.Dict{"Type": pdf.Name("Filespec"), "F": pdf.Literal("(terms.txt)"), "EF": pdf.Dict{"F": &pdf.Stream{Data: []byte("terms")}}}
	original := buildPDF(nil, pdf.Dict{
		"Metadata": &pdf.Stream{Dict: pdf.Dict{"Type": pdf.Name("Metadata"), "Subtype": pdf.Name("XML")}, Data: []byte(packet)},
		"Names":    pdf.Dict{"EmbeddedFiles": pdf.Dict{"Names": pdf.Array{pdf.Literal("(terms.txt)"), attachment}}},
	}, typedText, paintScan+"/Layer Do 2 0 0 2 0 0 cm", paintScan+"BT /F 10 Tf 300 42 Td (Stamp) Tj ET", paintScan)
	turned := doc.Page{Width: 1600, Height: 1200, Rotation: 90, Turned: 90, Source: doc.FromOCR, Words: total}
	stamped := scannedPage(slices.Concat(total, line(600, 1500, "Stamp")))
	d := documentOf(doc.Page{Width: 1200, Height: 1600, Source: doc.FromText}, scannedPage(total), stamped, turned)
	file, info := write(t, rendition.PDF, input(original), d)
	if info.PDFA || info.Unchanged || bytes.Contains(file, []byte("id:part")) || bytes.Contains(file, []byte("id:conformance")) {
		t.Errorf("got %+v, or a claim in the metadata", info)
	}
	if !bytes.Contains(file, []byte("kept")) || !bytes.Contains(file, []byte("terms.txt")) {
		t.Error("the metadata or the attachment is lost")
	}
	checkWords(t, file, d.Reading, 7)
	checkSameImage(t, render(t, file, 4, 0), render(t, original, 4, 90))
}

func TestUncheckedContentIsNotClaimedAsPDFA(t *testing.T) {
	note := pdf.Literal("[<</Type /Annot /Subtype /Text /Rect [0 0 20 20] /Contents (remark)>>]")
	for name, original := range map[string][]byte{
		"annotation":   buildPDF(pdf.Dict{"Annots": note}, nil, paintScan),
		"inline image": buildPDF(nil, nil, paintScan+"BI /W 1 /H 1 /BPC 8 /CS /G ID x EI /Layer Do"),
		"deep nesting": buildPDF(nil, nil, strings.Repeat("q ", 30)+paintScan),
	} {
		t.Run(name, func(t *testing.T) {
			d := documentOf(scannedPage(total))
			file, info := write(t, rendition.PDF, input(original), d)
			if info.PDFA || info.Note == "" || bytes.Contains(file, []byte("pdfaid")) {
				t.Errorf("got %+v", info)
			}
			checkWords(t, file, d.Reading, 0)
		})
	}
}

func TestPDFsThatStayUnchanged(t *testing.T) {
	typed := doc.Page{Source: doc.FromText}
	signature := pdf.Literal("<</Fields [<</FT /Sig /T (s) /V <</Type /Sig /ByteRange [0 1 2 3] /Contents <3082>>>>>]>>")
	for name, c := range map[string]struct {
		original []byte
		d        rendition.Document
	}{
		"born-digital":      {buildPDF(nil, nil, typedText), documentOf(typed)},
		"with a blank page": {buildPDF(nil, nil, typedText, ""), documentOf(typed, scannedPage(nil))},
		"read again by OCR": {buildPDF(nil, nil, typedText), documentOf(scannedPage(slices.Concat(line(100, 782, "A typed page"), line(0, 0, "Logo"))))},
		"signed":            {buildPDF(nil, pdf.Dict{"AcroForm": signature}, paintScan), documentOf(scannedPage(total))},
	} {
		file, info := write(t, rendition.PDF, input(c.original), c.d)
		if !info.Unchanged || info.PDFA || !bytes.Equal(file, c.original) || (info.Note != "") != (name == "signed") {
			t.Errorf("%s: got %+v", name, info)
		}
	}
}

func TestPDFLosesItsSignatureEnvelope(t *testing.T) {
	original := buildPDF(nil, nil, typedText)
	file, _ := write(t, rendition.PDF, input(envelopetest.Sign(original, 100)), documentOf(doc.Page{Source: doc.FromText}))
	if !bytes.Equal(file, original) {
		t.Errorf("the PDF begins with %q", file[:8])
	}
}

func TestPartOmitsImagesOfOtherPages(t *testing.T) {
	d := documentOf(doc.Page{Source: doc.FromText})
	d.Part = true
	file, _ := write(t, rendition.PDF, input(buildPDF(nil, nil, "/A Do /Layer Do "+typedText)), d)
	if !containsJPEG(file, newJPEG("image A", 1)) || bytes.Contains(file, []byte("image B")) {
		t.Error("want the painted image without its EXIF data, and no other")
	}
	if text := runTool(t, "pdftotext", file, "-", "-"); !strings.Contains(text, "A typed page") {
		t.Errorf("got %q", text)
	}
}

func TestPartOmitsImagesOfOtherPagesInAnySyntax(t *testing.T) {
	d := documentOf(doc.Page{Source: doc.FromText})
	d.Part = true
	const content = "/A Do " + typedText
	encoded := func(filter pdf.Name, data string) pdf.Dict {
		return pdf.Dict{"Contents": &pdf.Stream{Dict: pdf.Dict{"Filter": filter}, Data: []byte(data)}}
	}
	var compressed bytes.Buffer
	w := lzw.NewWriter(&compressed, lzw.MSB, 8) // the variants of LZW agree on short data
	must(w.Write([]byte(content)))
	must(0, w.Close())
	const sharedResources = pdf.ID(1) // the first object of buildPDF
	appearance := &pdf.Stream{Data: []byte("0 0 5 5 re f"), Dict: pdf.Dict{"BBox": pdf.Array{0, 0, 9, 9}, "Resources": sharedResources}}
	heir := &pdf.Stream{Data: []byte(content), Dict: pdf.Dict{"Subtype": pdf.Name("Form"), "BBox": pdf.Array{0, 0, 600, 800}}}
	image := func(comment string) *pdf.Stream {
		return &pdf.Stream{Data: []byte(comment), Dict: pdf.Dict{"Subtype": pdf.Name("Image"), "Filter": pdf.Name("DCTDecode")}}
	}
	for name, original := range map[string][]byte{
		"invalid number": buildPDF(nil, nil, content+" --0.5 w"),
		"hexadecimal":    buildPDF(encoded("ASCIIHexDecode", fmt.Sprintf("% x>", content)), nil, ""),
		"run length":     buildPDF(encoded("RunLengthDecode", "\x00/\x00A\xfe \x01Do\x80"), nil, ""),
		"LZW":            buildPDF(encoded("LZWDecode", compressed.String()), nil, ""),
		"annotation":     buildPDF(pdf.Dict{"Annots": pdf.Array{pdf.Dict{"Subtype": pdf.Name("Stamp"), "AP": pdf.Dict{"N": appearance}}}}, nil, content),
		"inherited":      buildPDF(pdf.Dict{"Resources": pdf.Dict{"XObject": pdf.Dict{"A": image("image A"), "B": image("image B"), "X": heir}}}, nil, "/X Do"),
	} {
		if file, _ := write(t, rendition.PDF, input(original), d); !bytes.Contains(file, []byte("image A")) || bytes.Contains(file, []byte("image B")) {
			t.Errorf("%s: want the painted image, and no other", name)
		}
	}
	undecodable := input(buildPDF(encoded("CCITTFaxDecode", "q"), nil, ""))
	if _, err := must(openEngines()).WriteRendition(t.Context(), io.Discard, rendition.PDF, undecodable, d); doc.DetailOf(err) != doc.DetailDamaged {
		t.Errorf("a part whose images cannot be checked: %v", err)
	}
}

func TestHiddenTextStaysWhereRectoCannotReadTheScript(t *testing.T) {
	original := buildPDF(nil, nil, paintScan+"/Layer Do")
	for name, words := range map[string][]doc.Word{"no words": nil, "the same words": line(100, 100, "Total"), "other words": line(100, 900, "12.50 EUR")} {
		page := scannedPage(words)
		page.AddWarnings(doc.NewWarning(doc.WarnRecogniserFailed, "stopped"))
		file, _ := write(t, rendition.PDF, input(original), documentOf(page))
		text := runTool(t, "pdftotext", file, "-", "-")
		if !strings.Contains(text, "Tota1") || strings.Contains(text, "Total") || strings.Contains(text, "12.50") != (name == "other words") {
			t.Errorf("%s: got %q", name, text)
		}
	}
}

func TestEncryptedScanNeedsItsPassword(t *testing.T) {
	path := filepath.Join(t.TempDir(), "scan.pdf")
	if err := os.WriteFile(path, buildPDF(nil, nil, paintScan), 0o600); err != nil {
		t.Fatal(err)
	}
	encrypt := exec.CommandContext(t.Context(), testenv.Tool(t, "qpdf"), "--object-streams=generate", "--encrypt", "secret", "owner", "256", "--", path, "-")
	in, d := input(must(encrypt.Output())), documentOf(scannedPage(total))
	if _, err := must(openEngines()).WriteRendition(t.Context(), io.Discard, rendition.PDF, in, d); doc.DetailOf(err) != doc.DetailPassword {
		t.Errorf("without the password: %v", err)
	}
	in.Password = "secret"
	file, info := write(t, rendition.PDF, in, d)
	if !info.PDFA || !info.Decrypted || !strings.Contains(info.Note, "password") || !containsJPEG(file, newJPEG("image A", 1)) {
		t.Errorf("got %+v, or not the original image", info)
	}
	in = input(buildPDF(nil, nil, paintScan))
	in.Password = "not needed"
	if _, info := write(t, rendition.PDF, in, d); info.Decrypted {
		t.Error("a file without a password counts as decrypted")
	}
}

func TestPanicBecomesAnError(t *testing.T) {
	if _, err := rendition.Write(t.Context(), io.Discard, rendition.PDF, nil, documentOf(scannedPage(total))); doc.DetailOf(err) != doc.DetailDamaged {
		t.Errorf("got %v", err)
	}
}

func TestRefusals(t *testing.T) {
	for want, d := range map[doc.Code]rendition.Document{doc.Invalid: {}, doc.Conflict: documentOf(scannedPage(nil), scannedPage(nil))} {
		if _, err := must(openEngines()).WriteRendition(t.Context(), io.Discard, rendition.PDF, input(newJPEG("", 1)), d); doc.CodeOf(err) != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
