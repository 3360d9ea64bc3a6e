// Package filename names the files that are exported for documents, from a pattern such as "{date} {supplier} {number}".
// Whatever a document contains, its name is a relative path that is valid on Linux, macOS and Windows.
package filename

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The patterns that apply unless the user gives one.
const (
	// ByValues names the files of an export of several documents.
	ByValues = "{date} {supplier} {number}"
	// ByOriginal names a file after its original.
	ByOriginal = "{file}"
)

// MaxPatternLength is the maximum length of a pattern, in bytes.
const MaxPatternLength = 200

const (
	maxFolders   = 3
	unknownValue = "unknown"
	separators   = " _-.,"
)

// valueFunc returns the value of a placeholder for a document, or "".
type valueFunc func(r doc.Record) string

// properties are the placeholders that every document has. They take precedence over fields of the same name, which
// only stand in for a missing fact.
var properties = map[string]valueFunc{
	"date":      documentDate,
	"supplier":  func(r doc.Record) string { return cmp.Or(r.Result.Facts().Vendor, fieldValue(r, "supplier")) },
	"number":    func(r doc.Record) string { return cmp.Or(r.Result.Facts().Number, fieldValue(r, "number")) },
	"total":     func(r doc.Record) string { return cmp.Or(r.Result.Facts().Gross, fieldValue(r, "total")) },
	"currency":  func(r doc.Record) string { return cmp.Or(r.Result.Facts().Currency, fieldValue(r, "currency")) },
	"id":        func(r doc.Record) string { return string(r.ID) },
	"type":      doc.Record.Kind,
	"file":      originalStem,
	"reference": func(r doc.Record) string { return r.Reference },
	"received":  func(r doc.Record) string { return r.ReceivedAt.Local().Format(time.DateOnly) },
	"year":      func(r doc.Record) string { return datePart(r, "2006") },
	"month":     func(r doc.Record) string { return datePart(r, "01") },
}

// Placeholders returns the names of the placeholders that every document has, in braces and separated by spaces.
func Placeholders() string {
	return "{" + strings.Join(slices.Sorted(maps.Keys(properties)), "} {") + "}"
}

var (
	placeholder   = regexp.MustCompile(`\{[^{}]*\}`)
	fileExtension = regexp.MustCompile(`\.[A-Za-z][A-Za-z0-9]{1,4}(?i:\.p7m)*$`)
	emptyBrackets = strings.NewReplacer("()", "", "[]", "")
)

// segment is the pattern of one folder's name, or of the file's name. literals has one element more than values: the
// text before, between and after the placeholders.
type segment struct {
	literals []string
	values   []valueFunc
}

// Pattern is a parsed pattern of file names.
type Pattern struct {
	segments     []segment
	extension    string
	marksMissing bool
}

