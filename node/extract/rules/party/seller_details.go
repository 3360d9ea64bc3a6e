package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// details is what a line says about the name before it.
type details struct {
	signs     signSet
	endsBlock bool // the line belongs to the totals or names another company
}

// readDetails returns the evidence in a line that follows a name in the given direction.
func (r *Reader) readDetails(key lineKey) (d details) {
	l, text := key.line, key.line.Text
	if key.direction == down {
		if r.isTotalsLine(l) || r.namesCompany(l) {
			return details{endsBlock: true}
		}
		text = l.cell().Text
	}
	if beginsWithPlace(l.Text) || isStreet(l.Text) || hasPostcode(l.Text) && !contact.MatchString(text) && value.HasLetters(l.Text, leastName) {
		d.signs |= headsAddress
	}
	if hasKeyword(text, "registers") {
		d.signs |= registerEntry
	}
	if linked.MatchString(text) || isPhone(l.Text) || hasKeyword(text, "reached by") && !hasKeyword(text, "payment cues") {
		d.signs |= headsContacts
	}
	if slices.ContainsFunc(r.page.CandidatesOnRow(l.Row.Index, doc.VATID), r.isForeignVATIn(l)) {
		d.signs |= taxNumber
	}
	return d
}

func (r *Reader) isTotalsLine(l piece) bool {
	return r.page.AmountsOn(l.Row) > 0 && r.page.LabelsOnRow(l.Row) != nil && len(l.Row.Cells) < 3 && !hasKeyword(l.Text, "registers", "reached by")
}

// namesCompany reports whether the line l begins with the legal name of a company other than a bank.
func (r *Reader) namesCompany(l piece) bool {
	name := l.trimToName()
	return isLegalName(name.Text) && !hasKeyword(name.Text, "banks") && r.looksLikeName(name)
}
