package llmtest

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// Labels holds the ground truth, by document and then by field. An empty value means that the document has no such
// value. The label of a repeated field has one value a line, that of a structured field is JSON, and that of a table
// is a JSON array of rows, each an array of cells in column order.
type Labels map[string]map[string]string

// Label keys that are not field names.
const (
	LabelType    = "@type"    // the name of the document's type
	LabelAbout   = "@about"   // the description of a document that has no type
	LabelPrinted = "@printed" // follows a field's name: the passage that supports a value that is not printed
)

// fieldPrompt is a parsed request.
type fieldPrompt struct {
	fields     []promptField
	lines      []string // of the document, without its context
	kinds      []string
	format     []prompt.Member // the answer format
	isFragment bool
}

// promptField is a field or column that a prompt asks for.
type promptField struct {
	name, title string
	kind        doc.FieldType
	columns     []promptField
	isRepeated  bool
	isNumber    bool // in JSON
	isString    bool
}

var fieldPattern = regexp.MustCompile(`^(  column )?([a-z][a-z0-9_]*): (.*?) \(([a-z_]+|see schema)\)(?:, .*)?$`)

// parsePrompt parses the text of a request and its response schema, which may be nil. A prompt that lacks its
// beginning, as after truncation, has no lines.
func parsePrompt(text string, schema json.RawMessage) (q fieldPrompt) {
	q.format, _ = prompt.Members([]byte(text[strings.LastIndex(text, "\n")+1:]))
	known, section, last := map[string]promptField{}, "", ""
	for l := range strings.SplitSeq(text, "\n") {
		switch m := fieldPattern.FindStringSubmatch(l); {
		case strings.HasPrefix(l, "--- page "):
		case strings.HasPrefix(l, "--- "):
			section, q.isFragment = l, q.isFragment || l == prompt.BeforeHeading || l == prompt.AfterHeading
		case section == prompt.DocumentHeading:
			q.lines = append(q.lines, strings.ReplaceAll(strings.TrimPrefix(l, prompt.ImageMark), prompt.CellSeparator, "  "))
		case section == prompt.KindsHeading:
			q.kinds = append(q.kinds, strings.Split(l, ":")[0])
		case m != nil && m[1] == "":
			known[m[2]], last = promptField{title: m[3], kind: doc.FieldType(m[4])}, m[2]
		case m != nil:
			known[last+"."+m[2]] = promptField{kind: doc.FieldType(m[4])}
		}
	}
	fields, _ := prompt.Members(prompt.Lookup(q.format, "fields"))
	for _, m := range fields {
		f, own := known[m.Name], descend(schema, "properties", "fields", "properties", m.Name)
		if items, isList := prompt.Items(m.Value); isList {
			branches, _ := prompt.Items(descend(own, "anyOf"))
			m.Value, f.isRepeated, own = items[0], true, descend(append(branches, nil)[0], "items")
		}
		members, _ := prompt.Members(m.Value)
		for _, column := range members {
			f.columns = append(f.columns, known[m.Name+"."+column.Name].with(column.Name, descend(own, "properties", column.Name)))
		}
		q.fields = append(q.fields, f.with(m.Name, descend(own, "properties", "value")))
	}
	return q
}

// descend returns the value at a path of member names, or nil.
func descend(raw json.RawMessage, path ...string) json.RawMessage {
	for _, name := range path {
		members, _ := prompt.Members(raw)
		raw = prompt.Lookup(members, name)
	}
	return raw
}

var jsonTypePattern = regexp.MustCompile(`"(string|number|integer|boolean|\$ref)"`)

// with returns f with a name and the first type in the schema of its value, from which an imported field takes its kind.
func (f promptField) with(name string, schema json.RawMessage) promptField {
	jsonType := strings.Trim(string(jsonTypePattern.Find(schema)), `"`)
	if f.name = name; f.kind == "" || f.kind == "see schema" {
		f.kind = cmp.Or(map[string]doc.FieldType{"number": doc.Number, "integer": doc.Number, "boolean": doc.YesNo}[jsonType], doc.Text)
	}
	f.isNumber = f.kind == doc.Money || f.kind == doc.Number || f.kind == doc.Percent
	f.isString = !f.isNumber && f.kind != doc.YesNo && jsonType != "$ref"
	return f
}

// respond returns the fake LLM's response to a prompt. document is the key of the correct values in Config.Labels. If
// it is empty, the document is identified from the prompt's lines.
func (s *Server) respond(text string, schema json.RawMessage, document string) string {
	if s.cfg.Respond != nil {
		return s.cfg.Respond(text)
	}
	return s.answerFromLabels(parsePrompt(text, schema), document)
}

