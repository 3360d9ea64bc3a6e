// Package lookalike lists the Latin, Greek and Cyrillic letters that have the same shape.
package lookalike

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// sets holds the letters of each shape. A Latin letter comes first.
var sets = strings.Fields("AΑА BΒВ CС EΕЕ HΗН IΙІ JЈ KΚК MΜМ NΝ OΟО PΡР SЅ TΤТ XΧХ YΥУ ZΖ ΓГ ΛЛ ΠП ΦФ ΔД aа cс eе iі oοо pρр vν xх yу")

// Set returns the letters that look like r, including r, or "" if there are no others.
func Set(r rune) string {
	if i := slices.IndexFunc(sets, func(set string) bool { return strings.ContainsRune(set, r) }); i >= 0 {
		return sets[i]
	}
	return ""
}

// Fold returns text with one letter for each shape, so that texts that look the same are equal. Latin text is unchanged.
func Fold(text string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'Α' && r <= 'ӿ' && Set(r) != "" {
			r, _ = utf8.DecodeRuneInString(Set(r))
		}
		return r
	}, text)
}
