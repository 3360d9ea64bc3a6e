package e2e_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// bookingRun is the part of a property run that delivers a few invoices repeatedly, and exports them.
type bookingRun struct {
	*propertyRun
	clerk *actor
	// date is the date of all invoices of the run, by which its batches select them.
	date time.Time
	// documents holds the uploaded files and their parts.
	documents []doc.ID
	uploads   int
	// pages holds the invoice on each page of a document, or terms.
	pages map[doc.ID][]int
	// unnumbered holds the totals of the documents that have lacked a number, and readAs the invoices of each total.
	// In a file with two invoices, the number of one may be read with the total of the other.
	unnumbered map[string]bool
	readAs     map[string]map[int]bool
	// booked holds the batch of each invoice, by format.
	booked map[doc.ExportFormat]map[int]int
}

const (
	bookingInvoices = 3
	bookingSteps    = 40
	terms           = -1 // a page without an invoice
	termsPage       = "BT /F 11 Tf 72 700 Td (Die Ware bleibt bis zur Zahlung unser Eigentum.) Tj ET\n"
)

// bookRandomly applies the seed's actions on invoices and batches, as clerk.
func (p *propertyRun) bookRandomly(clerk *actor) {
	b := &bookingRun{
		propertyRun: p, clerk: clerk, date: time.Date(2026, 1, 1+int(p.seed%300), 0, 0, 0, 0, time.UTC),
		booked: map[doc.ExportFormat]map[int]int{doc.ExportCSV: {}, accounting.FormatDatev: {}},
		pages:  map[doc.ID][]int{}, unnumbered: map[string]bool{}, readAs: map[string]map[int]bool{},
	}
	formats := slices.Sorted(maps.Keys(b.booked))
	b.reseed(0)
	b.deliver(0, terms)
	b.deliver(1, 2)
	for step := range bookingSteps {
		b.reseed(1 + step)
		switch n := p.random.IntN(20); {
		case n < 3:
			b.export(pick(p.random, formats...))
		case n < 5:
			b.deliver(p.random.IntN(bookingInvoices), pick(p.random, terms, terms, p.random.IntN(bookingInvoices)))
		case n < 8:
			b.approveAll()
		default:
			b.change(pick(p.random, b.documents...))
		}
	}
	// Whatever has happened, an invoice that is delivered once more ends up in the books.
	b.reseed(1 + bookingSteps)
	for i := range bookingInvoices {
		b.deliver(i)
	}
	b.approveAll()
	for _, format := range formats {
		for b.release(b.export(format), format) {
			b.approveAll()
		}
		if len(b.booked[format]) != bookingInvoices {
			p.fatalf("%s has booked only the invoices %v", format, b.booked[format])
		}
	}
}

// reseed gives a step its own random numbers. The step's action then depends neither on RECTO_STEPS nor on how many
// numbers earlier steps drew, which varies with what the node has learned in the background.
func (b *bookingRun) reseed(step int) { b.random = rand.New(rand.NewPCG(b.seed, 1+uint64(step))) }

// spellings returns the number of invoice i with different padding and separators.
func (b *bookingRun) spellings(i int) []string {
	n := 7 + 10*i
	return []string{fmt.Sprintf("BK-%d-%04d", b.seed, n), fmt.Sprintf("BK-%d-%d", b.seed, n), fmt.Sprintf("BK/%04d/%03d", b.seed, n)}
}

// netOf returns the net total of invoice i. Two invoices share a total.
func netOf(i int) int { return 300 + 100*(i%2) }

// invoiceOf returns the invoice that a document stands for, or -1. If its number was not read, that is the first
// invoice on its pages that has its total, as a clerk can see.
func (b *bookingRun) invoiceOf(r doc.Record) int {
	facts := r.Result.Facts()
	for i := range bookingInvoices {
		if slices.Contains(b.spellings(i), facts.Number) {
			return i
		}
	}
	for _, i := range b.pages[r.ID] {
		if i != terms && facts.Gross == fmt.Sprintf("%d.00", netOf(i)*119/100) {
			return i
		}
	}
	return -1
}

