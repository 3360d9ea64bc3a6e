package list

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	headingSearchRows      = 40  // leading rows searched for the heading row
	sampleRows             = 500 // rows sampled to classify a column
	minFitShare            = 0.6 // fraction of a column's cells that must fit a field
	minFitShareWithHeading = 0.2 // the same, if the heading is unambiguous
)

// columns records which columns of an imported supplier list hold which supplier fields, such as the name or the
// VAT number.
type columns struct {
	at map[Field][]int // column indexes by field, most reliable first
	// heading holds the text of each column's heading.
	heading []string
	ledger  string      // if the table also lists customers, the digits with which supplier numbers start; otherwise ""
	others  []string    // codes in the Kind column for rows that are not suppliers
	ends    map[int]int // maps an account column to the column with its last valid date

	headingLine int          // line of the heading row
	ambiguous   []columnPair // choices between columns that the user should check
}

// contentDetectors lists the fields that are recognised by their cell values, whatever the heading.
var contentDetectors = []struct {
	field Field
	is    func(string) bool
}{
	{Account, func(s string) bool { return value.IsValidIBAN(value.Compact(s)) }},
	{Mail, func(s string) bool { return strings.Contains(s, "@") && value.EmailForm.MatchString(s) }},
	{VAT, isVAT},
	{Web, isWebAddress},
}

var phoneForm = regexp.MustCompile(`^(\+|00?)[\d ()/.\-]{7,}$`)

func isWebAddress(s string) bool {
	s = strings.ToLower(s)
	return !strings.Contains(s, " ") && (strings.HasPrefix(s, "www.") || strings.HasPrefix(s, "http://") || strings.HasPrefix(s, "https://"))
}

// isVAT reports whether s is a VAT number with a country prefix whose check digits are valid or cannot be checked.
func isVAT(s string) bool {
	v, ok := value.Canonical(doc.VATID, s, value.Hints{})
	if _, letters := value.Counts(s); !ok || letters < 2 || v != value.Compact(s) {
		return false
	}
	valid, known := value.CheckVAT(v)
	return valid || !known
}

// detectColumns works out which column of an imported supplier table holds which supplier field, using the heading
// row. It returns that mapping and the data rows below the headings. The bool reports whether the table is usable.
// A usable table has a name column, or both a supplier number column and a bank account column.
func detectColumns(t table) (columns, []row, bool) {
	w, best, bestCount := loadVocabulary(), -1, 1
	for i, r := range t.rows[:min(len(t.rows), headingSearchRows)] {
		n := 0
		for _, c := range r.cells {
			if c != "" && len(w.meanings(c)) > 0 {
				n++
			}
		}
		if n > bestCount || n == bestCount && r.countFilled() == 1 && best < 0 && len(t.rows) > 1 {
			best, bestCount = i, n
		}
	}
	if best < 0 {
		return detectColumnsWithoutHeadings(t.rows)
	}
	head := t.rows[best]
	body := slices.DeleteFunc(slices.Clone(t.rows[best+1:]), func(r row) bool { return slices.Equal(r.cells, head.cells) }) // headings repeated on each page
	if len(body) > 0 && (isHeading(body[0]) || repeatsHeadings(head, body[0])) {                                            // some programs write the names of their database columns below
		body = body[1:]
	}
	c := columns{at: map[Field][]int{}, heading: head.cells, headingLine: head.line}
	ranks := map[int]int{}
	for k, h := range head.cells {
		field, rank := classifyColumn(w.meanings(h), sampleColumn(body, k))
		if field != Nothing {
			c.at[field], ranks[k] = append(c.at[field], k), rank
		}
	}
	for _, ks := range c.at {
		slices.SortStableFunc(ks, func(a, b int) int { return ranks[a] - ranks[b] })
	}
	c.resolveDependencies(body)
	for _, l := range w.Ledgers {
		if !slices.ContainsFunc(l.Headings, func(h string) bool {
			return !slices.ContainsFunc(head.cells, func(cell string) bool { return value.Squash(cell) == value.Squash(h) })
		}) {
			c.ledger = l.Suppliers
		}
	}
	return c, body, c.addsSuppliers() || len(c.at[Number]) > 0 && len(c.at[Account]) > 0
}

// isHeading reports whether a row consists mostly of known headings.
func isHeading(r row) bool {
	const minCells = 3
	cells := slices.DeleteFunc(slices.Clone(r.cells), func(c string) bool { return c == "" })
	return len(cells) >= minCells && matchingShare(cells, func(c string) bool { return len(loadVocabulary().meanings(c)) > 0 }) > minFitShare
}

// repeatsHeadings reports whether r is a second heading row: at least two of its cells are headings for the same
// field as the cell of head above them. Unlike isHeading, it does not depend on how many headings are unknown.
func repeatsHeadings(head, r row) bool {
	w, repeated := loadVocabulary(), 0
	for k := range min(len(head.cells), len(r.cells)) {
		above := w.meanings(head.cells[k])
		if slices.ContainsFunc(w.meanings(r.cells[k]), func(m headingMeaning) bool {
			return slices.Contains([]Field{Number, Name, Legal, VAT, Account}, m.field) &&
				slices.ContainsFunc(above, func(a headingMeaning) bool { return a.field == m.field })
		}) {
			repeated++
		}
	}
	return repeated >= 2
}

