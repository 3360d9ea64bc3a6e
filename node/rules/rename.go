package rules

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Rename returns the rules of t with new names for fields and columns. newName receives the name of a field, and that of
// its column or "", and returns the new name of the column or else of the field. Rules that do not compile stay as they are.
func Rename(t doc.Type, newName func(field, column string) string) []doc.Rule {
	renamed := slices.Clone(t.Rules)
	for i, r := range Of(t).rules {
		if r.err != nil {
			continue
		}
		check := []rune(r.Check)
		lastFirst := slices.SortedFunc(slices.Values(r.references), func(a, b reference) int { return b.at.From - a.at.From })
		for _, ref := range slices.Compact(lastFirst) {
			from, to := ref.at.From, ref.at.To
			if check[from] == '"' || check[from] == '\'' || check[from] == '`' { // rows["amount"]
				from, to = from+1, to-1
			}
			check = slices.Replace(check, from, to, []rune(newName(ref.field, ref.column))...)
		}
		renamed[i].Check = string(check)
	}
	return renamed
}
