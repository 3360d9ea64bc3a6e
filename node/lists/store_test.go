package lists

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

var referral = doc.Type{
	Name:   "referral",
	Fields: []doc.FieldSpec{{Name: "patient", Type: doc.Identifier}, {Name: "name", Type: doc.Text}},
	Rules:  []doc.Rule{{Check: "name == patients[patient].name", Message: "The name is not this patient's."}},
}

func newTestStore(t testing.TB) (*Store, *settingtest.Memory) {
	t.Helper()
	files, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	state := settingtest.New()
	return New(Config{
		State: state, Objects: files, Logger: slog.New(slog.DiscardHandler), CatchUp: func(context.Context) error { return nil },
		Types: func(context.Context) ([]doc.Type, error) { return []doc.Type{referral}, nil },
	}), state
}

func importPatients(ctx context.Context, s *Store, file string) error {
	_, err := s.Import(ctx, "patients", []byte(file), reflist.ImportOptions{}, "user:anna")
	return err
}

func expectCode(t *testing.T, what string, err error, want doc.Code) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && doc.CodeOf(err) != want {
		t.Fatalf("%s: got %v, want the code %q", what, err, want)
	}
}

func expectObjects(t *testing.T, s *Store, want int) {
	t.Helper()
	if keys, err := (blob.ByteStore{Store: s.cfg.Objects}).Keys(t.Context(), Prefix); err != nil || len(keys) != want {
		t.Fatalf("the store has %v (%v), want %d objects", keys, err, want)
	}
}

func TestStore_ReplacesWholeOrNotAtAll(t *testing.T) {
	t.Parallel()
	s, state := newTestStore(t)
	ctx := t.Context()
	expectCode(t, "import", importPatients(ctx, s, "no,name\n2,Anna\n"), "")
	expectCode(t, "replace", importPatients(ctx, s, "name,no\nBert,2\n"), "")
	expectObjects(t, s, 1)
	expectCode(t, "drop a used column", importPatients(ctx, s, "no,town\n3,Ulm\n"), doc.Conflict)
	expectCode(t, "drop the key column", importPatients(ctx, s, "id,name\n3,Carl\n"), doc.Conflict)
	expectCode(t, "guess the encoding", importPatients(ctx, s, "no,name\n2,M\xfcller\n"), doc.Invalid)
	state.FailWrites(errors.New("no quorum"))
	expectCode(t, "fail to commit", importPatients(ctx, s, "no,name\n2,Carl\n"), doc.Internal)
	state.FailWrites(nil)

	l, err := New(s.cfg).List(ctx, "patients") // as another node
	expectCode(t, "load", err, "")
	if row, _ := l.Row("2"); l.Len() != 1 || !slices.Equal(row, []string{"Bert", "2"}) {
		t.Errorf("the list has %v", l.Rows())
	}
	_, err = s.StageUpload(ctx, []byte("abandoned"))
	expectCode(t, "stage", err, "")
	expectCode(t, "sweep early", s.Sweep(ctx, time.Now()), "")
	resume := s.PauseSweeps()
	expectCode(t, "sweep while paused", s.Sweep(ctx, time.Now().Add(orphanAge)), "")
	expectObjects(t, s, 3)
	resume()
	expectCode(t, "sweep", s.Sweep(ctx, time.Now().Add(orphanAge)), "")
	expectObjects(t, s, 1)

	expectCode(t, "delete a used list", s.Delete(ctx, "patients", false), doc.Conflict)
	expectCode(t, "delete", s.Delete(ctx, "patients", true), "")
	expectObjects(t, s, 0)
	if len(s.loaded) != 0 {
		t.Error("the deleted list is still in memory")
	}
}

