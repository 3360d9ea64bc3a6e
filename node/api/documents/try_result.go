package documents

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/ui"
)

// Limits of what the page that tries a schema shows.
const (
	maxShownPages   = 6
	maxShownLines   = 3000
	maxInlineSchema = 4000 // bytes in the curl command
)

// PageImage is the image of a page of a file that is not stored.
type PageImage struct {
	Number        int
	Width, Height int // of the page, in the unit of its boxes
	JPEG          []byte
}

// PagesToShow returns the numbers of the first pages on which r has values, or else the first page.
func PagesToShow(r doc.Result) []int {
	pages := map[int]bool{}
	for _, f := range r.Fields {
		for _, value := range append(slices.Concat(f.Rows...), f) {
			if value.Page > 0 {
				pages[value.Page] = true
			}
		}
	}
	if len(pages) == 0 {
		return []int{1}
	}
	return slices.Sorted(maps.Keys(pages))[:min(len(pages), maxShownPages)]
}

// shownStatuses is the order of the legend.
var shownStatuses = []doc.ValueStatus{
	doc.ValueConfirmed, doc.ValuePrinted, doc.ValueDerived, doc.ProblemUnchecked,
	doc.ValueGuessed, doc.ValueDisputed, doc.ValueNotOnPage,
}

// shownStatus returns the status of v, with unchecked values apart from other derived ones.
func shownStatus(v doc.ExtractedValue) doc.ValueStatus {
	if v.Unchecked {
		return doc.ProblemUnchecked
	}
	return v.Status
}

// tryResultView converts an extraction and the images of its pages to their view model.
func tryResultView(out doc.Extraction, images []PageImage) (*ui.TryResult, error) {
	var indented bytes.Buffer
	if err := json.Indent(&indented, out.Data, "", "  "); err != nil {
		return nil, fmt.Errorf("format the result: %w", err)
	}
	view := &ui.TryResult{
		JSON: indented.String(), PageCount: out.Pages, Requests: out.Usage.Questions, NotFound: out.NotFound, Notes: out.Warnings,
		Problems: remarkViews(out.Problems), Doubts: remarkViews(out.Doubts),
	}
	if out.Usage.Micros > 0 {
		view.Cost = budget.FormatMicros(out.Usage.Micros) + " " + out.Usage.Currency
	}
	for _, image := range images {
		view.Pages = append(view.Pages, ui.TryPage{Number: image.Number, Width: image.Width, Height: image.Height, JPEG: image.JPEG})
	}
	var path jsonPath
	for text := range strings.Lines(view.JSON) {
		if view.IsCut = len(view.Lines) == maxShownLines; view.IsCut {
			break
		}
		line, pointer := path.parseLine(strings.TrimSuffix(text, "\n"))
		if v, ok := out.Values[pointer]; ok && line.Value != "" {
			line.Status, line.Page, line.Passage = string(shownStatus(v)), v.Page, v.Evidence
			at := slices.IndexFunc(view.Pages, func(p ui.TryPage) bool { return p.Number == v.Page })
			if line.HasBox = at >= 0 && v.Box != nil; line.HasBox {
				b := *v.Box
				box := ui.TryBox{Line: len(view.Lines), Pointer: pointer, Status: line.Status, X: b[0], Y: b[1], Width: b[2] - b[0], Height: b[3] - b[1]}
				view.Pages[at].Boxes = append(view.Pages[at].Boxes, box)
			}
		}
		view.Lines = append(view.Lines, line)
	}
	counts := map[doc.ValueStatus]int{}
	for _, v := range out.Values {
		counts[shownStatus(v)]++
	}
	for _, status := range shownStatuses {
		if counts[status] > 0 {
			view.Statuses = append(view.Statuses, ui.StatusCount{Status: string(status), Values: counts[status]})
		}
	}
	return view, nil
}

func remarkViews(remarks []doc.ExtractionProblem) (views []ui.TryRemark) {
	for _, r := range remarks {
		views = append(views, ui.TryRemark{Pointer: r.Pointer, Code: r.Code, Message: r.Message})
	}
	return views
}

// jsonPath follows the lines of indented JSON. It has one entry for each object or array that is open.
type jsonPath []jsonContainer

type jsonContainer struct {
	pointer string
	items   int
}

var pointerEscaper = strings.NewReplacer("~", "~0", "/", "~1")

// parseLine splits the next line of the output of json.Indent. If the line has a scalar, it also returns its JSON pointer.
func (p *jsonPath) parseLine(text string) (line ui.JSONLine, pointer string) {
	rest := strings.TrimLeft(text, " ")
	line.Depth = (len(text) - len(rest)) / 2
	if strings.HasPrefix(rest, "}") || strings.HasPrefix(rest, "]") {
		*p, line.Before = (*p)[:len(*p)-1], rest
		return line, ""
	}
	if len(*p) > 0 {
		parent := &(*p)[len(*p)-1]
		token := strconv.Itoa(parent.items)
		parent.items++
		var key string
		if d := json.NewDecoder(strings.NewReader(rest)); d.Decode(&key) == nil && strings.HasPrefix(rest[d.InputOffset():], ": ") {
			end := int(d.InputOffset()) + len(": ")
			token, line.Before, rest = pointerEscaper.Replace(key), rest[:end], rest[end:]
		}
		pointer = parent.pointer + "/" + token
	}
	if rest == "{" || rest == "[" {
		*p, line.Before = append(*p, jsonContainer{pointer: pointer}), line.Before+rest
		return line, ""
	}
	line.Value = strings.TrimSuffix(rest, ",")
	line.After = rest[len(line.Value):]
	return line, pointer
}

// curlCommand returns the command for a POSIX shell that makes the same API call as the page. A long schema is not part
// of the command, and needsFile is then true.
func curlCommand(origin, fileName string, schema []byte) (command string, needsFile bool) {
	schemaPart := "--form-string " + shellQuote("schema="+string(schema))
	if needsFile = len(schema) > maxInlineSchema; needsFile {
		schemaPart = "-F schema=@schema.json"
	}
	// Within a part, curl treats commas and semicolons as separators unless the name is in double quotes.
	file := `file=@"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(fileName) + `"`
	return fmt.Sprintf("curl -sS -H \"Authorization: Bearer $KEY\" %s \\\n  -F %s \\\n  %s",
		shellQuote(origin+api.Prefix+"/extract"), shellQuote(file), schemaPart), needsFile
}

func shellQuote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
