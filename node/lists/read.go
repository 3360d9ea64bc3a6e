package lists

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/rules"
	"github.com/recto-edge/recto/node/sys/charset"
)

// Size limits of a list. Every node holds every list in memory.
const (
	MaxBytes = list.MaxBytes
	MaxRows  = list.MaxRows
	MaxCells = list.MaxCells
)

const (
	previewRows       = 5
	maxNamedLines     = 10 // in a message
	headingSearchRows = 40
)

// defaults holds what is known about a list before its file is read.
type defaults struct {
	encoding string          // replaces a guess
	key      string          // is used if the table has that column
	formats  reflist.Formats // of earlier imports
	uses     []rules.ListUse
}

// ReadFor parses the table in a file as an import of the named list would, for the rules of the given types.
// defaultEncoding replaces a guess. The second result describes the table for a preview, and has the columns and the first
// rows even if the keys are refused. No error contains a cell's value. Errors: Invalid, TooLarge.
func ReadFor(types []doc.Type, name string, content []byte, o reflist.ImportOptions, defaultEncoding string) (*reflist.List, reflist.Import, error) {
	l, out, err := read(content, o, defaults{encoding: defaultEncoding, uses: ruleUses(usesOf(usesIn(types), name))})
	return l, out, cmp.Or(err, checkEncoding(out))
}

// checkEncoding returns an error if the encoding of a file was guessed.
func checkEncoding(out reflist.Import) error {
	if e := out.Encoding; e != nil && e.Guessed {
		return doc.Errorf(doc.Invalid,
			"the file does not state its character encoding, which may be %s: check the characters in a dry run, and name the encoding", e.Name)
	}
	return nil
}

// read is like ReadFor, but accepts a guessed encoding.
func read(content []byte, o reflist.ImportOptions, d defaults) (*reflist.List, reflist.Import, error) {
	table, err := list.ReadTable(cmp.Or(o.File, "the file"), content, charset.Hints{Chosen: o.Encoding, Default: d.encoding})
	if err != nil {
		return nil, reflist.Import{}, err
	}
	out := reflist.Import{Sheet: table.Sheet, OtherSheets: table.OtherSheets, Encoding: table.Encoding}
	at, isNamed := findHeadingRow(table.Rows, cmp.Or(o.Key, d.key))
	titles, heading := table.Rows[:at], table.Rows[at]
	if at > 0 {
		out.HeadingLine = heading.Line
	}
	if at > 0 && !isNamed {
		err = checkSingleColumn(titles[at-1], heading)
	}
	if err = cmp.Or(err, fillMergedCells(table.Rows[at+1:])); err != nil {
		return nil, reflist.Import{}, err
	}
	body, hidden := selectEntries(heading, table.Rows[at+1:], &out)
	e, err := pickEntries(heading, body, table.Delimiter)
	if err != nil {
		return nil, reflist.Import{}, err
	}
	out.Headings, out.First = pickCells(heading.Cells, e.places), e.rows[:min(len(e.rows), previewRows)]
	columns := nameColumns(out.Headings)
	out.List = reflist.Info{Columns: columns, Count: len(e.rows), File: o.File}
	key := max(0, slices.Index(columns, d.key))
	if o.Key != "" {
		if key = findColumn(out, o.Key); key < 0 {
			return nil, out, doc.Errorf(doc.Invalid, "the list has no column %q: choose another key column", o.Key)
		}
	}
	out.List.Key = columns[key]
	if isEntry(out.Headings, out.First, key) {
		return nil, reflist.Import{}, doc.Errorf(doc.Invalid, "line %d holds an entry where the headings are expected: add a row that names the columns", heading.Line)
	}
	if hasRepeatedBlocks(out.Headings) {
		return nil, reflist.Import{}, doc.Errorf(doc.Invalid, "line %d repeats its headings, so the entries stand side by side: put them one below the other", heading.Line)
	}
	chosen, err := resolveFormats(o.Formats, out)
	if err != nil {
		return nil, out, err
	}
	schema := reflist.Schema{Columns: e.decideTypes(chosen, d, &out)}
	for _, r := range slices.Concat(titles, []list.Row{heading}, hidden) {
		if place := e.places[key]; place < len(r.Cells) {
			schema.Omitted = append(schema.Omitted, r.Cells[place])
		}
	}
	l, err := reflist.NewTyped(columns, columns[key], e.rows, schema)
	if err == nil {
		err = checkEntries(body, l)
	}
	if err != nil {
		return nil, out, err
	}
	return l, out, nil
}

