package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// This file finds the supplier on a document that the buyer issues, such as an order.

// guessedSupplierScore is low enough that the document waits for review.
const guessedSupplierScore = 0.5

// labelledSupplier is the name after or below a label such as "Vendor".
type labelledSupplier struct {
	name    piece
	isClear bool // the name is whole, and is not that of a contact
}

// findLabelledSuppliers returns the names that the labels of the field at the given index introduce on the first page.
func (r *Reader) findLabelledSuppliers(field int) (out []labelledSupplier) {
	if !r.isIssuedByBuyer() {
		return nil
	}
	for _, cell := range r.cells() {
		label, _, _ := strings.Cut(cell.Text, ":")
		if cell.Row.Page > 0 || !isSupplierLabel(label, r.page.Fields[field].Labels) {
			continue
		}
		block := r.findSupplierBlock(cell, value.Squash(label))
		if len(block) == 0 {
			continue
		}
		name, isClear := nameOfBlock(block)
		if !isClear {
			var lines int
			name, lines = leadingName(block)
			isAlone := lines == len(block) || block[lines].isLabelled()
			isClear = isAlone && name.Row == cell.Row && strings.Contains(name.Text, " ") && !strings.ContainsAny(name.Text, ",(") &&
				beginsWithProperNoun(name.Text) && !locale.HasPrefix("salutations", name.Text)
		}
		if whole, ok := r.findLongerName(name.Text); ok {
			name, isClear = whole, false
		}
		if canBeSupplier(name.Text) {
			out = append(out, labelledSupplier{name, isClear && !strings.ContainsAny(name.cell().Text, "[<")})
		}
	}
	return out
}

// findLongerName returns a company on the first page whose name continues name, unless name has a legal form itself.
func (r *Reader) findLongerName(name string) (piece, bool) {
	for _, cell := range r.cells() {
		if p := cell.afterLabel(); p.Row.Page == 0 && strings.HasPrefix(p.Text, name+" ") && !isLegalName(name) && isLegalName(p.Text) {
			return p, true
		}
	}
	return piece{}, false
}

// isLabelled reports whether the cell of p has a colon, or follows one.
func (p piece) isLabelled() bool {
	cell := p.cell()
	return strings.Contains(cell.Text, ":") || cell.At.From > 0 && strings.HasSuffix(p.Row.Tokens[cell.At.From-1].Text, ":")
}

// findSupplierBlock returns the lines that the label in cell introduces. form is the normalised label. A name directly
// beside its label may have a word that is also common in addresses, such as "Industrial".
func (r *Reader) findSupplierBlock(cell piece, form string) []piece {
	if block := r.labelledBlock(page.LabelMatch{Label: page.Label{Form: form}, Row: cell.Row, At: cell.At}); block != nil {
		return block
	}
	lines := r.linesAfterLabel(cell, form)
	if cells := cell.Row.Cells; lines == nil && len(cells) == 2 && cells[0] == cell.At && strings.HasSuffix(cell.Text, ":") { // a wide form
		first := pieceAt(cell.Row, cells[1])
		lines = slices.Insert(r.followColumn(first, down, linesAbove), 0, first)
	}
	if len(lines) == 0 || lines[0].Row != cell.Row || !canBeName(lines[0].Text) || value.HasDigit(lines[0].Text) || r.isFieldLabel(lines[0]) {
		return nil
	}
	return lines[:min(len(lines), 2)]
}

// isSupplierLabel reports whether text is one of labels, with at most an ending such as "name and address" and a second
// label in brackets or after a slash: "Supplier (Bill from)".
func isSupplierLabel(text string, labels []string) bool {
	isLabel := func(part string) bool {
		form := value.Squash(part)
		return slices.ContainsFunc(labels, func(l string) bool {
			ending, ok := strings.CutPrefix(form, value.Squash(l))
			return ok && !strings.HasPrefix(l, "!") && (ending == "" || locale.Is("party label endings", ending))
		})
	}
	parts := strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune("()/", c) })
	return isLabel(text) || len(parts) == 2 && slices.ContainsFunc(parts, isLabel) &&
		!slices.ContainsFunc(parts, func(p string) bool { return !isLabel(p) && !isRoleLabel(p) })
}

// canBeSupplier reports whether s is more than a label, an ordinary word or a legal form.
func canBeSupplier(s string) bool {
	return !strings.Contains(s, ":") && !isNameCaption(s) && !startsWithRoleLabel(s) && !hasOnlyGenericWords(s) && !locale.Is("invoice details", s)
}

// rankSuppliers adds the labelled suppliers to ranked, the other candidates for the field at the given index. It removes
// labels, fragments of names, and the text beside "Supplier" in the terms on later pages.
func (r *Reader) rankSuppliers(field int, ranked []page.Scored) []page.Scored {
	if !r.isIssuedByBuyer() {
		return ranked
	}
	ranked = slices.DeleteFunc(ranked, func(c page.Scored) bool { return !canBeSupplier(c.Value) })
	for _, s := range r.findLabelledSuppliers(field) {
		c := r.candidate(r.page.Fields[field].Type, s.name, guessedSupplierScore)
		if s.isClear {
			c.Score = weight.LabelledBlock - weight.LabelledBlockOrder
		}
		ranked = slices.DeleteFunc(ranked, func(o page.Scored) bool {
			return o.Page > c.Page || o.Row == c.Row && strings.HasSuffix(c.Value, " "+o.Value) || strings.HasPrefix(c.Value, o.Value+" ")
		})
		if !slices.ContainsFunc(ranked, func(o page.Scored) bool { return o.Score >= page.MinScore && strings.HasPrefix(o.Value, c.Value) }) {
			ranked = append(ranked, c)
		}
	}
	return ranked
}

// GuessSupplier returns an unverified candidate for the supplier of an order that neither labels nor addresses one. If
// the page has two parties, the candidate is the first without a label, as on a seller's own order form.
func (r *Reader) GuessSupplier(spec doc.FieldSpec) []page.Scored {
	if !r.isIssuedByBuyer() {
		return nil
	}
	named := slices.DeleteFunc(slices.Clone(r.parties().list), func(p *party) bool { return p.page > 0 || p.name.Row == nil })
	for _, p := range named {
		if !p.labelled && canBeSupplier(p.name.Text) && slices.ContainsFunc(named, func(o *party) bool { return !masterdata.SameName(o.name.Text, p.name.Text) }) {
			return []page.Scored{r.candidate(spec.Type, p.name.name(), guessedSupplierScore)}
		}
	}
	return nil
}
