package payment

import "github.com/recto-edge/recto/node/doc"

// Shown returns the values from which the approved invoice has the payment instruction that its approver was
// shown, by field name. seen is the result that the approver opened. An amount or a due date that follows from the
// approver's entries counts as shown, but an account that moves up in place of a removed one does not.
func Shown(seen, approved *doc.Result) map[string]string {
	p, shown := Proposed(approved), map[string]string{}
	add := func(member string, isShown bool) {
		if f := approved.Field(p.SourceField(approved, member)); isShown && f != nil {
			shown[f.Name] = f.Value
		}
	}
	add(MemberAmount, p.Amount != "" && !IsSettlementOpen(approved)) // that question hides the amount
	add(MemberCurrency, p.Currency != "")
	add(MemberDueDate, p.DueDate != "")
	add(MemberAccount, p.Account != "" && p.Account == Proposed(seen).Account &&
		len(AccountField(approved).FailedChecks) == 0) // nobody notices wrong check digits at a glance
	return shown
}
