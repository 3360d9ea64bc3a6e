package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// RankRecipientNames returns the candidates for a field that names a document's recipient by its own labels, such as the
// supplier on an order, best first. field is the index of the field, and ranked holds the values beside those labels.
// A label that heads an address block gives the whole name at the top of that block. Other labels are never names.
func (r *Reader) RankRecipientNames(field int, ranked []page.Scored) []page.Scored {
	spec := r.page.Fields[field]
	out := slices.DeleteFunc(slices.Clone(ranked), func(c page.Scored) bool {
		digits, letters := value.Counts(c.Value) // a supplier's code has the same label as its name
		return digits > letters && !isLegalName(c.Value) || startsWithRoleLabel(c.Value) || isNameCaption(c.Value) || r.consistsOfLabels(c) || strings.Contains(c.Value, "___")
	})
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 {
			break
		}
		for _, m := range r.page.LabelsOnRow(rw) {
			if m.Field != field || m.Sim < 1 || !m.Edge || m.At.From != rw.CellOf(m.At.From).From {
				continue
			}
			name, ok := nameOfBlock(r.labelledBlock(m))
			if !ok {
				continue
			}
			c := r.candidate(spec.Type, name, weight.LabelledBlock-weight.LabelledBlockOrder*float64(m.Rank)/float64(m.Of))
			isSettled := func(o page.Scored) bool {
				isLonger := len(o.Value) > len(c.Value) && strings.HasPrefix(o.Value, c.Value) && !isLegalName(c.Value) && !mayIncludeAddress(o.Value)
				return isLonger || r.page.Wide && value.Equal(spec.Type, o.Value, c.Value) // a model needs the features of the label
			}
			if !slices.ContainsFunc(out, isSettled) {
				out = append(out, c)
			}
		}
	}
	return r.page.BestPerValue(r.rankSuppliers(field, out))
}

// ConfirmsRecipientName reports whether the page confirms name for the field at the given index. The name must head the
// block of one of the field's labels or of a label such as "To". Otherwise it must be a company that stands beside its
// label, or is the addressee of a confirmed issuer.
func (r *Reader) ConfirmsRecipientName(field int, name string) bool {
	suppliers := r.findLabelledSuppliers(field)
	_, isCut := r.findLongerName(name)
	if isCut || locale.Is("supplier placeholders", name) || slices.ContainsFunc(suppliers, func(s labelledSupplier) bool { return s.isClear && !masterdata.SameName(s.name.Text, name) }) {
		return false
	}
	isClear := slices.ContainsFunc(suppliers, func(s labelledSupplier) bool { return s.isClear && equalNormalised(s.name.Text, name) })
	isLabelled := isClear || slices.ContainsFunc(r.page.Matches, func(m page.LabelMatch) bool {
		if m.Field != field || m.Sim < 1 || !m.Edge {
			return false
		}
		block := r.labelledBlock(m)
		head, ok := nameOfBlock(block)
		return ok && equalNormalised(head.Text, name) || isLegalName(name) && len(block) > 0 && equalNormalised(block[0].Text, name)
	})
	to := r.parties().buyer
	if isLabelled || to == nil || !equalNormalised(to.name.Text, name) {
		return isLabelled
	}
	return to.labelled || isLegalName(name) && slices.ContainsFunc(r.contenders(), func(c *contender) bool {
		return !masterdata.SameName(c.name.Text, name) && r.isConfirmed(c)
	})
}

// nameOfBlock returns the name of the address whose lines are block: the first company, or else the first line. It
// reports false if block has neither a company nor an address.
func nameOfBlock(block []piece) (piece, bool) {
	end := slices.IndexFunc(block, isAddressLine)
	if end < 0 {
		end = min(len(block), 1)
	}
	for k := range end {
		if name, _ := leadingName(block[k:]); isLegalName(name.Text) && !block[k].isSupplementLine() && (k == 0 || !value.HasDigit(name.Text)) {
			return name.trimToName(), true
		}
	}
	if end == 0 || !slices.ContainsFunc(block, func(l piece) bool { return isStreet(l.Text) || beginsWithPlace(l.Text) || isOneLineAddress(l.Text) }) {
		return piece{}, false
	}
	name, _ := leadingName(block)
	return name.trimToName(), true
}

// isAddressLine reports whether l is a street, a postcode line or both.
func isAddressLine(l piece) bool {
	return isStreet(l.Text) || looksLikeStreet(l.Text) || beginsWithPlace(l.Text) || isOneLineAddress(l.Text) && !isLegalName(l.trimToName().Text)
}
