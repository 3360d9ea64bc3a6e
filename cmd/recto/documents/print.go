package documents

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/review/deadline"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// printFields prints extracted fields as aligned text. Each line has a field's name, value, source and page number,
// and a tick if the value is verified. It omits the confidence, which does not decide that. A table field is printed
// row by row.
func printFields(w io.Writer, fields []doc.Field) {
	width := 4
	for _, f := range fields {
		width = max(width, len(f.Name))
	}
	for _, f := range fields {
		if len(f.Rows) > 0 {
			terminal.Fprintf(w, "  %-*s  %s\n", width, f.Name, cli.Plural(len(f.Rows), "row"))
			for _, row := range f.Rows {
				cells := make([]string, 0, len(row))
				for _, c := range row {
					if text := formatCell(c); text != "" {
						cells = append(cells, c.Name+"="+withCodeName(f.Name+"."+c.Name, text)+noteHandwriting(c))
					}
				}
				terminal.Fprintf(w, "  %-*s    %s\n", width, "", strings.Join(cells, "  "))
			}
			continue
		}
		text := strings.TrimSpace(withCodeName(f.Name, f.Value) + " " + cmp.Or(f.Currency, f.Unit))
		where := string(f.Source)
		if f.Page > 0 {
			where += fmt.Sprintf(", page %d", f.Page)
		}
		if f.Handwritten {
			where += ", handwritten"
		}
		if f.IsUnreadEntry() {
			text = "(unreadable)"
		}
		if slices.Contains(f.Checks, doc.CheckModelAgrees) {
			where += ", confirmed by an LLM"
		}
		mark := " "
		if f.IsVerified() {
			mark = "✓"
		}
		terminal.Fprintf(w, "%s %-*s  %-44s  %s\n", mark, width, f.Name, cli.Clip(text, 44), where)
	}
}

// noteHandwriting returns the note that follows a handwritten cell, or "".
func noteHandwriting(cell doc.Field) string {
	if cell.Handwritten {
		return " (handwritten)"
	}
	return ""
}

// printPayment prints the payment instruction of r on one line, if r has one.
func printPayment(w io.Writer, r doc.Record) {
	p := booking.PaymentOf(r, false)
	if p != nil && r.PaymentUnchecked {
		terminal.Fprintf(w, "  payment: no amount, because payments are or were switched off\n")
		return
	}
	printInstruction(w, "payment", p)
}

// printFilePayment is like printPayment for a file that no node has checked. If its amount is withheld, it prints the
// proposal and the reason instead.
func printFilePayment(w io.Writer, r doc.Record) {
	why, proposal := booking.WhyWithheld(r), payment.Proposed(r.Result)
	if why == "" || proposal.Amount == "" || payment.IsSettlementOpen(r.Result) {
		printPayment(w, r)
		return
	}
	printInstruction(w, "proposed, not payable yet", &proposal)
	if why == booking.Unread {
		terminal.Fprintf(w, "    Nobody has read the wording, which could change what to pay. Upload the invoice to a node, or let a model read it with --llm.\n")
	}
}

// printProposal prints what the invoice r would order once it is done, if it waits for a reviewer.
func printProposal(w io.Writer, r doc.Record) {
	if r.State == doc.StateReview && !r.PaymentUnchecked && !payment.IsSettlementOpen(r.Result) {
		printInstruction(w, "proposed, not payable yet", new(payment.Proposed(r.Result)))
	}
}

// printInstruction prints p on one line after label, unless p is nil or empty.
func printInstruction(w io.Writer, label string, p *doc.PaymentInstruction) {
	if p == nil || p.Amount == "" && len(p.Unverified) == 0 {
		return
	}
	var parts []string
	add := func(isShown bool, text string) {
		if isShown {
			parts = append(parts, text)
		}
	}
	isRefund := strings.HasPrefix(p.Amount, "-")
	isTransfer := p.Method == doc.PayByTransfer && !isRefund
	add(p.Amount != "", strings.TrimSpace(p.Amount+" "+p.Currency))
	add(isTransfer, "by transfer")
	add(p.Method == doc.PayByDirectDebit, "by direct debit (do not transfer)")
	add(p.Method == doc.PayNothing || isRefund, "nothing to pay")
	add(isTransfer && p.Account != "", "to "+p.Account)
	add(p.Method != doc.PayNothing && p.DueDate != "", "due "+p.DueDate)
	add(!isRefund, "method "+string(p.MethodBasis))
	add(p.TaxTreatment == doc.TaxReverseCharge, "reverse charge")
	add(len(p.Unverified) > 0, strings.Join(p.Unverified, " and ")+" left out as unverified")
	terminal.Fprintf(w, "  %s: %s\n", label, strings.Join(parts, ", "))
}

