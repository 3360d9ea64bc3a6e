package list

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	headFrom = 40  // rows among which the headings are looked for
	profiled = 500 // rows that tell what stands in a column
	mostly   = 0.6 // share of its cells that does
	some     = 0.2 // the same, where its heading says it too
)

// columns says what stands in each column of a table.
type columns struct {
	at      map[Field][]int // columns by field, the surest first
	heading []string
	ledger  string      // first digits of suppliers among accounts of customers; "" where these stand apart
	others  []string    // codes in the column of kinds for rows that are no suppliers
	ends    map[int]int // by column of accounts, the column with their last valid day
}

// forms are fields that are known by what stands in them, whatever the heading says.
var forms = []struct {
	field Field
	is    func(string) bool
}{
	{Account, func(s string) bool { return value.IBANHolds(value.Compact(s)) }},
	{Mail, func(s string) bool { return strings.Contains(s, "@") && value.EmailForm.MatchString(s) }},
	{VAT, isVAT},
	{Web, isWeb},
}

var phoneForm = regexp.MustCompile(`^(\+|00?)[\d ()/.\-]{7,}$`)

func isWeb(s string) bool {
	s = strings.ToLower(s)
	return !strings.Contains(s, " ") && (strings.HasPrefix(s, "www.") || strings.HasPrefix(s, "http://") || strings.HasPrefix(s, "https://"))
}

// isVAT says whether a text is a VAT number with the letters of its country, whose check digits don't fail.
func isVAT(s string) bool {
	v, ok := value.Canonical(doc.VATID, s, value.Hints{})
	if _, letters := value.Counts(s); !ok || letters < 2 || v != value.Compact(s) {
		return false
	}
	holds, known := value.CheckVAT(v)
	return holds || !known
}

// headed finds the row of headings, gives the rows under it and says what stands where. ok is false for a table in which
// nothing is known.
func headed(t table) (columns, []row, bool) {
	w, best, most := known(), -1, 1
	for i, r := range t.rows[:min(len(t.rows), headFrom)] {
		n := 0
		for _, c := range r.cells {
			if c != "" && len(w.meanings(c)) > 0 {
				n++
			}
		}
		if n > most || n == most && r.filled() == 1 && best < 0 && len(t.rows) > 1 {
			best, most = i, n
		}
	}
	if best < 0 {
		return bare(t.rows)
	}
	head := t.rows[best]
	body := slices.DeleteFunc(slices.Clone(t.rows[best+1:]), func(r row) bool { return slices.Equal(r.cells, head.cells) }) // once a page
	if len(body) > 0 && isHeading(body[0]) {                                                                                // some programs write the names of their database columns below
		body = body[1:]
	}
	c := columns{at: map[Field][]int{}, heading: head.cells}
	ranks := map[int]int{}
	for k, h := range head.cells {
		field, rank := fieldOf(w.meanings(h), cellsOf(body, k))
		if field != Nothing {
			c.at[field], ranks[k] = append(c.at[field], k), rank
		}
	}
	for _, ks := range c.at {
		slices.SortStableFunc(ks, func(a, b int) int { return ranks[a] - ranks[b] })
	}
	c.relate(body)
	for _, l := range w.Ledgers {
		if !slices.ContainsFunc(l.Headings, func(h string) bool {
			return !slices.ContainsFunc(head.cells, func(cell string) bool { return value.Squash(cell) == value.Squash(h) })
		}) {
			c.ledger = l.Suppliers
		}
	}
	return c, body, len(c.at[Name])+len(c.at[Legal])+len(c.at[Last]) > 0 || len(c.at[Number]) > 0 && len(c.at[Account]) > 0
}

// isHeading reports whether a row consists mostly of known headings.
func isHeading(r row) bool {
	const least = 3
	cells := slices.DeleteFunc(slices.Clone(r.cells), func(c string) bool { return c == "" })
	return len(cells) >= least && share(cells, func(c string) bool { return len(known().meanings(c)) > 0 }) > mostly
}

