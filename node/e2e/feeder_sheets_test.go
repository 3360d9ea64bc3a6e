package e2e_test

import (
	"bytes"
	"fmt"
	"image/jpeg"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// feederOriginal is a complete document whose pages all print their number and the page count.
type feederOriginal struct {
	name          string
	load          func(t *testing.T) []byte
	isAlsoScanned bool
}

var feederOriginals = []feederOriginal{
	{"invoice", generatedOriginal("INVOICE", "Invoice", 3), true},
	{"deposit invoice", generatedOriginal("DEPOSIT INVOICE", "Invoice", 2), false},
	{"delivery note", generatedOriginal("DELIVERY NOTE", "Delivery note", 3), false},
	{"purchase order", generatedOriginal("PURCHASE ORDER", "Order", 4), false},
	{"real invoice 1", realOriginal("real_invoices", "files", "pir-17-021-1.pdf"), false},
	{"real invoice 2", realOriginal("real_invoices", "files", "pir-18-463-1.pdf"), false},
	{"real invoice 3", realOriginal("parsee_invoices", "docs", "4836212534.pdf"), true},
	{"real order", realOriginal("vrdu_adbuy", "docs", "1709fe97-1768-7c02-fdbe-c4c0102d0bc9.pdf"), false},
}

func realOriginal(set string, path ...string) func(*testing.T) []byte {
	return func(t *testing.T) []byte {
		t.Helper()
		file, err := os.ReadFile(testenv.Data(t, set, path...))
		if err != nil {
			t.Fatal(err)
		}
		return file
	}
}

// generatedOriginal prints a document with a title, four rows on each page, and the totals on the last page.
func generatedOriginal(title, noun string, count int) func(*testing.T) []byte {
	text := func(x, y, size int, s string) string {
		return fmt.Sprintf("BT /F %d Tf %d %d Td (%s) Tj ET\n", size, x, y, s)
	}
	row := func(y int, cells ...string) (out string) {
		for i, cell := range cells {
			out += text([]int{50, 310, 390, 480}[i], y, 11, cell)
		}
		return out
	}
	goods := strings.Fields("Hinge Bolt Closer Dowel Pulley Runner Bracket Latch Brace Cutter Polish Spring Anchor Castor Handle Washer")
	var pages []string
	net := 0
	for n := range count {
		page := text(50, 790, 15, "Marlbeck Fittings Ltd") + text(50, 772, 10, "9 Forge Lane, Leek ST13 5AB")
		page += text(310, 720, 11, noun+" number: MF-58214") + text(310, 703, 11, noun+" date: 17 November 2026")
		if n == 0 {
			page += text(50, 742, 18, title) + text(50, 712, 11, "Bill to:") + text(50, 696, 11, "Oakhurst Joinery Ltd")
		}
		page += row(620, "Description", "Quantity", "Unit price", "Amount")
		for i, name := range goods[4*n:][:4] {
			quantity, price := 2+i+n, 15+5*(4*n+i)
			net += quantity * price
			page += row(596-22*i, "Brass "+name, strconv.Itoa(quantity), fmt.Sprintf("%d.00", price), fmt.Sprintf("%d.00", quantity*price))
		}
		if n == count-1 {
			for i, label := range []string{"Subtotal", "VAT 20%", "Total GBP"} {
				page += text(390, 480-18*i, 11, label) + text(480, 480-18*i, 11, fmt.Sprintf("%d.00", []int{net, net / 5, net + net/5}[i]))
			}
		}
		pages = append(pages, page+text(470, 60, 10, fmt.Sprintf("Page %d of %d", n+1, count)))
	}
	return func(*testing.T) []byte { return batchPDF(pages...) }
}

// feederSheets is a folder with a PDF for each entry of a stack.
type feederSheets struct {
	dir   string
	pages int // of the document
}

func (s feederSheets) path(entry int) string {
	return filepath.Join(s.dir, fmt.Sprintf("sheet%d.pdf", entry))
}

// cutIntoSheets stores each page of a PDF, a blank page and two separator sheets, as images if asScan is set.
func cutIntoSheets(t *testing.T, original []byte, asScan bool) feederSheets {
	t.Helper()
	s := feederSheets{dir: t.TempDir()}
	write := func(path string, file []byte) {
		if err := os.WriteFile(path, file, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	whole := filepath.Join(s.dir, "original.pdf")
	write(whole, original)
	var err error
	if s.pages, err = strconv.Atoi(strings.TrimSpace(string(outputOfTool(t, "qpdf", "--warning-exit-0", "--show-npages", whole)))); err != nil {
		t.Fatal(err)
	}
	for n := 1; n <= s.pages; n++ {
		outputOfTool(t, "qpdf", "--warning-exit-0", "--empty", "--pages", whole, strconv.Itoa(n), "--", s.path(n))
	}
	for entry, content := range map[int]string{blankSheet: "", rectoSheet: printed(t, ""), patchSheet: bars} {
		write(s.path(entry), batchPDF(content))
	}
	for entry := patchSheet; asScan && entry <= s.pages; entry++ {
		write(s.path(entry), pdfOfScan(t, outputOfTool(t, "pdftoppm", "-jpeg", "-r", strconv.Itoa(feederDPI), s.path(entry))))
	}
	return s
}

// stack returns a PDF of the entries. Its bytes differ with every call, as those of two scans do.
func (s feederSheets) stack(t *testing.T, entries []int) []byte {
	t.Helper()
	args := []string{"--warning-exit-0", "--empty", "--pages"}
	for _, entry := range entries {
		args = append(args, s.path(entry), "1")
	}
	return outputOfTool(t, "qpdf", append(args, "--", "-")...)
}

const feederDPI = 200

// pdfOfScan returns a PDF whose only page is a colour JPEG.
func pdfOfScan(t *testing.T, image []byte) []byte {
	t.Helper()
	size, err := jpeg.DecodeConfig(bytes.NewReader(image))
	if err != nil {
		t.Fatal(err)
	}
	width, height := size.Width*72/feederDPI, size.Height*72/feederDPI
	content := fmt.Sprintf("%d 0 0 %d 0 0 cm /I Do", width, height)
	file, table := "%PDF-1.4\n", "xref\n0 6\n0000000000 65535 f \n"
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Count 1/Kids[3 0 R]>>",
		fmt.Sprintf("<</Type/Page/Parent 2 0 R/MediaBox[0 0 %d %d]/Contents 4 0 R/Resources<</XObject<</I 5 0 R>>>>>>", width, height),
		fmt.Sprintf("<</Length %d>>stream\n%s\nendstream", len(content), content),
		fmt.Sprintf("<</Subtype/Image/Width %d/Height %d/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode/Length %d>>stream\n%s\nendstream",
			size.Width, size.Height, len(image), image),
	} {
		table += fmt.Sprintf("%010d 00000 n \n", len(file))
		file += fmt.Sprintf("%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	return fmt.Appendf(nil, "%s%strailer\n<</Size 6/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", file, table, len(file))
}

func outputOfTool(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), testenv.Tool(t, name), args...).Output()
	if err != nil {
		t.Fatalf("%s %v: %v", name, args, err)
	}
	return out
}
