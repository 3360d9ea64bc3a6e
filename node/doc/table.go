package doc

import (
	"math/big"
	"slices"
	"strings"
)

// ColumnsAddingUpTo returns the names of the table's columns whose sum is one of the given amounts. Such a column
// shows that no row is missing or spurious. It returns nil if the table or one of its cells failed a check.
func (f Field) ColumnsAddingUpTo(amounts []string) []string {
	if f.Type != Table || len(f.Rows) == 0 || len(amounts) == 0 || hasFailedCheck(f) {
		return nil
	}
	var columns []string
	for _, first := range f.Rows[0] {
		if sum, ok := columnSum(f.Rows, first.Name); ok && slices.Contains(amounts, sum) {
			columns = append(columns, first.Name)
		}
	}
	return columns
}

// hasFailedCheck reports whether a check failed on a table or on any of its cells.
func hasFailedCheck(table Field) bool {
	failed := func(f Field) bool { return len(f.FailedChecks) > 0 }
	return failed(table) || slices.ContainsFunc(table.Rows, func(row []Field) bool { return slices.ContainsFunc(row, failed) })
}

// columnSum returns the total of a column of amounts. It returns false if a row has no amount in the column, or if
// the total is zero, which would match any other zero.
func columnSum(rows [][]Field, column string) (string, bool) {
	sum, decimals := new(big.Rat), 2
	for _, row := range rows {
		i := slices.IndexFunc(row, func(f Field) bool { return f.Name == column && f.Type == Money })
		if i < 0 {
			return "", false
		}
		n, ok := new(big.Rat).SetString(row[i].Value)
		if !ok {
			return "", false
		}
		sum.Add(sum, n)
		if _, fraction, _ := strings.Cut(row[i].Value, "."); len(fraction) == 3 { // a currency with thousandths
			decimals = 3
		}
	}
	return sum.FloatString(decimals), sum.Sign() != 0
}
