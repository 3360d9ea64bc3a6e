package review

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// Options reports whether the named field of t is an option or a boolean that is learned from the passage or tick box
// at which a reviewer points. It also returns the options, if the field lists them.
func Options(t doc.Type, field string) (listed []string, ok bool) {
	if spec, isDefined := t.Field(field); isDefined {
		listed, ok = induction.Options(spec)
	}
	return listed, ok && lesson.ReadsByExamples(t)
}

// pointedOptions returns the names of the options in r to which c gives a place. Pointing at an option checks it.
func pointedOptions(r doc.Result, t doc.Type, c doc.Correction) (names []string) {
	for name, places := range c.Places {
		if _, ok := Options(t, name); ok && len(places) > 0 && r.Field(name) != nil {
			names = append(names, name)
		}
	}
	return names
}

// applyLocations records where on the page a reviewer pointed out each field's value, which tells apart equal
// amounts on a page. It sets the page, box and raw text of those fields in place. places maps a field name to the
// selected areas, and reading supplies the words in those areas. Several areas on one page are merged into their
// bounding box. The values of a repeated field take one area each, in order.
func applyLocations(fields []doc.Field, reading doc.Reading, places map[string][]doc.Place) {
	nth := map[string]int{}
	for i := range fields {
		f := &fields[i]
		at := places[f.Name]
		if len(at) == 0 || f.Type == doc.Table {
			continue
		}
		if several := countFieldsNamed(fields, f.Name); several > 1 {
			k := nth[f.Name]
			if nth[f.Name]++; k >= len(at) {
				continue
			}
			at = at[k : k+1]
		}
		box, raw := wordsAtLocations(reading, at)
		if raw == "" { // the reviewer may have pointed at a drawn tick box
			box, raw = wordsAtLocations(ticks.MergeIntoWords(reading), at)
		}
		if raw != "" {
			f.Page, f.Box, f.Raw = at[0].Page, &box, raw
			accept.Check(f, accept.FoundOnPage, true)
			accept.Withdraw(f, checkUnfound)
		}
	}
}

// mergeLocations returns the page areas that reviewers selected as the source of each value, by field name. places
// holds the areas selected in the current review. Areas from the previous review are carried over, except for
// fields that were just corrected. corrected maps the names of those fields to their new values.
func mergeLocations(previous *doc.Review, current doc.Review, corrected map[string]string, places map[string][]doc.Place) map[string][]doc.Place {
	out := map[string][]doc.Place{}
	if previous != nil && previous.Type == current.Type {
		maps.Copy(out, previous.Places)
		maps.DeleteFunc(out, func(name string, _ []doc.Place) bool { _, again := corrected[name]; return again })
	}
	maps.Copy(out, places)
	maps.DeleteFunc(out, func(name string, at []doc.Place) bool { return current.Labels[name] == "" || len(at) == 0 })
	if len(out) == 0 {
		return nil
	}
	return out
}

func countFieldsNamed(fs []doc.Field, name string) int {
	n := 0
	for _, f := range fs {
		if f.Name == name {
			n++
		}
	}
	return n
}

// wordsAtLocations returns the words inside the given page areas: their bounding box, and their text joined by
// spaces. A word is inside an area if its centre is. Only areas on the same page as the first area count. raw is
// empty if no word is inside.
func wordsAtLocations(reading doc.Reading, places []doc.Place) (box doc.Box, raw string) {
	var words []string
	for n, p := range reading.Pages {
		if p.Number != places[0].Page && (p.Number != 0 || n+1 != places[0].Page) {
			continue
		}
		for _, w := range p.Words {
			x, y := (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2
			if slices.ContainsFunc(places, func(at doc.Place) bool {
				return at.Page == places[0].Page && x >= at.Box[0] && x < at.Box[2] && y >= at.Box[1] && y < at.Box[3]
			}) {
				box, words = box.Union(w.Box), append(words, w.Text)
			}
		}
	}
	return box, strings.Join(words, " ")
}
