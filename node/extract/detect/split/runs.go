package split

import (
	"cmp"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// run is the pages between two separators. It holds several documents if a separator was forgotten.
type run struct {
	Document
	account pageroles.Account // of the whole file
	site    Site
}

// findRuns divides a file at its separators. Pages without content form no run of their own.
func findRuns(account pageroles.Account, site Site) (runs []run) {
	current := run{Document{Confidence: 1}, account, site}
	flush := func() {
		switch last := len(runs) - 1; {
		case len(current.Pages) == 0:
			return
		case last >= 0 && !current.hasContent():
			runs[last].Pages = append(runs[last].Pages, current.Pages...)
		case last >= 0 && !runs[last].hasContent():
			current.Pages = append(runs[last].Pages, current.Pages...)
			runs[last] = current
		default:
			runs = append(runs, current)
		}
		current = run{Document{Confidence: 1}, account, site}
	}
	for i := range account.Pages() {
		if typ, ok := account.SeparatorCode(i); ok {
			flush()
			current.Type = cmp.Or(typ, current.Type)
		}
		if account.Role(i) != doc.PageSeparator {
			current.Pages = append(current.Pages, i+1)
		}
	}
	flush()
	return runs
}

func (r run) hasContent() bool {
	return slices.ContainsFunc(r.Pages, func(n int) bool { return r.account.Role(n-1) == doc.PageContent })
}

// textPages returns the numbers of the pages of r that are content and have words.
func (r run) textPages() []int {
	return slices.DeleteFunc(slices.Clone(r.Pages), func(n int) bool {
		return r.account.Role(n-1) != doc.PageContent || len(r.account.Pages()[n-1].Words) == 0
	})
}

// head returns the number of the first page of the first document in r.
func (r run) head() int {
	return r.Pages[0] + r.account.Slice(r.Pages[0]-1, r.Pages[len(r.Pages)-1]).Head()
}

// read returns the page of the file with the given number.
func (r run) read(number int) printedPage {
	p := r.account.Pages()[number-1]
	page := analysePage(p)
	out := printedPage{number: number, look: describe(p, page.Text), isEnclosure: isHeadedAsEnclosure(page), title: findTitleAtTop(page)}
	out.isHeadedAsType = page.IsHeadedAsAny(r.site.Types) || page.HasKeywordTitle(r.site.Types)
	out.continuesList, out.isWithinList = r.continuesList(number), r.isWithinList(number)
	out.id = identify(page)
	out.letterhead = sync.OnceValue(func() letterhead { return readLetterhead(page) })
	out.known = sync.OnceValue(func() knownPage { return r.site.recognise(out.look.layout) })
	if p.Analysis == nil { // releases the analysis, which few pages need a second time
		out.id.details = sync.OnceValue(func() details { return identify(analysePage(p)).details() })
		out.letterhead = sync.OnceValue(func() letterhead { return readLetterhead(analysePage(p)) })
	}
	return out
}

// analysePage reads p with its analysis, or with a new one if p has none.
func analysePage(p doc.Page) *detect.Page {
	if p.Analysis == nil {
		p.Analysis = &layout.Analysis{}
	}
	return detect.ReadPage(p)
}

// printedPages returns the pages of r between which a boundary may lie. The other side of a sheet stays with its front.
func (r run) printedPages() (pages []printedPage) {
	staysWith := func(p, front printedPage) bool {
		return r.account.MayBeBack(p.number-1, front.number-1) && !p.showsOtherDocument(front)
	}
	numbers := r.textPages()
	for i, n := range numbers {
		if r.isWithinList(n) && i+1 < len(numbers) && r.isWithinList(numbers[i+1]) {
			continue // only the last page of a list is compared with another page
		}
		p := r.read(n)
		if last := len(pages) - 1; last < 0 || pages[last].number != n-1 || !staysWith(p, pages[last]) {
			pages = append(pages, p)
		}
	}
	if len(pages) > 1 && pages[1].number == r.head() && staysWith(pages[0], pages[1]) { // a sheet that was fed face down
		return pages[1:]
	}
	return pages
}

// joinContinuations joins each run that is numbered as the continuation of the run before it to that run. Unless the page
// also repeats the document's number, the separator stays in the document, and the plan proposes a boundary after it.
// A complete invoice with another number needs no such question, because a print run may be numbered throughout.
func (plan *Plan) joinContinuations(runs []run) (joined []run) {
	for _, r := range runs {
		if len(joined) == 0 || pagenumber.Read(r.account.Pages()[r.head()-1]).Number <= 1 {
			joined = append(joined, r)
			continue
		}
		previous, page := &joined[len(joined)-1], r.read(r.head())
		before, ok := previous.lastPrintedPage()
		if !ok || !page.mayContinueCount(before) || before.id.weigh(page.id) == ownInvoice {
			joined = append(joined, r)
			continue
		}
		if !page.continuesCount(before) || !before.id.isCarriedBy(page.id) || before.id.isContradictedBy(page.id) {
			for n := previous.Pages[len(previous.Pages)-1] + 1; n < r.Pages[0]; n++ {
				previous.Pages = append(previous.Pages, n)
			}
			plan.Proposed = append(plan.Proposed, doc.Boundary{Page: page.number, Confidence: MaxProposed})
		}
		previous.Pages = append(previous.Pages, r.Pages...)
	}
	return joined
}

// lastPrintedPage returns the last page of r that has text and is not the back of the page before it.
func (r run) lastPrintedPage() (page printedPage, ok bool) {
	numbers := r.textPages()
	r.Pages = numbers[max(0, len(numbers)-2):]
	if len(r.Pages) == 0 {
		return page, false
	}
	pages := r.printedPages()
	return pages[len(pages)-1], true
}
