package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// byTitle returns a copy of a list of document types or languages, sorted by the titles that the page shows. The node lists types
// by identifier, which looks unordered in every language.
func (m messages) byTitle(list any) (any, error) {
	switch list := list.(type) {
	case []Option:
		return sortByTitle(m, list, func(o Option) string { return o.Text }), nil
	case []OCRLanguage:
		return sortByTitle(m, list, func(l OCRLanguage) string { return m.known("ocr_language", l.Code) }), nil
	case []ApprovalRule:
		return sortByTitle(m, list, func(r ApprovalRule) string { return r.Title }), nil
	}
	return nil, fmt.Errorf("sort by title: %T is not a list of document types", list)
}

// TypeCounts returns the number of documents of each type that the user may read.
func (f Frame) TypeCounts() map[string]int {
	if f.CountTypes == nil {
		return nil
	}
	return f.CountTypes()
}

// mostUsedFirst returns a copy of types, sorted by their number of documents in counts and then by title.
func (m messages) mostUsedFirst(counts map[string]int, types []Type) []Type {
	types = sortByTitle(m, types, func(t Type) string { return t.Caption })
	slices.SortStableFunc(types, func(a, b Type) int { return cmp.Compare(counts[b.Name], counts[a.Name]) })
	return types
}

// usedFirst returns a copy of types that begins with those that have documents in counts. Both parts are sorted by
// title, so that the entries of a menu stay in place as documents arrive.
func (m messages) usedFirst(counts map[string]int, types []Option) []Option {
	types = sortByTitle(m, types, func(o Option) string { return o.Text })
	slices.SortStableFunc(types, func(a, b Option) int { return min(counts[b.Value], 1) - min(counts[a.Value], 1) })
	return types
}

// SpecialisedType is the built-in document type that few organisations receive, and that default menus therefore omit.
const SpecialisedType = "order"

// specialisedTitle is the title with which SpecialisedType ships.
const specialisedTitle = "US television advertising order"

// typeMenu is like usedFirst, but omits SpecialisedType unless that is used, selected or renamed. Pages that must list
// every type, such as those of access scopes, call usedFirst.
func (m messages) typeMenu(counts map[string]int, types []Option) []Option {
	return slices.DeleteFunc(m.usedFirst(counts, types), func(o Option) bool {
		return o.Value == SpecialisedType && o.Text == specialisedTitle && !o.Selected && counts[o.Value] == 0
	})
}

// sortByTitle returns a copy of list, sorted by the translation of each item's title and ignoring case.
func sortByTitle[T any](m messages, list []T, titleOf func(T) string) []T {
	return slices.SortedStableFunc(slices.Values(list), func(a, b T) int {
		return strings.Compare(strings.ToLower(m.title(titleOf(a))), strings.ToLower(m.title(titleOf(b))))
	})
}
