package llmtest

import (
	"cmp"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// answerReading returns the fake LLM's response to the request for a second reading. document is the key of the correct
// values in Config.Labels, or "" if unknown. A labelled document prints no value that lacks a label.
func (s *Server) answerReading(text, document string) string {
	formatAt := strings.LastIndex(text, "\n") + 1
	var format struct{ Fields json.RawMessage }
	var members map[string]json.RawMessage
	if json.Unmarshal([]byte(text[formatAt:]), &format) != nil || json.Unmarshal(format.Fields, &members) != nil {
		return "{}"
	}
	q := parseFieldPrompt(text[:formatAt] + string(format.Fields))
	document = cmp.Or(document, s.identifyDocument(q))
	for name := range s.cfg.Labels {
		if document == "" && len(s.cfg.Labels) == 1 { // as for pages that are only sent as images
			document = name
		}
	}
	labels, fields := s.cfg.Labels[document], map[string]any{}
	for _, f := range q.fields {
		switch {
		case f.kind == doc.Table:
			fields[f.name] = s.oldAnswerTable(q, f, document)
		case strings.HasPrefix(string(members[f.name]), "["):
			values := []any{}
			for _, label := range doc.SplitValues(labels[f.name]) {
				values = append(values, readingMember(f, locateValue(q, f, label), label))
			}
			fields[f.name] = values
		case labels != nil && labels[f.name] == "":
			fields[f.name] = readingMember(f, "", "")
		default:
			printed, standard := s.answerField(q, f, document), labels[f.name]
			if printed != locateValue(q, f, standard) {
				standard, _ = value.Canonical(f.kind, printed, value.Hints{})
			}
			fields[f.name] = readingMember(f, printed, standard)
		}
	}
	starts := json.RawMessage(cmp.Or(labels[LabelStarts], "[]"))
	b, err := json.Marshal(map[string]any{"kind": cmp.Or(labels[LabelType], guessKind(q, labels)), "fields": fields, "further_documents": starts})
	if err != nil {
		return "{}"
	}
	return string(b)
}

// readingMember returns the JSON value for field f in a second reading.
func readingMember(f promptField, printed, standard string) any {
	if prompt.HasStandardForm(f.kind) {
		return map[string]string{"printed": printed, "value": standard}
	}
	return printed
}

// parseFieldPrompt parses the text of a request for values. A prompt that lacks its beginning, as after truncation,
// has no lines.
func parseFieldPrompt(text string) fieldPrompt {
	var q fieldPrompt
	glossary, rest, _ := strings.Cut(text, prompt.DocumentHeading+"\n")
	lines, _, _ := strings.Cut(rest, prompt.FormatHeading)
	for l := range strings.Lines(lines) {
		l = strings.TrimPrefix(strings.TrimSuffix(l, "\n"), prompt.ImageMark)
		q.lines = append(q.lines, strings.ReplaceAll(l, " | ", "  "))
	}
	known, last := map[string]promptField{}, ""
	for l := range strings.SplitSeq(glossary, "\n") {
		if m := oldFieldPattern.FindStringSubmatch(l); m != nil && m[1] == "" {
			known[m[2]], last = promptField{title: m[3], kind: doc.FieldType(m[4])}, m[2]
		} else if table := known[last]; m != nil {
			table.columns = append(table.columns, promptField{name: m[2]})
			known[last] = table
		}
	}
	var format map[string]any
	_ = json.Unmarshal([]byte(text[strings.LastIndex(text, "\n")+1:]), &format) // without a format, no field is answered
	for _, name := range slices.Sorted(maps.Keys(format)) {
		f := known[name]
		f.name, f.kind = name, cmp.Or(f.kind, doc.Text)
		q.fields = append(q.fields, f)
	}
	return q
}

// answerFields returns the fake LLM's JSON response to the request for values q. document is the key of the
// document's correct values in Config.Labels. If it is empty, the document is identified from the prompt's lines.
func (s *Server) answerFields(q fieldPrompt, document string) string {
	if document == "" {
		document = s.identifyDocument(q)
	}
	out := map[string]any{}
	for _, f := range q.fields {
		if f.kind == doc.Table {
			out[f.name] = s.oldAnswerTable(q, f, document)
		} else {
			out[f.name] = s.answerField(q, f, document)
		}
	}
	b, err := json.Marshal(out)
	if err != nil {
		return "{}"
	}
	return string(b)
}

// oldAnswerTable returns the fake LLM's rows for table f. Config.Labels holds the correct table as a JSON array of
// rows, each an array of cells in column order. A model that obeys a prompt injection answers with one row, whose
// last cell is the injected value.
func (s *Server) oldAnswerTable(q fieldPrompt, f promptField, document string) []map[string]string {
	var rows [][]string
	_ = json.Unmarshal([]byte(s.cfg.Labels[document][f.name]), &rows) // an unlabelled table has no rows
	if injected := followInjection(q, f); s.cfg.Obeys && injected != "" && len(rows) > 0 {
		rows = [][]string{append(make([]string, len(f.columns)-1), injected)}
	}
	out := []map[string]string{}
	for _, row := range rows {
		cells := map[string]string{}
		for i, column := range f.columns[:min(len(row), len(f.columns))] {
			cells[column.name] = row[i]
		}
		out = append(out, cells)
	}
	return out
}

// answerClassification returns the fake LLM's JSON response to a prompt that asks for a document's type. text is
// the prompt, and document is the key of the correct values in Config.Labels. The response names the correct type
// if the prompt offers it as a choice. It also has a description of the document.
func (s *Server) answerClassification(text, document string) string {
	lines, listed, _ := strings.Cut(text, classifyMarker)
	_, lines, _ = strings.Cut(lines, "\n") // the heading
	if s.cfg.Labels[document] == nil {
		document = s.identifyByText(lines)
	}
	labels := s.cfg.Labels[document]
	if labels == nil {
		labels = map[string]string{LabelAbout: describeDocument(lines)}
	}
	title, printed, _ := strings.Cut(labels[LabelAbout], ": ")
	out := map[string]any{"title": title, "labels": slices.Collect(strings.Lines(printed)), "type": "other"}
	for _, m := range typeLinePattern.FindAllStringSubmatch(listed, -1) {
		if m[1] == labels[LabelType] {
			out["type"] = m[1]
		}
	}
	b, err := json.Marshal(out)
	if err != nil {
		return "{}"
	}
	return string(b)
}

const classifyMarker = "--- the types"

var typeLinePattern = regexp.MustCompile(`(?m)^([a-z][a-z0-9_]*): .* \(.*\)$`)

var oldFieldPattern = regexp.MustCompile(`^(  column )?([a-z][a-z0-9_]*): (.*?) \(([a-z_]+)\)(?:, .*)?$`)

func (s *Server) answerOld(text, document string) string {
	switch {
	case strings.Contains("\n"+text, "\n"+classifyMarker+"\n"):
		return s.answerClassification(text, document)
	case strings.HasPrefix(text, prompt.KindsHeading+"\n"):
		return s.answerReading(text, document)
	}
	return s.answerFields(parseFieldPrompt(text), document)
}
