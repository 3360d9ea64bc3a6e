package e2e_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// This file has the steps of a payment run, each with its effect on the reference model.

// paymentEvents must all occur with the default seeds.
var paymentEvents = []string{
	"upload", "late answer", "correct", "approve", "approve an earlier revision", "answer", "bulk approve", "bulk change of type", "change the type",
	"reject", "undo", "bulk undo", "reprocess", "back up", "restore in place", "restore on a new node",
	"outputs checked", "outputs checked after a correction", "model value kept", "approval before an unseen hold", "bulk approval of a held document",
}

func (d *trackedDocument) path(action string) string {
	return "/api/v1/documents/" + string(d.record.ID) + "/" + action
}

func (d *trackedDocument) isRejected() bool { return d.record.State == doc.StateFailed }

func isValidInvoice(d *trackedDocument) bool { return d.isInvoice() && !d.isRejected() }

func isWaiting(d *trackedDocument) bool { return d.record.State == doc.StateReview }

// bulkForm returns the form that selects documents in the list.
func bulkForm(documents []*trackedDocument) url.Values {
	form := url.Values{}
	for _, d := range documents {
		form.Add("id", string(d.record.ID))
	}
	return form
}

func (p *paymentRun) uploadNext() {
	p.track(fmt.Sprintf("#%d %s", len(p.documents)+1, p.files[0].kind), p.files[0])
	p.files = p.files[1:]
}

// track uploads f, and adds it to the run under the given name.
func (p *paymentRun) track(name string, f sampleFile) *trackedDocument {
	d := &trackedDocument{sampleFile: f, name: name, earlier: []amounts{f.printed}}
	options := client.SubmitOptions{Type: f.typeName, Reference: d.name}
	receipt, err := p.admin.Submit(p.t.Context(), "scan.pdf", bytes.NewReader(f.content), int64(len(f.content)), options)
	p.check(err)
	d.record = p.processed(receipt.ID)
	d.opened, d.expectation = d.record, expectation{amounts: f.printed, isRaised: !f.isLate && (len(f.holds) > 0 || f.question != "")}
	p.documents = append(p.documents, d)
	p.log("upload", d)
	p.verify(d, []doc.Record{d.record})
	p.effective["upload"]++
	return d
}

// awaitAnswers lets the model answer all its requests, and returns the documents that waited for it.
func (p *paymentRun) awaitAnswers() (changed []*trackedDocument) {
	p.trace = append(p.trace, "the model answers")
	p.model.openGate()
	for _, d := range p.documents {
		if !d.record.AwaitsLocalModel() {
			continue
		}
		p.await("the model has read "+d.name, func() bool { return !p.processed(d.record.ID).AwaitsLocalModel() })
		p.refresh(d)
		p.effective["late answer"]++
		changed = append(changed, d)
	}
	p.model.closeGate()
	return changed
}

// releaseAnswers has the model answer. The reviewer then approves most of the changed documents without reloading them.
func (p *paymentRun) releaseAnswers() {
	for _, d := range p.awaitAnswers() {
		if p.random.IntN(4) > 0 {
			p.review(d, doc.Correction{Approve: true}, false)
		}
	}
}

// reload puts the latest revision of d on the reviewer's screen.
func (p *paymentRun) reload(d *trackedDocument) {
	p.refresh(d)
	d.opened = d.record
}

func (p *paymentRun) correct() {
	for _, d := range p.choose(1, isValidInvoice) {
		p.reload(d)
		p.review(d, doc.Correction{Approve: p.random.IntN(2) == 0}, true)
	}
}

func (p *paymentRun) approveCurrent() {
	for _, d := range p.choose(1, isWaiting) {
		p.reload(d)
		p.review(d, doc.Correction{Approve: true}, false)
	}
}

// approveOpened approves a document that has changed since the reviewer opened it.
func (p *paymentRun) approveOpened() {
	for _, d := range p.choose(1, func(d *trackedDocument) bool { return d.opened.Revision < d.record.Revision }) {
		p.review(d, doc.Correction{Approve: true}, d.isInvoice() && p.random.IntN(2) == 0)
	}
}

