package typechange

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Diff returns the members in which two files differ. Fields and columns are matched by name.
func Diff(stored, saved doc.TypeFile) ([]doc.TypeDifference, error) {
	a, errStored := toJSONValue(stored)
	b, errSaved := toJSONValue(saved)
	d := differences{}
	d.compare("", a, b)
	return d, cmp.Or(errStored, errSaved)
}

func toJSONValue(f doc.TypeFile) (value any, err error) {
	raw, err := json.Marshal(f)
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(raw))
	d.UseNumber()
	err = d.Decode(&value)
	return value, err
}

type differences []doc.TypeDifference

func (d *differences) add(path string, a, b any) {
	if stored, saved := encode(a), encode(b); stored != saved {
		*d = append(*d, doc.TypeDifference{Path: strings.TrimPrefix(path, "."), Stored: stored, Saved: saved})
	}
}

// compare adds the differences between the decoded JSON values a and b.
func (d *differences) compare(path string, a, b any) {
	objectA, isObjectA := a.(map[string]any)
	objectB, isObjectB := b.(map[string]any)
	listA, isListA := a.([]any)
	listB, isListB := b.([]any)
	switch {
	case reflect.DeepEqual(a, b):
	case isObjectA && isObjectB:
		keys := slices.Concat(slices.Collect(maps.Keys(objectA)), slices.Collect(maps.Keys(objectB)))
		slices.Sort(keys)
		for _, key := range slices.Compact(keys) {
			d.compare(path+"."+key, objectA[key], objectB[key])
		}
	case (isListA || isListB) && !strings.Contains(path, "json_schema") && (path == ".fields" || strings.HasSuffix(path, ".columns")):
		specsA, namesA := byName(listA)
		specsB, namesB := byName(listB)
		d.compare(path, specsA, specsB)
		d.add(path, without(namesA, without(namesA, namesB)), without(namesB, without(namesB, namesA))) // their order
	case isListA || isListB:
		if removed, added := without(listA, listB), without(listB, listA); len(removed)+len(added) > 0 {
			a, b = removed, added
		}
		d.add(path, a, b)
	default:
		d.add(path, a, b)
	}
}

// byName returns decoded fields or columns by their names, and the names in their order.
func byName(specs []any) (named map[string]any, names []any) {
	named = map[string]any{}
	for _, spec := range specs {
		members, _ := spec.(map[string]any)
		name, _ := members["name"].(string)
		named[name], names = spec, append(names, name)
	}
	return named, names
}

// without returns the elements of list that others lacks.
func without(list, others []any) []any {
	return slices.DeleteFunc(slices.Clone(list), func(x any) bool {
		return slices.ContainsFunc(others, func(y any) bool { return reflect.DeepEqual(x, y) })
	})
}

// encode returns value as JSON, or "" if it is absent or empty.
func encode(value any) string {
	if list, isList := value.([]any); value == nil || value == "" || isList && len(list) == 0 {
		return ""
	}
	var out strings.Builder
	e := json.NewEncoder(&out)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // it was decoded from JSON
	return strings.TrimSpace(out.String())
}
