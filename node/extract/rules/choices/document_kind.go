package choices

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// Headings returns the possible headings of the document's first page.
func (r *Reader) Headings() *heading.Page {
	if r.headings == nil {
		r.headings = heading.Read(r.Page.Layout)
	}
	return r.headings
}

// printedCodePattern matches a type code in brackets after a heading.
var printedCodePattern = pattern.New(`\(([2-8]\d\d)\)`)

// documentKindCandidates returns ranked candidate values for the field that holds the document's type code: a code
// beside its label, and the code of the title. field is the field's index in the document type, and spec is its
// definition.
func (r *Reader) documentKindCandidates(field int, spec doc.FieldSpec) []page.Scored {
	out := r.Page.Rank(field)
	if title := r.Headings().Title; title != nil {
		code, score := title.Kind.Code(), weight.Heading
		if m := printedCodePattern.FindStringSubmatch(title.Text); m != nil {
			code, score = m[1], weight.KindPrinted
		}
		c := r.Page.LineValue(spec.Type, title.Row, title.At, title.Text, score)
		c.Value = code
		out = append(out, c)
	}
	return r.Page.BestPerValue(out)
}

// isCreditNoteNumber reports whether spec is the field for the document's number, and the title names a credit note.
func (r *Reader) isCreditNoteNumber(spec doc.FieldSpec) bool {
	if spec.Type != doc.Identifier || !spec.Required || r.Page.FieldWithRole(doc.RoleDocumentKind) < 0 {
		return false
	}
	title := r.Headings().Title
	return title != nil && title.Kind == heading.CreditNote && !title.Mixed
}

// LabelKind returns the kind of document that the label of the number c names.
func (r *Reader) LabelKind(c page.Candidate) heading.Kind {
	if c.At.From >= c.At.To {
		return heading.Unknown
	}
	return heading.LabelKind(heading.LabelOf(r.Page.Layout, r.Page.Layout.Rows[c.Row], c.At))
}

// creditNoteNumbers ranks the numbers of a credit note. The number that follows the word for a credit note comes
// first. The number of the credited invoice is left out, unless no other number has a label.
func (r *Reader) creditNoteNumbers(field int, spec doc.FieldSpec) []page.Scored {
	out := slices.Clone(r.Page.Rank(field))
	for _, l := range r.Headings().Lines {
		if at, ok := l.Number(); ok && l.Kind == heading.CreditNote {
			c := r.Page.LineValue(spec.Type, l.Row, at, value.BareIdentifier(l.Row.TextOf(at)), weight.OwnNumber)
			c.Relation, c.Label, c.Strength, c.LabelLen, c.Edge = page.RightOf, 1, 1, len(l.Key()), true
			if !slices.ContainsFunc(out, func(o page.Scored) bool { return o.Row == c.Row && o.At.From == at.From && o.At.To > at.To }) {
				out = append(out, c)
			}
			break
		}
	}
	own := slices.DeleteFunc(slices.Clone(out), func(c page.Scored) bool { return r.LabelKind(c.Candidate) == heading.Invoice })
	if slices.ContainsFunc(own, func(c page.Scored) bool { return c.Relation != page.NoLabel && c.Score >= page.MinScore }) {
		out = own
	}
	return r.Page.BestPerValue(out)
}
