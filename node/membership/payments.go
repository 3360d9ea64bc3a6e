package membership

import (
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
)

// skillPayments is the capability of a node that follows doc.PaymentSettings.
const skillPayments = "payments"

// CheckPaymentsOff returns a Conflict error if another node would still give amounts to pay.
func (m *Members) CheckPaymentsOff() error {
	if slices.ContainsFunc(m.otherNodes(), func(o cluster.Member) bool { return !slices.Contains(o.Skills, skillPayments) }) {
		return doc.Errorf(doc.Conflict, "cannot switch payments off while a node runs an earlier release: upgrade all nodes first")
	}
	return nil
}
