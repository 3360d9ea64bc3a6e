package reader_test

import (
	"bytes"
	"cmp"
	"fmt"
	"image"
	"image/jpeg"
	"math"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/result"
)

// randomPartsTable returns the page content of a table for partsSchema, and its rows. The cells are short and far apart, so
// that a skew of 2° leads from one row to the next.
func randomPartsTable(random *rand.Rand, isRuled bool) (content string, rows []map[string]any) {
	const top = 500
	names := []string{"Drill", "Bracket", "Washer", "Dowel", "Hinge", "Gasket", "Spring", "Clamp"}
	lines := [][]any{{"Description", "Received", "Rejected", "Stock"}}
	for _, i := range random.Perm(len(names)) {
		received, rejected, stock := float64(10+random.IntN(90)), float64(2+random.IntN(8)), float64(100+random.IntN(900))
		lines = append(lines, []any{names[i], received, rejected, stock})
		rows = append(rows, map[string]any{"description": names[i], "received": received, "rejected": rejected, "stock": stock})
	}
	var b strings.Builder
	edges, pitch := []int{50, 330, 400, 470, 540}, 14+random.IntN(5)
	for i, line := range lines {
		for k, cell := range line {
			fmt.Fprintf(&b, "BT /R 10 Tf %d %d Td (%v) Tj ET\n", edges[k]+4, top-pitch*i+4, cell)
			if isRuled {
				fmt.Fprintf(&b, "0.5 w %d %d %d %d re S\n", edges[k], top-pitch*i, edges[k+1]-edges[k], pitch)
			}
		}
	}
	return b.String(), rows
}

// skewJPEG returns a scan turned clockwise about its centre.
func skewJPEG(t *testing.T, scan []byte, degrees float64) []byte {
	t.Helper()
	src, err := jpeg.Decode(bytes.NewReader(scan))
	if err != nil {
		t.Fatal(err)
	}
	dst := image.NewRGBA(src.Bounds())
	draw.Draw(dst, dst.Rect, image.White, image.Point{}, draw.Src)
	sin, cos := math.Sincos(degrees * math.Pi / 180)
	x, y := float64(dst.Rect.Dx())/2, float64(dst.Rect.Dy())/2
	draw.ApproxBiLinear.Transform(dst, f64.Aff3{cos, -sin, x - x*cos + y*sin, sin, cos, y - x*sin - y*cos}, src, src.Bounds(), draw.Src, nil)
	var out bytes.Buffer
	if err := jpeg.Encode(&out, dst, nil); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func checkParts(t *testing.T, got, want []map[string]any) {
	t.Helper()
	for _, row := range got {
		delete(row, "warehouse")
		delete(row, "part")
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

// RECTO_SEED selects other tables and angles.
func TestSkewedTablesKeepTheirRows(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const steps = 20
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("RECTO_SEED"), "1"), 10, 64)
	if err != nil {
		t.Fatal(err)
	}
	r, random := openReader(t), rand.New(rand.NewPCG(seed, 0))
	for step := range steps {
		degrees := -3 + 6*(float64(step)+random.Float64())/steps
		content, want := randomPartsTable(random, step%2 == 0)
		t.Run(fmt.Sprintf("seed %d at %.2f", seed, degrees), func(t *testing.T) {
			scan, err := r.PageImage(t.Context(), input(onePagePDF{content: content}.bytes(t)), 1, 0, 1240)
			if err != nil {
				t.Fatal(err)
			}
			checkParts(t, readParts(t, r, "scan.jpg", skewJPEG(t, scan, degrees)), want)
		})
	}
}

func TestWatermarksStayOutOfTables(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	content, want := randomPartsTable(rand.New(rand.NewPCG(1, 0)), true)
	for _, text := range []string{"INTERNAL", "Printed 2018"} {
		file := onePagePDF{content: stampText(text, "0.8 0.8 0.8", 60, 35, 250, 340) + content}.bytes(t)
		checkParts(t, readParts(t, r, "parts.pdf", file), want)
	}
}

func TestWatermarksHoldInvoices(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for text, want := range map[string][]doc.WarningCode{
		"DRAFT": {doc.WarnMaybeNotInvoice}, "E N T W U R F": {doc.WarnMaybeNotInvoice}, "PROFORMA": {doc.WarnMaybeNotInvoice},
		"GUTSCHRIFT": {doc.WarnMaybeNotInvoice}, "COPY 2026": {doc.WarnInvoiceCopy}, "ORIGINAL": nil,
	} {
		out, err := r.Read(t.Context(), input(onePagePDF{content: stampText(text, "0.8 0.8 0.8", 60, 40, 130, 350) + invoiceText()}.bytes(t)))
		if err != nil {
			t.Fatal(err)
		}
		var got []doc.WarningCode
		for _, w := range out.Result.WarningDetails {
			got = append(got, w.Code)
		}
		if !slices.Equal(got, want) || want != nil && out.Result.Route != doc.RouteReview {
			t.Errorf("%s: warnings %v, route %s; want %v", text, got, out.Result.Route, want)
		}
	}
}

func TestWatermarksHoldEveryType(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	schema, err := jsonschema.Convert([]byte(partsSchema), "parts")
	if err != nil {
		t.Fatal(err)
	}
	own := doc.Type{Name: "stock_list", Fields: []doc.FieldSpec{{Name: "stock", Type: doc.Number}}}
	known := slices.Concat(types.Shipped(), []doc.Type{schema, own})
	table, _ := randomPartsTable(rand.New(rand.NewPCG(1, 0)), true)
	for text, c := range map[string]struct {
		content string
		holds   bool
	}{
		"DRAFT":       {stampText("DRAFT", "0.8 0.8 0.8", 60, 35, 250, 340), true},
		"COPY":        {stampText("COPY", "0.8 0.8 0.8", 60, 35, 250, 340), true},
		"ORIGINAL":    {stampText("ORIGINAL", "0.8 0.8 0.8", 60, 35, 250, 340), false},
		"Sample size": {stampText("Sample size", "0 0 0", 10, 45, 340, 530), false}, // the heading of a column
	} {
		in := input(onePagePDF{content: c.content + table}.bytes(t))
		read, err := r.Read(t.Context(), in)
		if err != nil {
			t.Fatal(err)
		}
		for _, typ := range known {
			if typ.Name == types.Invoice {
				continue // see TestWatermarksHoldInvoices
			}
			out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(read.Reading), extract.Question{Type: typ.Name, Types: known})
			if err != nil {
				t.Fatal(err)
			}
			doubts := result.Of(known, doc.Record{Result: &out.Result}, false).DataDoubts
			isDoubt := slices.ContainsFunc(doubts, func(d doc.ExtractionProblem) bool {
				return d.Code == string(doc.HoldNewMark) && strings.Contains(d.Message, text) && strings.Contains(d.Message, "A watermark")
			})
			if isDoubt != c.holds || c.holds && out.Result.Route != doc.RouteReview {
				t.Errorf("%s on a %s: route %s, doubts %v", text, typ.Name, out.Result.Route, doubts)
			}
		}
	}
}