// sampleColumn returns the non-empty cells of column k in the first sampleRows rows.
func sampleColumn(rows []row, k int) []string {
	var out []string
	for _, r := range rows[:min(len(rows), sampleRows)] {
		if k < len(r.cells) && r.cells[k] != "" {
			out = append(out, r.cells[k])
		}
	}
	return out
}

// matchingShare returns the fraction of cells for which match returns true.
func matchingShare(cells []string, match func(string) bool) float64 {
	n := 0
	for _, c := range cells {
		if match(c) {
			n++
		}
	}
	return float64(n) / float64(max(1, len(cells)))
}

// classifyColumn decides which supplier field a column of an imported list holds. meanings holds the fields that
// the column's heading may denote, and cells is a sample of its values. Distinctive values, such as valid check
// digits or an @, override the heading. The int result ranks the column among other columns for the same field;
// the lowest is preferred.
func classifyColumn(meanings []headingMeaning, cells []string) (Field, int) {
	for _, f := range contentDetectors {
		if matchingShare(cells, f.is) >= minFitShare {
			if i := slices.IndexFunc(meanings, func(m headingMeaning) bool { return m.field == f.field }); i >= 0 {
				return f.field, meanings[i].rank
			}
			return f.field, 0
		}
	}
	for _, m := range meanings {
		minShare := minFitShare
		if len(meanings) == 1 {
			minShare = minFitShareWithHeading // the heading can mean nothing else
		}
		if fits := cellValidators[m.field]; fits == nil || len(cells) == 0 || matchingShare(cells, fits) >= minShare {
			return m.field, m.rank
		}
	}
	return Nothing, 0
}

// cellValidators holds the checks on cell values for fields that a heading alone does not establish.
var cellValidators = map[Field]func(string) bool{
	Account:    isLongNumber,
	Country:    func(s string) bool { _, ok := value.CanonicalCountry(s); return ok },
	Currency:   func(s string) bool { _, ok := value.Canonical(doc.Currency, s, value.Hints{}); return ok },
	Phone:      isLongNumber,
	IsSupplier: isFlag,
	Mail:       func(s string) bool { return strings.Contains(s, "@") },
	Town:       func(s string) bool { return value.HasLetters(s, 2) },
	Name:       func(s string) bool { return value.HasLetters(s, 2) },
}

// isLongNumber reports whether s has at least five digits, as account, telephone and tax numbers do.
func isLongNumber(s string) bool {
	digits, _ := value.Counts(s)
	return digits >= 5
}

// detectColumnsWithoutHeadings works out which column holds which supplier field in a table that has no heading
// row. It returns that mapping and the data rows. It first tries the export layouts of known accounting programs.
// Otherwise it judges each column by its values, and takes the first column of distinct texts as the name. It
// returns false if no layout fits and it finds no name column together with an account or VAT column.
func detectColumnsWithoutHeadings(rows []row) (columns, []row, bool) {
	c := columns{at: map[Field][]int{}}
	cells := 0
	for _, r := range rows {
		cells = max(cells, r.trimmedLen())
	}
	for _, l := range loadVocabulary().Layouts {
		if l.Cells != cells {
			continue
		}
		fits := true
		for k, f := range l.Columns {
			if valid := cellValidators[f]; valid != nil && len(sampleColumn(rows, k)) > 0 {
				fits = fits && matchingShare(sampleColumn(rows, k), valid) >= minFitShare
			}
			if f != Nothing {
				c.at[f] = append(c.at[f], k)
			}
		}
		if fits {
			return c, rows, true
		}
		clear(c.at)
	}
	for k := range cells {
		column := sampleColumn(rows, k)
		field, _ := classifyColumn(nil, column)
		switch {
		case field != Nothing:
		case len(column) > 0 && matchingShare(column, phoneForm.MatchString) >= minFitShare:
			field = Phone
		case len(c.at[Name]) == 0 && len(column)*2 > len(rows) && mostlyDistinct(column) && matchingShare(column, looksLikeCompanyName) >= minFitShare:
			field = Name
		case len(c.at[Number])+len(c.at[Name]) == 0 && len(column) == min(len(rows), sampleRows) && mostlyDistinct(column):
			field = Number
		}
		if field != Nothing {
			c.at[field] = append(c.at[field], k)
		}
	}
	return c, rows, len(c.at[Name]) > 0 && len(c.at[Account])+len(c.at[VAT]) > 0
}

// looksLikeCompanyName reports whether s has several words and at least four letters.
func looksLikeCompanyName(s string) bool { return strings.Contains(s, " ") && value.HasLetters(s, 4) }

// mostlyDistinct reports whether at least 95% of the cells are distinct.
func mostlyDistinct(cells []string) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(cells))))*20 >= len(cells)*19
}
