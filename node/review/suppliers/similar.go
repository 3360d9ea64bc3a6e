package suppliers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc/lookalike"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// findSimilar returns a known supplier that the supplier of an invoice may imitate, or nil. own holds the invoice's details,
// payee is its account, and candidates are the suppliers that it matches. A supplier that a list or a user has registered
// imitates nobody, and neither does an invoice that pays the known supplier.
func (d *directory) findSimilar(own *profile, payee string, candidates []candidate) *entry {
	var matched []string
	for _, c := range candidates {
		matched = append(matched, c.ids...)
	}
	ownKey := masterdata.NameKey(lookalike.Fold(own.supplier.Name))
	if ownKey == "" || slices.ContainsFunc(matched, func(id string) bool { return d.registered(id) != nil }) {
		return nil
	}
	var found []*entry
	for _, key := range d.nameKeysLike(shapeOf(ownKey)) {
		for _, id := range d.suppliersWith(key, own) {
			if slices.Contains(matched, id) {
				continue
			}
			matched = append(matched, id)
			e := d.combineVisible(id, d.profilesOf(id))
			resemblesOwn := func(name string) bool { return resembles(own.supplier.Name, name) }
			if e != nil && accountIndex(e.Accounts, payee) < 0 && (resemblesOwn(e.Name) || slices.ContainsFunc(e.Also, resemblesOwn)) {
				found = append(found, e)
			}
		}
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MinFunc(found, func(a, b *entry) int { // the same on every node; one with accounts shows more
		return cmp.Or(min(len(b.Accounts), 1)-min(len(a.Accounts), 1), strings.Compare(a.id, b.id))
	})
}

// nameKeysLike returns the lookup keys of the known names that may resemble a name with the given shape. It is much
// cheaper than resembles, which decides.
func (d *directory) nameKeysLike(shape string) (keys []string) {
	test := func(key string) {
		name, isName := strings.CutPrefix(key, namedKey)
		if !isName {
			return
		}
		short, long := shapeOf(name), shape
		if len(short) > len(long) {
			short, long = long, short
		}
		typos := len(long)/lettersPerTypo + 1
		if isSubsequence(short, long) || len(long)-len(short) <= typos && value.Distance(short, long, typos) <= typos {
			keys = append(keys, key)
		}
	}
	for _, x := range []*index{d.listed, d.edited} {
		for key := range x.byKey {
			test(key)
		}
	}
	for key := range d.history.byKey {
		test(key)
	}
	return keys
}

// lettersPerTypo is at most the number of letters for each wrong letter that masterdata.CompareNames tolerates.
const lettersPerTypo = 8

// isSubsequence reports whether long contains the bytes of short in their order.
func isSubsequence(short, long string) bool {
	for i := range len(long) {
		if short != "" && short[0] == long[i] {
			short = short[1:]
		}
	}
	return short == ""
}

// leastResembled is the number of characters that a name needs before a further word makes another name resemble it.
const leastResembled = 3

// resembles reports whether a reader could take one company name for the other: they are related, differ in characters
// of similar shape, or one has one further word.
func resembles(a, b string) bool {
	a, b = lookalike.Fold(a), lookalike.Fold(b)
	return masterdata.RelatedNames(a, b) || nameShape(a) == nameShape(b) || hasFurtherWord(a, b) || hasFurtherWord(b, a)
}

// hasFurtherWord reports whether long looks like short once one of its words is left out.
func hasFurtherWord(long, short string) bool {
	shape := nameShape(short)
	words := strings.FieldsFunc(long, func(r rune) bool { return r == ' ' || r == '-' })
	for i := range words {
		rest := strings.Join(slices.Delete(slices.Clone(words), i, i+1), " ")
		if len(shape) >= leastResembled && (nameShape(rest) == shape || masterdata.CompareNames(rest, short) >= masterdata.NameMisspelt) {
			return true
		}
	}
	return false
}

func nameShape(name string) string { return shapeOf(masterdata.NameKey(name)) }

// similarShapes replaces Latin capitals and digits that look like another letter, in either case.
var similarShapes = strings.NewReplacer("RN", "M", "VV", "W", "0", "O", "1", "L", "I", "L", "5", "S")

// shapeOf returns the result of masterdata.NameKey with one character for all that look alike.
func shapeOf(key string) string { return similarShapes.Replace(lookalike.Fold(strings.ToUpper(key))) }
