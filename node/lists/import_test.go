package lists

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/store/blob"
)

// patients returns a file with the keys from first to last.
func patients(first, last int) string {
	file := "no,name,reason\n"
	for i := first; i <= last; i++ {
		file += fmt.Sprintf("%06d,Patient,unpaid\n", i)
	}
	return file
}

func TestImport_ConfirmsALargeRemoval(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	ctx, whole := t.Context(), patients(1, 20)
	expectCode(t, "import", importPatients(ctx, s, whole), "")
	for size := len("no,name,reason\n"); size < len(patients(1, 15)); size++ {
		if importPatients(ctx, s, whole[:size]) == nil {
			t.Fatalf("the first %d bytes replace the list", size)
		}
	}
	expectCode(t, "exchange a quarter", importPatients(ctx, s, patients(6, 25)), doc.Conflict)
	out, err := s.Import(ctx, "patients", []byte(patients(6, 25)), reflist.ImportOptions{DryRun: true}, "")
	if err != nil || out.Removes != 5 || !out.NeedsForce {
		t.Errorf("the dry run gives %+v, %v", out, err)
	}
	expectCode(t, "remove a fifth", importPatients(ctx, s, patients(5, 20)), "")
	_, err = s.Import(ctx, "patients", []byte(patients(1, 1)), reflist.ImportOptions{Force: true}, "")
	expectCode(t, "confirm", err, "")
}

func TestImport_ReportsAndRemembersFormats(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	const file = "No;Name;Date of birth;Fee\n1;Anna;03/04/1958;5,50\n2;Bert;03.04.1958;about 7\n"
	expect := func(formats reflist.Formats, want string) {
		t.Helper()
		out, err := s.Import(t.Context(), "patients", []byte(file), reflist.ImportOptions{Formats: formats}, "")
		expectCode(t, "import", err, "")
		l, err := New(s.cfg).List(t.Context(), "patients") // as another node
		expectCode(t, "load", err, "")
		if got := fmt.Sprintln(out.Unreadable, l.Value(0, 2), l.Value(0, 3)); got != want+"\n" {
			t.Errorf("with %v: got %s want %s", formats, got, want)
		}
	}
	const fee = "{{fee number decimal-comma} 1 [3]}"
	expect(nil, "[{{date_of_birth date ambiguous} 1 [2]} "+fee+"]  5.50")
	expect(reflist.Formats{"Date of birth": reflist.MonthFirst}, "["+fee+"] 1958-03-04 5.50")

	// A node that knows no schema reads the first JSON value, and must not take a dotted date for day first.
	object, err := blob.ByteStore{Store: s.cfg.Objects}.Get(t.Context(), s.Objects()[0])
	expectCode(t, "get", err, "")
	z, err := gzip.NewReader(bytes.NewReader(object))
	expectCode(t, "unpack", err, "")
	var rows [][]string
	if err := json.NewDecoder(z).Decode(&rows); err != nil || fmt.Sprint(rows) != "[[1 Anna 03/04/1958 5,50] [2 Bert 1958-03-04 about 7]]" {
		t.Errorf("the text of the rows is %q (%v)", rows, err)
	}

	expect(nil, "["+fee+"] 1958-03-04 5.50")
	_, err = s.Import(t.Context(), "patients", []byte(file), reflist.ImportOptions{Formats: reflist.Formats{"age": reflist.AsText}}, "")
	expectCode(t, "name an unknown column", err, doc.Invalid)
}

// storedBy0160 is the content of the object in which release 0.16.0 stored a list.
const storedBy0160 = `[["004711","Maeve Berg","23.04.1958","1.234,50","ja","7"],["004799","Jon Holm","03/04/1960","1.125","nein","call first"],["P-1","Eva Roth","","","","moved"],["P–1","Al Berg","","","","unpaid"]]`

func TestStore_MigratesAListWithoutTypes(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	var object bytes.Buffer
	z := gzip.NewWriter(&object)
	io.WriteString(z, storedBy0160)
	z.Close()
	key, err := s.putObject(t.Context(), Prefix, ".json.gz", object.Bytes())
	expectCode(t, "store the rows", err, "")
	info := reflist.Info{Name: "patients", Columns: []string{"patient", "name", "born", "cap", "active", "note"}, Key: "patient", Count: 4}
	expectCode(t, "store the setting", s.settings.At("patients").Put(t.Context(), stored{Info: info, Object: key}, 0), "")
	l, err := s.List(t.Context(), "patients")
	expectCode(t, "load", err, "")
	for _, c := range [][3]string{
		{"name == l[patient].name and born == l[patient].born and fee <= l[patient].cap and l[patient].active and l[patient].note == 7", "", "passes"},
		{"fee <= l[patient].cap", "patient=004799", "ambiguous"},
		{"patient in l", "patient=P-1", "passes"},
		{"name != l[patient].name", "patient=P-1", "several entries"},
	} {
		if got := judge(t, l, c[0], c[1]); !strings.Contains(got, c[2]) {
			t.Errorf("%s with %s: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

// packSheet returns an .xlsx file with the given rows and shared strings.
func packSheet(t *testing.T, rows, shared string) []byte {
	t.Helper()
	var out bytes.Buffer
	z := zip.NewWriter(&out)
	for name, body := range map[string]string{
		"xl/workbook.xml":            `<workbook><sheets><sheet name="a" id="r1"/></sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships><Relationship Id="r1" Target="s.xml"/></Relationships>`,
		"xl/s.xml":                   "<worksheet>" + rows + "</worksheet>",
		"xl/sharedStrings.xml":       "<sst>" + shared + "</sst>",
	} {
		w, err := z.Create(name)
		expectCode(t, "pack", err, "")
		io.WriteString(w, body)
	}
	expectCode(t, "pack", z.Close(), "")
	return out.Bytes()
}

// The test is not parallel, because it counts the allocations of the process.
func TestRead_RefusesALargeListWithLittleMemory(t *testing.T) {
	const maxAllocated = 100 << 20
	wide := strings.Repeat("c,", 299) + "c\n" + strings.Repeat("1"+strings.Repeat(",", 299)+"\r\n", 150_000)
	for name, c := range map[string]struct {
		file []byte
		want string
	}{
		"many cells":      {[]byte(wide), "cells"},
		"a shared text":   {packSheet(t, strings.Repeat(`<row><c t="s"><v>0</v></c></row>`, 4000), "<si><t>"+strings.Repeat("x", 30_000)+"</t></si>"), "unpacked"},
		"one long text":   {packSheet(t, "", "<si><t>"+strings.Repeat("x", 20<<20)+"</t></si>"), "overlong"},
		"a large sheet":   {packSheet(t, strings.Repeat("<row>"+strings.Repeat("<c><v>1</v></c>", 100)+"</row>", 46_000), ""), "cells"},
		"one row too far": {[]byte("no,name\n" + strings.Repeat("1,a\n", 2*MaxRows)), "rows"},
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, _, err := readFile(c.file, reflist.ImportOptions{})
		runtime.ReadMemStats(&after)
		if allocated := after.TotalAlloc - before.TotalAlloc; doc.CodeOf(err) != doc.TooLarge || !strings.Contains(err.Error(), c.want) || allocated > maxAllocated {
			t.Errorf("%s: got %v after allocating %d MB", name, err, allocated>>20)
		}
	}
}
