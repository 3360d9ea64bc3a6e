package e2e_test

import (
	"fmt"
	"net/http"
)

// withdrawalModel holds the facts about one supplier of TestPaymentGate_UnderRandomActions, whose invoices are finished.
type withdrawalModel struct {
	supplier string // its ID
	// usual has the confirmed account. The account of exception was accepted once, and is that of forged too.
	usual, exception, forged *resultDocument
	isBlocked, isFraud       bool
}

// checkWithdrawals blocks a supplier and rejects an account as fraud, and takes that back, at random. As soon as a fact is
// acknowledged, no output that a request reads may have an amount for an invoice that it concerns. The invoice must then wait,
// and must finish again once no fact concerns it.
func (r *gateRun) checkWithdrawals(steps uint64) {
	m := r.addWithdrawalSupplier()
	for range steps {
		if r.random.IntN(2) == 0 {
			m.isBlocked = !m.isBlocked
			supplier := r.get("/suppliers/" + m.supplier)
			delete(supplier, "id")
			delete(supplier, "papers")
			supplier["blocked"] = m.isBlocked
			r.mustSend(http.MethodPut, "/suppliers/"+m.supplier, supplier)
		} else if m.isFraud = !m.isFraud; m.isFraud {
			r.send(m.forged, gateAction{"/bank-account", `{"answer":"fraud"}`})
		} else {
			r.send(m.forged, gateAction{"/reopen", `{}`})
		}
		for d, isWithdrawn := range map[*resultDocument]bool{m.usual: m.isBlocked, m.exception: m.isBlocked || m.isFraud} {
			d.lastAction = fmt.Sprintf("blocked=%t fraud=%t", m.isBlocked, m.isFraud)
			if isWithdrawn {
				amounts := r.previewedAmount(d.id) + r.get("/documents/"+d.id).text("payment", "amount") + r.listedAmount("/documents?q="+d.id, d.id)
				r.require(d, "an acknowledged fact withholds the amount at once", amounts == "", amounts)
			}
			r.until(d.name+" follows "+d.lastAction, func() bool { return (r.get("/documents/"+d.id).text("state") == "review") == isWithdrawn })
		}
		r.checkGate(pick(r.random, m.usual, m.exception))
	}
}

// addWithdrawalSupplier delivers the invoices of a further supplier, and checks that its first account needs a person.
func (r *gateRun) addWithdrawalSupplier() *withdrawalModel {
	const name = "Ostrava Fittings Ltd"
	deliver := func(number, account string) *resultDocument {
		d := &resultDocument{name: number + ".xml", lastAction: "upload"}
		r.bucket.Put("inbox", d.name, string(transferInvoice{name, number, account}.xml()))
		d.id = r.readBucket(d, "").text("id")
		d.latest = r.get("/documents/" + d.id + "?wait=120s")
		r.require(d, "nothing is paid to an unconfirmed account", d.latest.text("payment", "amount") == "", d.latest.text("payment"))
		return d
	}
	m := &withdrawalModel{usual: deliver("W-1", germanIBAN(1))}
	r.send(m.usual, gateAction{"/review", `{"approve":true}`})
	m.exception, m.forged = deliver("W-2", germanIBAN(2)), deliver("W-3", germanIBAN(2))
	r.send(m.exception, gateAction{"/bank-account", `{"answer":"once"}`})
	suppliers, _ := r.get("/suppliers?q=Ostrava")["suppliers"].([]any)
	m.supplier = plainJSON(suppliers[0].(map[string]any)).text("id")
	return m
}
