package cache

import (
	"bytes"
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestForget_TakesOneDocumentsValuesAndTheirRoom(t *testing.T) {
	t.Parallel()
	v := openTest(t).Values()
	for n := range 20 {
		for _, kind := range []Kind{Readings, Results} {
			if err := v.Put(kind, fmt.Sprintf("%02d/how", n), []byte("some words")); err != nil {
				t.Fatal(err)
			}
		}
	}
	before := v.Stats().Bytes
	for range 2 {
		if err := v.Forget(Readings, "07/"); err != nil {
			t.Fatal(err)
		}
	}
	if _, ok := v.Get(Readings, "07/how"); ok {
		t.Error("what was to be forgotten is there")
	}
	for kind, key := range map[Kind]string{Readings: "08/how", Results: "07/how"} {
		if _, ok := v.Get(kind, key); !ok {
			t.Errorf("%s %s is gone too", kind, key)
		}
	}
	if s := v.Stats(); s.Entries != 39 || s.Bytes >= before {
		t.Errorf("%+v, want 39 entries of less than %d bytes", s, before)
	}
	if err := v.Put(Readings, "07/how", []byte("some words")); err != nil {
		t.Fatal(err)
	}
	if s := v.Stats(); s.Entries != 40 || s.Bytes != before {
		t.Errorf("%+v after it was put again, want 40 entries of %d bytes", s, before)
	}
}

func openTest(t testing.TB) *DB {
	t.Helper()
	d, err := Open(filepath.Join(t.TempDir(), "cache.db"), Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

func TestValues(t *testing.T) {
	t.Parallel()
	v := openTest(t).Values()
	if _, ok := v.Get(Results, "a"); ok {
		t.Error("Get of nothing")
	}
	for _, value := range [][]byte{[]byte("one"), bytes.Repeat([]byte("two "), 100_000), {}} {
		if err := v.Put(Results, "a", value); err != nil {
			t.Fatal(err)
		}
		got, ok := v.Get(Results, "a")
		if !ok || !bytes.Equal(got, value) {
			t.Errorf("Get = %d bytes, %v; want %d", len(got), ok, len(value))
		}
	}
	if _, ok := v.Get(Readings, "a"); ok {
		t.Error("kinds share keys")
	}
	if s := v.Stats(); s.Entries != 1 || s.Hits != 3 || s.Misses != 2 || s.Bytes > 100 {
		t.Errorf("Stats = %+v", s)
	}
	want := doc.Reading{Pages: []doc.Page{{Number: 1, Words: []doc.Word{{Text: "Größe", Box: doc.Box{1, 2, 3, 4}}}}}}
	if err := v.PutReading("r", want); err != nil {
		t.Fatal(err)
	}
	if got, ok := v.Reading("r"); !ok || got.Pages[0].Words[0].Text != "Größe" {
		t.Errorf("Reading = %+v, %v", got, ok)
	}
	if err := v.PutResult("r", doc.Result{Type: "receipt"}); err != nil {
		t.Fatal(err)
	}
	if got, ok := v.Result("r"); !ok || got.Type != "receipt" {
		t.Errorf("Result = %+v, %v", got, ok)
	}
}

func TestValuesMakeRoom(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, Options{MaxBytes: 10_000})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { d.Close() }()
	v := d.Values()
	noise := func(n int) []byte { // does not compress
		b := make([]byte, 1000)
		for i := range b {
			n = n*1103515245 + 12345
			b[i] = byte(n >> 16)
		}
		return b
	}
	for n := range 50 {
		if err := v.Put(Renders, fmt.Sprint(n), noise(n)); err != nil {
			t.Fatal(err)
		}
		if s := v.Stats(); s.Bytes > 10_000 {
			t.Fatalf("after %d: %+v", n, s)
		}
	}
	if err := v.Put(Renders, "too large", bytes.Join([][]byte{noise(1), noise(2), noise(3), noise(4), noise(5), noise(6), noise(7), noise(8), noise(9), noise(10)}, nil)); err != nil {
		t.Fatal(err)
	}
	for n, want := range map[int]bool{0: false, 30: false, 45: true, 49: true} {
		if got, ok := v.Get(Renders, fmt.Sprint(n)); ok != want || ok && !bytes.Equal(got, noise(n)) {
			t.Errorf("value %d is there: %v; want %v", n, ok, want)
		}
	}
	before := v.Stats()
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	if d, err = Open(path, Options{MaxBytes: 10_000}); err != nil {
		t.Fatal(err)
	}
	if after := d.Values().Stats(); after.Bytes != before.Bytes || after.Entries != before.Entries {
		t.Errorf("reopened: %+v; before %+v", after, before)
	}
}

func TestKey(t *testing.T) {
	t.Parallel()
	base := Key("aa", "rev", "m1", "m2")
	if base != Key("aa", "rev", "m2", "m1") || len(base) != 64 {
		t.Error("the order of models changes the key")
	}
	for _, other := range []string{Key("ab", "rev", "m1", "m2"), Key("aa", "rev2", "m1", "m2"), Key("aa", "rev", "m1"), Key("aar", "ev", "m1", "m2"), Key("aa", "rev", "m1m2")} {
		if other == base {
			t.Error("two different things have one key")
		}
	}
}

func BenchmarkValues(b *testing.B) {
	v := openTest(b).Values()
	result := &doc.Result{Type: "invoice", Fields: slices.Repeat([]doc.Field{{Name: "seller_name", Value: "Brise Kontor GmbH"}}, 20)}
	var reading doc.Reading
	page := doc.Page{Number: 1, Width: 1700, Height: 2200}
	for i := range 400 {
		page.Words = append(page.Words, doc.Word{Text: fmt.Sprintf("word%d", i*i), Box: doc.Box{i, i, i + 50, i + 20}, Confidence: 0.97, Line: i / 8})
	}
	reading.Pages = append(reading.Pages, page)
	b.Run("Put reading", func(b *testing.B) {
		i := 0
		for b.Loop() {
			i++
			if err := v.PutReading(fmt.Sprint(i%1000), reading); err != nil {
				b.Fatal(err)
			}
		}
	})
	if err := v.PutResult("r", *result); err != nil {
		b.Fatal(err)
	}
	if err := v.PutReading("1", reading); err != nil {
		b.Fatal(err)
	}
	b.Run("Reading hit", func(b *testing.B) {
		for b.Loop() {
			if _, ok := v.Reading("1"); !ok {
				b.Fatal("miss")
			}
		}
	})
	b.Run("Result hit", func(b *testing.B) {
		for b.Loop() {
			if _, ok := v.Result("r"); !ok {
				b.Fatal("miss")
			}
		}
	})
}