// findColumn returns the index of the column with the given name or heading, or -1.
func findColumn(out reflist.Import, name string) int {
	if k := slices.Index(out.List.Columns, name); k >= 0 {
		return k
	}
	return slices.IndexFunc(out.Headings, func(h string) bool { return isSameHeading(h, name) })
}

// findHeadingRow returns the index of the row of headings, which may follow a title. That is the first wide row that names
// the key column, or else the first wide row. isNamed reports the former.
func findHeadingRow(rows []list.Row, key string) (at int, isNamed bool) {
	rows = rows[:min(len(rows), headingSearchRows)]
	var widths []int
	for _, r := range rows {
		widths = append(widths, len(r.Cells)-countEmpty(r.Cells))
	}
	usual := slices.Sorted(slices.Values(widths))[len(widths)*3/4]
	isWide := func(width int) bool { return 2*width > usual }
	for i, r := range rows {
		if key != "" && isWide(widths[i]) && slices.ContainsFunc(r.Cells, func(h string) bool { return isSameHeading(h, key) }) {
			return i, true
		}
	}
	return max(0, slices.IndexFunc(widths, isWide)), false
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

// selectEntries returns rows without repeated headings and excluded rows, and counts the excluded rows in out. hidden holds
// those that are only hidden.
func selectEntries(heading list.Row, rows []list.Row, out *reflist.Import) (body, hidden []list.Row) {
	body = slices.DeleteFunc(rows, func(r list.Row) bool {
		if r.Excluded {
			if out.Skipped++; out.Skipped <= maxNamedLines {
				out.SkippedLines = append(out.SkippedLines, r.Line)
			}
		}
		if r.Hidden {
			hidden = append(hidden, r)
		}
		return r.Excluded || slices.Equal(r.Cells, heading.Cells)
	})
	return body, hidden
}

// pickEntries returns the cells of body in the columns that have a heading or a value. delimiter is that of a text file, or 0.
func pickEntries(heading list.Row, body []list.Row, delimiter rune) (e entries, err error) {
	switch {
	case len(body) == 0:
		return e, doc.Errorf(doc.Invalid, "the list has no entries below the headings in line %d: export it again", heading.Line)
	case len(body) > MaxRows:
		return e, list.TooManyRowsError()
	case delimiter != 0:
		if err := checkLines(heading, body, delimiter); err != nil {
			return e, err
		}
	}
	var isUsed []bool
	size := 0
	count := func(cells []string) {
		isUsed = append(isUsed, make([]bool, max(0, len(cells)-len(isUsed)))...)
		for k, cell := range cells {
			isUsed[k], size = isUsed[k] || cell != "", size+len(cell)
		}
	}
	count(heading.Cells)
	for _, r := range body {
		count(r.Cells)
	}
	for k, used := range isUsed {
		if used {
			e.places = append(e.places, k)
		}
	}
	switch {
	case len(e.places)*len(body) > MaxCells:
		return e, list.TooManyCellsError()
	case size > MaxBytes: // with the repetitions of merged cells
		return e, list.TooMuchTextError()
	}
	e.body, e.rows = body, make([][]string, len(body))
	for i, r := range body {
		if e.rows[i] = r.Cells; len(r.Cells) != len(isUsed) || len(e.places) != len(isUsed) {
			e.rows[i] = pickCells(r.Cells, e.places)
		}
	}
	return e, nil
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

// checkEntries returns an error with the lines whose key is missing, damaged or repeated, or whose formulas have failed.
// l holds the cells of body.
func checkEntries(body []list.Row, l *reflist.List) error {
	var failed, missing, damaged []int
	var repeated []string
	for i, r := range body {
		switch key := l.Key(i); {
		case len(r.Failed) > 0:
			failed = append(failed, r.Line)
		case key == "":
			missing = append(missing, r.Line)
		case list.HasLostDigits(key):
			damaged = append(damaged, r.Line)
		}
		for _, later := range l.Repeats(i) {
			if len(repeated) <= maxNamedLines {
				repeated = append(repeated, strconv.Itoa(r.Line)+" = "+strconv.Itoa(body[later].Line))
			}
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
