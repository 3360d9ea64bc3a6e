package e2e_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// This file has the documents of a payment run, and the reference model against which each of their revisions is checked.

// amounts are the totals of an invoice, in cents.
type amounts struct{ net, tax, gross, prepaid int }

// amountsWithTax returns the totals of an invoice with a net total in euros and 19 % tax.
func amountsWithTax(net int) amounts { return amounts{net: net * 100, tax: net * 19, gross: net * 119} }

// due returns the amount to pay, which no invoice of the run prints.
func (a amounts) due() int { return a.gross - a.prepaid }

func (a amounts) addUp() bool { return a.net+a.tax == a.gross }

func (a amounts) byField() map[string]int {
	return map[string]int{"net_total": a.net, "tax_total": a.tax, "gross_total": a.gross, "prepaid_total": a.prepaid}
}

func (a amounts) String() string {
	return fmt.Sprintf("%s + %s = %s, due %s", money(a.net), money(a.tax), money(a.gross), money(a.due()))
}

// amountsOf returns the totals in a record.
func amountsOf(r doc.Record) amounts {
	cents := func(field string) int { return parseCents(strings.Join(r.Result.Values(field), "")) }
	return amounts{cents("net_total"), cents("tax_total"), cents("gross_total"), cents("prepaid_total")}
}

// sampleFile is a file that a run uploads.
type sampleFile struct {
	kind     string
	typeName string // the type to upload it as; empty: detected
	content  []byte
	printed  amounts
	labels   map[string]string // what the language model reads

	// The file waits because of one of holds, the unverified field, or the question about its duplicate or its account.
	holds      []doc.HoldCode
	unverified string
	question   doc.ReasonCode
	isLate     bool // only the language model's answer raises the hold
}

// isHeld reports whether r shows the file's hold or question as open.
func (f sampleFile) isHeld(r doc.Record) bool {
	return slices.ContainsFunc(r.OpenHolds(), func(h doc.ReviewHold) bool { return slices.Contains(f.holds, h.Code) }) ||
		slices.ContainsFunc(r.ReviewReasons, func(reason doc.ReviewReason) bool {
			return reason.Code == f.question || reason.Code == doc.ReasonUnverifiedField && reason.Field == f.unverified
		})
}

// originalInvoice is finished before a run begins, so that its supplier has a history and a duplicate has an original.
var originalInvoice = testInvoice{number: "KW-4100", net: 400}

// leaseSchema defines a type whose landlord and rent only a language model finds.
const leaseSchema = `{"title": "Lease", "type": "object", "properties":
	{"reference": {"type": "string"}, "landlord": {"type": "string"}, "rent": {"type": "number"}}}`

// textLine returns a line of a PDF content stream.
func textLine(size, x, y int, text string) string {
	return fmt.Sprintf("BT /F %d Tf %d %d Td (%s) Tj ET\n", size, x, y, text)
}

// germanVATID returns a valid VAT ID that begins with the given eight digits.
func germanVATID(digits int) string {
	product := 10
	for _, d := range fmt.Sprint(digits) {
		product = 2 * ((int(d-'0')+product+9)%10 + 1) % 11
	}
	return fmt.Sprintf("DE%d%d", digits, (11-product)%10)
}

// sampleFiles returns one file of each kind, and two of the most important kinds, in random order.
func sampleFiles(random *rand.Rand) (files []sampleFile) {
	for i, kind := range []string{
		"plain", "plain", "misprint", "misprint", "unlabelled number", "copy", "second invoice", "truncated", "do not pay", "duplicate", "changed account",
	} {
		files = append(files, sampleInvoice(kind, i, random))
	}
	for i, landlord := range []string{"Marlow", "Ashby", "Corbett", "Dunmore"} {
		files = append(files, sampleLease(i, landlord+" Estates Ltd", i%2 == 0))
	}
	random.Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
	return files
}

