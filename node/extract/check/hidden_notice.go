package check

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/rules/finding"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// FindNoticeAfterLetter reports whether a cover letter has hidden a hold of the stored invoice res.
// Like FindHiddenNotice, it cannot tell that from a hold that a review has removed.
func FindNoticeAfterLetter(t doc.Type, res doc.Result, pages []doc.Page) bool {
	now := doc.Result{Type: res.Type, Fields: res.Fields}
	holdAfterCoverLetter(t, &now, pageroles.HeadFirst(pages), nil)
	return slices.ContainsFunc(now.Holds, func(h doc.ReviewHold) bool {
		isDismissed := slices.ContainsFunc(res.DismissedHolds, func(d doc.DismissedHold) bool { return d.Hold.Code == h.Code })
		return !res.HasHold(h.Code) && !isDismissed
	})
}

// FindHiddenNotice reports whether the pages before the head of the stored invoice res have hidden a hold,
// such as that for a copy or a deposit. A review removes holds, so the answer is also true for an
// invoice that was held and then approved.
func FindHiddenNotice(t doc.Type, res doc.Result, pages []doc.Page) bool {
	if t.Name != types.Invoice || pageroles.Of(pages).Head() == 0 {
		return false
	}
	hold := func(pages []doc.Page) (out doc.Result) {
		out.Fields = res.Fields
		out.AddHolds(find.FlagHolds(finding.Find(pages, res.Fields))...)
		out.AddWarnings(bookingWarnings(types.Invoice, t, res.Fields, pages)...)
		holdWatermark(t, &out, pages)
		holdPaymentStop(t, &out, pages)
		return out
	}
	before, now := hold(pages), hold(pageroles.HeadFirst(pages))
	return slices.ContainsFunc(now.Holds, func(h doc.ReviewHold) bool {
		isDismissed := slices.ContainsFunc(res.DismissedHolds, func(d doc.DismissedHold) bool { return d.Hold.Code == h.Code })
		return !before.HasHold(h.Code) && !res.HasHold(h.Code) && !isDismissed
	})
}
