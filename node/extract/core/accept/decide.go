// Package accept decides which value a field has, how confident Recto is of it, and whether it is accepted without
// review. No other package sets these outcomes.
//
// Readers propose values, and checks append evidence about them (record.go). No entry is ever changed or removed.
// reasons.go defines what each kind of evidence means, and assessment.go adds it up to the chosen value, its
// confidence and its checks. Decide then applies the first matching rule in policy.go. Explain (explain.go) shows
// all three steps. Table cells are decided in the same way, but only their outcome is stored.
//
// The package is pure: it reads no page, setting or clock. Whatever a decision depends on is either in the
// evidence or in the document type, so the decision can be repeated at any time.
package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Decide returns a copy of fs, the fields of one document of type t, in which the value, the confidence, the checks
// and the acceptance of each field and table cell are derived from its evidence. Call Decide after recording
// evidence. It does not modify fs, and deciding again changes nothing.
func Decide(t doc.Type, fs []doc.Field) []doc.Field {
	out := slices.Clone(fs)
	subjects := make([]subject, len(out))
	for i := range out {
		subjects[i] = subject{field: &out[i], assessment: load(&out[i]), automatic: len(t.Needed) > 0}
	}
	validZone := isValidZone(subjects)
	var amounts []string
	for _, s := range subjects {
		if s.validZone = validZone; s.field.Type != doc.Table {
			s.decide()
		}
		if s.field.Type == doc.Money && s.field.Accepted {
			amounts = append(amounts, s.field.Value)
		}
	}
	for _, s := range subjects { // tables depend on the accepted amounts
		if s.field.Type == doc.Table {
			s.decideTable(amounts)
		}
	}
	return out
}

// subject is a field or table cell with everything that the policy may consider.
type subject struct {
	field *doc.Field
	assessment
	automatic bool     // the type lists the fields that automatic approval requires
	validZone bool     // see isValidZone
	addsUp    bool     // the table, or the cell's column, adds up to an accepted amount
	isFactor  bool     // see isConfirmedFactor
	table     *subject // the table of a cell
}

// decide applies the policy and writes the outcome to the field.
func (s *subject) decide() {
	rule := policy[slices.IndexFunc(policy, func(r Rule) bool { return r.applies(s) })]
	s.writeTo(s.field)
	s.field.Accepted, s.field.Passed, s.field.DecidedBy = rule.Accepts, rule.Code == ruleApproved, rule.Code
}

// decideTable decides a table and then its cells. The cells keep the outcome but not the evidence, because a record
// has a size limit and a table can have tens of thousands of cells.
func (s *subject) decideTable(acceptedAmounts []string) {
	var columns []string
	if s.automatic {
		columns = s.field.ColumnsAddingUpTo(acceptedAmounts)
	}
	s.addsUp = len(columns) > 0
	s.decide()
	s.field.Rows = cloneRows(s.field.Rows)
	for _, row := range s.field.Rows {
		for i := range row {
			f := &row[i]
			cell := subject{field: f, assessment: load(f), automatic: s.automatic, addsUp: slices.Contains(columns, f.Name), table: s}
			cell.isFactor = isConfirmedFactor(*f, row, columns)
			cell.decide()
			f.Evidence, f.DecidedBy = nil, ""
		}
	}
}

// isConfirmedFactor reports whether cell is the quantity or the unit price of row, both are printed, and their product is
// the row's amount in one of the columns that add up.
func isConfirmedFactor(cell doc.Field, row []doc.Field, columns []string) bool {
	isFactor := func(f doc.Field) bool { return f.Name == "quantity" || f.Name == "unit_price" }
	return isFactor(cell) && !slices.ContainsFunc(row, func(f doc.Field) bool { return isFactor(f) && f.Method == Derived }) &&
		slices.ContainsFunc(row, func(f doc.Field) bool { return slices.Contains(columns, f.Name) && slices.Contains(f.Checks, Product) })
}

func cloneRows(rows [][]doc.Field) [][]doc.Field {
	out := slices.Clone(rows)
	for i := range out {
		out[i] = slices.Clone(out[i])
	}
	return out
}

// isValidZone reports whether a document has a machine-readable zone whose check digits are all valid as read, which
// indicates that the rest was read correctly too. The document number and a full date of birth must be among the
// checked values: fewer check digits could match by chance.
func isValidZone(fields []subject) bool {
	number, birth := false, false
	for _, s := range fields {
		if s.field.Source != doc.FromMRZ {
			continue
		}
		certain := s.confidence >= MinExactConfidence
		if len(s.failed) > 0 || s.hasCheck(CheckDigit) && !certain {
			return false
		}
		number = number || s.field.Name == "number" && certain
		birth = birth || s.field.Name == "birth_date" && certain && len(s.value) == len("2006-01-02")
	}
	return number && birth
}