// deliver uploads a file with a page for each invoice. The bytes of an invoice's page differ from those of all other
// pages. Some invoices that are followed by terms lack their number, as in a bad scan.
func (b *bookingRun) deliver(invoices ...int) {
	var pages []string
	for _, i := range invoices {
		if i == terms {
			pages = append(pages, fmt.Sprintf("%s%% seed %d\n", termsPage, b.seed)) // seeds share no part
			continue
		}
		b.uploads++
		v := testInvoice{number: pick(b.random, b.spellings(i)...), date: b.date.Format("02.01.2006"), net: netOf(i)}
		if slices.Contains(invoices, terms) && b.random.IntN(4) == 0 {
			v.number = ""
		}
		pages = append(pages, v.page()+strings.Repeat(" ", b.uploads)+"\n")
	}
	r := b.upload("delivery.pdf", pdfOfPages(pages...))
	b.pages[r.ID] = invoices
	b.follow(fmt.Sprint("upload ", invoices), r.ID)
}

// follow waits until a document and its parts are processed, and adds them to the run.
func (b *bookingRun) follow(what string, id doc.ID) {
	r := b.processed(id)
	if !slices.Contains(b.documents, id) {
		b.documents = append(b.documents, id)
	}
	facts, invoice := r.Result.Facts(), b.invoiceOf(r)
	if invoice >= 0 {
		b.unnumbered[facts.Gross] = b.unnumbered[facts.Gross] || facts.Number == ""
		if b.readAs[facts.Gross] == nil {
			b.readAs[facts.Gross] = map[int]bool{}
		}
		b.readAs[facts.Gross][invoice] = true
	}
	line := fmt.Sprintf("%s %.6s: %s %s %d %q %s+%s=%s", what, id, r.State, r.Kind(), invoice, facts.Number, facts.Net, facts.Tax, facts.Gross)
	for _, reason := range r.ReviewReasons {
		if !strings.Contains(line, " "+string(reason.Code)) {
			line += " " + string(reason.Code)
		}
	}
	for _, t := range r.Twins {
		line += fmt.Sprintf(" twin %.6s %v %s", t.ID, t.Signs, t.Answer)
	}
	b.trace = append(b.trace, line)
	if slices.ContainsFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer == "" && t.ID == r.Parent }) {
		b.fatalf("%s is a suspected duplicate of its own file", id)
	}
	for i, part := range r.Children {
		b.pages[part] = b.pages[id][i : i+1] // a file has at most two pages
		b.follow("  part", part)
	}
}

// request sends a request about a document as the clerk, who may be refused.
func (b *bookingRun) request(name string, id doc.ID, method, path, body string) {
	status, response := b.send(b.clerk, method, "/api/v1/documents/"+string(id)+path, body)
	if status == http.StatusInternalServerError {
		b.fatalf("%s %s: internal error: %.300s", name, id, response)
	}
	if status < http.StatusBadRequest {
		b.effective["booking: "+name]++
		b.follow(name+" "+body, id)
	}
}

// change applies a random action to a document.
func (b *bookingRun) change(id doc.ID) {
	r := b.processed(id)
	file := id
	if r.Parent != "" {
		file = r.Parent
	}
	number := `{}`
	if i := b.invoiceOf(r); i >= 0 {
		number = fmt.Sprintf(`{"invoice_number":%q}`, pick(b.random, b.spellings(i)...))
	}
	otherType := fmt.Sprintf(`{"type":%q}`, pick(b.random, "invoice", "receipt"))
	split := action{name: "split", method: "POST", path: "/split", body: `{"documents":[{"pages":[1]},{"pages":[2]}]}`}
	act := pick(b.random, split, split,
		action{name: "join", method: "POST", path: "/split", body: `{"documents":[{"pages":[1,2]}]}`},
		action{name: "reprocess", method: "POST", path: "/retry", body: otherType},
		action{name: "retype", method: "POST", path: "/review", body: otherType},
		action{name: "correct", method: "POST", path: "/review", body: `{"fields":` + number + `}`},
		action{name: "reject", method: "POST", path: "/reject", body: `{"reason":"other"}`},
		action{name: "undo", method: "POST", path: "/undo", body: `{}`},
		action{name: "erase", method: "DELETE", path: "?related=keep"})
	if act.path == "/split" {
		id = file
	}
	b.request(act.name, id, act.method, act.path, act.body)
}

