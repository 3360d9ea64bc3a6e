package textfile

import (
	"bufio"
	"encoding/csv"
	"io"
	"iter"
	"regexp"
	"slices"
	"strings"
)

// Record is a row of a CSV or TSV file.
type Record struct {
	Line      int // on which the record begins, from 1
	Fields    []string
	Delimiter rune

	hasStrayQuote bool // a quotation mark is text, such as an inch or ditto mark
	isUnbalanced  bool // a field opens a quotation mark that is never closed, so it may contain the delimiter
}

// HasOpenQuote reports whether a field of r opens a quotation mark that is never closed.
func (r Record) HasOpenQuote() bool { return r.isUnbalanced }

// JoinsRows reports whether r is more likely several rows, which two stray quotation marks have joined: each of its
// lines has as many fields as r, and the first fields of the lines either all have a digit, or all lack one.
func (r Record) JoinsRows() bool {
	if !slices.ContainsFunc(r.Fields, func(field string) bool { return strings.Contains(field, "\n") }) {
		return false
	}
	delimiter, kinds := string(r.Delimiter), map[bool]bool{}
	for line := range strings.SplitSeq(strings.Join(r.Fields, delimiter), "\n") {
		if line == "" || strings.Count(line, delimiter) != len(r.Fields)-1 {
			return false
		}
		first, _, _ := strings.Cut(line, delimiter)
		kinds[strings.ContainsAny(first, "0123456789")] = true
	}
	return len(kinds) == 1
}

// delimiters lists the delimiters that are recognised, in the order of preference.
const delimiters = "\t;|,"

// separatorLine matches the first line with which a file declares its delimiter to Excel.
var separatorLine = regexp.MustCompile(`^(?i:sep)=([ -!#-~\t])\n`)

// Records yields the records of a file that is known to be a table. It recognises the delimiter by the first records.
// A record with more than maxFields fields may be truncated, and may end the table.
func Records(text string, maxFields int) iter.Seq[Record] {
	const sampleRecords = 400
	// Unlike in lineBreaks, a vertical tab stays: some databases export a line break within a cell as one.
	text, candidates := cutSeparatorLine(strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n"))
	return func(yield func(Record) bool) {
		best, bestShare := rune(candidates[0]), 0.0
		for _, delimiter := range candidates {
			var sample [][]string
			for r := range readRecords(text, delimiter, maxFields) {
				if sample = append(sample, r.Fields); len(sample) == sampleRecords {
					break
				}
			}
			if share := regularShare(sample); share > bestShare {
				best, bestShare = delimiter, share
			}
		}
		readRecords(text, best, maxFields)(yield)
	}
}

// cutSeparatorLine empties a first line that declares the delimiter, and returns the delimiters that text may have.
func cutSeparatorLine(text string) (rest, candidates string) {
	if m := separatorLine.FindStringSubmatch(text); m != nil {
		return text[len(m[0])-1:], m[1]
	}
	return text, delimiters
}

// readRecords yields the records of text, whose lines end with line feeds. A record that is not valid CSV, or whose
// quotation marks would swallow other cells, is split leniently. See Records for maxFields.
func readRecords(text string, delimiter rune, maxFields int) iter.Seq[Record] {
	return func(yield func(Record) bool) {
		buffer, input := bufio.NewReader(nil), &io.LimitedReader{}
		var reader *csv.Reader // nil if it must start again at rest
		for rest, line, consumed := text, 1, 0; rest != ""; {
			r, size := Record{Line: line, Delimiter: delimiter}, 0
			if rest[0] == '\n' {
				rest, line, reader = rest[1:], line+1, nil
				continue
			}
			if input.N = maxText; reader == nil { // the limit bounds the memory for one record
				input.R = strings.NewReader(rest)
				buffer.Reset(input)
				reader, consumed = csv.NewReader(buffer), 0
				reader.Comma, reader.FieldsPerRecord = delimiter, -1
			}
			fields, err := reader.Read()
			if err != nil || input.N == 0 || slices.ContainsFunc(fields, func(f string) bool { return swallowsCells(f, delimiter) }) {
				size, reader = r.splitLeniently(rest, delimiter, maxFields), nil
			} else {
				r.Fields, size, consumed = fields, int(reader.InputOffset())-consumed, int(reader.InputOffset())
			}
			for i, field := range r.Fields {
				r.Fields[i] = UnwrapText(field)
			}
			if line, rest = line+strings.Count(rest[:size], "\n"), rest[size:]; !yield(r) {
				return
			}
		}
	}
}

// UnwrapText returns the text within a formula such as ="00123", with which exports keep leading zeros. It returns any
// other field unchanged.
func UnwrapText(field string) string {
	if text, ok := strings.CutPrefix(field, `="`); ok && strings.HasSuffix(text, `"`) && strings.Count(text, `"`) == 1 {
		return text[:len(text)-1]
	}
	return field
}

// swallowsCells reports whether the content of a quoted field is more likely the cells between two stray quotation marks.
func swallowsCells(content string, delimiter rune) bool {
	const maxLines = 20
	if !strings.ContainsRune(content, delimiter) {
		return false
	}
	lines, cells := strings.Count(content, "\n"), strings.Count(content, string(delimiter))
	isBoundary := func(b byte) bool { return b == '\n' || rune(b) == delimiter }
	isBetweenDittos := isBoundary(content[0]) && isBoundary(content[len(content)-1])
	if delimiter == '\t' {
		return isBetweenDittos || lines > 0
	}
	return isBetweenDittos && lines > 0 || lines >= maxLines && cells >= lines
}

// quotedField captures the content of a field in quotation marks, which may have spaces around them or be a formula.
var quotedField = regexp.MustCompile(`^ *=?"((?:[^"]|"")*)" *`)

// splitLeniently fills r with the first record of text, and returns its length. Only a field that is wholly enclosed in
// quotation marks is quoted.
func (r *Record) splitLeniently(text string, delimiter rune, maxFields int) (size int) {
	ends := string(delimiter) + "\n"
	for len(r.Fields) <= maxFields {
		rest := text[size:]
		end := strings.IndexAny(rest, ends)
		if end < 0 {
			end = len(rest)
		}
		field := rest[:end]
		if m := quotedField.FindStringSubmatch(rest); m != nil && !swallowsCells(m[1], delimiter) &&
			(len(m[0]) == len(rest) || strings.IndexByte(ends, rest[len(m[0])]) >= 0) {
			field, end = strings.ReplaceAll(m[1], `""`, `"`), len(m[0])
		} else if len(field) > 1 && delimiter != '\t' && field[0] == '"' && strings.Count(field, `"`)%2 == 1 {
			r.isUnbalanced = true
		}
		r.Fields, r.hasStrayQuote, size = append(r.Fields, field), true, min(size+end+1, len(text))
		if end == len(rest) || rest[end] == '\n' {
			return size
		}
	}
	return len(text)
}
