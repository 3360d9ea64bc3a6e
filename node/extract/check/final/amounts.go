package final

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read"
)

// checkAmountsArePrinted requires each amount to be a complete number on the page, to come from an exact source, or to
// follow from such amounts.
func (v *invoice) checkAmountsArePrinted() (failures []Failure) {
	if gross := v.field(grossField); v.hasUnprintedSign(gross) && !v.awaitsReview(grossField) {
		return []Failure{newFailure(gross, doc.WarnAmountNotPrinted, gross.Value)}
	}
	var stated []int64
	var others []doc.Field
	for _, f := range v.amountFields() {
		if isExact(f) || v.isPrinted(f) {
			stated = append(stated, magnitude(f.Value))
		} else {
			others = append(others, f)
		}
	}
	if len(others) == 0 {
		return nil
	}
	stated = append(stated, v.printedSums()...)
	for count := -1; count != len(others); { // an amount may follow from another that is not printed either
		count = len(others)
		others = slices.DeleteFunc(others, func(f doc.Field) bool {
			follows := v.followsFrom(f, stated)
			if follows {
				stated = append(stated, magnitude(f.Value))
			}
			return follows
		})
	}
	for _, f := range others {
		// The amount of an optional field is reported once the required amounts, from which it may follow, are right.
		isSecondary := !v.docType.RequiresVerified(f.Name) &&
			slices.ContainsFunc(others, func(o doc.Field) bool { return v.docType.RequiresVerified(o.Name) })
		if !isSecondary && !v.awaitsReview(f.Name) {
			failures = append(failures, newFailure(f, doc.WarnAmountNotPrinted, f.Value))
		}
	}
	return failures
}

// negativeMark matches what may make an amount negative.
var negativeMark = pattern.New(`[\p{Pd}−(<△▲]|(?i:cr)\b`)

// hasUnprintedSign reports whether the total f is negative, although it is printed without a sign, and not on a credit
// note. The other amounts take their signs from the sums.
func (v *invoice) hasUnprintedSign(f doc.Field) bool {
	if signed(f.Value) >= 0 || isExact(f) || doc.IsCreditCode(v.field("type_code").Value) || !v.isPrintedInPlace(f) {
		return false
	}
	return !slices.ContainsFunc(v.rowsAt(f), func(row *layout.Row) bool { return negativeMark.MatchString(row.Text) })
}

// isPrinted reports whether the amount f is a complete number on the page. Away from the place of f, a short whole
// number does not count, because it may be a day or a quantity.
func (v *invoice) isPrinted(f doc.Field) bool {
	return v.isPrintedInPlace(f) || slices.ContainsFunc(v.allNumbers(), func(n number) bool {
		isInPlace := f.Box != nil && n.page == f.Page && read.BoxesOverlap(n.box, *f.Box)
		return !isInPlace && n.equals(magnitude(f.Value)) && !value.DigitsOnly(n.text)
	})
}

// isPrintedInPlace reports whether the amount f is the complete number in its box.
func (v *invoice) isPrintedInPlace(f doc.Field) bool {
	amount, numbers, words := magnitude(f.Value), v.numbersAt(f), v.wordsAt(f)
	if i := slices.IndexFunc(words, func(w doc.Word) bool { return w.Number != "" }); i >= 0 {
		return value.Abs(magnitude(words[i].Number)-amount) < cent
	}
	if slices.ContainsFunc(numbers, func(n number) bool { return n.equals(amount) }) {
		return true
	}
	var parts []string
	for _, n := range numbers {
		if slack := n.box.H() / 2; n.box[0] < f.Box[0]-slack || n.box[2] > f.Box[2]+slack {
			return false // f is only a part of n
		}
		parts = append(parts, n.text)
	}
	if amount < unit && len(parts) == 1 { // ".50"
		parts = append([]string{"0"}, parts...)
	}
	if slices.Contains(possibleValues(strings.Join(parts, " ")), amount) { // the cents have a cell of their own
		return true
	}
	// The readers repair what OCR misreads, such as a letter for a digit or a lost decimal point.
	isScanned := slices.ContainsFunc(words, func(w doc.Word) bool { return w.Source == doc.FromOCR })
	return isScanned && !totals.IsDerived(f) && slices.Contains(f.Checks, accept.FoundOnPage)
}

// printedSums returns the sums of the printed lines of the totals by role, and of each column of printed amounts.
func (v *invoice) printedSums() []int64 {
	sums := map[string]int64{}
	for _, line := range v.Totals {
		if line.Role != doc.TotalResult && v.isPrintedInPlace(fieldOf(line)) {
			sums[string(line.Role)] += signed(line.Amount)
		}
	}
	for _, table := range []string{itemsTable, taxesTable} {
		for _, cell := range slices.Concat(v.field(table).Rows...) {
			if cell.Type == doc.Money && (cell.Source == doc.FromPerson || v.isPrintedInPlace(cell)) {
				sums[table+"."+cell.Name] += signed(cell.Value)
			}
		}
	}
	return slices.Collect(maps.Values(sums))
}

// fieldOf returns the amount and the place of a line of the totals.
func fieldOf(line doc.TotalLine) doc.Field {
	return doc.Field{Type: doc.Money, Value: line.Amount, Raw: line.Label, Page: line.Page, Box: line.Box}
}

// maxTerms limits the amounts from which another may follow, because longer sums match by chance.
const maxTerms = 3

// followsFrom reports whether the amount f is a sum of stated amounts, or the tax on one of them at a printed rate.
func (v *invoice) followsFrom(f doc.Field, stated []int64) bool {
	amount, terms := magnitude(f.Value), slices.Clone(stated)
	for _, n := range v.amountsAmongTotals() {
		terms = append(terms, n.values[0])
	}
	if isSumOf(amount, terms, maxTerms) {
		return true
	}
	return f.Name == taxField && slices.ContainsFunc(percentagesOn(v.text.Rows), func(rate int64) bool {
		return slices.ContainsFunc(stated, func(base int64) bool { return isTaxOf(amount, rate, base) })
	})
}
