package typedraft

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// exampleRows returns the rows for an example of a result, which must be valid JSON.
func exampleRows(data []byte) []Row {
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	switch top := exampleRow(d, "items"); top.Kind {
	case KindGroup:
		return top.Children
	case kindTable:
		return []Row{top}
	}
	return nil
}

// exampleRow returns the row for the next value of d.
func exampleRow(d *json.Decoder, key string) Row {
	r := Row{Name: key, Property: key}
	token, _ := d.Token() // the JSON is valid
	switch v := token.(type) {
	case bool:
		r.Kind = string(doc.YesNo)
	case json.Number:
		r.Kind = string(doc.Number)
	case string:
		if _, err := time.Parse(time.DateOnly, v); err == nil {
			r.Kind = string(doc.Date)
		} else {
			r.Kind = statedKind(v)
		}
	case json.Delim:
		for d.More() {
			if v == '[' {
				r = joinExamples(r, exampleRow(d, key))
				continue
			}
			token, _ = d.Token()
			member, _ := token.(string)
			r = joinExamples(r, Row{Kind: KindGroup, Children: []Row{exampleRow(d, member)}})
		}
		_, _ = d.Token() // the closing bracket
		switch {
		case v == '{':
			r.Kind = cmp.Or(r.Kind, KindJSON)
		case r.hasChildren():
			r.Kind = kindTable
		default:
			r.Repeated = true
		}
	}
	return r
}

// joinExamples returns a row that fits two examples of one value.
func joinExamples(a, b Row) Row {
	if a.Kind = cmp.Or(a.Kind, b.Kind); b.Kind != KindAuto && a.Kind != b.Kind && !a.hasChildren() {
		a.Kind = kindText
	}
	a.Repeated = a.Repeated || b.Repeated
	for _, child := range b.Children {
		if i := slices.IndexFunc(a.Children, func(r Row) bool { return r.Name == child.Name }); i >= 0 {
			a.Children[i] = joinExamples(a.Children[i], child)
		} else if len(a.Children) <= maxRows { // Apply refuses more
			a.Children = append(a.Children, child)
		}
	}
	return a
}
