package mapping

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file checks whose contact details a page shows. Their labels, such as "Email", name no owner.

// contactName matches the key of a property for a contact detail.
var contactName = regexp.MustCompile(`(?:mail(?:address)?|(?:phone|tel|telefon|mobile|fax)(?:number|no)?|website)$`)

// owner is the party to which a property belongs.
type owner struct {
	party  string      // seller or buyer, or "" for any other
	name   string      // of the object that encloses the property
	values []doc.Field // its other located values
}

// DoubtOwners records accept.AssumedOwner, in place, on each contact detail in fs that nothing on the page links to the
// party of its property. It does so only if the document or the schema has another party. builtIn may be empty.
func DoubtOwners(t doc.Type, fs []doc.Field, builtIn doc.Result, reading doc.Reading) {
	var text *layout.Text
	for i := range fs {
		f := &fs[i]
		spec, _ := t.Field(f.Name)
		if !isContact(spec) || f.Box == nil || f.Value == "" || f.Source == doc.FromXML || isTaught(*f) || accept.Has(*f, accept.LayoutConfirmed) {
			continue
		}
		o, hasRival := findOwner(t, spec, fs, builtIn)
		if !hasRival {
			continue
		}
		if text == nil {
			text = layout.Arrange(reading)
		}
		if block, lines := findBlock(text, *f); !o.isNamedIn(f.Value) && !o.isIn(f.Page, block, lines) {
			accept.Record(f, accept.AssumedOwner)
		}
	}
}

func isContact(spec doc.FieldSpec) bool {
	return spec.Type == doc.Email || spec.Type == doc.Phone || spec.Type != doc.Table && contactName.MatchString(key(spec.Pointer))
}

// findOwner returns the owner of the property spec, and whether a value beside its label may be another party's.
func findOwner(t doc.Type, spec doc.FieldSpec, fs []doc.Field, builtIn doc.Result) (o owner, hasRival bool) {
	parent, words := path.Dir(spec.Pointer), kindOf(types.Invoice).newProperty(spec, false).path
	for _, party := range []string{seller, buyer} {
		if slices.Contains(words, party) {
			o.party = party
		}
	}
	if len(parent) > 1 {
		o.name = key(path.Base(parent))
	}
	for _, f := range builtIn.Fields {
		isOwn := o.party != "" && (strings.HasPrefix(f.Name, o.party+"_") || o.party == seller && f.Type == doc.IBAN)
		if isOwn && f.Box != nil {
			o.values = append(o.values, f)
		}
	}
	hasRival = o.party != "" && Serves(builtIn.Type, "") && builtIn.Type != types.Receipt
	for _, other := range t.Fields {
		switch group := path.Dir(other.Pointer); {
		case o.name == "":
		case group != parent:
			hasRival = hasRival || len(group) > 1 && (isContact(other) || key(path.Base(other.Pointer)) == "name")
		case !isContact(other):
			o.values = append(o.values, slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool { return f.Name != other.Name || f.Box == nil })...)
		}
	}
	return o, hasRival
}

// isNamedIn reports whether an email address or a website contains the first word of the owner's name.
func (o owner) isNamedIn(address string) bool {
	const minLetters = 4
	return slices.ContainsFunc(o.values, func(f doc.Field) bool {
		first, _, _ := strings.Cut(f.Value, " ")
		return strings.HasSuffix(f.Name, "name") && value.HasLetters(first, minLetters) && strings.Contains(value.Squash(address), value.Squash(first))
	})
}

// isIn reports whether a block of text on a page has a value of the owner, or a heading or label that names the owner.
func (o owner) isIn(page int, block doc.Box, text string) bool {
	hasValue := slices.ContainsFunc(o.values, func(f doc.Field) bool { return f.Page == page && f.Box.Overlaps(block) })
	return hasValue || o.name != "" && strings.Contains(key(text), o.name) ||
		o.party != "" && kindOf(types.Invoice).describedParty(strings.ToLower(text)) == o.party
}

// findBlock returns the area and the text of the lines that adjoin f above and below, in the same column, with the labels
// to their left.
func findBlock(text *layout.Text, f doc.Field) (block doc.Box, lines string) {
	rows := slices.DeleteFunc(slices.Clone(text.Rows), func(row *layout.Row) bool { return text.Pages[row.Page].Number != f.Page })
	at := slices.IndexFunc(rows, func(row *layout.Row) bool { return f.Box.IsMostlyIn(row.Box) })
	if block = *f.Box; at < 0 {
		return block, ""
	}
	add := func(row *layout.Row) {
		reach := doc.Box{block[0], block[1] - f.Box.H(), block[2], block[3] + f.Box.H()}
		for i, cell := range row.Cells {
			isLabel := i+1 < len(row.Cells) && strings.HasSuffix(row.TextOf(cell), ":") && row.BoxOf(row.Cells[i+1]).Overlaps(reach)
			if box := row.BoxOf(cell); isLabel || box.Overlaps(reach) {
				block, lines = block.Union(box), lines+row.TextOf(cell)+"\n"
			}
		}
	}
	for _, row := range slices.Backward(rows[:at+1]) {
		add(row)
	}
	for _, row := range rows[at+1:] {
		add(row)
	}
	return block, lines
}
