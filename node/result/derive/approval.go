package derive

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// MaxShownRows is the size of the largest table that the review screen shows whole.
const MaxShownRows = 500

// ShowsRows reports whether the review screen shows all rows of the table f, of type t, when it asks about f. The rows of
// a built-in type appear only on request.
func ShowsRows(t doc.Type, f doc.Field) bool { return types.IsCustom(t) && len(f.Rows) <= MaxShownRows }

// ShownPayment returns the values from which the approved invoice has the payment instruction that its approver was
// shown, by field name. seen is the result that the approver opened. An amount or a due date that follows from the
// approver's entries counts as shown, but an account that moves up in place of a removed one does not.
func ShownPayment(seen, approved *doc.Result) map[string]string {
	p, shown := payment.Proposed(approved), map[string]string{}
	add := func(member string, isShown bool) {
		if f := approved.Field(p.SourceField(approved, member)); isShown && f != nil {
			shown[f.Name] = f.Value
		}
	}
	add(payment.MemberAmount, p.Amount != "" && !payment.IsSettlementOpen(approved)) // that question hides the amount
	add(payment.MemberCurrency, p.Currency != "")
	add(payment.MemberDueDate, p.DueDate != "")
	add(payment.MemberAccount, p.Account != "" && p.Account == payment.Proposed(seen).Account &&
		len(payment.AccountField(approved).FailedChecks) == 0) // nobody notices wrong check digits at a glance
	return shown
}

// ShownValues returns the entries of doc.Review.Verified that still apply to r, which has the type t. For a review of an
// earlier release, it derives them from what that release stored. The result is a new map.
func ShownValues(t doc.Type, r doc.Record) map[string]string {
	shown := map[string]string{}
	if r.Review == nil || r.Result == nil || r.Review.Type != r.Result.Type {
		return shown
	}
	if maps.Copy(shown, r.Review.Verified); r.Review.Verified == nil {
		shown = legacyShownValues(t, r)
	}
	maps.DeleteFunc(shown, func(name, value string) bool {
		f := r.Result.Field(name)
		if f != nil && f.Type == doc.Table { // rows that are read again lose the approval
			return !f.Passed
		}
		return f == nil || f.Value != value && doc.JoinValues(r.Result.Values(name)) != value
	})
	return shown
}

// legacyShownValues returns what the approver of r was shown, according to a review of a release up to 0.14.0. A review
// without Confirmed may be a bulk approval, and verifies nothing.
func legacyShownValues(t doc.Type, r doc.Record) map[string]string {
	shown, names := map[string]string{}, slices.Clone(r.Review.Confirmed)
	if len(names) == 0 {
		return shown
	}
	for _, f := range r.Result.Fields {
		if f.Type == doc.Table && t.RequiresVerified(f.Name) && ShowsRows(t, f) {
			shown[f.Name] = ""
		} else if slices.ContainsFunc(r.Result.Holds, func(h doc.ReviewHold) bool { return h.Field == f.Name }) && f.Passed {
			names = append(names, f.Name)
		}
	}
	if r.Result.Payment != nil { // releases without an instruction showed none
		names = slices.AppendSeq(names, maps.Keys(ShownPayment(r.Result, r.Result)))
	}
	for _, name := range names {
		if value := r.Review.Approved[name]; value != "" {
			shown[name] = value
		}
	}
	return shown
}

// withShownValues returns r, of type t, with the values verified that its approver was shown. An approval counts only while
// the document is done: not while another question is open, and not after the document was reopened.
func withShownValues(t doc.Type, r doc.Record) doc.Record {
	if r.Review == nil || r.Result == nil {
		return r
	}
	review, result, shown := *r.Review, *r.Result, ShownValues(t, r)
	if result.Fields = slices.Clone(result.Fields); review.Verified != nil { // nil marks the review of an earlier release
		review.Verified = shown
	}
	for i, f := range result.Fields {
		value, isListed := shown[f.Name]
		wasShown := isListed && (value == f.Value || value == doc.JoinValues(result.Values(f.Name)) || f.Type == doc.Table && f.Passed)
		if wasShown && r.State == doc.StateDone && r.IsApproved() && !f.IsVerified() {
			f = accept.VerifyShown(f)
		}
		result.Fields[i] = accept.VerifyParts(f)
	}
	r.Review, r.Result = &review, &result
	return r
}
