package mapping

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// Source is a document as a built-in reader has read it.
type Source struct {
	Result  doc.Result // of a built-in type
	Reading doc.Reading
	// Hints returns how the document writes its values.
	Hints func() value.Hints
	// IsCertain reports that the document certainly is of that type. The built-in rules verify nothing on other documents.
	IsCertain bool
	// IsAssumed reports that only the names of the properties suggest that type, and the document does not.
	IsAssumed bool
	// Items holds the line items of a receipt, which only the invoice reader finds, or nil.
	Items *doc.Field
}

// Fill returns own, the fields that were found for the imported type t, with the values of from. The second result maps
// the built-in names of the filled fields to those in t.
func Fill(t doc.Type, own []doc.Field, from Source) ([]doc.Field, map[string]string) {
	matches, names := from.match(t), map[string]string{}
	var out []doc.Field
	text := layout.Arrange(from.Reading)
	labels := findLabels(text, matches)
	for _, spec := range t.Fields {
		found := slices.DeleteFunc(slices.Clone(own), func(f doc.Field) bool { return f.Name != spec.Name })
		var m match
		if i := slices.IndexFunc(matches, func(m match) bool { return m.spec.Name == spec.Name }); i >= 0 {
			m = matches[i]
		}
		found = from.withoutMisreadings(text, spec, m, found)
		f, o, ok := from.find(m)
		if !ok && len(found) == 0 {
			found = from.unreadEntry(m)
		}
		if ok && f.Type == doc.Money && len(found) > 0 && isTaught(found[0]) && found[0].Currency == "" {
			found[0].Currency = from.currencyOf(spec, found[0])
		}
		isSimilarName := o.isGuess
		o.isGuess = o.isGuess || ok && (from.isOnlyInferred(f, labels[spec.Name]) || (!f.Accepted || !from.IsCertain) && forms.IsFormText(text, f))
		losesRows := len(found) > 0 && (o.isGuess || !from.IsCertain) && hasMoreRows(found[0], f)
		keepsLabelled := o.isGuess && len(found) > 0 && kindOf(from.Result.Type).ListedOnly && spec.Type != doc.Table && !accept.IsGuessed(found[0])
		if !ok || losesRows || keepsLabelled || len(found) > 0 && (o.isGuess && outranksGuess(found[0], f) || spec.Repeated && isTaught(found[0])) {
			out = append(out, found...)
			continue
		}
		if !o.isGuess || names[o.Name] == "" {
			names[o.Name] = spec.Name
		}
		if spec.Repeated {
			for _, each := range from.all(o.Name) {
				out = append(out, from.merge(spec, each, o, nil))
			}
			continue
		}
		if labelled, ok := from.preferLabelled(m, f, labels[spec.Name]); ok {
			o.isGuess = isSimilarName || isVagueRival(f, labels[spec.Name])
			if f = labelled; f.Name != "" && names[f.Name] == "" { // the findings about that field concern the property too
				names[f.Name] = spec.Name
			}
		}
		out = append(out, from.merge(spec, f, o, found))
	}
	for _, f := range own {
		if _, ok := t.Field(f.Name); !ok { // an open key
			out = append(out, f)
		}
	}
	return out, names
}

// isOnlyInferred reports whether f is an unverified value of a type without cross-checks, such as a contract, and stands at
// none of the property's labels. Such a reader only picks the likeliest name or date from running text.
func (s Source) isOnlyInferred(f doc.Field, labels []label) bool {
	return kindOf(s.Result.Type).ListedOnly && !f.Accepted && f.Source != doc.FromMRZ && f.Source != doc.FromBarcode &&
		!slices.ContainsFunc(labels, func(l label) bool { return overlaps(l.printed, f) })
}

