package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/recto-edge/recto/embedded/testenv"
)

// drawnText holds the distance from the left, the distance from the top, and the text.
type drawnText [3]any

// drawnSeries describes statements that differ in their free texts. Harm is a notice outside those, on a last document.
type drawnSeries struct {
	Code, Harm string
	Fixed      []drawnText
	Free       [][]drawnText
	Customers  []string
}

func drawPDF(texts []drawnText) []byte {
	var stream, table bytes.Buffer
	for _, t := range texts {
		fmt.Fprintf(&stream, "BT /F 9 Tf %v %v Td <%x> Tj ET\n", t[0], 842-t[1].(float64), t[2])
	}
	file := []byte("%PDF-1.4\n")
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>>>",
		fmt.Sprintf("<</Length %d>>\nstream\n%sendstream", stream.Len(), &stream),
		"<</Type/Font/Subtype/Type1/BaseFont/Helvetica/Encoding/WinAnsiEncoding>>",
	} {
		fmt.Fprintf(&table, "%010d 00000 n \n", len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}
	const end = "xref\n0 6\n0000000000 65535 f \n%strailer\n<</Size 6/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n"
	return fmt.Appendf(file, end, &table, len(file))
}

// files returns the folder of the series.
func (s drawnSeries) files() fstest.MapFS {
	properties := `"reference":{"type":"string"},"amount":{"type":"number"}},"required":["reference","amount"`
	if s.Customers != nil {
		properties = `"customer":{"type":"string"},` + properties + `,"customer"`
	}
	if s.Harm != "" {
		s.Free = append(s.Free, append(slices.Clone(s.Free[0]), drawnText{50, 215.0, s.Harm}))
	}
	files := fstest.MapFS{"schema.json": {Data: []byte(`{"type":"object","properties":{` + properties + `]}`)}, labelsFile: {}}
	for n, free := range s.Free {
		reference, amount := fmt.Sprint(s.Code, "-", 4100+13*n), 320.5+41*float64(n)
		d := document{File: fmt.Sprint(n, ".pdf"), Data: map[string]any{"reference": reference, "amount": amount}}
		if s.Customers != nil {
			d.Data["customer"] = s.Customers[n]
		}
		files[d.File] = &fstest.MapFile{Data: drawPDF(slices.Concat(s.Fixed, free, []drawnText{
			{50, 170.0, "Reference:"}, {170, 170.0, reference}, {50, 188.0, "Amount:"}, {170, 188.0, fmt.Sprintf("%.2f", amount)},
		}))}
		line, _ := json.Marshal(d)
		files[labelsFile].Data = append(files[labelsFile].Data, line...)
	}
	return files
}

// TestDrawnSeries replays the series in testdata/drawn.json with a reviewer who frees the offered areas. No document may
// finish with a wrong value.
func TestDrawnSeries(t *testing.T) {
	testenv.Slow(t)
	var all map[string]drawnSeries
	content, err := os.ReadFile("testdata/drawn.json")
	if err == nil {
		err = json.Unmarshal(content, &all)
	}
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	for name, s := range all {
		if err := os.CopyFS(filepath.Join(folder, name), s.files()); err != nil {
			t.Fatal(err)
		}
	}
	results := replayInProcess(t, options{noModel: true, freesAreas: true}, folder, slices.Sorted(maps.Keys(all)))
	for name, want := range map[string]string{"control": "rr...r", "free-text": "rrr.....r"} {
		if got := strings.ReplaceAll(courseOf(results[name]), "C", "r"); got != want {
			t.Errorf("%s: the course is %s, want %s", name, got, want)
		}
	}
}