// enterAmounts adds other totals to c, or those that repair a misprint, and returns them.
func (p *paymentRun) enterAmounts(d *trackedDocument, c *doc.Correction) amounts {
	entered := amountsWithTax(100 * (2 + p.random.IntN(20))) // a tax of 19.00 would teach that the rate is the tax
	switch {
	case !d.amounts.addUp():
		entered = d.amounts
		entered.gross = entered.net + entered.tax
	case p.random.IntN(4) == 0:
		entered = d.amounts
		entered.prepaid = 5000 - entered.prepaid // enters a prepayment, or deletes it
	}
	c.Fields, c.Acknowledge = map[string]*string{}, []doc.ReasonCode{doc.ReasonContradictedEntry} // the page has other totals
	for _, reason := range d.opened.ReviewReasons {
		if c.Approve {
			c.Acknowledge = append(c.Acknowledge, reason.Code)
		}
	}
	for name, cents := range entered.byField() {
		if cents != d.amounts.byField()[name] {
			if c.Fields[name] = nil; cents != 0 {
				c.Fields[name] = new(money(cents))
			}
		}
	}
	return entered
}

// review sends c for the revision on the reviewer's screen. The reviewer enters other totals if changesAmounts is set,
// and approves no totals that do not add up.
func (p *paymentRun) review(d *trackedDocument, c doc.Correction, changesAmounts bool) {
	seen, entered, name := d.opened, d.amounts, "correct"
	if seen.Kind() == doc.TypeBooked && (changesAmounts || !d.amounts.addUp()) {
		entered = p.enterAmounts(d, &c)
	}
	if c.Revision = seen.Revision; c.Approve && seen.Revision < d.record.Revision {
		name = "approve an earlier revision"
	} else if c.Approve {
		name = "approve"
	}
	body, err := json.Marshal(c)
	p.check(err)
	p.request(name, d.path("review"), string(body), []*trackedDocument{d}, func(o outcome) {
		if o.previous.Revision != seen.Revision && (o.previous.By != doc.ByModels || d.last.created > seen.Revision) {
			p.reportf(d, "a review of revision %d was applied to revision %d, which has other changes than a model's", seen.Revision, o.previous.Revision)
		}
		p.verifyModelValues(o.trackedDocument, o.previous, o.created)
		d.amounts, d.earlier = entered, append(d.earlier, entered)
		// An invoice's duplicate and account have answers of their own. On other types, an approval acknowledges them.
		answers := c.Approve && d.isHeld(seen) && (d.question == "" || seen.Kind() != doc.TypeBooked)
		d.isAnswered = d.isAnswered || answers
		if c.Approve && !d.isHeld(seen) && d.isHeld(o.previous) {
			p.effective["approval before an unseen hold"]++
		}
	})
}

func (p *paymentRun) verifyModelValues(d *trackedDocument, before, after doc.Record) {
	count, err := verifyModelValues(before, after)
	if err != nil {
		p.reportf(d, "after %s, %v", d.event, err)
	}
	p.effective["model value kept"] += count
}

// answerQuestion answers that a suspected duplicate is another invoice, or that a new account is to be paid once.
func (p *paymentRun) answerQuestion() {
	asked := p.choose(1, func(d *trackedDocument) bool { return d.question != "" && d.isInvoice() && d.isHeld(d.record) })
	for _, d := range asked {
		path, body := d.path("bank-account"), `{"answer":"once"}`
		if d.question == doc.ReasonDuplicate {
			path, body = d.path("duplicates"), `{"answer":"another"}`
		}
		p.request("answer", path, body, asked, func(outcome) { d.isAnswered = true })
	}
}

// approveInBulk approves documents from the list, which answers no hold.
func (p *paymentRun) approveInBulk() {
	documents := p.choose(1+p.random.IntN(4), isWaiting)
	if slices.ContainsFunc(documents, func(d *trackedDocument) bool { return d.isRaised && !d.isAnswered }) {
		p.effective["bulk approval of a held document"]++
	}
	p.request("bulk approve", "/many/approve", bulkForm(documents).Encode(), documents, func(o outcome) {
		p.verifyModelValues(o.trackedDocument, o.previous, o.created)
	})
}

// chooseTypeChange returns up to n invoices that become receipts, or the reverse.
func (p *paymentRun) chooseTypeChange(n int) (documents []*trackedDocument, typeName string) {
	receipts := p.choose(n, func(d *trackedDocument) bool { return d.record.Kind() == "receipt" && !d.isRejected() })
	if len(receipts) > 0 && p.random.IntN(4) > 0 {
		return receipts, doc.TypeBooked
	}
	return p.choose(n, isValidInvoice), "receipt"
}

