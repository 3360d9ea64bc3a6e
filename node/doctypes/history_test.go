package doctypes

import (
	"context"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func permit(title string) doc.Type {
	return doc.Type{Name: "permit", Title: title, Fields: []doc.FieldSpec{{Name: "number", Type: doc.Identifier}, {Name: "holder", Type: doc.Name}}}
}

// Who changed a type and when is remembered, and each change can be taken back.
func TestATypeCanBePutBack(t *testing.T) {
	t.Parallel()
	c := New(settingtest.New())
	for _, step := range []struct{ title, by string }{{"Permit", "user:anna"}, {"Parking permit", "user:carla"}} {
		if err := c.Put(t.Context(), permit(step.title), step.by); err != nil {
			t.Fatal(err)
		}
	}
	changes, err := c.Changes(t.Context(), "permit")
	if err != nil || len(changes) != 2 || changes[0].By != "user:carla" || changes[0].Type.Title != "Parking permit" || changes[1].At.IsZero() {
		t.Fatalf("changes %+v, %v", changes, err)
	}
	if err := c.Revert(t.Context(), "permit", changes[1].Digest, "user:anna"); err != nil {
		t.Fatal(err)
	}
	if now, err := c.Get(t.Context(), "permit"); err != nil || now.Title != "Permit" {
		t.Errorf("put back: %+v, %v", now, err)
	}
	if err := c.Revert(t.Context(), "permit", "sha256:none", "user:anna"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("put back what never was: %v", err)
	}
	if err := c.Delete(t.Context(), "permit", "user:anna"); err != nil {
		t.Fatal(err)
	}
	if changes, err = c.Changes(t.Context(), "permit"); err != nil || len(changes) != 4 || !changes[0].Removed {
		t.Errorf("after it was removed: %d changes, %v", len(changes), err)
	}
	if err := c.Revert(t.Context(), "permit", changes[1].Digest, "user:anna"); err != nil || !c.Has("permit") {
		t.Errorf("a removed type comes back: %v", err)
	}
	if _, err := c.Changes(t.Context(), "nothing"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("changes of no type: %v", err)
	}
	shipped, err := c.Changes(t.Context(), "receipt")
	if err != nil || len(shipped) != 1 || !shipped[0].At.IsZero() {
		t.Errorf("a shipped type: %+v, %v", shipped, err)
	}
}

// site is three permits; how they are read depends on the title of the type.
type site struct{ rows []doc.Record }

func (s site) List(_ context.Context, q doc.Query) (doc.List, error) {
	out := doc.List{Matched: len(s.rows)}
	for _, r := range s.rows {
		if q.Type == "" || q.Type == r.Result.Type {
			out.Documents = append(out.Documents, doc.Summary{ID: r.ID, Name: r.Name})
		}
	}
	return out, nil
}

func (s site) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	for _, r := range s.rows {
		if r.ID == id {
			return r, nil
		}
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "gone")
}

func (s site) ExtractWithType(_ context.Context, r doc.Record, t doc.Type) (doc.Result, error) {
	number := doc.Field{Name: "number", Value: "A1", Accepted: true}
	if t.Title == "Parking permit" {
		switch r.Name {
		case "better":
			number.Value = "A2"
		case "worse":
			return doc.Result{}, nil
		}
	}
	return doc.Result{Fields: []doc.Field{number}}, nil
}

// A trial tells better from worse by what people said, else by what is sure.
func TestTrialSaysWhatAChangeDoes(t *testing.T) {
	t.Parallel()
	c := New(settingtest.New())
	if err := c.Put(t.Context(), permit("Permit"), "user:anna"); err != nil {
		t.Fatal(err)
	}
	s := site{}
	for _, name := range []string{"same", "better", "worse"} {
		s.rows = append(s.rows, doc.Record{Arrival: doc.Arrival{ID: doc.ID(name), Name: name}, Result: &doc.Result{Type: "permit"}})
	}
	s.rows[1].Review = &doc.Review{Type: "permit", Labels: map[string]string{"number": "A2"}}
	trials := DryRunner{Types: c, Documents: s, Reader: s}
	got, err := trials.DryRun(t.Context(), permit("Parking permit"), "")
	if err != nil || got.Documents != 3 || got.Same != 1 || got.Better != 1 || got.Worse != 1 || got.Changed[0].Name != "worse" {
		t.Errorf("trial %+v, %v", got, err)
	}
	if got, err = trials.DryRun(t.Context(), permit("Permit"), ""); err != nil || got.Same != 3 || len(got.Changed) != 0 {
		t.Errorf("the same type: %+v, %v", got, err)
	}
	if _, err = trials.DryRun(t.Context(), doc.Type{Name: "permit"}, ""); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a type without fields: %v", err)
	}
	items := doc.Result{Fields: []doc.Field{{Name: "items", Type: doc.Table, Rows: [][]doc.Field{{{Name: "article", Value: "C62"}, {Name: "unit", Value: "C62"}}}}}}
	if got := displayValue(items, doc.FieldSpec{Name: "items"}); got != "C62 · C62" {
		t.Errorf("the row is shown as %q", got)
	}
}

func TestChangesDecodesAnEntryOnce(t *testing.T) {
	t.Parallel()
	state := settingtest.New()
	c, otherNode := New(state), New(state)
	var oldest *doc.FieldSpec
	for i, title := range []string{"Permit", "Parking permit"} {
		if err := otherNode.Put(t.Context(), permit(title), "user:anna"); err != nil {
			t.Fatal(err)
		}
		changes, err := c.Changes(t.Context(), "permit")
		if err != nil || len(changes) != i+1 || changes[0].Type.Title != title {
			t.Fatalf("after saving %q: %+v, %v", title, changes, err)
		}
		if i > 0 && &changes[i].Type.Fields[0] != oldest {
			t.Error("the unchanged entry was decoded again")
		}
		oldest = &changes[i].Type.Fields[0]
	}
}