// match returns the properties of t that mean a field of s.
func (s Source) match(t doc.Type) []match {
	matches := kindOf(s.Result.Type).match(t.Fields)
	if s.Result.Type == types.Receipt {
		items := slices.DeleteFunc(kindOf(types.Invoice).match(t.Fields), func(m match) bool { return m.options[0].Name != lineItems })
		matches = append(matches, items...)
	}
	return append(matches, s.matchExact(t.Fields)...)
}

// matchExact returns the matches of specs with those fields of an e-invoice that the built-in type does not declare.
func (s Source) matchExact(specs []doc.FieldSpec) (matches []match) {
	k := kindOf(s.Result.Type)
	targets := slices.DeleteFunc(k.newTargets(loadSynonyms().Exact, nil, false), func(t *target) bool {
		f := s.Result.Field(t.Name)
		return f == nil || f.Source != doc.FromXML
	})
	for _, spec := range specs {
		p := k.newProperty(spec, false)
		if options := listedOptions(p, targets); len(options) > 0 && canHold(spec, options[0].target) {
			matches = append(matches, match{property: p, options: options})
		}
	}
	return matches
}

// field returns the built-in field t, or nil if the document lacks it.
func (s Source) field(t *target) *doc.Field {
	if t.Name == lineItems && s.Result.Type == types.Receipt {
		return s.Items
	}
	switch f := s.Result.Field(t.Name); {
	case f != nil && f.Source == doc.FromXML && t.Type == doc.Address:
		return s.inPostalOrder(t, *f)
	case f != nil || t.synonym.Parts == nil:
		return f
	case t.Type == doc.Table:
		return s.joinRows(t)
	}
	return s.joinAddress(t)
}

// all returns every value of the named built-in field.
func (s Source) all(name string) []doc.Field {
	return slices.DeleteFunc(slices.Clone(s.Result.Fields), func(f doc.Field) bool { return f.Name != name })
}

// find returns the first field of s that m may mean and can hold, and its option. A table has the columns of m.
func (s Source) find(m match) (doc.Field, option, bool) {
	for _, o := range m.options {
		f := s.field(o.target)
		if m.rival != nil {
			if rival := s.field(m.rival); rival == nil || f == nil || rival.Value != f.Value && !isSettled(*rival) {
				o.isGuess = true
				if rival != nil && m.path.isGeneric() { // a total that is described as the amount due
					f, o.target = rival, m.rival
				}
			}
		}
		if f == nil {
			continue
		}
		out := *f
		switch _, fits := convert(out, m.spec); {
		case m.spec.Structured && len(out.Rows) > 0:
			o.isGuess = true // the keys are Recto's choice
			return asDictionaries(out), o, true
		case out.Type == doc.Table:
			if out.Rows = rowsOf(out, o); len(out.Rows) > 0 {
				return out, o, true
			}
		case fits:
			isOneOfMany := o.Repeated && !m.spec.Repeated && len(s.all(o.Name)) > 1
			o.isGuess = o.isGuess || isOneOfMany || contradicts(m.spec, out)
			return out, o, true
		}
	}
	return doc.Field{}, option{}, false
}

// unreadEntry returns the unread entry of the built-in field that m certainly means as the field of m, or nil.
func (s Source) unreadEntry(m match) []doc.Field {
	for _, o := range m.options {
		if f := s.Result.Field(o.Name); f != nil && f.IsUnreadEntry() && !o.isGuess && m.spec.Type != doc.Table {
			entry := *f
			entry.Name, entry.Type = m.spec.Name, m.spec.Type
			return []doc.Field{entry}
		}
	}
	return nil
}

// currencyOf returns the currency with which the built-in reader has read own, an amount of the field spec. It returns
// "" for any other number, which may be in a second currency.
func (s Source) currencyOf(spec doc.FieldSpec, own doc.Field) string {
	for _, f := range s.Result.Fields {
		if f.Type != doc.Money || f.Currency == "" {
			continue
		}
		if amount, ok := convert(f, spec); ok && value.Equal(spec.Type, amount, own.Value) || f.Raw == own.Raw && overlaps(f, own) {
			return f.Currency
		}
	}
	return ""
}

