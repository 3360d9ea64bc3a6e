package typedraft

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Names returns a new row for each name in a pasted list or JSON example. Only punctuation has a meaning, and the words
// of a name never decide its kind:
//
//	total: number, paid (yes/no)   a stated kind
//	size (S|M|L)                   a choice
//	customer (name, city)          a group
//	items: article, price          a table, also "items [article, price]"
//	insured: the policy's holder   a description
func Names(text string) (rows []Row) {
	text = strings.TrimSpace(strings.TrimPrefix(text, "\ufeff"))
	if data := []byte(text); json.Valid(data) {
		var names []string
		switch {
		case json.Unmarshal(data, &names) == nil:
			text = strings.Join(names, "\n")
		case isSchema(data):
			if rows = schemaNames(data); len(rows) > 0 {
				return rows
			}
		case text[0] == '{' || text[0] == '[':
			return exampleRows(data)
		}
	}
	for line := range strings.Lines(widePunctuation.Replace(text)) {
		rows = append(rows, parseList(line, 0)...)
	}
	return rows
}

// schemaNames returns new rows for the properties of a schema, or nil if it is invalid.
func schemaNames(schema []byte) []Row {
	t, err := fromSchema(doc.Type{}, schema)
	if err != nil {
		return nil
	}
	rows, _ := Rows(t) // the schema is valid
	return adopt(rows, nil)
}

var (
	widePunctuation = strings.NewReplacer("，", ",", "、", ",", "،", ",", "；", ";", "：", ":", "（", "(", "）", ")")
	listMarker      = regexp.MustCompile(`^(?:[-*•–·]\s*|\(?(?:\d{1,3}(?:\.\d{1,2})*|[a-z])[.)]\s+)+`)
	bracketed       = regexp.MustCompile(`^([^(\[:]+?)[\s:]*([(\[])(.*)[)\]]$`)
)

const (
	maxListDepth   = 4
	maxColumnWords = 3 // a longer text after a colon is a description
)

func parseList(line string, depth int) (rows []Row) {
	items := splitList(line)
	for i, item := range items {
		if m := bracketed.FindStringSubmatch(item); m != nil && depth < maxListDepth {
			rows = append(rows, parseBrackets(item, m[1], m[2], m[3], depth))
			continue
		}
		name, note, _ := strings.Cut(item, ":")
		if name, note = trimQuotes(name), trimQuotes(note); name == "" {
			name, note = note, ""
		}
		r := Row{Name: name, Kind: statedKind(note)}
		if r.Kind != KindAuto || note == "" {
			rows = append(rows, r)
			continue
		}
		rest := items[i+1:]
		if len(rest) == 0 || slices.ContainsFunc(rest, func(s string) bool { return strings.Contains(s, ":") }) {
			rows = append(rows, Row{Name: name, Description: note})
			continue
		}
		list := note + ", " + strings.Join(rest, ", ")
		if len(strings.Fields(note)) > maxColumnWords || depth >= maxListDepth {
			return append(rows, Row{Name: name, Description: list})
		}
		return append(rows, Row{Name: name, Kind: kindTable, Children: parseList(list, depth+1)})
	}
	return rows
}

// parseBrackets returns the row for item, which consists of a name and of inner in brackets.
func parseBrackets(item, name, bracket, inner string, depth int) Row {
	r := Row{Name: trimQuotes(name), Kind: statedKind(inner)}
	switch {
	case r.Kind != KindAuto:
	case len(splitList(inner)) > 1:
		if r.Kind, r.Children = KindGroup, parseList(inner, depth+1); bracket == "[" {
			r.Kind = kindTable
		}
	case strings.Contains(inner, "|"):
		r.Kind, r.Options = kindChoice, cleanList(strings.Split(inner, "|"), nil)
	default:
		r.Name = item // a unit or a remark: "Lead (mg/l)"
	}
	return r
}

// splitList splits line at the commas, semicolons and tabs outside brackets, and removes bullets and numbering.
func splitList(line string) (items []string) {
	start, depth := 0, 0
	for i, r := range line + "," {
		switch {
		case (r == '(' || r == '[') && strings.ContainsAny(line[i:min(len(line), i+maxBracketLength)], ")]"):
			depth++
		case r == ')' || r == ']':
			depth = max(0, depth-1)
		case i == len(line), depth == 0 && strings.ContainsRune(",;\t", r):
			item := listMarker.ReplaceAllString(strings.TrimSpace(line[start:i])+" ", "")
			if start = i + 1; value.HasAlnum(item) {
				items = append(items, strings.TrimSpace(item))
			}
		}
	}
	return items
}

const maxBracketLength = 2000 // bytes within which a bracket must close

func trimQuotes(text string) string { return strings.Trim(text, " \t\"'`“”{}*") }

// typeNames maps the names that programming languages have for types to kinds.
var typeNames = map[string]doc.FieldType{
	"string": doc.Text, "str": doc.Text, "text": doc.Text, "date": doc.Date, "money": doc.Money,
	"number": doc.Number, "integer": doc.Number, "int": doc.Number, "float": doc.Number, "decimal": doc.Number,
	"boolean": doc.YesNo, "bool": doc.YesNo, "true/false": doc.YesNo, "y/n": doc.YesNo,
}

// statedKind returns the kind that a note beside a name states, such as "string" or "yes/no", or else KindAuto.
func statedKind(note string) string {
	first, second, _ := strings.Cut(note, "/")
	yes, _ := value.Canonical(doc.YesNo, strings.TrimSpace(first), value.Hints{})
	no, _ := value.Canonical(doc.YesNo, strings.TrimSpace(second), value.Hints{})
	if yes == "yes" && no == "no" {
		return string(doc.YesNo)
	}
	return string(typeNames[strings.ToLower(strings.TrimSpace(note))])
}
