package e2e_test

import (
	"fmt"
	"maps"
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
	// booked holds the batch of each invoice, by format.
	booked map[doc.ExportFormat]map[int]int
}

const (
	bookingInvoices = 3
	bookingSteps    = 40
	termsPage       = "BT /F 11 Tf 72 700 Td (Die Ware bleibt bis zur Zahlung unser Eigentum.) Tj ET\n"
)

// bookRandomly applies the seed's actions on invoices and batches, as clerk.
func (p *propertyRun) bookRandomly(clerk *actor) {
	b := &bookingRun{
		propertyRun: p, clerk: clerk, date: time.Date(2026, 1, 1+int(p.seed%300), 0, 0, 0, 0, time.UTC),
		booked: map[doc.ExportFormat]map[int]int{doc.ExportCSV: {}, accounting.FormatDatev: {}},
	}
	formats := slices.Sorted(maps.Keys(b.booked))
	b.deliver(b.page(0), termsPage)
	b.deliver(b.page(1), b.page(2))
	for range bookingSteps {
		switch n := p.random.IntN(20); {
		case n < 3:
			b.export(pick(p.random, formats...))
		case n < 5:
			b.deliver(b.page(p.random.IntN(bookingInvoices)), pick(p.random, termsPage, termsPage, b.page(p.random.IntN(bookingInvoices))))
		case n < 8:
			b.approveAll()
		default:
			b.change(pick(p.random, b.documents...))
		}
	}
	// Whatever has happened, an invoice that is delivered once more ends up in the books.
	for i := range bookingInvoices {
		b.deliver(b.page(i))
	}
	b.approveAll()
	for _, format := range formats {
		if b.export(format); len(b.booked[format]) != bookingInvoices {
			p.fatalf("%s has booked only the invoices %v", format, b.booked[format])
		}
	}
}

// spellings returns the number of invoice i with different padding and separators.
func (b *bookingRun) spellings(i int) []string {
	n := 7 + 10*i
	return []string{fmt.Sprintf("BK-%d-%04d", b.seed, n), fmt.Sprintf("BK-%d-%d", b.seed, n), fmt.Sprintf("BK/%04d/%03d", b.seed, n)}
}

// invoiceOf returns the invoice that has the given number, or -1.
func (b *bookingRun) invoiceOf(number string) int {
	for i := range bookingInvoices {
		if slices.Contains(b.spellings(i), number) {
			return i
		}
	}
	return -1
}

// page returns a page with invoice i, whose bytes differ from those of all other pages. Two invoices share a total.
func (b *bookingRun) page(i int) string {
	b.uploads++
	v := testInvoice{number: pick(b.random, b.spellings(i)...), date: b.date.Format("02.01.2006"), net: 300 + 100*(i%2)}
	return v.page() + strings.Repeat(" ", b.uploads) + "\n"
}

func (b *bookingRun) deliver(pages ...string) {
	r := b.upload("delivery.pdf", pdfOfPages(pages...))
	b.follow("upload", r.ID)
}

// follow waits until a document and its parts are processed, and adds them to the run.
func (b *bookingRun) follow(what string, id doc.ID) {
	r := b.processed(id)
	if !slices.Contains(b.documents, id) {
		b.documents = append(b.documents, id)
	}
	b.trace = append(b.trace, fmt.Sprintf("%s %s: %s %s %s %v %v", what, id, r.State, r.Kind(), r.Result.Facts().Number, r.ReviewReasons, r.Twins))
	for _, part := range r.Children {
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
	if i := b.invoiceOf(r.Result.Facts().Number); i >= 0 {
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
		action{name: "undo", method: "POST", path: "/reopen", body: `{}`},
		action{name: "erase", method: "DELETE"})
	if act.path == "/split" {
		id = file
	}
	b.request(act.name, id, act.method, act.path, act.body)
}

// approveAll approves the invoices that wait for review, and answers their duplicate questions truthfully.
func (b *bookingRun) approveAll() {
	for _, id := range slices.Clone(b.documents) {
		for range 3 {
			r := b.processed(id)
			own := b.invoiceOf(r.Result.Facts().Number)
			if r.State != doc.StateReview || r.Kind() != doc.TypeBooked || own < 0 {
				break
			}
			open := slices.IndexFunc(r.Twins, func(t doc.Duplicate) bool { return t.Answer == "" })
			if open < 0 || b.processed(r.Twins[open].ID).State != doc.StateDone {
				b.request("approve", id, "POST", "/review", `{"approve":true}`)
				continue
			}
			answer := pick(b.random, doc.TwinSame, doc.TwinCorrection)
			if b.invoiceOf(b.processed(r.Twins[open].ID).Result.Facts().Number) != own {
				answer = doc.TwinAnother
			}
			b.request("answer", id, "POST", "/duplicates", fmt.Sprintf(`{"answer":%q}`, answer))
		}
	}
}

// export creates a batch, and fails if the batch books an invoice for the second time.
func (b *bookingRun) export(format doc.ExportFormat) {
	day := b.date.Format(time.DateOnly)
	q, req := doc.Query{ByFacts: doc.ByFacts{IssuedFrom: day, IssuedTo: day}}, accounting.BatchRequest{Format: format}
	if format == accounting.FormatDatev {
		req.Datev = &doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930"}
	}
	preview, err := b.admin.PreviewBatch(b.t.Context(), q, req)
	b.check(err)
	b.trace = append(b.trace, fmt.Sprintf("%s batch: %v, left out: %v", format, preview.Invoices, preview.Omitted))
	for _, o := range preview.Omitted {
		b.effective["booking: left out as "+o.Reason]++
	}
	if len(preview.Invoices) == 0 {
		return
	}
	batch, err := b.admin.CreateBatch(b.t.Context(), q, req)
	b.check(err)
	for _, invoice := range batch.Invoices {
		i := b.invoiceOf(invoice.Number)
		if first, again := b.booked[format][i]; again {
			b.fatalf("%s is booked in the batches %d and %d", invoice.Number, first, batch.Number)
		}
		if i >= 0 {
			b.booked[format][i] = batch.Number
		}
	}
}
