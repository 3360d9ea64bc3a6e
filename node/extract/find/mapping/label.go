package mapping

import (
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

// This file lets the value beside a property's exact label outrank the built-in field that the property's name usually
// means: subtotal is the printed subtotal, even if a discount separates it from the net total.

// label is a place where a property's name or title is printed as a label.
type label struct {
	printed      doc.Field // the text of its value, which is not parsed yet
	isGeneric    bool      // "Total" or "Date", which many values may have as their label
	isTranslated bool      // "Zwischensumme" for subtotal
	isAbove      bool      // the value is below the label, which may therefore be a column heading
	isShared     bool      // the label precedes several figures, such as a tax base and its tax
}

const (
	maxLabelTokens = 6 // of a label that is sought
	maxValueWords  = 6 // of a labelled name or text
)

// findLabels returns the places of the exact labels of matches, by the name of the property. A label begins its cell.
func findLabels(text *layout.Text, matches []match) map[string][]label {
	type wanted struct {
		property string
		label
	}
	byKey := map[string][]wanted{}
	for _, m := range matches {
		for _, name := range m.labelNames() {
			w := wanted{m.spec.Name, label{isGeneric: new(kind).wordsOf(name, false).isGeneric()}}
			byKey[labelKey(name)] = append(byKey[labelKey(name)], w)
			if locale.Is("subtotals", name) {
				w.isTranslated = true
				for _, other := range locale.Words("subtotals") {
					byKey[labelKey(other)] = append(byKey[labelKey(other)], w)
				}
			}
		}
	}
	delete(byKey, "")
	out := map[string][]label{}
	for _, row := range text.Rows {
		for _, cell := range row.Cells {
			var words []string
			for to := cell.From + 1; to <= min(cell.To, cell.From+maxLabelTokens); to++ {
				words = append(words, labelKey(row.Tokens[to-1].Text))
				for _, w := range byKey[strings.Join(words, "")] {
					values, isBelow := valuesAfter(text, row, layout.Span{From: cell.From, To: to})
					for _, printed := range values {
						w.printed, w.isAbove, w.isShared = printed, isBelow, len(values) > 1
						out[w.property] = append(out[w.property], w.label)
					}
				}
			}
		}
	}
	return out
}

// labelKey returns the letters and digits of a name or label, with all abbreviations of "number" spelled alike.
func labelKey(text string) string {
	words := splitName(text)
	for i, word := range words {
		if word == "no" || word == "nr" {
			words[i] = "number"
		}
	}
	return strings.Join(words, "")
}

// labelNames returns the names under which p is sought on the page. The name of a nested property counts alone only
// if its object adds no meaning: totals.subtotal, but not vendor.name.
func (p property) labelNames() []string {
	names := []string{p.spec.Name, p.spec.Title}
	if len(p.path.without(p.leaf).without(loadVocabulary().NeutralInGroups)) == 0 && p.spec.Pointer != "" {
		names = append(names, path.Base(p.spec.Pointer))
	}
	for i, name := range names {
		names[i] = strings.Join(splitName(name), " ")
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// valuesAfter returns the text that the label at introduces: the rest of its cell, the next cell, or else the cell below.
// The figures that follow in the row are further values. It returns nil if further words continue the label.
func valuesAfter(text *layout.Text, row *layout.Row, at layout.Span) (values []doc.Field, isBelow bool) {
	field := func(row *layout.Row, span layout.Span) doc.Field {
		page, box := text.Pages[row.Page], row.BoxOf(span)
		return doc.Field{
			Raw: row.TextOf(span), Page: page.Number, Box: &box, Source: layout.SourceAt(page, box), Method: "label",
			Confidence: min(maxGuessConfidence, row.ConfOf(span)),
		}
	}
	from := at.To
	for from < len(row.Tokens) && (row.Tokens[from].Text == ":" || isCurrency(row.Tokens[from].Text) && from+1 == row.CellOf(from).To) {
		from++
	}
	if from < len(row.Tokens) {
		first := layout.Span{From: from, To: row.CellOf(from).To}
		hasColon, isInCell := strings.HasSuffix(row.Tokens[from-1].Text, ":"), from < row.CellOf(at.From).To
		if isInCell && !hasColon && hasWords(row.TextOf(first), 1) {
			return nil, false
		}
		if isInCell || hasColon || value.HasDigit(row.TextOf(first)) {
			values = append(values, field(row, first))
			for _, cell := range row.Cells {
				if cell.From < first.To {
					continue
				}
				if hasWords(row.TextOf(cell), 3) { // another label, and not a tax code
					break
				}
				if value.HasDigit(row.TextOf(cell)) {
					values = append(values, field(row, cell))
				}
			}
			return values, false
		}
	}
	for _, below := range text.Below(row, 1) {
		for _, c := range below.Cells {
			if layout.InColumn(below.BoxOf(c), row.BoxOf(at)) {
				return []doc.Field{field(below, c)}, true
			}
		}
	}
	return nil, false
}

// hasWords reports whether text has a word of at least the given number of letters that is not a currency.
func hasWords(text string, letters int) bool {
	return slices.ContainsFunc(strings.Fields(text), func(word string) bool { return value.HasLetters(word, letters) && !isCurrency(word) })
}

func isCurrency(word string) bool {
	return !value.HasDigit(word) && len(value.FindCurrencies(word, value.Hints{})) > 0
}

// preferLabelled returns the value at the labels of m, if that differs from builtIn, the field that m usually means.
// It returns false if one of the labels has the value of builtIn, or if they leave the value open.
func (s Source) preferLabelled(m match, builtIn doc.Field, labels []label) (doc.Field, bool) {
	isPlain := slices.Contains([]doc.FieldType{doc.Money, doc.Date, doc.Identifier, doc.Name, doc.Text, doc.Duration}, builtIn.Type)
	isPrinted := !slices.Contains(builtIn.Checks, accept.Derived) // the box of a calculated amount encloses its terms
	isDue := builtIn.Name == totals.FieldDue                      // a paid invoice may still print its former amount due
	if !isPlain || isDue || m.rival != nil || asksFor(m.spec, "adjusted") || builtIn.Source == doc.FromMRZ ||
		isPrinted && slices.ContainsFunc(labels, func(l label) bool { return overlaps(l.printed, builtIn) }) {
		return doc.Field{}, false
	}
	var printed, known []doc.Field // known: those that the built-in reader has as another sum
	for _, l := range labels {
		f, ok := s.parse(l.printed, builtIn)
		if !ok || s.isTableCell(f) {
			continue
		}
		if isSameValue(f, builtIn) {
			return doc.Field{}, false
		}
		other, isKnown := s.sameField(f)
		switch {
		case !s.mayMean(m, l, f, builtIn, other):
		case isKnown && isNextSum(builtIn.Name, other.Name):
			known = append(known, withPlace(other, f))
		default:
			printed = append(printed, f)
		}
	}
	if len(known) > 0 {
		printed = known // the others are the sums of pages or sections
	}
	if len(printed) == 0 || slices.ContainsFunc(printed, func(f doc.Field) bool { return !isSameValue(f, printed[0]) }) {
		return doc.Field{}, false
	}
	f := printed[0]
	f.Alternatives = []doc.Alternative{{Value: builtIn.Value, Confidence: min(builtIn.Confidence, f.Confidence)}}
	_, fits := convert(f, m.spec)
	return f, fits
}

// isVagueRival reports whether the labels, which outrank builtIn, are too general to show that it is not meant. A bare
// "Date" may belong to a delivery or a signature, whereas the sums show what a bare "Total" is.
func isVagueRival(builtIn doc.Field, labels []label) bool {
	return builtIn.Type != doc.Money && !slices.ContainsFunc(labels, func(l label) bool { return !l.isGeneric })
}

// isNextSum reports whether the built-in field other is the sum that shares its usual labels with the built-in field
// name. Only then does the verification of other hold for a property that usually means name.
func isNextSum(name, other string) bool {
	return name == totals.FieldNet && other == itemsTotal || name == itemsTotal && other == totals.FieldNet ||
		name == totals.FieldGross && other == totals.FieldDue
}

// isSum reports whether the named built-in field is a sum of the items, unlike a tax, a discount or a payment.
func isSum(name string) bool {
	return slices.Contains([]string{itemsTotal, totals.FieldNet, totals.FieldGross, totals.FieldDue, "net", "total"}, name)
}

// parse returns printed with its value, or false unless its text is a plain value of the type of like.
func (s Source) parse(printed, like doc.Field) (doc.Field, bool) {
	parsed, ok := value.Parse(like.Type, printed.Raw, s.Hints())
	switch like.Type {
	case doc.Money:
		ok = ok && !strings.Contains(printed.Raw, "%") && (parsed.Currency == "" || like.Currency == "" || parsed.Currency == like.Currency ||
			strings.ContainsAny(printed.Raw, "$¥")) // these signs serve several currencies
	case doc.Identifier:
		ok = ok && value.HasDigit(printed.Raw) && len(strings.Fields(printed.Raw)) == 1
	case doc.Name, doc.Text: // a longer text is a sentence, which the built-in reader understands better
		ok = ok && value.HasLetters(printed.Raw, 3) && !value.HasDigit(printed.Raw) && !strings.Contains(printed.Raw, ":") &&
			len(strings.Fields(printed.Raw)) <= maxValueWords
	}
	printed.Type, printed.Value, printed.Currency = like.Type, parsed.Value, like.Currency
	accept.Check(&printed, accept.FoundOnPage, true)
	fields.RecordDoubts(&printed, parsed.Doubts)
	return printed, ok && parsed.Doubts&^value.TwoReadings == 0
}

// isSameValue reports whether a and b, which have one type, state the same. Readers differ in the sign that they give a
// credit or a deduction, and in where they end a name or a reference.
func isSameValue(a, b doc.Field) bool {
	if a.Type == doc.Name || a.Type == doc.Text || a.Type == doc.Identifier {
		x, y := value.Squash(a.Value), value.Squash(b.Value)
		return strings.Contains(x, y) || strings.Contains(y, x)
	}
	return value.Equal(a.Type, strings.TrimPrefix(a.Value, "-"), strings.TrimPrefix(b.Value, "-"))
}

func (s Source) isTableCell(f doc.Field) bool {
	return s.IsCertain && slices.ContainsFunc(s.Result.Fields, func(table doc.Field) bool { return table.Name != taxes && isCellOf(table, f) })
}

// sameField returns the built-in field that is printed in the place of f, or else an amount with the value of f.
func (s Source) sameField(f doc.Field) (doc.Field, bool) {
	isAmount := func(other doc.Field) bool {
		return f.Type == doc.Money && other.Type == doc.Money && isSameValue(f, other)
	}
	i := slices.IndexFunc(s.Result.Fields, func(other doc.Field) bool {
		return other.Type != doc.Table && overlaps(f, other) && (f.Type != doc.Money || isAmount(other))
	})
	if i < 0 && !value.IsZeroAmount(f.Value) {
		i = slices.IndexFunc(s.Result.Fields, func(other doc.Field) bool { return other.Accepted && isAmount(other) })
	}
	if i < 0 {
		return doc.Field{}, false
	}
	return s.Result.Fields[i], true
}

// withPlace returns f, which keeps its evidence, as printed in the place of at.
func withPlace(f, at doc.Field) doc.Field {
	f.Raw, f.Page, f.Box = at.Raw, at.Page, at.Box
	return f
}

// mayMean reports whether f, the value at l, may be what m asks for instead of builtIn. other is the built-in field
// that has this value, or zero.
func (s Source) mayMean(m match, l label, f, builtIn, other doc.Field) bool {
	if f.Type != doc.Money {
		isAmbiguous := l.isGeneric || m.options[0].synonym.Party != ""
		isElsewhere := builtIn.Box != nil && f.Page != builtIn.Page
		return !l.isAbove && !l.isShared && builtIn.Source != doc.FromXML && (!isAmbiguous || other.Name == "" && !isElsewhere)
	}
	switch {
	case l.isShared && !isNextSum(builtIn.Name, other.Name), other.Name != "" && isSum(other.Name) != isSum(builtIn.Name):
		return false
	case l.isGeneric:
		return !l.isAbove && s.isTotalAfterTax(f)
	case l.isTranslated: // also the label of an amount that is carried forward
		return other.Name == itemsTotal && other.Accepted
	case other.Name != "":
		return !l.isAbove || other.Name == itemsTotal || other.Name == totals.FieldDue
	}
	return !l.isAbove && builtIn.Source != doc.FromXML && s.isAmongTotals(f)
}

// isTotalAfterTax reports whether f is the amount due, or the net total with its tax. Any other "Total" is the sum of
// some items, or precedes the tax.
func (s Source) isTotalAfterTax(f doc.Field) bool {
	amount := func(name string) int64 {
		if other := s.Result.Field(name); other != nil && other.Accepted {
			return value.Abs(value.Hundredths(other.Value))
		}
		return 0
	}
	n, net, tax := value.Abs(value.Hundredths(f.Value)), amount(totals.FieldNet), amount(totals.FieldTax)
	return n != 0 && n != net && n != amount(itemsTotal) && (n == amount(totals.FieldDue) || net != 0 && n == net+tax)
}

// isAmongTotals reports whether f stands in the column of a built-in amount, and no line item follows it.
func (s Source) isAmongTotals(f doc.Field) bool {
	follows := func(cell doc.Field) bool {
		return cell.Box != nil && (cell.Page > f.Page || cell.Page == f.Page && cell.Box[1] > f.Box[3])
	}
	if items := s.Result.Field(lineItems); s.IsCertain && items != nil && slices.ContainsFunc(slices.Concat(items.Rows...), follows) {
		return false
	}
	return slices.ContainsFunc(s.Result.Fields, func(other doc.Field) bool {
		return other.Type == doc.Money && other.Box != nil && other.Page == f.Page && layout.InColumn(*other.Box, *f.Box)
	})
}
