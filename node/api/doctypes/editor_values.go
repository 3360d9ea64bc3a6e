package doctypes

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/node/result/preview"
	"github.com/recto-edge/recto/ui"
)

// maxShownValues limits the values in one row of the grid. The result tab has all of them.
const maxShownValues = 3

// statusOrder lists the statuses from the most to the least reliable.
var statusOrder = []doc.ValueStatus{
	doc.ValueConfirmed, doc.ValuePrinted, doc.ValueDerived, doc.ProblemUnchecked,
	doc.ValueGuessed, doc.ValueDisputed, doc.ValueNotOnPage,
}

// previewView converts the outcome of a preview, apart from its values.
func previewView(t doc.Type, out preview.Outcome, pages []preview.Page) (*ui.TypePreview, error) {
	view := &ui.TypePreview{
		PageCount: out.Pages, Model: string(out.Model), ModelName: out.ModelName, ModelError: out.ModelError,
		IsRedacted: out.Redacted, Requests: out.Usage.Questions, Cost: formatCost(out.Usage.Micros, out.Usage.Currency),
		Problems: remarkViews(t, out.Problems), Doubts: remarkViews(t, out.Doubts),
	}
	for _, warning := range out.Warnings {
		view.Notes = append(view.Notes, titlesOf(t).InWarning(warning))
	}
	if len(out.Data) > 0 {
		var indented bytes.Buffer
		if err := json.Indent(&indented, out.Data, "", "  "); err != nil {
			return nil, fmt.Errorf("format the result: %w", err)
		}
		view.JSON = indented.String()
	}
	for _, page := range pages {
		read := out.Reading.Pages[page.Number-1]
		words, err := json.Marshal(clickablePage{Words: read.Words, Ticks: read.Ticks, Labels: findBuiltInLabels(read.Words)})
		if err != nil {
			return nil, fmt.Errorf("encode the words of a page: %w", err)
		}
		view.Pages = append(view.Pages, ui.PreviewPage{
			Number: page.Number, Width: page.Width, Height: page.Height, JPEG: page.JPEG, Words: string(words),
		})
	}
	return view, nil
}

// remarkViews converts problems or doubts, with the titles of fields in place of JSON pointers. Fields with the same
// remark share a view.
func remarkViews(t doc.Type, remarks []doc.ExtractionProblem) (views []ui.PreviewRemark) {
	for _, remark := range remarks {
		message := pointerInText.ReplaceAllStringFunc(exampleCells.ReplaceAllString(remark.Message, ""), func(pointer string) string {
			return cmp.Or(titlesOf(t).At(pointer), pointer)
		})
		message = titlesOf(t).InWarning(message)
		i := slices.IndexFunc(views, func(v ui.PreviewRemark) bool { return v.Code == remark.Code && v.Message == message })
		if i < 0 {
			i, views = len(views), append(views, ui.PreviewRemark{Code: remark.Code, Message: message})
		}
		title := cmp.Or(titlesOf(t).At(remark.Pointer), strings.ReplaceAll(strings.Trim(remark.Pointer, "/"), "/", ": "))
		if title != "" && !slices.Contains(views[i].Fields, title) {
			views[i].Fields = append(views[i].Fields, title)
		}
	}
	return views
}

var (
	pointerInText = regexp.MustCompile(`\B(/[\pL\pN_*-]+)+`)
	exampleCells  = regexp.MustCompile(`(:| See) /\S+(, /\S+)+( and \d+ more)?$`) // the page marks all such cells
)

func titlesOf(t doc.Type) jsonschema.Titles {
	return jsonschema.Titles{Fields: t.Fields, Of: fieldTitle}
}

func pointerOf(spec doc.FieldSpec) string { return cmp.Or(spec.Pointer, "/"+spec.Name) }

// foundValues assigns the values of a preview to the rows of the grid.
type foundValues struct {
	docType  doc.Type
	outcome  preview.Outcome
	clicked  map[string]clickedValue
	nameCode func(table string, f doc.Field) string
	pages    []ui.PreviewPage // receive the boxes of the values
}

// describe returns what was found for a field, or for a column of the named table.
func (v *foundValues) describe(row typedraft.Row, table string) *ui.FoundValue {
	view := &ui.FoundValue{ID: table + "." + row.Field}
	spec, _ := v.docType.Field(cmp.Or(table, row.Field))
	for _, f := range v.outcome.Result.Fields {
		switch {
		case f.Name != spec.Name:
		case table != "":
			v.addColumn(view, spec, f.Rows, row.Field)
		case spec.Type == doc.Table:
			view.Rows += len(f.Rows)
		case spec.Repeated:
			v.add(view, "", f, pointerOf(spec)+"/"+strconv.Itoa(len(view.Texts)+view.More))
		default:
			v.add(view, "", f, pointerOf(spec))
		}
	}
	for name, clicked := range v.clicked {
		if value.Squash(name) != value.Squash(row.Name) { // applying a row may capitalise its name
			continue
		}
		isClicked := func(f doc.Field) bool { return f.Name == row.Field && matchesPrinted(f.Type, f.Value, clicked.Value) }
		isInRows := func(f doc.Field) bool {
			return f.Name == table && slices.ContainsFunc(slices.Concat(f.Rows...), isClicked)
		}
		if found := v.outcome.Result.Fields; !slices.ContainsFunc(found, isClicked) && !slices.ContainsFunc(found, isInRows) {
			view.MissedClick, view.Obstacle = clicked.Value, v.findObstacle(spec, clicked)
		}
	}
	return view
}

// addColumn adds the cells of the named column to view.
func (v *foundValues) addColumn(view *ui.FoundValue, table doc.FieldSpec, rows [][]doc.Field, name string) {
	column, _ := doc.Type{Fields: table.Columns}.Field(name)
	for i, cells := range rows {
		for _, cell := range cells {
			if cell.Name == name {
				v.add(view, table.Name, cell, pointerOf(table)+"/"+strconv.Itoa(i)+pointerOf(column))
			}
		}
	}
}

// add adds a value to view, which keeps the least reliable status, and draws the value's box on its page.
func (v *foundValues) add(view *ui.FoundValue, table string, f doc.Field, pointer string) {
	if f.Value == "" {
		return
	}
	if len(view.Texts) < maxShownValues {
		view.Texts = append(view.Texts, strings.TrimSpace(v.nameCode(table, f)+" "+cmp.Or(f.Unit, f.Currency)))
	} else {
		view.More++
	}
	status := v.outcome.Values[pointer].Status
	if v.outcome.Values[pointer].Unchecked {
		status = doc.ProblemUnchecked
	}
	if slices.Index(statusOrder, status) > slices.Index(statusOrder, doc.ValueStatus(view.Status)) {
		view.Status = string(status)
	}
	at := slices.IndexFunc(v.pages, func(p ui.PreviewPage) bool { return p.Number == f.Page })
	if b := f.Box; at >= 0 && b != nil {
		v.pages[at].Boxes = append(v.pages[at].Boxes, ui.PreviewBox{
			Value: view.ID, Status: string(status), X: b[0], Y: b[1], Width: b[2] - b[0], Height: b[3] - b[1],
		})
	}
}
