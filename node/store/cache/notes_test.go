package cache_test

import "testing"

func TestNotes(t *testing.T) {
	t.Parallel()
	d, _ := openIndexed(t)
	n := d.Namespace("a part")
	if v, err := n.Get("x"); err != nil || v[0] != nil {
		t.Fatal(v, err)
	}
	for _, notes := range []map[string][]byte{{"a1": []byte("1"), "a2": []byte("2"), "a3": []byte("3"), "b": []byte("4")}, {"a2": nil}} {
		if err := n.Put(notes); err != nil {
			t.Fatal(err)
		}
	}
	if v, err := n.Get("a1", "a2", "b"); err != nil || string(v[0]) != "1" || v[1] != nil || string(v[2]) != "4" {
		t.Error(v, err)
	}
	for _, c := range []struct {
		after string
		limit int
		want  string
	}{{"", 9, "a1a3"}, {"", 1, "a1"}, {"a1", 9, "a3"}, {"a3", 9, ""}} {
		got := ""
		list, err := n.KeysAfter("a", c.after, c.limit)
		for _, x := range list {
			got += x
		}
		if err != nil || got != c.want {
			t.Errorf("after %q: %q, %v; want %q", c.after, got, err, c.want)
		}
	}
	if v, err := d.Namespace("another").Get("a1"); err != nil || v[0] != nil {
		t.Error("parts share their notes")
	}
	if err := d.Index().Reset(); err != nil {
		t.Fatal(err)
	}
	if v, err := n.Get("a1"); err != nil || v[0] == nil {
		t.Error("replaying the log forgets notes", err)
	}
}