// sampleInvoice returns the nth invoice of a run. A new supplier's invoice is cross-checked by the language model.
func sampleInvoice(kind string, n int, random *rand.Rand) sampleFile {
	v := testInvoice{number: fmt.Sprintf("KW-%d", 4110+10*n), net: 500 + 100*n, date: fmt.Sprintf("%02d.11.2026", 5+n)}
	f := sampleFile{kind: kind}
	switch {
	case kind == "duplicate":
		v, f.question = originalInvoice, doc.ReasonDuplicate
		v.heading = "Rechnung " // other bytes
	case kind == "changed account":
		v.iban, f.question = germanIBAN(77), doc.ReasonNewAccount
	case random.IntN(3) == 0:
		name := []string{"Ahorn", "Birke", "Eibe", "Erle", "Esche", "Fichte", "Kiefer", "Linde", "Pappel"}[n]
		v.seller, v.vatID, v.iban = name+" Technik GmbH", germanVATID(99990100+n), germanIBAN(100+n)
	}
	f.printed, f.labels = amountsWithTax(v.net), map[string]string{"invoice_number": v.number}
	pages := []string{v.page()}
	switch kind {
	case "misprint":
		right := f.printed.gross / 100
		f.printed.gross += 36000
		pages[0] = strings.Replace(pages[0], fmt.Sprintf("(%d,00 EUR", right), fmt.Sprintf("(%d,00 EUR", f.printed.gross/100), 1)
	case "unlabelled number":
		pages[0] = strings.Replace(pages[0], "Rechnungsnummer: "+v.number, "", 1) + textLine(11, 72, 300, "Wir haben den Vorgang unter "+v.number+" gebucht.")
	case "copy":
		pages[0], f.holds = pages[0]+textLine(16, 300, 610, "KOPIE"), []doc.HoldCode{doc.HoldNotPayable}
	case "do not pay":
		// The note is a change of a known layout. Otherwise it puts the amount due in doubt, or holds another type.
		f.holds, f.unverified = []doc.HoldCode{doc.HoldChangedAmounts, doc.HoldNotPayable, doc.HoldFinalCheck}, "due_total"
		pages[0] += textLine(11, 72, 300, "Do not pay.")
	case "second invoice":
		second := textLine(17, 60, 760, "Rechnung") + textLine(11, 60, 730, "Rechnungsnummer: ZZ-9917") + textLine(11, 60, 700, "Wartung der Presse")
		pages, f.holds = append(pages, second), []doc.HoldCode{doc.HoldPossibleSplit}
	case "truncated":
		pages, f.holds = append(pages, termsPage), []doc.HoldCode{doc.HoldIncomplete}
	}
	f.labels["gross_total"] = money(f.printed.gross)
	if f.content = pdfOfPages(pages...); kind == "truncated" {
		f.content = f.content[:bytes.Index(f.content, []byte("6 0 obj"))] // before the second page
	}
	return f
}

// sampleLease returns the nth lease of a run. If isUnusable is set, the model answers with a rent that is no number.
func sampleLease(n int, landlord string, isUnusable bool) sampleFile {
	reference := fmt.Sprintf("R-%d", 4471+111*n)
	f := sampleFile{kind: "lease", typeName: "lease", labels: map[string]string{"reference": reference, "landlord": landlord}}
	if isUnusable {
		f.kind, f.holds, f.isLate = "lease with a late hold", []doc.HoldCode{doc.HoldConflictingValues}, true
		f.labels["rent"], f.labels["rent"+llmtest.LabelPrinted] = "a peppercorn", "a peppercorn"
	}
	f.content = pdfOfPages(textLine(16, 50, 790, "Commercial Lease") + textLine(10, 50, 730, "The premises are let by "+landlord+" for a peppercorn.") +
		textLine(10, 50, 700, "Reference: "+reference))
	return f
}

// expectation is the state of a document in the reference model.
type expectation struct {
	// amounts are the totals that the page prints, or that the reviewer entered last. If isAnyEarlier is set, as after
	// a change of type, the document may return to any totals that it has had.
	amounts      amounts
	isAnyEarlier bool

	isRaised   bool // the file's hold has appeared
	isAnswered bool // the reviewer has given the hold its own answer
}

// trackedDocument is an uploaded file with its reference model.
type trackedDocument struct {
	sampleFile
	expectation
	name    string
	earlier []amounts // all totals that the document has had

	record doc.Record // the latest revision that was checked
	opened doc.Record // the revision on the reviewer's screen
	last   lastAction
	event  string // what happened to the document last

	isFaulty bool // a check has failed

	delivered uint64 // the latest revision whose outputs were checked
	restored  uint64 // the revision that a backup brought to the current node
}

// lastAction is the reviewer's last successful action on a document.
type lastAction struct {
	name             string
	created, settled uint64 // the revision that the action created, and the revision that it resulted in
	before           expectation
}

func (d *trackedDocument) isInvoice() bool { return d.record.Kind() == doc.TypeBooked }

// observe advances the reference model by a revision.
func (d *trackedDocument) observe(r doc.Record) {
	d.isRaised = d.isRaised || r.State.Settled() && r.Result != nil && d.isHeld(r)
}

// verify returns an error if the latest revision contradicts the reference model.
func (d *trackedDocument) verify() error {
	r := d.record
	if d.isRaised && !d.isAnswered && r.State != doc.StateFailed && (r.State == doc.StateDone || !d.isHeld(r)) {
		return fmt.Errorf("the hold has ended without its answer: the document is %s with the reasons %v", r.State, r.ReviewReasons)
	}
	if !d.isInvoice() {
		return nil
	}
	got := amountsOf(r)
	if d.isAnyEarlier && slices.Contains(d.earlier, got) {
		d.amounts, d.isAnyEarlier = got, false
	}
	if got != d.amounts {
		return fmt.Errorf("the document has the amounts %v, want %v", got, d.amounts)
	}
	return nil
}

// verifyModelValues returns an error if after has a value that a language model read in before neither as a value nor
// as an alternative. It returns the number of such values in before.
func verifyModelValues(before, after doc.Record) (count int, err error) {
	for _, f := range before.Result.Fields {
		if f.Source != doc.FromLLMLocal {
			continue
		}
		count++
		kept := after.Result.Field(f.Name)
		if kept == nil || kept.Value != f.Value && !slices.ContainsFunc(kept.Alternatives, func(a doc.Alternative) bool { return a.Value == f.Value }) {
			return count, fmt.Errorf("revision %d has lost the model's value %s=%q", after.Revision, f.Name, f.Value)
		}
	}
	return count, nil
}