// approveAll approves the invoices that wait for review, and answers their duplicate questions truthfully.
func (b *bookingRun) approveAll() {
	for _, id := range slices.Clone(b.documents) {
		for range 6 { // each suspected duplicate needs its own answer
			r := b.processed(id)
			own := b.invoiceOf(r)
			if r.State != doc.StateReview || r.Kind() != doc.TypeBooked || own < 0 {
				break
			}
			open := slices.IndexFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer == "" })
			var other doc.Record
			if open >= 0 {
				other = b.processed(r.Twins[open].ID)
			}
			if other.State != doc.StateDone || len(other.Children) > 0 { // no question, or one that is out of date
				b.request("approve", id, "POST", "/review", approvalOf(r))
				continue
			}
			answer := pick(b.random, doc.TwinSame, doc.TwinCorrection)
			if b.invoiceOf(other) != own {
				answer = doc.TwinAnother
			}
			b.request("answer", id, "POST", "/duplicates", fmt.Sprintf(`{"answer":%q,"of":%q}`, answer, other.ID))
		}
	}
}

// approvalOf returns a clerk's approval of r. It corrects a tax that is in doubt, which the careless approvals of other
// sequences can cause.
func approvalOf(r doc.Record) string {
	net, isRead := doc.Cents(r.Result.Facts().Net)
	if tax := r.Result.Field("tax_total"); isRead && tax != nil && !tax.Accepted {
		return fmt.Sprintf(`{"approve":true,"fields":{"tax_total":"%d.00"}}`, net*19/100/100)
	}
	return `{"approve":true}`
}

// export creates a batch and returns what it left out. It fails if the batch books an invoice for the second time.
func (b *bookingRun) export(format doc.ExportFormat) []accounting.Omission {
	day := b.date.Format(time.DateOnly)
	q, req := doc.Query{ByFacts: doc.ByFacts{IssuedFrom: day, IssuedTo: day}}, accounting.BatchRequest{Format: format}
	if format == accounting.FormatDatev {
		req.Datev = &doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930"}
	}
	preview, err := b.admin.PreviewBatch(b.t.Context(), q, req)
	b.check(err)
	line := string(format) + " batch:"
	for _, invoice := range preview.Invoices {
		line += fmt.Sprintf(" %.6s %q,", invoice.ID, invoice.Number)
	}
	for _, o := range preview.Omitted {
		b.effective["booking: left out as "+o.Reason]++
		line += fmt.Sprintf(" not %.6s (%s %.6s),", o.ID, o.Reason, o.Original)
	}
	b.trace = append(b.trace, line)
	if len(preview.Invoices) == 0 {
		return preview.Omitted
	}
	req.AfterRestore = !preview.RestoredFrom.IsZero() // the run restores only backups that have all batches
	batch, err := b.admin.CreateBatch(b.t.Context(), q, req)
	b.check(err)
	for _, invoice := range batch.Invoices {
		i := b.invoiceOf(b.processed(invoice.ID))
		if first, again := b.booked[format][i]; again {
			b.fatalf("invoice %d (%q) is booked in the batches %d and %d", i, invoice.Number, first, batch.Number)
		}
		if i >= 0 {
			b.booked[format][i] = batch.Number
		}
	}
	return batch.Omitted
}

// release marks one omitted invoice as a different invoice, as the preview offers, and reports whether it did. Recto
// may need this help only where two invoices share date and total, and one of them has lacked its number.
func (b *bookingRun) release(omitted []accounting.Omission, format doc.ExportFormat) bool {
	for _, o := range slices.Backward(omitted) {
		r := b.processed(o.ID)
		i := b.invoiceOf(r)
		_, booked := b.booked[format][i]
		ambiguous := false
		for total, invoices := range b.readAs {
			ambiguous = ambiguous || b.unnumbered[total] && invoices[i] && len(invoices) > 1
		}
		answered := slices.ContainsFunc(r.Twins, func(t doc.Duplicate) bool { return t.ID == o.Original && t.Answer != "" })
		if o.Original != "" && ambiguous && !booked && !answered {
			before := b.effective["booking: release"]
			b.request("release", o.ID, "POST", "/duplicates", fmt.Sprintf(`{"answer":"another","of":%q}`, o.Original))
			return b.effective["booking: release"] > before
		}
	}
	return false
}