// Parse parses a pattern for files with the given extension, such as ".pdf". A slash or backslash starts a
// subfolder. A placeholder may name a field of one of types. Errors: Invalid.
func Parse(pattern, extension string, types []doc.Type) (Pattern, error) {
	p := Pattern{extension: extension}
	pattern = strings.ReplaceAll(pattern, `\`, "/")
	if len(pattern) > MaxPatternLength || strings.Count(pattern, "/") > maxFolders {
		return p, doc.Errorf(doc.Invalid, "the file name pattern is too long: use at most %d bytes and %d folders", MaxPatternLength, maxFolders)
	}
	for text := range strings.SplitSeq(strings.TrimSuffix(pattern, extension), "/") {
		s := segment{literals: placeholder.Split(text, -1)}
		if strings.Trim(text, separators) == "" {
			return p, doc.Errorf(doc.Invalid, "the file name pattern has a folder or file without a name: write it like {supplier}/{date} {number}")
		}
		if strings.ContainsAny(strings.Join(s.literals, ""), "{}") {
			return p, doc.Errorf(doc.Invalid, "the file name pattern has an unmatched brace: write a placeholder like {date}")
		}
		for _, braced := range placeholder.FindAllString(text, -1) {
			value := findValue(strings.Trim(braced, "{ }"), types)
			if value == nil {
				return p, doc.Errorf(doc.Invalid, "the file name pattern has the unknown placeholder %s: use the name of a field, or one of %s", braced, Placeholders())
			}
			s.values = append(s.values, value)
		}
		p.segments = append(p.segments, s)
	}
	return p, nil
}

// findValue returns the function for the placeholder called name, or nil if there is no such placeholder.
func findValue(name string, types []doc.Type) valueFunc {
	if key, ok := strings.CutPrefix(name, "metadata."); ok && key != "" {
		return func(r doc.Record) string { return r.Metadata.Get(key) }
	}
	if value := properties[name]; value != nil {
		return value
	}
	field, explicit := strings.CutPrefix(name, "field.")
	known := slices.ContainsFunc(types, func(t doc.Type) bool {
		return explicit && t.OpenKeys || slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == field && f.Type != doc.Table })
	})
	if !known || field == "" {
		return nil
	}
	return func(r doc.Record) string { return fieldValue(r, field) }
}

// LacksFact reports whether braced is a placeholder that every document has, such as {number}, that takes its value from
// the fields, and for which r has no value.
func LacksFact(braced string, r doc.Record) bool {
	name := strings.Trim(braced, "{ }")
	return slices.Contains([]string{"date", "year", "month", "supplier", "number", "total", "currency"}, name) && properties[name](r) == ""
}

// fieldValue returns the values of the named field of r, separated by commas.
func fieldValue(r doc.Record, name string) string {
	if r.Result == nil {
		return ""
	}
	return strings.Join(r.Result.Values(name), ", ")
}

// documentDate returns the date that r bears, or "".
func documentDate(r doc.Record) string { return cmp.Or(r.Result.Facts().Issued, fieldValue(r, "date")) }

// MarkingMissing returns p, changed so that Name writes "unknown" in place of each missing value.
func (p Pattern) MarkingMissing() Pattern {
	p.marksMissing = true
	return p
}

// Name returns the relative path of the file for r, with slashes between its folders. A missing value is left out. If
// all values of the file's name are missing, the name of the original takes their place.
func (p Pattern) Name(r doc.Record) string {
	var names []string
	for i, s := range p.segments {
		values := make([]string, len(s.values))
		for k, value := range s.values {
			values[k] = truncate(sanitise(value(r)), maxStemBytes)
			if p.marksMissing && strings.Trim(values[k], separators) == "" {
				values[k] = unknownValue
			}
		}
		if len(values) > 0 && strings.Join(values, "") == "" {
			values[0] = unknownValue
			if i == len(p.segments)-1 {
				values[0] = cmp.Or(finish(sanitise(originalStem(r))), string(r.ID))
			}
		}
		names = append(names, cmp.Or(finish(s.fill(values)), string(r.ID), unknownValue))
	}
	return strings.Join(names, "/") + p.extension
}

// fill returns the text of s with the given values. It shortens the longest values until the text fits a file name.
func (s segment) fill(values []string) string {
	room := maxStemBytes - len(strings.Join(s.literals, ""))
	for len(strings.Join(values, "")) > max(0, room) {
		longest := slices.Index(values, slices.MaxFunc(values, func(a, b string) int { return cmp.Compare(len(a), len(b)) }))
		values[longest] = truncate(values[longest], len(values[longest])-1)
	}
	text := s.literals[0]
	for i, value := range values {
		after := s.literals[i+1]
		switch {
		case value != "":
		case strings.Trim(after, separators) == "" && strings.Join(values[i:], "") == "":
			text, after = strings.TrimRight(text, separators), ""
		case text == "" || strings.TrimRight(text, separators) != text:
			after = strings.TrimLeft(after, separators)
		}
		text += value + after
	}
	if slices.Contains(values, "") {
		text = emptyBrackets.Replace(text)
	}
	return sanitise(text)
}

// originalStem returns the name of the original file without its folders and its extension.
func originalStem(r doc.Record) string {
	return fileExtension.ReplaceAllString(path.Base(strings.ReplaceAll(r.Name, `\`, "/")), "")
}

// datePart returns a part of the document's date in the given layout, or "" if the document has no date.
func datePart(r doc.Record, layout string) string {
	date, err := time.Parse(time.DateOnly, documentDate(r))
	if err != nil {
		return ""
	}
	return date.Format(layout)
}