func (p *paymentRun) changeTypeInBulk() {
	documents, typeName := p.chooseTypeChange(1 + p.random.IntN(3))
	form := bulkForm(documents)
	form.Set("type", typeName)
	p.request("bulk change of type", "/many/read", form.Encode(), documents, func(o outcome) { o.isAnyEarlier = true })
}

func (p *paymentRun) changeType() {
	documents, typeName := p.chooseTypeChange(1)
	for _, d := range documents {
		p.request("change the type", d.path("review"), fmt.Sprintf(`{"type":%q}`, typeName), documents, func(outcome) { d.isAnyEarlier = true })
	}
}

func (p *paymentRun) reject() {
	documents := p.choose(1, func(d *trackedDocument) bool { return !d.isRejected() })
	for _, d := range documents {
		p.request("reject", d.path("reject"), `{"reason":"other"}`, documents, func(outcome) {})
	}
}

// undo mostly undoes the reviewer's last action, and otherwise the last decision about any document.
func (p *paymentRun) undo() {
	documents := p.touched
	if len(documents) == 0 || p.random.IntN(4) == 0 {
		documents = p.choose(1, func(d *trackedDocument) bool { return !isWaiting(d) })
	} else if name := documents[0].last.name; name == "bulk approve" || name == "bulk change of type" {
		p.undoInBulk(documents)
		return
	}
	for _, d := range documents {
		p.request("undo", d.path("undo"), fmt.Sprintf(`{"once":"undo-%d"}`, d.record.Revision), []*trackedDocument{d}, func(o outcome) {
			isLast := o.previous.Revision == d.last.settled
			if isLast && slices.Contains([]string{"correct", "approve", "approve an earlier revision", "bulk approve", "reject", "answer"}, d.last.name) {
				d.expectation = d.last.before
			} else {
				d.isAnyEarlier = true
			}
			d.isAnyEarlier = d.isAnyEarlier || d.last.name == "answer" // this also undoes the review before an answer
		})
	}
}

// undoInBulk undoes the last action on documents, which was a bulk action.
func (p *paymentRun) undoInBulk(documents []*trackedDocument) {
	form := bulkForm(documents)
	for _, d := range documents {
		form.Set("revision."+string(d.record.ID), fmt.Sprint(d.last.created))
	}
	p.request("bulk undo", "/many/undo", form.Encode(), documents, func(o outcome) { o.expectation = o.last.before })
}

// reprocess has a document extracted again as its current type, which keeps the corrections and the holds.
func (p *paymentRun) reprocess() {
	documents := p.choose(1, func(*trackedDocument) bool { return true })
	for _, d := range documents {
		p.request("reprocess", d.path("retry"), `{}`, documents, func(o outcome) {
			d.isRaised = d.isRaised && !d.isLate // the model reads the document again
			if o.previous.IsApproved() {
				p.verifyModelValues(d, o.previous, d.record)
			}
		})
	}
}

func (p *paymentRun) backUp() {
	p.trace, p.backup = append(p.trace, "back up"), filepath.Join(p.t.TempDir(), "backup.tar")
	p.node.command("", "backup", p.backup)
	p.effective["back up"]++
}

// restoreInPlace restores an earlier backup into the node, which must not take back any later action.
func (p *paymentRun) restoreInPlace() {
	p.trace = append(p.trace, "restore the last backup into the node")
	p.node.command("", "backup", "restore", p.backup)
	for _, d := range p.documents {
		p.refresh(d)
	}
	p.effective["restore in place"]++
}

// restoreOnNewNode replaces the node by an empty one that restores its backup, and the database by an empty one.
func (p *paymentRun) restoreOnNewNode() {
	for _, d := range p.documents {
		p.refresh(d) // a cached answer of the model is in the backup or comes again
	}
	p.backUp()
	p.trace = append(p.trace, "restore the backup on a new node")
	p.node.kill()
	p.controlledSite, p.node = startProcessSite(p.t)
	p.node.command("", "backup", "restore", p.backup)
	p.must(p.reviewer, "POST", "/api/v1/login", fmt.Sprintf(`{"name":%q,"password":%q}`, p.reviewer.name, testPassword))
	p.check(p.admin.RemoveWebhook(p.t.Context(), "erp")) // a backup has no secrets of connections
	p.connect()
	for _, d := range p.documents {
		d.delivered, d.restored = 0, p.processed(d.record.ID).Revision
		p.refresh(d)
	}
	p.effective["restore on a new node"]++
}
