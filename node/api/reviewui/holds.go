package reviewui

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/ui"
)

// shownHolds returns the holds of rec that the page presents: the open holds of a waiting document or of one
// whose type is never reviewed, and the deferred holds of a finished one.
func shownHolds(rec doc.Record) []doc.ReviewHold {
	holds := rec.OpenHolds()
	isAboutDroppedPages := func(h doc.ReviewHold) bool { return h.Code == doc.HoldPagesDropped }
	if slices.Contains(rec.ReviewReasons, decision.PagesDropped) && !slices.ContainsFunc(holds, isAboutDroppedPages) {
		holds = append(holds, decision.HoldFor(decision.PagesDropped)) // derived, so the result does not store it
	}
	for _, reason := range rec.ReviewReasons {
		isStated := func(h doc.ReviewHold) bool {
			return h.Text == reason.Value && (reason.Field == "" || h.Field == reason.Field)
		}
		if reason.Code == doc.ReasonWarning && !slices.ContainsFunc(holds, isStated) { // a finding of the verdict
			holds = append(holds, doc.ReviewHold{Code: reason.Code.Hold(), Field: reason.Field, Text: reason.Value})
		}
	}
	return slices.DeleteFunc(holds, func(h doc.ReviewHold) bool {
		return !awaitsReview(rec) && !decision.IsWaived(rec) && (rec.State != doc.StateDone || !h.Deferred)
	})
}

// hasOwnQuestion reports whether another part of the page asks about h: the choice of the type, a finding to
// acknowledge, the role of an amount, or the check against the supplier list.
func hasOwnQuestion(rec doc.Record, h doc.ReviewHold) bool {
	if decision.IsWaived(rec) {
		return false
	}
	switch h.Code {
	case doc.HoldNewAccount:
		return slices.ContainsFunc(rec.ReviewReasons, isAccountReason)
	case doc.HoldLooseAmount: // only the invoice type has a calculation with buttons
		return awaitsReview(rec) && rec.Result.Type == doc.TypeBooked && h.Box != nil && slices.ContainsFunc(rec.Result.LooseAmounts,
			func(a doc.LooseAmount) bool { return a.Role == "" && a.IsAt(h.Page, *h.Box) })
	case doc.HoldPossibleSplit: // its question is another page
		return false
	case doc.HoldBlockedSupplier:
		return rec.HasReason(doc.ReasonBlockedSupplier)
	}
	return h.Code.IsClearedBy(doc.ClearedByAnswer)
}

var accountReasons = []doc.ReasonCode{doc.ReasonNewAccount, doc.ReasonExpiredAccount, doc.ReasonRejectedAccount, doc.ReasonSimilarSupplier}

// isAccountReason reports whether reason is the question about a bank account.
func isAccountReason(reason doc.ReviewReason) bool {
	return slices.Contains(accountReasons, reason.Code)
}

// isHeld reports whether rec waits with an open hold about the named field, which the reviewer must therefore check.
func isHeld(rec doc.Record, field string) bool {
	return awaitsReview(rec) &&
		slices.ContainsFunc(rec.OpenHolds(), func(h doc.ReviewHold) bool { return h.Field == field && !hasOwnQuestion(rec, h) })
}

// findingKey returns the key that links a finding to its box on the page.
func findingKey(code doc.ReasonCode) string { return "finding-" + string(code) }