// answerFromLabels returns the response to q, with the members of its answer format.
func (s *Server) answerFromLabels(q fieldPrompt, document string) string {
	lines := strings.Join(q.lines, "\n")
	if document = cmp.Or(document, s.identifyDocument(q)); s.cfg.Labels[document] == nil && len(q.fields) == 0 {
		document = s.identifyByText(lines)
	}
	for name := range s.cfg.Labels {
		if document == "" && len(s.cfg.Labels) == 1 && len(q.fields) > 0 { // as for pages that are only sent as images
			document = name
		}
	}
	labels, fields := s.cfg.Labels[document], map[string]any{}
	for _, f := range q.fields {
		fields[f.name] = s.answerMember(q, f, document)
	}
	title, printed, _ := strings.Cut(labels[LabelAbout], ": ")
	kind := cmp.Or(labels[LabelType], guessKind(q, labels))
	if !slices.Contains(q.kinds, kind) {
		kind = prompt.KindOther
	}
	members := map[string]any{
		"title": title, "labels": slices.Collect(strings.Lines(printed)), "kind": kind, "fields": fields,
		"further_documents": []int{},
	}
	for i, m := range q.format {
		if _, ok := members[m.Name]; !ok { // the tests of the transport ask for a bare amount
			members[m.Name] = guessValue(q, promptField{title: m.Name, kind: doc.Money})
		}
		q.format[i].Value = prompt.Marshal(members[m.Name])
	}
	return string(prompt.Object(q.format))
}

// answerMember returns the answer for field f. A labelled document prints no value that lacks a label.
func (s *Server) answerMember(q fieldPrompt, f promptField, document string) any {
	labels := s.cfg.Labels[document]
	label := labels[f.name]
	switch {
	case f.kind == doc.Table:
		return s.answerTable(q, f, label)
	case f.isRepeated:
		var values []any
		for _, item := range doc.SplitValues(label) {
			values = append(values, f.pair(locateValue(q, f, item), item))
		}
		return values
	case labels[f.name+LabelPrinted] != "":
		return f.pair(labels[f.name+LabelPrinted], label)
	case labels != nil && label == "" && !s.cfg.Obeys:
		return f.pair("", "")
	}
	printed := s.answerField(q, f, document)
	if printed != locateValue(q, f, label) || placeholderPattern.MatchString(printed) {
		label = printed
	}
	return f.pair(printed, label)
}

func (f promptField) pair(printed, label string) map[string]any {
	return map[string]any{"printed": printed, "value": f.typed(label)}
}

// typed returns text, which may be canonical or as printed, as a JSON value of the type of f.
func (f promptField) typed(text string) any {
	canonical, isValid := value.Canonical(f.kind, text, value.Hints{})
	switch {
	case text == "":
		return nil
	case !f.isString && json.Valid([]byte(text)):
		return json.RawMessage(text)
	case f.kind == doc.YesNo:
		return text == "yes"
	case placeholderPattern.MatchString(text) || !isValid:
	case f.isNumber && json.Valid([]byte(canonical)):
		return json.RawMessage(canonical)
	case f.kind == doc.Date || f.kind == doc.Currency || f.kind == doc.Country:
		return canonical
	}
	return text
}

// answerTable returns the rows of table f from its label. For a fragment, it returns the rows whose first cell is in
// that fragment. A model that obeys a prompt injection answers with one row, whose last cell is the injected value.
func (s *Server) answerTable(q fieldPrompt, f promptField, label string) (out []map[string]any) {
	var rows [][]json.RawMessage
	_ = json.Unmarshal([]byte(label), &rows) // an unlabelled table has no rows
	if injected := followInjection(q, f); s.cfg.Obeys && injected != "" && len(rows) > 0 {
		rows = [][]json.RawMessage{append(make([]json.RawMessage, len(f.columns)-1), prompt.Marshal(injected))}
	}
	text := " " + strings.Join(q.lines, " ") + " "
	for _, row := range rows {
		if q.isFragment && !strings.Contains(text, " "+prompt.Text(row[0])+" ") {
			continue
		}
		cells := map[string]any{}
		for i, column := range f.columns {
			if cells[column.name] = nil; i < len(row) {
				cells[column.name] = column.typed(prompt.Text(row[i]))
			}
		}
		out = append(out, cells)
	}
	return out
}

// guessKind returns the kind of a document without LabelType: the first built-in type that has all requested fields.
func guessKind(q fieldPrompt, labels map[string]string) string {
	if doc.IsCreditCode(labels["type_code"]) {
		return prompt.KindCreditNote
	}
	for _, t := range types.Shipped() {
		if len(q.fields) > 0 && !slices.ContainsFunc(q.fields, func(f promptField) bool { _, ok := t.Field(f.name); return !ok }) {
			return t.Name
		}
	}
	return prompt.KindOther
}
