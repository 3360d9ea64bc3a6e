package documents

import (
	"cmp"
	"io"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// changeTexts explains each kind of change after the name of an invoice.
var changeTexts = map[accounting.ChangeKind]string{
	accounting.Changed:   "has other values now",
	accounting.Rejected:  "was rejected, replaced or could not be reprocessed",
	accounting.Erased:    "was erased",
	accounting.Restored:  "matches its export again",
	accounting.Withdrawn: "must not be paid: its payment was withdrawn",
}

func printBatchList(w io.Writer, all []accounting.Batch) {
	if len(all) == 0 {
		terminal.Fprintf(w, "No export batches yet.\n")
		return
	}
	terminal.Fprintf(w, "%6s  %-7s  %-19s  %9s  %s\n", "NUMBER", "FORMAT", "CREATED", "DOCUMENTS", "TOTALS")
	for _, b := range all {
		terminal.Fprintf(w, "%6d  %-7s  %s  %9d  %s\n", b.Number, b.Format, b.CreatedAt.Local().Format(time.DateTime), b.Documents,
			strings.TrimSpace(formatTotals(b.Totals)+"  "+cmp.Or(describeTemplate(b), b.Type)))
	}
}

// describeTemplate returns the name of a batch's template, if it has one, and which of its files the batch is.
func describeTemplate(b accounting.Batch) string {
	if b.Settled {
		return b.TemplateName + ", paid or debited"
	}
	if b.Manual {
		return b.TemplateName + ", to be paid manually"
	}
	return b.TemplateName
}

// printPreview prints a preview. all reports whether the request includes invoices that were already exported.
func printPreview(w io.Writer, p accounting.BatchPreview, all bool) {
	terminal.Fprintf(w, "Ready to export: %s\n", formatCount(p.Type, len(p.Invoices), p.Totals))
	switch {
	case p.AlreadyExported > 0 && all:
		terminal.Fprintf(w, "Warning: the selection includes %s already exported.\n", cli.Plural(p.AlreadyExported, nounFor(p.Type)))
	case p.AlreadyExported > 0:
		terminal.Fprintf(w, "Already exported: %s\n", cli.Plural(p.AlreadyExported, nounFor(p.Type)))
	}
	if !p.RestoredFrom.IsZero() {
		terminal.Fprintf(w, "Warning: a backup from %s was restored. These documents may have been exported since, "+
			"so the batch needs --after-restore.\n", p.RestoredFrom.Local().Format(time.DateTime))
	}
	printChanges(w, p.Changes)
	printOmissions(w, p.Omitted)
	printInvoices(w, p.Invoices)
}

func printBatch(w io.Writer, b accounting.BatchDetails) {
	terminal.Fprintf(w, "Batch %d (%s): %s\n", b.Number, cmp.Or(describeTemplate(b.Batch), string(b.Format)), formatCount(b.Type, b.Documents, b.Totals))
	terminal.Fprintf(w, "File: %s, SHA-256 %s\n", b.FileName, b.SHA256)
	if b.FileDeleted {
		terminal.Fprintf(w, "The file was deleted because one of its documents was erased.\n")
	}
	printChanges(w, b.Changes)
	printChanges(w, b.EarlierChanges)
	printOmissions(w, b.Omitted)
}

func printChanges(w io.Writer, changes []accounting.Change) {
	for _, c := range changes {
		terminal.Fprintf(w, "Warning: %s from batch %d %s\n", formatInvoice(c.Invoice), c.Batch, changeTexts[c.Kind])
	}
}

func printOmissions(w io.Writer, omitted []accounting.Omission) {
	for _, o := range omitted {
		if isInOtherFile(o) {
			terminal.Fprintf(w, "Separate file: %s %s\n", formatInvoice(o.Invoice), o.Message)
		} else {
			terminal.Fprintf(w, "Left out: %s %s\n", formatInvoice(o.Invoice), o.Message)
		}
	}
}

func printInvoices(w io.Writer, invoices []accounting.Invoice) {
	for _, invoice := range invoices {
		terminal.Fprintf(w, "Included: %s\n", formatInvoice(invoice))
	}
}

func printExportMarks(w io.Writer, marks []accounting.ExportMark) {
	for _, m := range marks {
		terminal.Fprintf(w, "Exported in batch %d (%s) on %s\n", m.Batch, cmp.Or(m.TemplateName, string(m.Format)), m.CreatedAt.Local().Format(time.DateOnly))
		if m.Change != "" {
			terminal.Fprintf(w, "Warning: since batch %d, the document %s\n", m.Batch, changeTexts[m.Change])
		}
	}
}

// formatInvoice returns an invoice's ID, followed by its supplier, number and total if they are known.
func formatInvoice(i accounting.Invoice) string {
	id := cmp.Or(string(i.ID), "a document outside your access scope")
	if values := cli.Clip(strings.Join([]string{cli.Clip(i.Vendor, 40), cli.Clip(i.Number, 40), i.Amount, i.Currency}, " "), 120); values != "" {
		return id + " (" + values + ")"
	}
	return id
}

// nounFor returns the word for a document of a batch's type, which is empty for invoices.
func nounFor(docType string) string {
	if docType == "" {
		return "invoice"
	}
	return "document"
}

// formatCount returns the number of a batch's documents, and their totals if they have amounts.
func formatCount(docType string, documents int, totals []accounting.Total) string {
	return strings.TrimSuffix(cli.Plural(documents, nounFor(docType))+", total "+formatTotals(totals), ", total ")
}

func formatTotals(totals []accounting.Total) string {
	var parts []string
	for _, t := range totals {
		if t.Amount != "" {
			parts = append(parts, strings.TrimSpace(t.Amount+" "+t.Currency))
		}
	}
	if len(totals) == 0 {
		return "0"
	}
	return strings.Join(parts, ", ")
}