// addHolds adds one question to view for each hold of rec, and highlights its place. A hold about one of the values to
// check becomes part of that value's question.
func (b *viewBuilder) addHolds(view *ui.Review, rec doc.Record) {
	view.LacksOptionalPage = slices.ContainsFunc(rec.Result.DismissedHolds, func(d doc.DismissedHold) bool {
		return d.Hold.Warning == doc.WarnPagesMissing
	})
	for i, h := range shownHolds(rec) {
		place := doc.Field{Page: h.Page, Box: h.Box}
		hold := ui.Hold{
			Key: fmt.Sprintf("h%d", i), Code: string(h.Code), Quote: h.Quote, Former: h.Former, Page: h.Page,
			Routine:    h.Code.Reason() == doc.ReasonApprovalRequired && h.Code != doc.HoldPagesDropped && !decision.IsInherited(h),
			AboutPages: slices.Contains([]doc.WarningCode{doc.WarnPagesMissing, doc.WarnPageRepeated, doc.WarnPagesOutOfOrder}, h.Warning),
		}
		hold.IsLastPage, hold.IsAttachment = hold.AboutPages && h.Habit != "", h.SenderDigest() != ""
		if hold.AboutPages = hold.AboutPages || h.Code == doc.HoldPossibleSplit; decision.IsEarlierDecision(h) {
			hold.Quote, hold.Source.ID = "", h.Quote
		}
		if api.HasOwnText(h) {
			hold.Text = h.Text
		}
		at := slices.IndexFunc(view.Check, func(v ui.Value) bool { return v.Name == h.Field })
		switch {
		case showsDifference(view, h), h.Warning == doc.WarnStatementPagesMissing && rec.Result.HasWarning(doc.WarnPagesMissing):
			continue
		case hasOwnQuestion(rec, h):
			if hold.Key = findingKey(h.Code.Reason()); !h.Code.Reason().IsControl() {
				continue
			}
		case at >= 0:
			value := &view.Check[at]
			hold.Key, value.Why = value.Key, slices.DeleteFunc(value.Why, isLayoutReason)
			if value.Holds = append(value.Holds, hold); value.Crop == nil {
				value.Crop = b.cropAround(place)
			} else if h.Box != nil && value.Crop.Page == h.Page && value.Crop.Box == *h.Box {
				continue // the value's box is the place
			}
		default:
			if spec, ok := b.docType.Field(h.Field); ok {
				hold.Title = fieldTitle(spec)
			}
			hold.Crop = b.cropAround(place)
			if h.Area != nil && !slices.ContainsFunc(view.Holds, func(o ui.Hold) bool { return o.Area != nil && o.Area.ID == h.Area.ID }) {
				b.offerArea(&hold, *h.Area)
			}
			view.Holds = append(view.Holds, hold)
		}
		b.addBox(hold.Key, "", place, false)
		if boxes := b.boxes[h.Page]; h.Box != nil && len(boxes) > 0 && boxes[len(boxes)-1].Key == hold.Key {
			boxes[len(boxes)-1].Check = true
		}
	}
}

// offerArea adds the choice "Text here may vary" to hold, and shows the whole area in its crop and on the page.
func (b *viewBuilder) offerArea(hold *ui.Hold, area doc.TextArea) {
	hold.Area, hold.Crop = &ui.AreaOffer{ID: area.ID}, b.cropRegion(area.Page, ui.AreaRegion(area.Box), area.Box)
	box := ui.NewBox(hold.Key, "", "", area.Box, false)
	box.Area = true
	b.boxes[area.Page] = append(b.boxes[area.Page], box)
}

// updateAreaOffers marks the areas of holds that are already free. The choice affects the whole layout, so it removes
// the offers for a user whose access scope has only some documents of the type.
func (h Handlers) updateAreaOffers(ctx context.Context, holds []ui.Hold, rec doc.Record) {
	for i, hold := range holds {
		switch {
		case hold.Area == nil:
		case !accessscope.FromContext(ctx).CoversType(rec.Result.Type):
			holds[i].Area = nil
		case h.IsAreaFree != nil:
			hold.Area.IsFree = h.IsAreaFree(ctx, rec, hold.Area.ID)
		}
	}
}

// isLayoutReason reports whether a reason to check a value only repeats that the layout has changed.
func isLayoutReason(why ui.ReviewReason) bool {
	return slices.Contains([]string{"layout_new_text", "layout_differs", "layout_pages", "form"}, why.Key)
}

// translateHolds replaces the English text of each hold in view that has one.
func translateHolds(view *ui.Review, translate func(string) string) {
	lists := [][]ui.Hold{view.Holds}
	for _, value := range view.Check {
		lists = append(lists, value.Holds)
	}
	for _, holds := range lists {
		for i := range holds {
			if holds[i].Text != "" {
				holds[i].Text = translate(holds[i].Text)
			}
		}
	}
}

// isShownAsHold reports whether a reason for review only repeats a hold, which the page shows with its place.
func isShownAsHold(reason ui.WaitReason) bool {
	return reason.Code == string(doc.ReasonWarning) || reason.Code == string(doc.ReasonLayoutChanged)
}

// showErasedOriginal adds the question about a duplicate whose original can no longer be compared.
func showErasedOriginal(view *ui.Review) {
	view.Holds = append(view.Holds, ui.Hold{Key: "erased-original", Code: "duplicate_erased"})
}
