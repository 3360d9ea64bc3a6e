package doctypes

import (
	_ "embed"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// Users can describe a type before they have an example document: "Payslips: employee, month, net pay, and all
// deductions as a table". describe.json holds the keywords for parsing such descriptions, for all languages
// together.

//go:embed describe.json
var describeJSON []byte

// descriptionKeywords returns the parsed content of describe.json.
var descriptionKeywords = sync.OnceValue(func() (w struct {
	Table, TableOf, Between, Before, With []string
	Kinds                                 map[doc.FieldType][]string
	Names                                 map[string]doc.FieldType // words that give a type only if they stand alone
}) {
	if err := json.Unmarshal(describeJSON, &w); err != nil {
		panic("catalogue: describe.json: " + err.Error())
	}
	return w
})

// parseDescription builds a draft document type from a user's description, such as "Delivery note: number, date".
func parseDescription(text string) doc.Type {
	title, list := cutTitle(tableOf().ReplaceAllString(text, "$1 ($2,)"))
	t := doc.Type{Title: strings.TrimSpace(title)}
	if t.Title != "" {
		t.Keywords = []string{t.Title}
	}
	t.Fields = parseFieldList(bracketColumns(list), false)
	return t
}

// tableWithColumns matches a phrase such as "as a table with", and the list that follows it up to a semicolon.
var tableWithColumns = sync.OnceValue(func() *regexp.Regexp {
	k := descriptionKeywords()
	return regexp.MustCompile(`(?i)(` + strings.Join(k.Table, "|") + `) (?:` + strings.Join(k.With, "|") + `) ([^;()]+)(;|$)`)
})

// tableOf matches a phrase such as "table of rents with year and amount": the name of the table, and its columns up to a
// semicolon or the end of the line.
var tableOf = sync.OnceValue(func() *regexp.Regexp {
	k := descriptionKeywords()
	return regexp.MustCompile(`(?i)\b(?:` + strings.Join(k.TableOf, "|") + `) ([^,;:()\n]+?) (?:` + strings.Join(k.With, "|") + `) ([^;()\n]+)`)
})

// bracketColumns rewrites "entries as a table with date, hours" as "entries as a table (date, hours)".
func bracketColumns(list string) string {
	return tableWithColumns().ReplaceAllString(list, "$1 ($2)$3")
}

// cutTitle splits a description into its title and its list of fields. The title ends at a colon, at a word such as
// "with" or a dash within the first item, or with a first line that is followed by a list. Lines separate fields too.
func cutTitle(text string) (title, list string) {
	var lines []string
	for line := range strings.Lines(text) {
		if line = strings.Join(strings.Fields(strings.TrimLeft(line, "-*• \t")), " "); line != "" {
			lines = append(lines, line)
		}
	}
	list = strings.Join(lines, ", ")
	first := list[:strings.IndexAny(list+",", ",;(:")]
	words := strings.Fields(first)
	for len(words) > 1 && slices.Contains(descriptionKeywords().Before, strings.ToLower(words[0])) {
		words = words[1:]
	}
	end := slices.IndexFunc(words, func(w string) bool { return slices.Contains(descriptionKeywords().With, strings.ToLower(w)) })
	before, after, hasColon := strings.Cut(list, ":")
	switch {
	case hasColon:
		return before, after
	case end > 0:
		return upperFirst(strings.Join(words[:end], " ")), strings.Join(words[end+1:], " ") + list[len(first):]
	case len(lines) > 1 && lines[0] == first && len(splitFieldList(lines[1])) > 1:
		return first, list[len(first):]
	}
	return "", list
}

func upperFirst(text string) string {
	runes := []rune(text)
	runes[0] = unicode.ToUpper(runes[0])
	return string(runes)
}

// parseFieldList builds field specifications from a free-text list. If areColumns is set, the items are table columns
// and cannot be tables themselves.
func parseFieldList(list string, areColumns bool) []doc.FieldSpec {
	var out []doc.FieldSpec
	taken := map[string]bool{}
	for _, item := range splitFieldList(list) {
		f := doc.FieldSpec{Type: doc.Text}
		rest, isColumn, ok := cutTable(item)
		switch {
		case ok && !areColumns:
			item, f.Type = rest, doc.Table
			if f.Columns = parseFieldList(isColumn, true); len(f.Columns) == 0 {
				f.Columns = []doc.FieldSpec{{Name: "description", Type: doc.Text}, {Name: "amount", Type: doc.Money}}
			}
		case isColumn != "": // the printed label: "net pay (Auszahlung)"
			item, f.Labels = rest, []string{isColumn}
		}
		words := strings.Fields(item)
		for len(words) > 1 && slices.Contains(descriptionKeywords().Before, strings.ToLower(words[0])) {
			words = words[1:]
		}
		if item = strings.Trim(strings.Join(words, " "), " .;"); item == "" {
			continue
		}
		f.Title, f.Name, f.Labels = upperFirst(item), slug(item, taken), append(f.Labels, upperFirst(item))
		taken[f.Name] = true
		if f.Type != doc.Table {
			f.Type = guessFieldType(item)
		}
		out = append(out, f)
	}
	return out
}

// splitFieldList splits a list at commas, semicolons and words such as "and", except inside brackets.
func splitFieldList(list string) []string {
	var out []string
	depth, from := 0, 0
	cut := func(position, next int) {
		out = append(out, strings.TrimSpace(list[from:position]))
		from = next
	}
	for i := 0; i < len(list); i++ {
		switch list[i] {
		case '(':
			depth++
		case ')':
			depth--
		case ',', ';':
			if depth == 0 {
				cut(i, i+1)
			}
		case ' ':
			word, _, _ := strings.Cut(list[i+1:], " ")
			if depth == 0 && i > from && slices.Contains(descriptionKeywords().Between, strings.ToLower(word)) {
				cut(i, i+1+len(word))
			}
		}
	}
	cut(len(list), len(list))
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}

var brackets = regexp.MustCompile(`\s*\(([^()]*)\)\s*`)

// cutTable parses one item of a user's field list, such as "items (quantity, price)". ok reports whether the item
// describes a table, by a table keyword or a comma in brackets. columns is the text inside the brackets. rest is
// the item without the brackets and the keyword.
func cutTable(item string) (rest, columns string, ok bool) {
	for _, words := range descriptionKeywords().Table {
		if i := strings.Index(strings.ToLower(item), words); i >= 0 && i+len(words) <= len(item) {
			item, ok = item[:i]+item[i+len(words):], true
			break
		}
	}
	if m := brackets.FindStringSubmatch(item); m != nil {
		columns, item = m[1], brackets.ReplaceAllString(item, " ")
		ok = ok || strings.Contains(columns, ",")
	}
	return item, columns, ok
}

// guessFieldType guesses a field's data type from keywords in item, the user's description of the field. If
// several keywords occur, the last one decides. A long keyword may also end a compound, as in "Personalnummer".
// Without a keyword, the type is Text.
func guessFieldType(item string) doc.FieldType {
	const minCompoundEnd = 6
	if kind, ok := descriptionKeywords().Names[strings.ToLower(item)]; ok {
		return kind
	}
	text := " " + strings.ToLower(item) + " "
	best, position := doc.Text, -1
	for _, kind := range fieldTypes {
		for _, word := range descriptionKeywords().Kinds[kind] {
			if len(word) < minCompoundEnd {
				word = " " + word
			}
			if i := strings.LastIndex(text, word+" "); i >= 0 && i+len(word) > position {
				best, position = kind, i+len(word)
			}
		}
	}
	return best
}
