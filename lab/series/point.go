package main

import (
	"context"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/induction"
)

// isOption reports whether the value of spec, or each of its items, is an option or a boolean.
func isOption(spec doc.FieldSpec) bool {
	spec.Repeated = false
	_, ok := induction.Options(spec)
	return ok
}

// pointAtOptions adds to c the labelled passage of each option and boolean for which the review screen asks: those that
// have no place, and those that c changes.
func (n *node) pointAtOptions(ctx context.Context, t doc.Type, rec doc.Record, d document, c *doc.Correction) error {
	c.Places = map[string][]doc.Place{}
	for _, spec := range t.Fields {
		passage, f := d.Printed[spec.Pointer], rec.Result.Field(spec.Name)
		isPlaced := f != nil && f.Box != nil && c.Fields[spec.Name] == nil
		if !isOption(spec) || spec.Repeated || isPlaced || passage == "" || valueAt(d.Data, spec.Pointer) == nil {
			continue
		}
		for number := 1; number <= rec.Result.Pages && c.Places[spec.Name] == nil; number++ {
			page, err := n.client.Words(ctx, rec.ID, number)
			if err != nil {
				return err
			}
			if box, ok := findPassage(page.Words, passage); ok {
				c.Places[spec.Name] = []doc.Place{{Page: number, Box: box}}
			}
		}
	}
	return nil
}

// findPassage returns the box of the first run of words that has the letters and digits of passage.
func findPassage(words []doc.Word, passage string) (doc.Box, bool) {
	want := value.Squash(passage)
	for i, first := range words {
		box, rest, ok := first.Box, want, value.HasAlnum(first.Text)
		for k := i; ok && k < len(words); k++ {
			box = box.Union(words[k].Box)
			if rest, ok = strings.CutPrefix(rest, value.Squash(words[k].Text)); ok && rest == "" {
				return box, true
			}
		}
	}
	return doc.Box{}, false
}
