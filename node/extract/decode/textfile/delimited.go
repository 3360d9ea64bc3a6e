package textfile

import (
	"encoding/csv"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/decode/office"
)

// fieldComma matches a comma that is neither punctuation nor part of a number.
var fieldComma = regexp.MustCompile(`[^\d\s],\S|\S,[^\d\s]`)

// emptyRow matches white space, or the fence of a code block around a table.
var emptyRow = regexp.MustCompile("^\\s*(```\\w*\\s*)?$")

// parseDelimited returns the rows of a CSV or TSV file, or nil if text is not one. Empty rows are left out.
func parseDelimited(text string) [][]string {
	for _, delimiter := range "\t;|," {
		if !strings.ContainsRune(text, delimiter) {
			continue
		}
		r := csv.NewReader(strings.NewReader(text))
		r.Comma, r.FieldsPerRecord = delimiter, -1
		rows, err := r.ReadAll()
		if err != nil && !strings.ContainsAny(strings.TrimSpace(text)[:1], "{[") { // not JSON
			rows = splitUnquoted(text, delimiter)
		}
		rows = slices.DeleteFunc(rows, func(row []string) bool { return emptyRow.MatchString(strings.Join(row, "")) })
		if spaced := parseSpaced(text, delimiter); spaced != nil {
			return spaced
		} else if isTable(rows, delimiter) {
			return rows
		}
	}
	return nil
}

// parseSpaced returns the rows of a table whose delimiters are all followed by a space, or nil. Sentences look alike, so
// the table must have at least three rows with the same number of fields, which is three or more.
func parseSpaced(text string, delimiter rune) [][]string {
	const least = 3
	if delimiter == '\t' || strings.Count(text, string(delimiter)) > 2*strings.Count(text, string(delimiter)+" ") {
		return nil
	}
	r := csv.NewReader(strings.NewReader(text))
	r.Comma, r.TrimLeadingSpace = delimiter, true
	rows, err := r.ReadAll()
	if err != nil || len(rows) < least || len(rows[0]) < least || strings.Count(text, string(delimiter)+" ") < len(rows)*(len(rows[0])-1) {
		return nil
	}
	return rows
}

// splitUnquoted splits a file whose quotation marks are text, such as inch marks. It returns nil if a field begins
// with one, because the field may then contain the delimiter.
func splitUnquoted(text string, delimiter rune) (rows [][]string) {
	for line := range strings.Lines(text) {
		row := strings.Split(line, string(delimiter))
		if delimiter != '\t' && slices.ContainsFunc(row, func(field string) bool { return strings.HasPrefix(field, `"`) }) {
			return nil
		}
		rows = append(rows, row)
	}
	return rows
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

// repeatHeader returns rows with the first row repeated at the top of each page, if that row is certainly a header.
func repeatHeader(rows [][]string) [][]string {
	hasDigit := func(field string) bool { return strings.ContainsAny(field, "0123456789") }
	header := rows[0]
	if len(header) != len(rows[1]) || slices.Contains(header, "") || slices.ContainsFunc(header, hasDigit) || !slices.ContainsFunc(rows[1], hasDigit) {
		return rows
	}
	var out [][]string
	for page := range slices.Chunk(rows[1:], office.RowsPerPage-1) {
		out = append(append(out, header), page...)
	}
	return out
}
