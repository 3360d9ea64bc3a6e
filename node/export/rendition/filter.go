package rendition

import (
	"fmt"
	"slices"

	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// Limits for the content of one page, including its forms.
const (
	maxContentBytes = 4 << 20
	maxFormDepth    = 8
)

// invisibleMode is the text rendering mode that paints nothing.
const invisibleMode = 3

// contentFilter removes unused resources from a page, and optionally the text layer that a scanner has added.
type contentFilter struct {
	budget        int  // bytes of content that may still be parsed
	removesHidden bool // remove text in invisibleMode
	removesAll    bool // remove all text, because images cover it

	sawText    bool
	keptHidden bool // hidden text remains, because visible text depends on its position
}

func showsText(op pdf.Operation) bool {
	return slices.Contains([]string{"Tj", "TJ", "'", `"`}, op.Operator)
}

// filter returns the filtered contents and resources of a page or form. It changes neither argument. invisible is the
// inherited state of the text rendering mode.
func (f *contentFilter) filter(contents, resources pdf.Object, invisible bool, depth int) (pdf.Object, pdf.Dict, error) {
	operations, err := pdf.ParseContent(contents, &f.budget)
	if err != nil {
		return nil, nil, err
	}
	used := pdf.SelectResources(pdf.As[pdf.Dict](resources), collectNames(operations))
	count := len(operations)
	operations, forms := f.removeText(operations, invisible)
	if len(operations) < count {
		contents = &pdf.Stream{Data: pdf.FormatContent(operations)}
	}
	objects := pdf.As[pdf.Dict](used["XObject"])
	for _, use := range forms {
		if form := pdf.As[*pdf.Stream](objects[use.name]); form != nil && pdf.As[pdf.Name](form.Dict["Subtype"]) == "Form" {
			if objects[use.name], err = f.filterForm(form, resources, use.invisible, depth+1); err != nil {
				return nil, nil, err
			}
		}
	}
	return contents, used, nil
}

func (f *contentFilter) filterForm(form *pdf.Stream, inherited pdf.Object, invisible bool, depth int) (*pdf.Stream, error) {
	if depth > maxFormDepth {
		return nil, fmt.Errorf("forms are nested too deeply: %w", pdf.ErrSyntax)
	}
	if form.Dict["Resources"] != nil {
		inherited = form.Dict["Resources"]
	}
	contents, resources, err := f.filter(form, inherited, invisible, depth)
	if err != nil {
		return nil, err
	}
	filtered := pdf.As[*pdf.Stream](contents)
	dict := withEntry(form.Dict, "Resources", resources)
	dict["Filter"], dict["DecodeParms"] = filtered.Dict["Filter"], filtered.Dict["DecodeParms"]
	return &pdf.Stream{Dict: dict, Data: filtered.Data}, nil
}

// collectNames returns the names among the operands of operations.
func collectNames(operations []pdf.Operation) map[pdf.Name]bool {
	named := map[pdf.Name]bool{}
	for _, op := range operations {
		for _, operand := range op.Operands {
			named[pdf.As[pdf.Name](operand)] = true
		}
	}
	return named
}

// objectUse is an external object that content paints, and whether text is invisible wherever it does so.
type objectUse struct {
	name      pdf.Name
	invisible bool
}

// removeText removes the operations that show hidden text, and lists the external objects that are painted.
func (f *contentFilter) removeText(operations []pdf.Operation, invisible bool) (kept []pdf.Operation, objects []objectUse) {
	var saved []bool
	var start, visible, hidden int // of the current text object
	indexes := map[pdf.Name]int{}
	for _, op := range operations {
		f.sawText = f.sawText || showsText(op)
		switch kept = append(kept, op); {
		case op.Operator == "q":
			saved = append(saved, invisible)
		case op.Operator == "Q" && len(saved) > 0:
			invisible, saved = saved[len(saved)-1], saved[:len(saved)-1]
		case op.Operator == "Tr" && len(op.Operands) == 1:
			invisible = pdf.As[int](op.Operands[0]) == invisibleMode
		case op.Operator == "Do":
			if _, known := indexes[op.Name()]; !known {
				indexes[op.Name()], objects = len(objects), append(objects, objectUse{op.Name(), true})
			}
			use := &objects[indexes[op.Name()]]
			use.invisible = use.invisible && invisible
		case showsText(op) && (f.removesAll || f.removesHidden && invisible):
			hidden++
		case showsText(op):
			visible++
		case op.Operator == "ET":
			if visible == 0 {
				kept = kept[:start+len(slices.DeleteFunc(kept[start:], showsText))]
			}
			f.keptHidden = f.keptHidden || visible > 0 && hidden > 0
			start, visible, hidden = len(kept), 0, 0
		}
	}
	f.keptHidden = f.keptHidden || hidden > 0
	return kept, objects
}
