// Package imported completes the results of document types that were imported from a JSON Schema.
//
// Such a type has no rules of its own. Between the stages find and check, this package therefore has the document
// extracted again as a built-in type, and takes over the values and holds that fit the schema.
package imported

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/find/mapping"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Document is a document of an imported type.
type Document struct {
	find.Document
	// Account has all pages in the order of the file, whereas Pages begins with the head of the document.
	Account pageroles.Account
	// KeptWhole reports that the sender has forbidden splitting the file.
	KeptWhole bool
	// Splitting is what the splitter knows besides the pages.
	Splitting split.Site
	// Stages processes the document as another type.
	Stages Stages
	// StagesOf is like Stages for a document that consists only of pages.
	StagesOf func(pages []doc.Page) Stages
}

// Stages runs the stages of extraction on one document. The results are empty if all lacks the type.
type Stages interface {
	// Detect returns the document's type among all, and extracts no fields.
	Detect(all []doc.Type) doc.Type
	// Extract extracts the document as the named one of all. An empty name means the type that Detect returns.
	Extract(typeName string, all []doc.Type) doc.Result
}

// Complete adds to found the values and holds that d has as a built-in type, and gives the values the formats of the
// schema. It also searches for a second document, and returns plan with a boundary before it, and a hold.
func (d Document) Complete(found *find.Found, plan split.Plan) (split.Plan, []doc.ReviewHold) {
	t, res, reading := d.Type, &found.Result, doc.Reading{Pages: d.Pages}
	before := doc.Result{Fields: slices.Clone(res.Fields)}
	res.Fields = mapping.KeepPlausible(t.Fields, res.Fields)
	d.fillNestedLists(res)
	hints := sync.OnceValue(func() value.Hints { return fields.NewFinder(reading, t).Hints() })
	builtIn := d.fillFromBuiltIn(found, hints)
	mapping.Reformat(t.Fields, res.Fields, hints)
	restoreValues(t, res, before, found.ByExamples)
	res.Fields = validate.Fields(t, res.Fields)
	mapping.AddTimes(t.Fields, res.Fields, d.Pages)
	mapping.DoubtOwners(t, res.Fields, builtIn, reading)
	holdImported(res, t, d.Pages)
	return d.holdSecondDocument(plan)
}

// restoreValues undoes the changes to the values of the named fields of res. Evidence for an unchanged value is kept.
func restoreValues(t doc.Type, res *doc.Result, before doc.Result, names []string) {
	for _, name := range names {
		spec, _ := t.Field(name)
		if own := induction.ValuesOf(before, spec); !fields.HaveSameData(own, induction.ValuesOf(*res, spec)) {
			isNamed := func(f doc.Field) bool { return f.Name == name }
			at := max(0, slices.IndexFunc(res.Fields, isNamed))
			res.Fields = slices.Insert(slices.DeleteFunc(res.Fields, isNamed), at, own...)
		}
	}
}
