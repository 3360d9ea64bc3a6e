package reader_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/reader"
)

const partsSchema = `{"properties":{"parts":{"items":{"properties":{"warehouse":{"type":"string"},
	"part":{"type":"string"},"description":{"type":"string"},
	"received":{"type":"integer"},"rejected":{"type":"integer"},"stock":{"type":"integer"}}}}}}`

// readParts extracts a file with partsSchema, and checks that the result is complete and has no doubts.
func readParts(t *testing.T, r *reader.Reader, name string, file []byte) []map[string]any {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(partsSchema), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	in := input(file)
	in.Name = name
	res := r.ReadWithSchema(t.Context(), in, typ, nil)
	if res.Error != nil {
		t.Fatal(res.Error)
	}
	var got doc.Extraction
	if got, err = jsonschema.Judge(typ, doc.Record{Result: res.Result}, false); err != nil {
		t.Fatal(err)
	}
	if !got.Complete || len(got.Doubts) > 0 {
		t.Errorf("problems %v, doubts %v", got.Problems, got.Doubts)
	}
	var data struct{ Parts []map[string]any }
	if err := json.Unmarshal(got.Data, &data); err != nil {
		t.Fatal(err)
	}
	return data.Parts
}

func TestSchemaGetsEveryRowOfOfficeFiles(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for name, want := range map[string]int{"blanks.html": 120, "grouped.html": 150, "na.xlsx": 150, "total-word.csv": 30} {
		t.Run(name, func(t *testing.T) {
			file, err := os.ReadFile(filepath.Join("testdata", "rows", name))
			if err != nil {
				t.Fatal(err)
			}
			rows := readParts(t, r, name, file)
			if len(rows) != want {
				t.Errorf("got %d rows, want %d", len(rows), want)
			}
			for i, row := range rows {
				if row["stock"] != float64(500+i) {
					t.Fatalf("row %d is %v", i, row)
				}
			}
		})
	}
}

// irregularTable is a generated stock list, and the data that partsSchema must give for it.
type irregularTable struct {
	rows          [][]string // the first has the headings; a group heading has one cell
	want          []map[string]any
	repeatsHeader bool // on each page of a PDF
}

// newIrregularTable returns a table of n entries.
// random returns a number below its argument.
func newIrregularTable(random func(int) int, n int) irregularTable {
	names := []string{"part", "description", "received", "rejected", "stock"}
	goods := []string{"Hinge", "Bolt, zinc", "Total station tripod", "washer 8 mm", "Stock pot", "Sum counter"}
	out := irregularTable{rows: [][]string{{"Part", "Description", "Received", "Rejected", "Stock"}}}
	out.repeatsHeader = random(2) == 0
	hasGroups, hasTotals, gapsInTen := random(3) > 0, random(3) > 0, 1+random(3)
	for group := 0; len(out.want) < n; group++ {
		warehouse := []string{"Leeds", "Bath", "North Quay"}[group%3]
		if hasGroups {
			out.rows = append(out.rows, []string{"Warehouse: " + warehouse})
		}
		var sums [3]int
		for range min(1+random(min(n, 120)), n-len(out.want)) {
			row := []string{fmt.Sprintf("P-%04d", len(out.want)), goods[random(len(goods))], "", "", ""}
			entry := map[string]any{"part": row[0], "description": row[1]}
			for c := range sums {
				if random(10) < gapsInTen {
					row[2+c] = []string{"", "", "n/a", "-"}[random(4)]
					continue
				}
				number := random(900)
				row[2+c], entry[names[2+c]], sums[c] = strconv.Itoa(number), float64(number), sums[c]+number
			}
			if len(entry) > 2 && random(10) < gapsInTen {
				row[1] = ""
				delete(entry, "description")
			}
			if hasGroups {
				entry["warehouse"] = warehouse
			}
			out.rows, out.want = append(out.rows, row), append(out.want, entry)
		}
		if hasTotals {
			total := []string{"Subtotal", "", strconv.Itoa(sums[0]), strconv.Itoa(sums[1]), strconv.Itoa(sums[2])}
			if hasGroups && random(2) == 0 {
				total[0] = "Total " + warehouse
			}
			out.rows = append(out.rows, total)
		}
	}
	return out
}

func TestSchemaGetsEveryRowOfIrregularTables(t *testing.T) {
	t.Parallel()
	checkIrregularTables(t, 3, 70)
}

func TestSchemaGetsEveryRowOfLongIrregularTables(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	checkIrregularTables(t, 1, 2, 10, 50, 120, 300, 5000)
}

// checkIrregularTables generates a table of each size, and reads it from each file format.
func checkIrregularTables(t *testing.T, sizes ...int) {
	t.Helper()
	r, random := openReader(t), testenv.Rand(t, 1, uint64(len(sizes)))
	for _, n := range sizes {
		table := newIrregularTable(random.IntN, n)
		for format, file := range table.files(t) {
			t.Run(fmt.Sprintf("%d.%s", n, format), func(t *testing.T) {
				got := readParts(t, r, "stock."+format, file)
				if len(got) != len(table.want) {
					t.Errorf("got %d rows, want %d", len(got), len(table.want))
				}
				for i := range min(len(table.want), len(got)) {
					if !reflect.DeepEqual(got[i], table.want[i]) {
						t.Fatalf("row %d is %v, want %v", i, got[i], table.want[i])
					}
				}
			})
		}
	}
}

func TestSchemaReadsTheCellBesideALabelAtAnyDistance(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"dose":{"type":"number"}}}`), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	in := input([]byte(`<!doctype html><table width="100%"><tr><td>Dose:<td align=right>25
		<tr><td>Remark:<td>Take with a glass of water in the morning, and again before going to bed at night</table>`))
	in.Name = "form.html"
	res := openReader(t).ReadWithSchema(t.Context(), in, typ, nil)
	if res.Error != nil {
		t.Fatal(res.Error)
	}
	if dose := res.Result.Field("dose"); dose == nil || dose.Value != "25" {
		t.Errorf("got %+v", dose)
	}
}
