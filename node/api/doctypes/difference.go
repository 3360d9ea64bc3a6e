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
	say := func(what string, names ...string) { out = append(out, ui.Difference{What: what, Names: names}) }
	var added, changed, removed []string
	for _, f := range after.Fields {
		switch old, ok := before.Field(f.Name); {
		case !ok:
			added = append(added, fieldTitle(f))
		case !reflect.DeepEqual(old, f):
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
			say(x.what, x.names...)
		}
	}
	if !slices.Equal(before.Needed, after.Needed) {
		say("needed")
	}
	if before.TwoFrom != after.TwoFrom {
		say("two")
	}
	if !slices.Equal(before.Checks, after.Checks) {
		say("checks")
	}
	if before.Title != after.Title || !slices.Equal(before.Keywords, after.Keywords) {
		say("words")
	}
	return out
}

// fieldTitle returns the title of f, or else one derived from its name.
func fieldTitle(f doc.FieldSpec) string {
	if f.Title != "" {
		return f.Title
	}
	return titleFromName(f.Name)
}
