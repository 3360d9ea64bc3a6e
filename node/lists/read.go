package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Size limits of a list. Every node holds every list in memory.
const (
	MaxBytes = list.MaxBytes
	MaxRows  = list.MaxRows
	MaxCells = 4_000_000
)

const (
	previewRows       = 5
	maxNamedLines     = 10 // in a message
	headingSearchRows = 40
)

// Read parses the table in a file. The second result describes the table for a preview, and has the columns and the first
// rows even if the keys are refused. No error contains a cell's value. Errors: Invalid, TooLarge.
func Read(content []byte, o reflist.ImportOptions) (*reflist.List, reflist.Import, error) {
	return read(content, o, "", "")
}

// read is like Read. defaultEncoding replaces a guess, and defaultKey is used if the table has that column.
func read(content []byte, o reflist.ImportOptions, defaultEncoding, defaultKey string) (*reflist.List, reflist.Import, error) {
	table, err := list.ReadTable(cmp.Or(o.File, "the file"), content, charset.Hints{Chosen: o.Encoding, Default: defaultEncoding})
	if err != nil {
		return nil, reflist.Import{}, err
	}
	out := reflist.Import{Sheet: table.Sheet, OtherSheets: table.OtherSheets, Encoding: table.Encoding}
	at := findHeadingRow(table.Rows, cmp.Or(o.Key, defaultKey))
	heading, body := table.Rows[at], selectEntries(table.Rows[at], table.Rows[at+1:], &out)
	places, err := findColumns(heading, body, table.Sheet == "")
	if err != nil {
		return nil, reflist.Import{}, err
	}
	rows := make([][]string, len(body))
	for i, r := range body {
		rows[i] = pickCells(r.Cells, places)
	}
	out.Headings, out.First = pickCells(heading.Cells, places), rows[:min(len(rows), previewRows)]
	columns := nameColumns(out.Headings)
	out.List = reflist.Info{Columns: columns, Count: len(rows), File: o.File}
	key := max(0, slices.Index(columns, defaultKey))
	if o.Key != "" {
		if key = slices.Index(columns, o.Key); key < 0 {
			key = slices.IndexFunc(out.Headings, func(h string) bool { return isSameHeading(h, o.Key) })
		}
		if key < 0 {
			return nil, out, doc.Errorf(doc.Invalid, "the list has no column %q: choose another key column", o.Key)
		}
	}
	out.List.Key = columns[key]
	if isEntry(out.Headings[key], rows[0][key]) {
		return nil, reflist.Import{}, doc.Errorf(doc.Invalid, "line %d holds an entry where the headings are expected: add a row that names the columns", heading.Line)
	}
	if err := checkEntries(body, rows, key); err != nil {
		return nil, out, err
	}
	l, err := reflist.New(columns, columns[key], rows)
	return l, out, err
}

// findHeadingRow returns the index of the row of headings, which may follow a title. That is the first wide row that names
// the key column, or else the first wide row.
func findHeadingRow(rows []list.Row, key string) int {
	rows = rows[:min(len(rows), headingSearchRows)]
	var widths []int
	for _, r := range rows {
		widths = append(widths, len(r.Cells)-countEmpty(r.Cells))
	}
	usual := slices.Sorted(slices.Values(widths))[len(widths)*3/4]
	isWide := func(width int) bool { return 2*width > usual }
	for i, r := range rows {
		if key != "" && isWide(widths[i]) && slices.ContainsFunc(r.Cells, func(h string) bool { return isSameHeading(h, key) }) {
			return i
		}
	}
	return max(0, slices.IndexFunc(widths, isWide))
}

func countEmpty(cells []string) (n int) {
	for _, cell := range cells {
		if cell == "" {
			n++
		}
	}
	return n
}

// isSameHeading reports whether a user means the heading by name.
func isSameHeading(heading, name string) bool {
	return strings.EqualFold(heading, name) || toIdentifier(name) != "" && toIdentifier(heading) == toIdentifier(name)
}

// selectEntries returns rows without repeated headings and excluded rows, and counts the excluded rows in out.
func selectEntries(heading list.Row, rows []list.Row, out *reflist.Import) []list.Row {
	return slices.DeleteFunc(rows, func(r list.Row) bool {
		if r.Excluded {
			if out.Skipped++; out.Skipped <= maxNamedLines {
				out.SkippedLines = append(out.SkippedLines, r.Line)
			}
		}
		return r.Excluded || slices.Equal(r.Cells, heading.Cells)
	})
}

