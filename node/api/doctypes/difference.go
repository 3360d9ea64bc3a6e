package doctypes

import (
	"reflect"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// summariseChanges lists what differs between two versions of a type, for the history page.
func summariseChanges(before, after doc.Type) []ui.Difference {
	var out []ui.Difference
	addDifference := func(what string, names ...string) { out = append(out, ui.Difference{What: what, Names: names}) }
	var added, changed, removed []string
	for _, f := range after.Fields {
		switch old, ok := before.Field(f.Name); {
		case !ok:
			added = append(added, fieldTitle(f))
		case !reflect.DeepEqual(old, f), !slices.Equal(before.PlacesOf(f.Name), after.PlacesOf(f.Name)):
			changed = append(changed, fieldTitle(f))
		}
	}
	for _, f := range before.Fields {
		if _, ok := after.Field(f.Name); !ok {
			removed = append(removed, fieldTitle(f))
		}
	}
	for _, x := range []struct {
		what  string
		names []string
	}{{"added", added}, {"changed", changed}, {"removed", removed}} {
		if len(x.names) > 0 {
			addDifference(x.what, x.names...)
		}
	}
	if !slices.Equal(before.Needed, after.Needed) {
		addDifference("needed")
	}
	if before.ApprovalLimits() != after.ApprovalLimits() {
		addDifference("two")
	}
	if before.EffectiveKind() != after.EffectiveKind() {
		addDifference("kind")
	}
	if before.AlwaysAsk != after.AlwaysAsk {
		addDifference("always_ask")
	}
	if before.Instructions != after.Instructions {
		addDifference("instructions")
	}
	if !slices.Equal(before.Checks, after.Checks) {
		addDifference("checks")
	}
	if !slices.Equal(before.Rules, after.Rules) {
		addDifference("rules")
	}
	if before.DueWithin != after.DueWithin {
		addDifference("deadline")
	}
	if !slices.Equal(before.IdentifiedBy, after.IdentifiedBy) {
		addDifference("identity")
	}
	if before.Title != after.Title || !slices.Equal(before.Keywords, after.Keywords) {
		addDifference("words")
	}
	return out
}

// fieldTitle returns the title of spec, or else one derived from its name.
func fieldTitle(spec doc.FieldSpec) string {
	if spec.Title != "" {
		return spec.Title
	}
	return titleFromName(spec.Name)
}
