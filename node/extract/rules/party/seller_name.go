package party

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// This file finds the name under a seller label, and recognises text that only resembles the seller's name.

// isSoftwareCredit reports whether p is part of a note that names the software that produced the document. The note
// begins with words such as "created with", and includes the next cell unless the row has register details.
func (p piece) isSoftwareCredit() bool {
	return hasKeyword(p.Row.TextOf(layout.Span{From: p.cell().At.From, To: p.At.To}), "software credits") ||
		slices.ContainsFunc(p.Row.Cells, func(c layout.Span) bool {
			return c.To == p.At.From && beginsWithKeyword(p.Row.TextOf(c), "software credits")
		}) &&
			!hasKeyword(p.Row.Text, "registers")
}

// isStatusNote reports whether s states the tax status or the registration of a business, as the lines around the
// name of a sole trader do.
func isStatusNote(s string) bool {
	return !hasLegalForm(s) && hasKeyword(s, "status notes")
}

// isNoSellerName reports whether the candidate c is a software credit, a status note, a paid stamp, a register entry, the
// label of a name or labelled contact details.
func (r *Reader) isNoSellerName(c page.Scored) bool {
	label, _, labelled := strings.Cut(c.Value, ":")
	return r.pieceOf(c).isSoftwareCredit() || isStatusNote(c.Value) || locale.Is("paid stamps", c.Value) || isNameCaption(c.Value) ||
		labelled && beginsWithKeyword(label, "reached by") || hasKeyword(c.Value, "registers") && value.HasDigit(c.Value) && !isLegalName(c.Value)
}

// labelledSellerName returns the name that follows the first seller label, such as "Supplier", and whether there
// is one. A name without a legal form counts only if an address follows it.
func (r *Reader) labelledSellerName() (piece, bool) {
	if r.labelledSeller == nil {
		name, _ := r.findLabelledSellerName()
		r.labelledSeller = &name
	}
	return *r.labelledSeller, r.labelledSeller.Row != nil
}

// findLabelledSellerName computes the result of labelledSellerName.
func (r *Reader) findLabelledSellerName() (piece, bool) {
	if name, ok := r.parties().stated.withRole(doc.PartySeller); ok && !r.namesOwnCompany(name.Text) {
		return name, true
	}
	for _, m := range r.parties().marks {
		if roles[m.Field] != doc.PartySeller || m.Row.Page > 0 || !value.HasLetters(m.Form, leastLeading) || locale.Is("payees", m.Row.TextOf(m.At)) {
			continue
		}
		block := r.labelledBlock(m)
		if indented := r.indentedBlock(m); len(block) == 0 || len(indented) > 0 && indented[0].Row.Index < block[0].Row.Index { // the block may be a logo
			block = indented
		}
		if len(block) == 0 {
			continue
		}
		if first := block[0]; isNameCaption(first.Text) && first.At.To < len(first.Row.Tokens) { // a form
			first = pieceAt(first.Row, first.Row.CellOf(first.At.To))
			block = slices.Insert(r.followColumn(first, down, linesAbove), 0, first)
		}
		name, n := leadingName(block)
		if n == 1 && len(block) > 2 && r.wrapsOnto(name, block[1]) {
			name, n = name.withText(name.Text+" "+block[1].Text), 2
		}
		if !isCompany(name.Text) && slices.ContainsFunc(block[n:], func(l piece) bool { return isCompany(l.Text) && !hasKeyword(l.Text, "banks") }) {
			return piece{}, false // a brand or a contact above the company
		}
		addressed := slices.ContainsFunc(block[n:], func(l piece) bool { return beginsWithPlace(l.Text) || hasPostcode(l.Text) || isCodeAlone(l.Text) })
		if name = name.name(); (isCompany(name.Text) || addressed) && !r.namesOwnCompany(name.Text) {
			return name, true
		}
	}
	return piece{}, false
}

// wrapsOnto reports whether the name under a seller label continues on the line next. A first line that ends in a
// lower-case word is neither a person nor a brand, but the beginning of a descriptive name.
func (r *Reader) wrapsOnto(first, next piece) bool {
	words := strings.Fields(first.Text)
	last, _ := utf8.DecodeRuneInString(words[len(words)-1])
	below, ok := r.neighbourLine(first, down)
	return ok && below.Row == next.Row && len(words) >= minWrappedWords && unicode.IsLower(last) && !isCompany(first.Text) && !strings.ContainsAny(first.Text, ",-–")
}

// minWrappedWords is the minimum number of words on the first line of a name that fills the line.
const minWrappedWords = 3

func isOneLineAddress(s string) bool {
	_, ok := parseOneLine(s)
	return ok
}

// maxIndent is the maximum distance, in text heights, by which a block below its label may be indented, for example
// to make room for a logo.
const maxIndent = 30

// indentedBlock returns the lines of an address that begins just below the seller label m but further to the right,
// or nil. The address must lie to the left of any other address label, and begin with a name.
func (r *Reader) indentedBlock(m page.LabelMatch) []piece {
	label, h := pieceAt(m.Row, m.At).cell(), r.page.Layout.Heights[m.Row.Page]
	if !isRoleLabel(label.Text) {
		return nil
	}
	from, limit := label.box(), label.box()[0]+maxIndent*h
	for _, o := range r.parties().marks {
		if b := o.Row.BoxOf(o.At); o.Row.Page == m.Row.Page && b[0] > from[2] && value.Abs(b[1]-from[1]) < labelWithin*h {
			limit = min(limit, b[0]-h)
		}
	}
	for _, rw := range r.page.Layout.Below(m.Row, blockGap) {
		for _, c := range rw.Cells {
			first := pieceAt(rw, c)
			if b := first.box(); b[0] < from[0]-h || b[0] >= limit || b[1]-from[3] > blockGap*h {
				continue
			}
			if !r.canStartBlock(first, label) {
				return nil
			}
			return slices.Insert(r.followColumn(first, down, linesAbove), 0, first)
		}
	}
	return nil
}

// issuerCandidates returns the companies that follow a label such as "Ausgestellt von". A person after that label is
// an employee.
func (r *Reader) issuerCandidates(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, c := range r.cells() {
		if name := c.afterLabel(); c.Row.Page == 0 && isCompany(name.Text) && locale.Is("issuers", name.label()) {
			out = append(out, r.candidate(spec.Type, name.name(), weight.AddressCaptioned))
		}
	}
	return out
}

// contradictsSellerLabel reports whether the seller label names somebody other than name.
func (r *Reader) contradictsSellerLabel(name string) bool {
	labelled, ok := r.labelledSellerName()
	return ok && !masterdata.RelatedNames(value.RepairName(labelled.Text), name) && !masterdata.RelatedNames(labelled.Text, name)
}
