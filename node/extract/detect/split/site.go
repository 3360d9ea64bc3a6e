package split

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// Site is what the splitter knows besides the pages. The zero value knows nothing.
type Site struct {
	// Types are the document types, whose titles mark a first page.
	Types []doc.Type
	// Layouts holds the reviewed documents of each type.
	Layouts []*template.Set
	// Cuts holds the documents whose first and last pages a reviewer has chosen.
	Cuts []*template.Set
	// MasterData may be nil.
	MasterData *masterdata.MasterData
	// IsOneProgram reports whether one program has produced the pages with the given numbers together, without a scanner.
	// It may be nil.
	IsOneProgram func(before, page int) bool
}

// knownPage is what the reviewed documents say about a page.
type knownPage struct {
	firstOf    template.KnownPages
	cutBefore  template.KnownPages // those of firstOf that are in Site.Cuts
	mayBeLater bool
}

func (s Site) recognise(l template.PageLayout) (known knownPage) {
	for i, set := range slices.Concat(s.Layouts, s.Cuts) {
		first, mayBeLater := set.FirstPages(l)
		known.firstOf, known.mayBeLater = append(known.firstOf, first...), known.mayBeLater || mayBeLater
		if i >= len(s.Layouts) {
			known.cutBefore = append(known.cutBefore, first...)
		}
	}
	return known
}

// knownSigns returns what the reviewed documents say about p, as a page after first. A known later page outweighs a
// known first page, unless a reviewer has cut before such a page since.
func knownSigns(first, p printedPage) signs {
	s := signs{}
	switch kept := first.known().firstOf.WithLaterPage(p.look.layout); {
	case len(kept) == 0:
		s.set(knownFirstPage, len(p.known().firstOf) > 0 && !p.known().mayBeLater)
	case !p.known().mayBeLater && p.known().cutBefore.Newest().After(kept.Newest()):
		s.set(disputedPage, true)
	default:
		s.set(knownLaterPage, true)
		s.set(knownText, kept.HaveSameLaterPage(p.look.layout))
	}
	return s
}

// IsKnownLaterPage reports whether reviewers keep a page like the one with the given number behind a first page like the file's.
func IsKnownLaterPage(account pageroles.Account, site Site, number int) bool {
	r := run{account: account, site: site}
	return knownSigns(r.read(account.Head()+1), r.read(number)).has(knownLaterPage)
}

// isOwnNumber reports whether a squashed number is on much of the organisation's post, and so relates no two pages.
func (s Site) isOwnNumber(number string) bool {
	equals := func(own string) bool { return value.Squash(own) == number }
	return s.MasterData.IsSharedNumber(number) || slices.ContainsFunc(s.MasterData.Companies(), func(c masterdata.Company) bool {
		return c.HasNumber(number) || equals(c.Postcode) || slices.ContainsFunc(c.Phones, equals) || slices.ContainsFunc(c.Accounts, equals)
	})
}
