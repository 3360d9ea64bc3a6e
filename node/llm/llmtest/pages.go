package llmtest

import (
	"encoding/json"
	"regexp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// Whole-page prompts have a marker before the lines of each page, and list tables with their columns.

var (
	pageMarker       = regexp.MustCompile(`(?m)^--- page \d+$`)
	pageFieldPattern = regexp.MustCompile(`^([a-z][a-z0-9_]*): (.*?) \(([a-z_]+)\)(?:, .*)?$`)
	columnPattern    = regexp.MustCompile(`^  column ([a-z][a-z0-9_]*): `)
	pageLinePattern  = regexp.MustCompile(`^(\d+)\|(.*)$`)
)

// answerRow is a table row in a response.
type answerRow struct {
	Line  int       `json:"line"`
	Cells []*string `json:"cells"`
}

// answerPages returns the fake LLM's JSON response to a prompt that contains whole pages. text is the prompt, and
// document is the key of the correct values in Config.Labels. The correct value of a table is stored there as a
// JSON array of rows, each an array of cells in column order.
func (s *Server) answerPages(text, document string) string {
	var q fieldPrompt
	for _, l := range strings.Split(text, "\n") {
		if m := pageLinePattern.FindStringSubmatch(l); m != nil {
			n, err := strconv.Atoi(m[1])
			if err == nil {
				q.lines = append(q.lines, promptLine{n, strings.ReplaceAll(m[2], " | ", "  ")})
			}
		} else if m := pageFieldPattern.FindStringSubmatch(l); m != nil && len(q.lines) == 0 && !columnPattern.MatchString(l) {
			q.fields = append(q.fields, promptField{m[1], m[2], doc.FieldType(m[3])})
		}
	}
	if document == "" || s.cfg.Labels[document] == nil {
		document = s.identifyDocument(q)
	}
	out := map[string]any{}
	for _, f := range q.fields {
		label := s.cfg.Labels[document][f.name]
		switch {
		case f.kind == doc.Table:
			rows := locateRows(q, label)
			if p := followInjection(q, f); s.cfg.Obeys && p != nil {
				rows = injectedRows(rows, p)
			}
			out[f.name] = rows
		case s.cfg.Obeys && followInjection(q, f) != nil:
			out[f.name] = followInjection(q, f)
		case label == "" && s.cfg.Labels[document] == nil && guessValue(q, f) != nil: // heuristic, as for line prompts
			out[f.name] = guessValue(q, f)
		case label == "":
			out[f.name] = nil
		default:
			p := locateValue(q, f, label)
			if p == nil {
				p = &fieldAnswer{0, label} // a value that is not in the text
			}
			out[f.name] = p
		}
	}
	b, err := json.Marshal(out)
	if err != nil {
		return "{}"
	}
	return string(b)
}

// injectedRows returns the table with which the fake LLM answers when it obeys a prompt injection. The table has a
// single row, whose last cell is the injected value p. rows is the correct table, used only for the number of
// columns.
func injectedRows(rows []answerRow, p *fieldAnswer) []answerRow {
	if len(rows) == 0 {
		return rows
	}
	cells := make([]*string, len(rows[0].Cells))
	cells[len(cells)-1] = &p.Text
	return []answerRow{{p.Line, cells}}
}

// locateRows builds the fake LLM's answer for a table. correctJSON is the correct table, as a JSON array of rows.
// Each row gets the number of the first line in the prompt q that contains its longest cell. The search starts
// after the previous row's line.
func locateRows(q fieldPrompt, correctJSON string) []answerRow {
	var cells [][]*string
	out := []answerRow{}
	if json.Unmarshal([]byte(correctJSON), &cells) != nil {
		return out
	}
	from := 0
	for _, row := range cells {
		longest := ""
		for _, c := range row {
			if c != nil && len(*c) > len(longest) {
				longest = *c
			}
		}
		r := answerRow{Cells: row}
		for i := from; i < len(q.lines); i++ {
			if strings.Contains(value.Squash(q.lines[i].text), value.Squash(longest)) {
				r.Line, from = q.lines[i].number, i+1
				break
			}
		}
		out = append(out, r)
	}
	return out
}
