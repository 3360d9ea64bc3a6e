package textfile

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/office"
)

// fieldComma matches a comma that is neither punctuation nor part of a number.
var fieldComma = regexp.MustCompile(`[^\d\s],\S|\S,[^\d\s]`)

// emptyRow matches white space, or the fence of a code block around a table.
var emptyRow = regexp.MustCompile("^\\s*(```\\w*\\s*)?$")

// parseDelimited returns the rows of a CSV or TSV file, or nil if text is not one. Empty rows are left out. Of several
// possible delimiters, it takes the first that gives the most rows the same number of fields.
func parseDelimited(text string) (best [][]string) {
	text, candidates := cutSeparatorLine(text)
	bestShare, mayBeJSON := 0.0, strings.IndexAny(strings.TrimSpace(text), "{[") == 0
	for _, delimiter := range candidates {
		if !strings.ContainsRune(text, delimiter) || bestShare == 1 {
			continue
		}
		var rows [][]string
		for r := range readRecords(text, delimiter, len(text)) {
			if r.isUnbalanced || r.hasStrayQuote && mayBeJSON {
				rows = nil
				break
			}
			if !emptyRow.MatchString(strings.Join(r.Fields, "")) {
				rows = append(rows, r.Fields)
			}
		}
		if !isTable(rows, delimiter) && !isSpacedTable(text, rows, delimiter) {
			continue
		}
		if share := regularShare(rows); share > bestShare {
			best, bestShare = rows, share
		}
	}
	return best
}

// regularShare returns the part of rows that have the most frequent number of fields, which is at least two.
func regularShare(rows [][]string) float64 {
	counts, most := map[int]int{}, 0
	for _, row := range rows {
		if counts[len(row)]++; len(row) > 1 {
			most = max(most, counts[len(row)])
		}
	}
	return float64(most) / float64(max(len(rows), 1))
}

// isSpacedTable reports whether rows, which are from text, are a table whose delimiters are all followed by a space.
// Sentences look alike, so the table must have at least three rows with the same number of fields, which is three or more.
func isSpacedTable(text string, rows [][]string, delimiter rune) bool {
	const least = 3
	return len(rows) >= least && len(rows[0]) >= least && regularShare(rows) == 1 &&
		strings.Count(text, string(delimiter)+" ") >= len(rows)*(len(rows[0])-1)
}

// isTable reports whether the delimiter separates the fields of most rows, rather than being punctuation, a decimal
// separator or indentation. A few other rows, such as a title, are allowed.
func isTable(rows [][]string, delimiter rune) bool {
	separated, columns := 0, 0
	for _, row := range rows {
		line := strings.Trim(strings.Join(row, string(delimiter)), " \t\n")
		switch {
		case len(row) < 2 || !strings.ContainsRune(line, delimiter):
		case len(row) == columns: // as many fields as a row that was recognised
			separated++
		case delimiter == ',' && (!fieldComma.MatchString(line) || 2*countLeadingSpaces(row) >= len(row)):
		case delimiter == ';' && countLeadingSpaces(row) == len(row)-1:
		default:
			separated, columns = separated+1, len(row)
		}
	}
	return separated >= 2 && 10*separated >= 6*len(rows)
}

// countLeadingSpaces returns the number of fields that begin with a space, as the parts of a sentence do.
func countLeadingSpaces(row []string) (n int) {
	for _, field := range row {
		if strings.HasPrefix(field, " ") {
			n++
		}
	}
	return n
}

// delimitedTable returns a table whose cells each hold one line. If the first row is certainly a header, it is repeated
// at the top of each page.
func delimitedTable(rows [][]string) (t office.Block) {
	hasDigit := func(field string) bool { return strings.ContainsAny(field, "0123456789") }
	header := rows[0]
	if len(header) == len(rows[1]) && !slices.Contains(header, "") && !slices.ContainsFunc(header, hasDigit) && slices.ContainsFunc(rows[1], hasDigit) {
		t.HeaderRows, t.RepeatsHeader = 1, true
	}
	t.Rows = make([]office.Row, 0, len(rows))
	for _, fields := range rows {
		if t.RepeatsHeader && len(t.Rows) > 0 && len(t.Rows)%office.RowsPerPage == 0 {
			t.Rows = append(t.Rows, t.Rows[0])
		}
		row := make(office.Row, len(fields))
		for i, text := range fields {
			if text = strings.Join(strings.Fields(text), " "); text != "" {
				row[i].Blocks = []office.Block{{Text: text}}
			}
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}