// isSettled reports whether f is the amount due of a paid invoice. A total that is described as the amount due does not
// mean that zero.
func isSettled(f doc.Field) bool { return f.Name == "due_total" && value.IsZeroAmount(f.Value) }

// merge returns f, a field of the built-in type, as the field spec. found holds what the type's own labels gave.
func (s Source) merge(spec doc.FieldSpec, f doc.Field, o option, found []doc.Field) doc.Field {
	isAccepted := f.Accepted && s.IsCertain && !o.isGuess && (len(found) == 0 || !accept.Has(found[0], accept.LayoutDiffers))
	f = s.adopt(f, spec, o.isGuess)
	if len(found) > 0 && isTaught(found[0]) {
		isAccepted = isAccepted && spec.Type != doc.Table && value.Equal(spec.Type, f.Value, found[0].Value)
		f = found[0]
	} else if spec.Type == doc.Table {
		hasOthers := len(found) > 0 && s.addOtherColumns(spec, &f, o, found[0])
		hasNamed := len(found) > 0 && !o.isGuess && replaceGuessedCells(f, o, found[0])
		if hasOthers || hasNamed || hasGuessedCell(f) {
			f, isAccepted = accept.Unconfirm(f, maxGuessConfidence), false
		}
		if o.isGuess {
			accept.Record(&f, accept.GuessedLabel)
		}
	}
	if isAccepted {
		accept.Record(&f, accept.BuiltInAccepted)
	}
	return f
}

// isTaught reports whether reviews or a form field supplied f. Either outranks a guess from the property's name.
func isTaught(f doc.Field) bool {
	return f.Method == accept.MethodTemplate || f.Source == doc.FromForm || slices.Contains(f.Checks, lesson.FromVendor) ||
		accept.Has(f, accept.TemplateAgrees) || accept.Has(f, accept.LayoutConfirmed)
}

// outranksGuess reports whether own, which was found by the property's own label, is better than guess, a built-in field
// with a similar name. If both are the same text, the built-in reader delimits and parses it better.
func outranksGuess(own, guess doc.Field) bool {
	return isTaught(own) || own.Type != doc.Table && !accept.IsGuessed(own) && !overlaps(own, guess)
}

func overlaps(a, b doc.Field) bool {
	return a.Page == b.Page && a.Box != nil && b.Box != nil && a.Box.Overlaps(*b.Box)
}

// withoutMisreadings returns found, the values that the labels of spec gave, without those that s shows to be something
// else: a cell of a table, or for a guessed label the value of another field. m is the match of spec, or zero.
// An assumed reading removes nothing, and only a certain reading removes rows.
func (s Source) withoutMisreadings(text *layout.Text, spec doc.FieldSpec, m match, found []doc.Field) []doc.Field {
	if s.IsAssumed || spec.Type == doc.Table && !s.IsCertain {
		return found
	}
	if spec.Type == doc.Table && len(found) > 0 && !isTaught(found[0]) && len(m.options) > 0 && s.Result.Type == types.Receipt {
		found[0].Rows = s.rowsAboveTotal(found[0].Rows)
		return slices.DeleteFunc(found, func(f doc.Field) bool { return len(f.Rows) == 0 })
	}
	if spec.Type == doc.Table && len(m.options) > 0 && m.options[0].Name == lineItems {
		return slices.DeleteFunc(found, hasOnlyGuessedCells) // the built-in reader knows the headings of line items better
	}
	if spec.Type == doc.Table || spec.Repeated {
		return found
	}
	others := s.Result.Fields
	if s.Items != nil {
		others = append(slices.Clip(others), *s.Items)
	}
	return slices.DeleteFunc(found, func(own doc.Field) bool {
		isGuess := accept.IsGuessed(own)
		return !isTaught(own) && slices.ContainsFunc(others, func(other doc.Field) bool {
			if other.Type == doc.Table {
				return other.Name != taxes && s.IsCertain && isCellOf(other, own) // "VAT 20 %" is a row of taxes
			}
			isMeant := slices.ContainsFunc(m.options, func(o option) bool { return o.Name == other.Name })
			return isGuess && !isMeant && (other.Accepted || other.Type == doc.Name) && other.Type != doc.Currency && overlaps(own, other) &&
				!s.mayBeOwnEntry(text, spec, own)
		})
	})
}

