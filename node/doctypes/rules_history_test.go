package doctypes

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestRulesAndDeadline_AreRefusedBesideAnEarlierRelease(t *testing.T) {
	t.Parallel()
	c, ruled, due := New(settingtest.New()), permit("Permit"), permit("Permit")
	c.MayHaveRules = func() error { return doc.Errorf(doc.Conflict, "upgrade all nodes first") }
	ruled.Rules, due.DueWithin = []doc.Rule{{Check: "present(holder)", Message: "No holder."}}, "2d"
	for _, typ := range []doc.Type{ruled, due} {
		if err := c.Put(t.Context(), typ, "user:anna"); doc.CodeOf(err) != doc.Conflict {
			t.Errorf("saving %+v: %v", typ, err)
		}
	}
	if err := c.Put(t.Context(), permit("Permit"), "user:anna"); err != nil {
		t.Error(err)
	}
}

func TestRulesAndDeadline_AreVersioned(t *testing.T) {
	t.Parallel()
	c, ctx, plain := New(settingtest.New()), t.Context(), permit("Permit")
	ruled, due := plain, plain
	ruled.Rules, due.DueWithin = []doc.Rule{{Check: "present(holder)", Message: "No holder."}}, "2d"
	for _, step := range [][2]doc.Type{{{}, plain}, {plain, ruled}, {ruled, due}} {
		if err := c.Replace(ctx, step[0], step[1], "user:anna"); err != nil {
			t.Fatal(err)
		}
	}
	for _, stale := range []doc.Type{plain, ruled} {
		if err := c.Replace(ctx, stale, permit("Other"), "user:carla"); doc.CodeOf(err) != doc.Conflict {
			t.Errorf("replacing the stale %+v: %v", stale, err)
		}
	}
	for _, want := range []doc.Type{ruled, plain, due} {
		err := c.Revert(ctx, "permit", want.Version(), "user:anna")
		if got, _ := c.Get(ctx, "permit"); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("reverted to %+v, error %v; want %+v", got, err, want)
		}
	}
}

func TestRulesOnBuiltInType_FollowTheRelease(t *testing.T) {
	t.Parallel()
	state, ctx := settingtest.New(), t.Context()
	c := New(state)
	shipped, _ := c.Get(ctx, "receipt")
	ruled := shipped
	ruled.Rules, ruled.DueWithin = []doc.Rule{{Check: "total < 100", Message: "Too much."}}, "4h"
	if err := c.Put(ctx, ruled, "user:anna"); err != nil {
		t.Fatal(err)
	}
	var stored storedType
	raw, _, _ := state.Get(typeKind, "receipt")
	if err := json.Unmarshal(raw, &stored); err != nil {
		t.Fatal(err)
	}
	stored.Fields = stored.Fields[1:] // as another release defined it
	raw, _ = json.Marshal(stored)
	state.Seed(typeKind, "receipt", raw)
	if got, err := c.Get(ctx, "receipt"); err != nil || !reflect.DeepEqual(got, ruled) {
		t.Errorf("after an upgrade: %d fields, rules %v, error %v", len(got.Fields), got.Rules, err)
	}
	history, _ := c.Changes(ctx, "receipt")
	approved := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "receipt", TypeRevision: "sha256:earlier"}}
	if change := typechange.Between(history, approved, ruled); len(history) != 2 || change != nil {
		t.Errorf("%d versions; the rules outdate a document: %+v", len(history), change)
	}
	err := c.Revert(ctx, "receipt", shipped.Version(), "user:anna")
	if got, _ := c.Get(ctx, "receipt"); err != nil || !reflect.DeepEqual(got, shipped) {
		t.Errorf("after the undo: rules %v, error %v", got.Rules, err)
	}
}

func TestSetEnabled(t *testing.T) {
	t.Parallel()
	c, ctx := New(settingtest.New()), t.Context()
	if err := c.Put(ctx, permit("Permit"), "user:anna"); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]doc.Code{"generic": doc.Invalid, "permit": doc.Invalid, "nothing": doc.NotFound, "invoice": ""} {
		if _, err := c.SetEnabled(ctx, name, false); doc.CodeOf(err) != want {
			t.Errorf("switching off %s: %v", name, err)
		}
	}
	c.MayDisable = func(string) error { return doc.Errorf(doc.Conflict, "upgrade first") }
	if _, err := c.SetEnabled(ctx, "receipt", false); err == nil || !slices.Equal(c.Disabled(), []string{"invoice"}) {
		t.Errorf("during an upgrade: disabled %v, error %v", c.Disabled(), err)
	}
	invoice, _ := c.Get(ctx, "invoice")
	invoice.Title = "Bill"
	if err := c.Put(ctx, invoice, "user:anna"); err != nil || !invoice.Disabled || c.IsEnabled("invoice") {
		t.Errorf("saving the type: enabled %t, error %v", c.IsEnabled("invoice"), err)
	}
	isChanged, err := c.SetEnabled(ctx, "invoice", true)
	if invoice, _ = c.Get(ctx, "invoice"); err != nil || !isChanged || invoice.Disabled || invoice.Title != "Bill" {
		t.Errorf("switched on: disabled %t, title %q, error %v", invoice.Disabled, invoice.Title, err)
	}
}
