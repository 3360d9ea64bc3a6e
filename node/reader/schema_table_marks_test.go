package reader_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
)

var inspections = [][]string{
	{"Inspection", "Sites", "Scope", "Samples"},
	{"Water quality", "12", "Wells and tanks", "48"}, {"Soil survey", "7", "Northern fields", "21"},
	{"Noise level", "15", "Loading yards", "30"}, {"Air quality", "9", "Paint shops", "18"}, {"Pest control", "11", "Grain stores", "33"},
}

// inspectionPDF returns a table with a rule below its header, and further drawing operators. Its last baseline is at 695.
func inspectionPDF(t *testing.T, more string) []byte {
	content := "BT /B 11 Tf 40 790 Td (Annual programme) Tj ET 40 757 m 400 757 l S\n"
	for n, row := range inspections {
		for k, x := range []int{44, 165, 215, 350} {
			content += fmt.Sprintf("BT /%c 9 Tf %d %d Td (%s) Tj ET\n", "BR"[min(n, 1)], x, 760-13*n, row[k])
		}
	}
	return onePagePDF{content: content + more}.bytes(t)
}

func judgeInspections(t *testing.T, r *reader.Reader, name string, file []byte) doc.Extraction {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"rows":{"items":{"properties":{"inspection":{"type":"string"},
		"sites":{"type":"number"},"scope":{"type":"string"},"samples":{"type":"number"}}}}}}`), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	in := input(file)
	in.Name = name
	res := r.ReadWithSchema(t.Context(), in, typ, nil)
	if res.Error != nil {
		t.Fatal(res.Error)
	}
	got, err := jsonschema.Judge(typ, doc.Record{Result: res.Result}, false)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func TestFootnoteJoinsNoRow(t *testing.T) {
	t.Parallel()
	const (
		rule = "40 692 m 400 692 l S\n"
		mark = "BT /R 5 Tf 49 686 Td (1) Tj ET\n"
		note = "BT /R 8 Tf 54 683 Td (Except closed stores.) Tj ET\n"
		end  = `{"inspection":"Pest control","sites":11,"scope":"Grain stores","samples":33}]}`
	)
	r := openReader(t)
	for name, more := range map[string]string{
		"no footnote": rule, "a rule and a mark": rule + mark + note, "a rule": rule + note, "a mark": mark + note,
		"an asterisk":        strings.Replace(note, "(", "(* ", 1),
		"a distant footnote": rule + strings.Replace(note, "683", "665", 1),
	} {
		if got := judgeInspections(t, r, "a.pdf", inspectionPDF(t, more)); !strings.HasSuffix(string(got.Data), end) || jsonschema.FailsStrict(got) {
			t.Errorf("%s: got %s, %v, %v", name, got.Data, got.Problems, got.Doubts)
		}
	}
	wrapped := inspectionPDF(t, "BT /R 9 Tf 44 684 Td (and fumigation) Tj ET 40 681 m 400 681 l S")
	if got := judgeInspections(t, r, "a.pdf", wrapped); !strings.Contains(string(got.Data), "Pest control and fumigation") {
		t.Errorf("a wrapped cell: got %s", got.Data)
	}
}

func TestStruckOutRowIsLeftOutOrADoubt(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	got := judgeInspections(t, r, "a.pdf", inspectionPDF(t, "40 724 m 400 724 l S"))
	if len(got.Doubts) == 0 {
		t.Errorf("a drawn line raises no doubt: %s", got.Data)
	}
	for _, d := range got.Doubts {
		if !strings.HasPrefix(d.Pointer, "/rows/2/") || !strings.Contains(d.Message, "struck out") {
			t.Errorf("a drawn line raises the doubt %v", d)
		}
	}
	for _, struckCells := range []int{1, 4} {
		page := "<h1>Annual programme</h1><table>"
		for n, row := range inspections {
			page += "<tr>"
			for k, cell := range row {
				if n == 3 && k < struckCells {
					cell = "<s>" + cell + "</s>"
				}
				page += "<td>" + cell + "</td>"
			}
		}
		got := judgeInspections(t, r, "a.html", []byte("<html><body>"+page+"</table></body></html>"))
		if isListed := strings.Contains(string(got.Data), "Loading yards"); isListed != jsonschema.FailsStrict(got) || !strings.Contains(string(got.Data), "Paint shops") {
			t.Errorf("%d struck-out cells: got %s, %v, %v", struckCells, got.Data, got.Problems, got.Doubts)
		}
	}
}
