package lists

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/rules"
)

// Suggest returns the nearest entries for each field of a waiting document whose value is an unknown key. It omits the
// lists that the access scope in ctx may not see. t is the document's type. The result must not be stored.
func (s *Store) Suggest(ctx context.Context, t doc.Type, rec doc.Record) []reflist.Suggestion {
	suggestions := []reflist.Suggestion{}
	if rec.Result == nil || rec.State != doc.StateReview {
		return suggestions
	}
	for _, failure := range rec.OpenRuleFailures() {
		isRepeated := slices.ContainsFunc(suggestions, func(x reflist.Suggestion) bool { return x.List == failure.List && x.Field == failure.KeyField })
		if spec, ok := t.Field(failure.KeyField); failure.List == "" || isRepeated || !ok || spec.Repeated {
			continue
		}
		if l, _, err := s.Open(ctx, failure.List); err == nil {
			suggestions = append(suggestions, suggest(l, failure, rules.Of(t).ListUses(), rec.Result))
		}
	}
	return suggestions
}

// suggest returns the entries of l for the unknown key of failure, with only the key and the columns in uses.
func suggest(l *reflist.List, failure doc.RuleFailure, uses []rules.ListUse, result *doc.Result) reflist.Suggestion {
	valueOf := func(name string) string {
		if f := result.Field(name); f != nil {
			return f.Value
		}
		return ""
	}
	shown, printed := []int{slices.Index(l.Columns(), l.KeyColumn())}, map[string]string{}
	for _, u := range uses {
		k := rules.ColumnIndex(l.Columns(), u.Column)
		if u.List != failure.List || u.Column == "" || k < 0 {
			continue
		}
		if !slices.Contains(shown, k) {
			shown = append(shown, k)
		}
		if column := l.Columns()[k]; u.KeyField == failure.KeyField && u.Field != "" && k != shown[0] && printed[column] == "" {
			printed[column] = valueOf(u.Field)
		}
	}
	out := reflist.Suggestion{Field: failure.KeyField, List: failure.List, Columns: pickCells(l.Columns(), shown), Rows: [][]string{}}
	for _, row := range Nearest(l, valueOf(failure.KeyField), printed) {
		out.Rows = append(out.Rows, pickCells(row, shown))
	}
	return out
}
