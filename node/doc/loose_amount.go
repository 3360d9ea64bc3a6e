package doc

import "slices"

// LooseAmount is an amount on an invoice that belongs to no field, no table and no line of the calculation, or whose
// role in the calculation is only assumed.
type LooseAmount struct {
	// Amount is canonical, and has no sign.
	Amount string `json:"amount"`
	// Text is the printed sentence or label with the amount.
	Text string `json:"text"`
	Page int    `json:"page"`
	Box  Box    `json:"box"`
	// Role is empty while the amount holds the invoice. TotalNote means that it does not change what to pay.
	Role TotalRole `json:"role,omitempty"`
	// Source is the reviewer or the language model that gave Role. It is empty if an earlier approval did.
	Source Source `json:"source,omitempty"`
	// InTotal reports that the total includes the amount, which is then either a charge (TotalNote) or TotalArrears.
	InTotal bool `json:"in_total,omitempty"`
	// AmongTotals reports that the amount stands among the totals, so that the total is in question too. Only a reviewer
	// can give it a role.
	AmongTotals bool `json:"among_totals,omitempty"`
	// AssumedRole is the role with which the calculation counts the amount, although the page does not confirm that role:
	// TotalArrears, TotalTax or TotalDiscount. The Role TotalNote confirms it.
	AssumedRole TotalRole `json:"assumed_role,omitempty"`
	// Negative reports that an amount with an AssumedRole counts with a minus sign.
	Negative bool `json:"negative,omitempty"`
}

// IsAt reports whether the centre of box, on the given page, lies within the printed amount.
func (a LooseAmount) IsAt(page int, box Box) bool {
	x, y := (box[0]+box[2])/2, (box[1]+box[3])/2
	return a.Page == page && a.Box[0] <= x && x <= a.Box[2] && a.Box[1] <= y && y <= a.Box[3]
}

// hasAmountRole reports whether a reviewer has given a role to the loose amount of h.
func hasAmountRole(r Record, h ReviewHold) bool {
	return r.isReviewed() && h.Box != nil &&
		slices.ContainsFunc(r.Review.LooseAmounts, func(a LooseAmount) bool { return a.IsAt(h.Page, *h.Box) })
}

// AmountRole is a reviewer's answer about the [LooseAmount] at a place.
type AmountRole struct {
	Page int `json:"page"`
	Box  Box `json:"box"`
	// Role is TotalNote, TotalPayment, TotalCredit, TotalRetention, TotalWithholding, TotalDiscountAfterTax,
	// TotalArrears or, in place of an assumed role, TotalCharge. The node adds the amount to the role's field, unless the
	// same correction sets that field.
	Role TotalRole `json:"role"`
}
