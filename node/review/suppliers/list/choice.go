package list

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// selections returns the requested column of each field that a user can choose.
func selections(s doc.ColumnSelection) map[Field]string {
	return map[Field]string{Number: strings.TrimSpace(s.Number), Name: strings.TrimSpace(s.Name)}
}

// reasonFor maps each field that a user can choose to the reason that reports its ambiguity.
var reasonFor = map[Field]Reason{Number: AmbiguousNumber, Name: AmbiguousName}

// choosableFields lists the keys of reasonFor in the order of a report.
var choosableFields = []Field{Number, Name}

// findColumn returns the index of the column that has the given heading or, failing that, the given number.
func findColumn(headings []string, wanted string) (int, bool) {
	if k := slices.IndexFunc(headings, func(h string) bool { return strings.EqualFold(h, wanted) }); k >= 0 {
		return k, true
	}
	n, err := strconv.Atoi(wanted)
	return n - 1, err == nil && n >= 1 && n <= len(headings)
}

// choose applies the user's selection to the detected columns, and returns the fields that several columns could
// hold. A selected column holds no other field. body holds the table's data rows.
func (c *columns) choose(selection doc.ColumnSelection, body []row) ([]doc.ColumnChoice, error) {
	var out []doc.ColumnChoice
	for _, field := range choosableFields {
		var candidates []int
		for _, pair := range c.ambiguous {
			if pair.reason == reasonFor[field] {
				candidates = append(candidates, pair.used, pair.other)
			}
		}
		wanted := selections(selection)[field]
		if wanted != "" {
			k, ok := findColumn(c.heading, wanted)
			if !ok {
				return nil, doc.Errorf(doc.Invalid, "the list has no column %q: use one of its headings (%s) or a column number", abbreviate(wanted), abbreviate(strings.Join(c.heading, ", ")))
			}
			c.assign(field, k)
			candidates = slices.Insert(candidates, 0, k)
		}
		if len(candidates) == 0 {
			continue
		}
		choice := doc.ColumnChoice{Field: string(field), Chosen: wanted != ""}
		for _, k := range slices.Compact(slices.Sorted(slices.Values(candidates))) {
			choice.Options = append(choice.Options, doc.ColumnOption{
				Column: k + 1, Heading: abbreviate(c.heading[k]), Example: clipValue(cmp.Or(sampleColumn(body, k)...)), Used: k == candidates[0],
			})
		}
		out = append(out, choice)
	}
	return out, nil
}

// assign takes a field from column k. Other name columns still serve the rows in which column k is empty.
func (c *columns) assign(field Field, k int) {
	for f := range c.at {
		c.at[f] = slices.DeleteFunc(c.at[f], func(o int) bool { return o == k })
	}
	if field == Name { // a legal name would otherwise take precedence
		c.at[Name], c.at[Legal] = slices.Concat([]int{k}, c.at[Legal], c.at[Name]), nil
	} else {
		c.at[field] = []int{k}
	}
	c.ambiguous = slices.DeleteFunc(c.ambiguous, func(p columnPair) bool { return p.reason == reasonFor[field] })
}

// addsSuppliers reports whether the table names suppliers, and so does not only add bank accounts to them.
func (c *columns) addsSuppliers() bool { return len(c.at[Name])+len(c.at[Legal])+len(c.at[Last]) > 0 }