// mayBeOwnEntry reports whether own stands at the exact label of spec, in a document whose built-in reading is too weak to
// overrule that label. The value then keeps its doubt.
func (s Source) mayBeOwnEntry(text *layout.Text, spec doc.FieldSpec, own doc.Field) bool {
	if s.IsCertain && (s.Result.Type == types.Invoice || s.Result.Type == types.Receipt) {
		return false
	}
	labels := findLabels(text, []match{{property: kindOf(s.Result.Type).newProperty(spec, false)}})
	return slices.ContainsFunc(labels[spec.Name], func(l label) bool { return overlaps(l.printed, own) })
}

// maxGuessConfidence limits the confidence in a value whose property only resembles its built-in field.
const maxGuessConfidence = 0.7

// asGuess returns f as an unverified value with the status guessed.
func asGuess(f doc.Field) doc.Field {
	f = accept.Unconfirm(f, maxGuessConfidence)
	accept.Record(&f, accept.GuessedLabel)
	return f
}

// adopt returns f, a field of a built-in type, as the field spec, with its evidence unless it is a guess.
func (s Source) adopt(f doc.Field, spec doc.FieldSpec, isGuess bool) doc.Field {
	text, _ := convert(f, spec)
	f.Alternatives = slices.Clone(f.Alternatives)
	for i, a := range f.Alternatives {
		f.Alternatives[i].Value, _ = convert(doc.Field{Type: f.Type, Value: a.Value}, spec)
	}
	f.Alternatives = slices.DeleteFunc(f.Alternatives, func(a doc.Alternative) bool { return a.Value == "" })
	if isGuess {
		f = asGuess(f)
	}
	accept.RecordValue(&f, accept.ReadByBuiltIn, text, 0)
	if f.Type == doc.Currency && f.Box == nil && f.Source != doc.FromXML && !f.Accepted {
		accept.Record(&f, accept.Inferred) // from the country or the language
	}
	f.Name, f.Type = spec.Name, spec.Type
	if !s.IsCertain {
		accept.Record(&f, accept.WeakContext)
		accept.ForCells(&f, func(cell *doc.Field) {
			*cell = accept.Reconsider(*cell)
			accept.Record(cell, accept.WeakContext)
		})
	}
	return f
}

var wholeNumber = regexp.MustCompile(`^(0|[1-9]\d*)$`)

func isNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

// convert returns the value of f as a value of the field or column spec, or false if spec cannot hold it.
func convert(f doc.Field, spec doc.FieldSpec) (string, bool) {
	switch {
	case f.Value == "":
		return "", false
	case f.Type == spec.Type:
		return f.Value, true
	case isNumeric(spec.Type) && (isNumeric(f.Type) || wholeNumber.MatchString(f.Value)):
		whole, fraction, _ := strings.Cut(f.Value, ".")
		if fraction = strings.TrimRight(fraction, "0"); spec.Type == doc.Money {
			fraction += "00"[min(len(fraction), 2):]
		}
		return strings.TrimSuffix(whole+"."+fraction, "."), true
	case isNumeric(spec.Type):
		return "", false
	case spec.Type != doc.Text:
		return value.Canonical(spec.Type, f.Value, value.Hints{})
	case f.Type == doc.Identifier && strings.EqualFold(strings.Join(strings.Fields(f.Raw), ""), f.Value):
		return value.Tidy(f.Raw), true // text keeps its spaces and case: SW1A 1AA
	}
	return f.Value, true
}