// printSettlementAdvice prints how to answer the question about the settlement of r, if no reviewer has answered it.
func printSettlementAdvice(w io.Writer, r doc.Record) {
	if r.State != doc.StateReview && r.State != doc.StateDone || !payment.AwaitsSettlement(r) {
		return
	}
	terminal.Fprintf(w, "  settlement: unanswered. An approval does not answer this, and nothing is payable until you choose a method.\n"+
		"    To answer: recto review %s payment_method=METHOD --approve (METHOD is transfer, direct_debit or none)\n", r.ID)
}

// formatCell returns the value of a table's cell, with units as they are printed.
func formatCell(c doc.Field) string {
	if c.Name != value.UnitColumn {
		return c.Value
	}
	unit, isCode := value.PrintedUnit(c)
	if isCode {
		return value.AbbreviateUnit(unit)
	}
	return unit
}

// printNotes prints the warnings of a result, except those that raised one of the holds, which the caller prints.
func printNotes(w io.Writer, r *doc.Result, holds []doc.ReviewHold) {
	for _, warning := range r.WarningDetails {
		if !slices.ContainsFunc(holds, func(h doc.ReviewHold) bool { return h.Warning == warning.Code }) {
			terminal.Fprintf(w, "  note: %s\n", warning.Text)
		}
	}
}

// printReviewReasons prints the notes of a stored document, its open holds, and its other reasons for review.
func printReviewReasons(w io.Writer, r doc.Record) {
	holds := slices.DeleteFunc(r.OpenHolds(), func(h doc.ReviewHold) bool { return len(r.ReviewReasons) == 0 && !h.Deferred })
	printNotes(w, r.Result, holds)
	printTableDoubts(w, "  note: ", *r.Result)
	if r.IsReviewDeferred() {
		terminal.Fprintf(w, "  delivered unchecked: the values are unverified until the document is approved\n")
	}
	for _, h := range holds {
		terminal.Fprintf(w, "  review: %s: %s\n", h.Code.Reason(), describeHold(h))
	}
	for _, f := range r.OpenRuleFailures() {
		terminal.Fprintf(w, "  review: %s %s: %s\n", doc.ReasonRuleFailed, f.ID, f.Text())
	}
	for _, o := range r.Overrulings() {
		terminal.Fprintf(w, "  overruled by %s: %s Reason: %s\n", o.By, o.Message, o.Reason)
	}
	for _, reason := range r.ReviewReasons {
		if reason.Code != doc.ReasonRuleFailed && !slices.ContainsFunc(holds, func(h doc.ReviewHold) bool { return h.Code.Reason() == reason.Code }) {
			terminal.Fprintf(w, "  review: %s\n", strings.Join(strings.Fields(string(reason.Code)+" "+reason.Field+" "+reason.Value), " "))
		}
	}
	if r.HasReason(doc.ReasonContradictedEntry) {
		terminal.Fprintf(w, "  If the entry is right, run: recto review %s --approve --acknowledge %s\n", r.ID, doc.ReasonContradictedEntry)
	}
	printPaymentQuestions(w, r)
	printWording(w, r)
}

// formatReviewDue returns the time at which a review is due, and whether it is overdue. It returns "" for the zero time.
func formatReviewDue(dueAt time.Time) string {
	switch {
	case dueAt.IsZero():
		return ""
	case deadline.IsOverdue(dueAt, time.Now()):
		return dueAt.Local().Format(time.DateTime) + " (overdue)"
	}
	return dueAt.Local().Format(time.DateTime)
}
