package datev

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/identity"
)

// LeaveOut leaves out an invoice that the batch's file cannot represent, unless the invoice is already left out. i counts
// the calls of Add from 0. Call it before Decide.
func (p *Planner) LeaveOut(i int, why Reason) { p.candidates[i].leaveOut(why) }

// ReasonNotToPost returns the reason why a batch of any format would leave out r if r were its only invoice, or "".
func ReasonNotToPost(r doc.Record) (Reason, error) {
	p := &Planner{batch: batch{withoutBookings: true}}
	if err := p.Add(r, identity.Identity{}, false); err != nil {
		return "", err
	}
	return p.Decide()[0], nil
}

// VendorAccounts returns the accounts that settings assigns to the supplier of a document. They are empty if there are none.
func VendorAccounts(settings doc.Datev, f doc.Facts) doc.DatevVendor {
	settings.Expense = ""
	b := batch{set: settings, withoutBookings: true}
	return b.accountsFor(f)
}