func TestStore_RemembersEncoding(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	_, err := s.Import(t.Context(), "patients", []byte("no,name\n1,Anna\n"), reflist.ImportOptions{Encoding: "cp1250"}, "")
	expectCode(t, "confirm", err, "")
	for _, c := range [][2]string{{"Dvo\xf8\xe1k", "Dvořák"}, {"Müller", "Müller"}, {"\xa3ukasz", "Łukasz"}} {
		expectCode(t, "import "+c[1], importPatients(t.Context(), s, "no,name\n1,"+c[0]+"\n"), "")
		if l, _ := s.List(t.Context(), "patients"); l.Rows()[0][1] != c[1] {
			t.Errorf("got %q, want %s", l.Rows(), c[1])
		}
	}
}

func TestSuggest_ShowsOnlyColumnsThatRulesRead(t *testing.T) {
	t.Parallel()
	l, _, err := readFile([]byte("no,diagnosis,name\n4711,secret,Anna\n"), reflist.ImportOptions{})
	expectCode(t, "read", err, "")
	result := &doc.Result{Fields: []doc.Field{{Name: "patient", Value: "4712"}}}
	for check, want := range map[string]string{
		"patient in patients": "[[4711]]", "name == patients[patient].name": "[[4711 Anna]]", `patients[patient].name != "x"`: "[[4711 Anna]]",
	} {
		typ := referral
		typ.Rules = []doc.Rule{{Check: check, Message: "Wrong."}}
		got := suggest(l, doc.RuleFailure{List: "patients", KeyField: "patient"}, rules.Of(typ).ListUses(), result)
		if fmt.Sprint(got.Rows) != want {
			t.Errorf("%s: got %v, want %s", check, got.Rows, want)
		}
	}
}