func TestWatermarksStopPayments(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for text, want := range map[string]bool{"DO NOT PAY": true, "PAID": true, "UNPAID": false, "NOT PAID": false} {
		out, err := r.Read(t.Context(), input(onePagePDF{content: stampText(text, "0.8 0.8 0.8", 60, 40, 130, 350) + invoiceText()}.bytes(t)))
		if err != nil || out.Result.HasHold(doc.HoldNotPayable) != want {
			t.Errorf("%s: holds %v, %v", text, out.Result.Holds, err)
		}
	}
}

// The fee is as pale as the show-through, and its amount is legible in a mirror too.
func TestShowThroughIsLeftOut(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r := openReader(t)
	content := "q 0.75 g -1 0 0 1 595 0 cm\n" + invoiceText() + "\nQ\n" + stampText("CANCELLED", "0 0 0", 20, 0, 100, 200) +
		"0.7 g BT /R 11 Tf 100 150 Td (Fee) Tj 300 0 Td (80.00) Tj ET\n"
	scan, err := r.PageImage(t.Context(), input(onePagePDF{content: content}.bytes(t)), 1, 0, 1240)
	if err != nil {
		t.Fatal(err)
	}
	out, err := r.Read(t.Context(), input(scan))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	page := out.Reading.Pages[0]
	for _, w := range page.Words {
		if len(w.Text) > 1 { // a single digit is legible either way, and remains
			got = append(got, w.Text)
		}
	}
	if want := []string{"CANCELLED", "Fee", "80.00"}; !slices.Equal(got, want) || len(page.Warnings) > 0 {
		t.Errorf("got %q with the warnings %q, want %q", got, page.Warnings, want)
	}
}