// findColumns returns the positions of the columns that have a heading or a value. In a text file, a value beyond the last
// heading shows that a separator has shifted the cells.
func findColumns(heading list.Row, body []list.Row, isText bool) ([]int, error) {
	switch {
	case len(body) == 0:
		return nil, doc.Errorf(doc.Invalid, "the list has no entries below the headings in line %d: export it again", heading.Line)
	case len(body) > MaxRows:
		return nil, list.TooManyRowsError()
	}
	var isUsed []bool
	var shifted []int
	for _, r := range append([]list.Row{heading}, body...) {
		if isText && len(r.Cells) > len(heading.Cells) {
			shifted = append(shifted, r.Line)
		}
		isUsed = append(isUsed, make([]bool, max(0, len(r.Cells)-len(isUsed)))...)
		for k, cell := range r.Cells {
			isUsed[k] = isUsed[k] || cell != ""
		}
	}
	if shifted != nil {
		return nil, doc.Errorf(doc.Invalid, "there are more cells than headings in these lines: %s. Export the list with quotation marks around texts, or as .xlsx",
			formatLines(shifted))
	}
	var places []int
	for k, used := range isUsed {
		if used {
			places = append(places, k)
		}
	}
	if len(places)*len(body) > MaxCells {
		return nil, doc.Errorf(doc.TooLarge, "the list has more than %d cells: remove the columns that no rule needs", MaxCells)
	}
	return places, nil
}

// pickCells returns the cells at the given positions.
func pickCells(cells []string, places []int) []string {
	out := make([]string, len(places))
	for i, k := range places {
		if k < len(cells) {
			out[i] = cells[k]
		}
	}
	return out
}

var separators = regexp.MustCompile(`[^a-z0-9]+`)

// toIdentifier returns a heading in lower-case ASCII, with underscores between its words.
func toIdentifier(heading string) string {
	const maxLength = 50
	name := strings.TrimLeft(separators.ReplaceAllString(accents.Fold(heading), "_"), "_")
	return strings.TrimRight(name[:min(len(name), maxLength)], "_")
}

// nameColumns returns a distinct identifier for each heading.
func nameColumns(headings []string) []string {
	var names []string
	for i, heading := range headings {
		base := cmp.Or(toIdentifier(heading), strconv.Itoa(i+1))
		if base[0] <= '9' {
			base = "column_" + base
		}
		name := base
		for n := 2; slices.Contains(names, name); n++ {
			name = base + "_" + strconv.Itoa(n)
		}
		names = append(names, name)
	}
	return names
}

// isEntry reports whether the heading of the key column is itself a key: it differs from the first key only in its digits.
func isEntry(heading, firstKey string) bool {
	withoutDigits := func(s string) string { return strings.Join(strings.FieldsFunc(s, unicode.IsDigit), "") }
	return strings.ContainsFunc(heading, unicode.IsDigit) && withoutDigits(heading) == withoutDigits(firstKey)
}

// checkEntries returns an error with the lines whose key is missing, damaged or repeated, or whose formulas have failed.
// rows holds the cells of body by column, and key is the index of the key column.
func checkEntries(body []list.Row, rows [][]string, key int) error {
	var failed, missing, damaged []int
	var repeated []string
	lineOf := make(map[string]int, len(rows))
	for i, r := range body {
		k := reflist.NormaliseKey(rows[i][key])
		switch {
		case len(r.Failed) > 0:
			failed = append(failed, r.Line)
		case k == "":
			missing = append(missing, r.Line)
		case list.HasLostDigits(k):
			damaged = append(damaged, r.Line)
		case lineOf[k] == 0:
			lineOf[k] = r.Line
		case len(repeated) <= maxNamedLines:
			repeated = append(repeated, strconv.Itoa(lineOf[k])+" = "+strconv.Itoa(r.Line))
		}
	}
	switch {
	case failed != nil:
		return doc.Errorf(doc.Invalid, "a formula has no result in these lines: %s. Correct the formulas and save the workbook again", formatLines(failed))
	case missing != nil:
		return doc.Errorf(doc.Invalid, "the key is missing in these lines: %s. Enter the keys, or choose another key column", formatLines(missing))
	case damaged != nil:
		return doc.Errorf(doc.Invalid, "a spreadsheet has cut digits off the key in these lines: %s. Export the key column as text", formatLines(damaged))
	case repeated != nil:
		return doc.Errorf(doc.Invalid, "these lines have the same key: %s. Remove the duplicates, or choose another key column", joinFirst(repeated))
	}
	return nil
}

// formatLines returns the first line numbers for a message.
func formatLines(lines []int) string {
	var texts []string
	for _, line := range lines[:min(len(lines), maxNamedLines+1)] {
		texts = append(texts, strconv.Itoa(line))
	}
	return joinFirst(texts)
}

// joinFirst joins up to maxNamedLines texts, and marks the omission of others.
func joinFirst(texts []string) string {
	if len(texts) > maxNamedLines {
		texts = append(texts[:maxNamedLines:maxNamedLines], "…")
	}
	return strings.Join(texts, ", ")
}