func TestStore_BrokenRules(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	expect := func(want ...BrokenRule) {
		t.Helper()
		if got := s.BrokenRules(t.Context()); !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	expect(BrokenRule{Type: "referral", Rule: 1, List: "patients"})
	expectCode(t, "import", importPatients(t.Context(), s, "no,town\n1,Ulm\n"), "")
	expect(BrokenRule{Type: "referral", Rule: 1, List: "patients", Column: "name"})
	expectCode(t, "import", importPatients(t.Context(), s, "no,name\n1,Anna\n"), "")
	expect()
	expectCode(t, "lose the content", s.cfg.Objects.Delete(t.Context(), s.Objects()[0]), "")
	s = New(s.cfg)
	_, err := s.List(t.Context(), "patients")
	expectCode(t, "load", err, doc.Unavailable)
	expect(BrokenRule{Type: "referral", Rule: 1, List: "patients", IsUnreadable: true})
}

func TestStore_ReportsInvalidRulesAndColumnsOfAnotherType(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	const file = "no,name,active\n1,Anna,perhaps\n2,Bert,later\n"
	expectCode(t, "import", importPatients(t.Context(), s, file), "")
	typ := referral
	typ.Rules = []doc.Rule{{Check: "patients[patient].active", Message: "Inactive."}, {Check: `name != "a" // or b`, Message: "Wrong."}}
	s.cfg.Types = func(context.Context) ([]doc.Type, error) { return []doc.Type{typ}, nil }
	want := []BrokenRule{{Type: "referral", Rule: 2}, {Type: "referral", Rule: 1, List: "patients", Column: "active", WantedType: "yes_no"}}
	if got := s.BrokenRules(t.Context()); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	out, err := s.Import(t.Context(), "patients", []byte(file), reflist.ImportOptions{DryRun: true}, "")
	if got := fmt.Sprint(out.Unreadable); err != nil || got != "[{{active yes_no } 2 [2 3]}]" {
		t.Errorf("the cells that the rule cannot read are %s (%v)", got, err)
	}
}

func TestStore_AccessScopes(t *testing.T) {
	t.Parallel()
	s, _ := newTestStore(t)
	expect := func(scope accessscope.Scope, want doc.Code) {
		t.Helper()
		_, _, err := s.Open(accessscope.NewContext(t.Context(), scope), "patients")
		expectCode(t, "open as "+scope.String(), err, want)
	}
	expectCode(t, "import", importPatients(t.Context(), s, "no,name\n1,Anna\n"), "")
	referrals, letters := accessscope.Scope{Types: []string{"referral"}}, accessscope.Scope{Types: []string{"letter"}}
	expect(accessscope.Scope{}, "")
	expect(referrals, "")
	expect(letters, doc.NotFound)
	expect(accessscope.Nobody, doc.NotFound)
	expect(accessscope.Scope{Sources: []string{"key:a"}}, doc.NotFound)
	expectCode(t, "set access", s.SetAccess(t.Context(), "patients", []string{"letter"}), "")
	expectCode(t, "replace", importPatients(t.Context(), s, "no,name\n1,Bert\n"), "")
	expect(referrals, doc.NotFound)
	expect(letters, "")
}

func TestNearest(t *testing.T) {
	t.Parallel()
	file := "no,name\n004711,Zoe Zahn\n4718,Carl Celle\n4721,Dora Dorn\n999999,Anna Müller\n555555,Emil Eck\n"
	l, _, err := readFile([]byte(file), reflist.ImportOptions{})
	expectCode(t, "read", err, "")
	for _, c := range []struct{ key, name, want string }{
		{"4711", "", "[004711 4718 4721]"},
		{"4711", "ANNA MULLER", "[999999 004711 4718 4721]"},
		{"4711", "Dora Dorm", "[4721 004711 4718]"},
		{"123", "Nobody", "[]"},
	} {
		var keys []string
		for _, row := range Nearest(l, c.key, map[string]string{"name": c.name}) {
			keys = append(keys, row[0])
		}
		if got := fmt.Sprint(keys); got != c.want {
			t.Errorf("%s %s: got %s, want %s", c.key, c.name, got, c.want)
		}
	}
}

// largeCSV returns a list of the greatest length, with five columns.
func largeCSV() []byte {
	file := bytes.NewBufferString("Patient no.;Name;Date of birth;Street;Town\n")
	for i := range MaxRows {
		fmt.Fprintf(file, "%08d;Jürgen Müller %d;19%02d-03-04;Hauptstraße %d;Ulm\n", i*7, i, i%100, i%300)
	}
	return file.Bytes()
}

func largeWorkbook(b *testing.B) []byte {
	b.Helper()
	book := excelize.NewFile()
	padded, paddedErr := book.NewStyle(&excelize.Style{CustomNumFmt: new("00000000")})
	date, dateErr := book.NewStyle(&excelize.Style{NumFmt: 14})
	w, err := book.NewStreamWriter("Sheet1")
	err = errors.Join(err, paddedErr, dateErr, w.SetRow("A1", []any{"Patient no.", "Name", "Date of birth", "Street", "Town"}))
	for i := 0; i < MaxRows && err == nil; i++ {
		err = w.SetRow(fmt.Sprint("A", i+2), []any{
			excelize.Cell{StyleID: padded, Value: i * 7}, fmt.Sprint("Jürgen Müller ", i), excelize.Cell{StyleID: date, Value: 10000 + i%30000},
			fmt.Sprint("Hauptstraße ", i%300), "Ulm",
		})
	}
	var file bytes.Buffer
	if err := errors.Join(err, w.Flush(), book.Write(&file)); err != nil {
		b.Fatal(err)
	}
	return file.Bytes()
}

func BenchmarkImport(b *testing.B) {
	for format, file := range map[string][]byte{"csv": largeCSV(), "xlsx": largeWorkbook(b)} {
		b.Run(format, func(b *testing.B) {
			s, _ := newTestStore(b)
			for b.Loop() {
				if out, err := s.Import(b.Context(), "patients", file, reflist.ImportOptions{}, ""); err != nil || out.List.Count != MaxRows {
					b.Fatal(out.List, err)
				}
			}
		})
	}
}

func BenchmarkNearest(b *testing.B) {
	l, _, err := readFile(largeCSV(), reflist.ImportOptions{})
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		rows := Nearest(l, "00700001", map[string]string{"name": "Jürgen Müller 100000", "date_of_birth": "1900-03-04"})
		if len(rows) != maxNearest || rows[0][0] != "00700000" {
			b.Fatal(rows)
		}
	}
}
