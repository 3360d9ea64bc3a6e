package documents

import (
	"cmp"
	"flag"
	"io"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// registerAccountFlags adds the flags that answer the question about a bank account.
func registerAccountFlags(fs *flag.FlagSet, answer *doc.AccountResolution) {
	fs.StringVar((*string)(&answer.Answer), "account", "", "`answer` to the question about the bank account: right, once or fraud")
	fs.StringVar(&answer.Asked, "confirmed-by", "", "with --account right: the `name` of the supplier's contact who confirmed the account")
}

// printPaymentQuestions prints the question about the bank account of r, and why its payment is withdrawn.
func printPaymentQuestions(w io.Writer, r doc.Record) {
	for _, reason := range r.Withdrawals {
		_, _ = terminal.Fprintf(w, "  payment withdrawn: %s %s\n", reason.Code, reason.Value)
	}
	if r.IsWithdrawn() {
		_, _ = terminal.Fprintf(w, "  payment withdrawn: this invoice was finished before, and may have been paid\n")
	}
	q := r.AccountQuestion
	if q == nil || q.Missing {
		return
	}
	_, _ = terminal.Fprintf(w, "  account: %s is not confirmed for %s\n", q.Account, cmp.Or(q.Supplier, "the supplier"))
	if q.Resembles != nil {
		_, _ = terminal.Fprintf(w, "    resembles the known supplier %s %s\n", cmp.Or(q.Resembles.Name, "(outside your access scope)"), q.Resembles.VATID)
	}
	for _, known := range q.Known {
		_, _ = terminal.Fprintf(w, "    on file: %s\n", known.Account)
	}
	switch {
	case q.RejectedWith != "":
		_, _ = terminal.Fprintf(w, "    rejected as fraud on document %s. To reject this invoice too: recto review %s --account fraud\n", q.RejectedWith, r.ID)
	case q.First:
		_, _ = terminal.Fprintf(w, "    An approval confirms it. Otherwise: recto review %s --account fraud\n", r.ID)
	default:
		_, _ = terminal.Fprintf(w, "    Ask the supplier, then run: recto review %s --account right --confirmed-by NAME (or --account once, or fraud)\n", r.ID)
	}
}