// cellsOf gives what stands in a column of the first rows.
func cellsOf(rows []row, k int) []string {
	var out []string
	for _, r := range rows[:min(len(rows), profiled)] {
		if k < len(r.cells) && r.cells[k] != "" {
			out = append(out, r.cells[k])
		}
	}
	return out
}

func share(cells []string, is func(string) bool) float64 {
	n := 0
	for _, c := range cells {
		if is(c) {
			n++
		}
	}
	return float64(n) / float64(max(1, len(cells)))
}

// fieldOf says what a column holds. Check digits and an @ say more than its heading; else that decides.
func fieldOf(ms []meaning, cells []string) (Field, int) {
	for _, f := range forms {
		if share(cells, f.is) >= mostly {
			if i := slices.IndexFunc(ms, func(m meaning) bool { return m.field == f.field }); i >= 0 {
				return f.field, ms[i].rank
			}
			return f.field, 0
		}
	}
	for _, m := range ms {
		least := mostly
		if len(ms) == 1 {
			least = some // the heading can mean nothing else
		}
		if fits := plausible[m.field]; fits == nil || len(cells) == 0 || share(cells, fits) >= least {
			return m.field, m.rank
		}
	}
	return Nothing, 0
}

// plausible says of fields that a heading alone doesn't make what stands in them.
var plausible = map[Field]func(string) bool{
	Account:    longNumber,
	Country:    func(s string) bool { _, ok := value.CanonicalCountry(s); return ok },
	Currency:   func(s string) bool { _, ok := value.Canonical(doc.Currency, s, value.Hints{}); return ok },
	Phone:      longNumber,
	IsSupplier: isFlag,
	Mail:       func(s string) bool { return strings.Contains(s, "@") },
	Town:       func(s string) bool { return value.HasLetters(s, 2) },
	Name:       func(s string) bool { return value.HasLetters(s, 2) },
}

// longNumber says whether a text has the digits of an account, a telephone or a tax number.
func longNumber(s string) bool {
	digits, _ := value.Counts(s)
	return digits >= 5
}

// bare says what stands in the columns of a list without headings: as a program that we know orders them, else by what
// has a form of its own; the name is the first column of texts that are all different.
func bare(rows []row) (columns, []row, bool) {
	c := columns{at: map[Field][]int{}}
	cells := 0
	for _, r := range rows {
		cells = max(cells, r.reach())
	}
	for _, l := range known().Layouts {
		if l.Cells != cells {
			continue
		}
		fits := true
		for k, f := range l.Columns {
			if is := plausible[f]; is != nil && len(cellsOf(rows, k)) > 0 {
				fits = fits && share(cellsOf(rows, k), is) >= mostly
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
		column := cellsOf(rows, k)
		field, _ := fieldOf(nil, column)
		switch {
		case field != Nothing:
		case len(column) > 0 && share(column, phoneForm.MatchString) >= mostly:
			field = Phone
		case len(c.at[Name]) == 0 && len(column)*2 > len(rows) && distinct(column) && share(column, named) >= mostly:
			field = Name
		case len(c.at[Number])+len(c.at[Name]) == 0 && len(column) == min(len(rows), profiled) && distinct(column):
			field = Number
		}
		if field != Nothing {
			c.at[field] = append(c.at[field], k)
		}
	}
	return c, rows, len(c.at[Name]) > 0 && len(c.at[Account])+len(c.at[VAT]) > 0
}

// named says whether a text may name a company: it has several words, with letters.
func named(s string) bool { return strings.Contains(s, " ") && value.HasLetters(s, 4) }

// distinct says whether nineteen cells in twenty are different.
func distinct(cells []string) bool {
	return len(slices.Compact(slices.Sorted(slices.Values(cells))))*20 >= len(cells)*19
}
