package split

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// Site is what the splitter knows besides the pages. The zero value knows nothing.
type Site struct {
	// Types are the document types, whose titles mark a first page.
	Types []doc.Type
	// Layouts holds the reviewed documents of each type.
	Layouts []*template.Set
	// MasterData may be nil.
	MasterData *masterdata.MasterData
	// IsOneProgram reports whether one program has produced the pages with the given numbers together, without a scanner.
	// It may be nil.
	IsOneProgram func(before, page int) bool
}

// knownPage is what the reviewed documents say about a page.
type knownPage struct {
	firstOf    template.KnownPages
	mayBeLater bool
}

func (s Site) recognise(l template.PageLayout) (known knownPage) {
	for _, set := range s.Layouts {
		first, mayBeLater := set.FirstPages(l)
		known.firstOf, known.mayBeLater = append(known.firstOf, first...), known.mayBeLater || mayBeLater
	}
	return known
}

// isOwnNumber reports whether a squashed number is on much of the organisation's post, and so relates no two pages.
func (s Site) isOwnNumber(number string) bool {
	equals := func(own string) bool { return value.Squash(own) == number }
	return s.MasterData.IsSharedNumber(number) || slices.ContainsFunc(s.MasterData.Companies(), func(c masterdata.Company) bool {
		return c.HasNumber(number) || equals(c.Postcode) || slices.ContainsFunc(c.Phones, equals) || slices.ContainsFunc(c.Accounts, equals)
	})
}
