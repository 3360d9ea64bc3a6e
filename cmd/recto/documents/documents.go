package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runSubmit implements "recto submit": it uploads files to a node. With --wait, it waits until they are processed
// and prints the extracted fields.
func runSubmit(ctx context.Context, s cli.Session, args []string) error {
	var o client.SubmitOptions
	var wait, asJSON, short bool
	var priority, split, stdinName string
	var join doc.JoinOrder
	connect, paths, err := s.ParseRemote(args, 1, -1, func(fs *flag.FlagSet) {
		defineReferenceFlags(fs, &o)
		fs.StringVar(&o.Type, "type", "", "document type (default: detected)")
		fs.StringVar(&priority, "priority", "", "processing priority: hi, norm or batch")
		fs.StringVar(&split, "split", "", "set to never to keep a file that contains several documents in one piece")
		fs.StringVar((*string)(&join), "join", "", joinUsage)
		cli.EncodingVar(fs, &o.Encoding, cli.EncodingUsage)
		fs.StringVar(&stdinName, "name", "stdin", "file name of the document that is read from standard input (-)")
		fs.BoolVar(&wait, "wait", false, "wait until the documents are processed, print their fields, and exit with code 1 if a document fails; without this flag, code 0 only means that the files were stored")
		fs.BoolVar(&asJSON, "json", false, "print one JSON object per line")
		fs.BoolVar(&short, "short", false, "with --wait: "+shortUsage)
	})
	if err != nil {
		return err
	}
	if short && !wait {
		return s.UsageError("--short needs --wait: add --wait, or remove --short")
	}
	if join != "" && !slices.Contains(doc.JoinOrders, join) {
		return s.UsageError("--join needs the order of the pages: use --join append, interleave or interleave_reversed")
	}
	uploads, failed := groupUploads(s, paths, join)
	if join != "" && failed > 0 {
		return errors.New("nothing was uploaded, because the document would be incomplete")
	}
	if len(uploads) == 0 {
		return errors.New("there is no file to upload: name a file, a folder that contains files, or - for standard input")
	}
	c, err := connect()
	if err != nil {
		return err
	}
	defer c.Close()
	o.Priority, o.Split = doc.Priority(priority), doc.Splitting(split)
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	receipts := make([]doc.Receipt, 0, len(uploads))
	for i, files := range uploads {
		p.Show("sending "+filepath.Base(files[0]), i+1, len(uploads))
		r, err := submitUpload(ctx, s, c, files, stdinName, join, o)
		if errors.Is(err, cli.ErrUsage) || err != nil && ctx.Err() != nil {
			return cmp.Or(ctx.Err(), err)
		}
		if err != nil {
			p.Done()
			failed++
			terminal.Fprintf(s.Err, "%s: %v\n", strings.Join(files, ", "), err)
			continue
		}
		receipts = append(receipts, r)
		warnIgnoredReference(s, r)
		warnIgnoredEncoding(s, r, o.Encoding)
		if wait {
			continue
		}
		p.Done()
		if err := printReceipt(s, r, asJSON); err != nil {
			return err
		}
	}
	for i := 0; wait && i < len(receipts); i++ {
		rec, err := awaitUpload(ctx, s, c, p, receipts[i], asJSON, short)
		if err != nil {
			return err
		}
		if rec.State == doc.StateFailed || rec.State == doc.StateErased || rec.State == doc.StateHeld && !rec.Reason.Answering() {
			failed++
		}
		warnIgnoredType(s, receipts[i], rec, o.Type)
	}
	if failed > 0 {
		return errors.New(cli.Plural(failed, "file") + " could not be uploaded or processed")
	}
	return nil
}

// warnIgnoredEncoding prints a warning if the upload r chose an encoding for a document that already exists.
func warnIgnoredEncoding(s cli.Session, r doc.Receipt, encoding string) {
	if r.Duplicate && encoding != "" {
		_, _ = terminal.Fprintf(s.Err, "%s was uploaded before, and keeps its encoding. To change it, run: recto review --encoding %s %s\n", r.Name, encoding, r.ID)
	}
}

// warnIgnoredType prints a warning if the upload r asked for another type than its existing document rec has.
func warnIgnoredType(s cli.Session, r doc.Receipt, rec doc.Record, requested string) {
	if r.Duplicate && requested != "" && rec.Result != nil && rec.Result.Type != requested {
		_, _ = terminal.Fprintf(s.Err, "%s was uploaded before, as type %s. To process it as %s, run: recto review --type %[3]s %[4]s\n", r.Name, rec.Result.Type, requested, rec.ID)
	}
}

// awaitUpload waits until the upload r is processed, and prints and returns its document.
func awaitUpload(ctx context.Context, s cli.Session, c *client.Client, p *cli.Bar, r doc.Receipt, asJSON, short bool) (doc.Record, error) {
	rec, err := c.WaitJoined(ctx, r.ID, func(e doc.Event) {
		stage, done, total := progressOf(e)
		p.Show(r.Name+" "+stage, done, total)
	})
	if p.Done(); err != nil {
		return rec, err
	}
	rec.Duplicate = r.Duplicate || rec.ID != r.ID && rec.Parent != r.ID // the pages of a joined upload came under other names
	if short {
		return rec, printShort(ctx, s, c, rec.ID, rec.Duplicate)
	}
	var parts []doc.Record
	if !asJSON {
		if parts, err = findParts(rec, func(id doc.ID) (doc.Record, error) { return c.Wait(ctx, id, nil) }); err != nil {
			return rec, err
		}
	}
	return rec, printRecord(s, rec, asJSON, parts...)
}

// printShort prints the short view of a document as JSON. isDuplicate reports that its file has just been uploaded again.
func printShort(ctx context.Context, s cli.Session, c *client.Client, id doc.ID, isDuplicate bool) error {
	short, err := c.GetShort(ctx, id)
	if err != nil {
		return err
	}
	short.Duplicate = isDuplicate
	return cli.PrintJSON(s.Out, short)
}

// progressOf returns the stage of an event, and its progress in pages or in the parts of a model's reading.
func progressOf(e doc.Event) (stage string, done, total int) {
	if e.Parts > 0 {
		return fmt.Sprintf("part %d of %d", e.Part, e.Parts), e.Part - 1, e.Parts
	}
	return e.Stage, e.Page, e.Pages
}

// submitFile uploads the file at path, or standard input under the name stdinName, and returns the upload receipt.
func submitFile(ctx context.Context, s cli.Session, c *client.Client, path, stdinName string, o client.SubmitOptions) (doc.Receipt, error) {
	name, f, err := openUpload(s, path, stdinName)
	if err != nil {
		return doc.Receipt{}, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return doc.Receipt{}, err
	}
	size := info.Size()
	if !info.Mode().IsRegular() {
		size = -1 // a named pipe has no size
	}
	return c.Submit(ctx, name, f, size, o)
}

// printReceipt prints the document ID, state and name of an uploaded file, as one line of text or as JSON.
func printReceipt(s cli.Session, r doc.Receipt, asJSON bool) error {
	if asJSON {
		return cli.PrintJSON(s.Out, r)
	}
	note := ""
	if r.Duplicate {
		note = "  (this file was uploaded before)"
	}
	if r.State == doc.StateFailed || r.State == doc.StateHeld {
		note = "  (this file was uploaded before, and was replaced or rejected, or could not be read: recto show " + string(r.ID) + ")"
	}
	_, err := terminal.Fprintf(s.Out, "%s  %-8s  %s%s\n", r.ID, r.State, r.Name, note)
	return err
}

// printRecord prints a document's state, extracted fields and reasons for review, as text or as JSON. The text also
// lists parts, the documents that r contains.
func printRecord(s cli.Session, r doc.Record, asJSON bool, parts ...doc.Record) error {
	return printRecordWith(s, r, asJSON, printPayment, parts...)
}

// printRecordWith is like printRecord. payments prints the lines about the payment.
func printRecordWith(s cli.Session, r doc.Record, asJSON bool, payments func(io.Writer, doc.Record), parts ...doc.Record) error {
	if asJSON {
		return cli.PrintJSON(s.Out, r)
	}
	terminal.Fprintf(s.Out, "%s  %s  %s", r.Name, r.ID, stateWord(r.State, lifecycle.RoleOf(r)))
	if r.Reference != "" {
		_, _ = terminal.Fprintf(s.Out, "  reference %s", r.Reference)
	}
	if r.Result == nil {
		fmt.Fprintln(s.Out)
		if r.Reason != nil {
			terminal.Fprintf(s.Out, "  reason: %s\n", r.Reason.Message)
		}
		return nil
	}
	terminal.Fprintf(s.Out, "  %s (%.0f %% confidence), %s, read in %d ms\n", r.Result.Type, r.Result.TypeConfidence*100, cli.Plural(r.Result.Pages, "page"), r.Result.TimingsMS["total"])
	printFields(s.Out, r.Result.Fields)
	payments(s.Out, r)
	printRoute(s.Out, *r.Result)
	if r.Verdict != "" {
		_, _ = terminal.Fprintf(s.Out, "  Verdict: %s.\n", r.Verdict)
	}
	printReviewReasons(s.Out, r)
	if due := formatReviewDue(r.ReviewDueAt); due != "" {
		_, _ = terminal.Fprintf(s.Out, "  Review due: %s.\n", due)
	}
	printSettlementAdvice(s.Out, r)
	if status := r.ModelStatus; status != nil && status.Waiting {
		terminal.Fprintf(s.Out, "  waits: %s\n", status.Message)
	}
	printParts(s.Out, parts)
	_, err := fmt.Fprintln(s.Out)
	return err
}

// stateWord returns the word that shows a document's state to people. A replaced document has not failed.
func stateWord(state doc.State, role doc.DocumentRole) string {
	if role == doc.AsReplaced {
		return string(role)
	}
	return string(state)
}

// runList implements "recto ls": it prints the documents that match the filter flags, as a table or as JSON.
func runList(ctx context.Context, s cli.Session, args []string) error {
	var q doc.Query
	var state, role string
	var asJSON bool
	c, _, err := s.Connect(args, 0, 0, func(fs *flag.FlagSet) {
		fs.StringVar(&q.Text, "q", "", "only documents with these words in their name, ID, field values or page text")
		fs.StringVar(&state, "state", "", "only documents in this state")
		fs.StringVar(&role, "role", "", "only documents with this role: document, container or replaced")
		fs.StringVar(&q.Type, "type", "", "only documents of this type")
		fs.StringVar(&q.Reference, "reference", "", "only documents that were uploaded with this reference")
		fs.IntVar(&q.Limit, "n", 50, "maximum number of documents to list")
		fs.BoolVar(&asJSON, "json", false, "print one JSON object per line")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	q.State, q.Role = doc.State(state), doc.DocumentRole(role)
	l, err := c.List(ctx, q)
	if err != nil {
		return err
	}
	if asJSON {
		for _, d := range l.Documents {
			if err := cli.PrintJSON(s.Out, d); err != nil {
				return err
			}
		}
		return nil
	}
	w := tabwriter.NewWriter(s.Out, 0, 0, 2, ' ', 0)
	var dueHeader string
	if slices.ContainsFunc(l.Documents, func(d doc.Summary) bool { return !d.ReviewDueAt.IsZero() }) {
		dueHeader = "REVIEW DUE"
	}
	fmt.Fprintln(w, "ID\tSTATE\tTYPE\tPAGES\tRECEIVED\tNAME\t"+dueHeader)
	for _, d := range l.Documents {
		name := d.Name
		if d.Reason != "" {
			name += "  (" + d.Reason + ")"
		} else if d.Headline != "" {
			name += "  " + d.Headline
		}
		state, docType := stateWord(d.State, d.Role), d.Type
		if d.Role == doc.AsContainer && d.State == doc.StateDone { // its documents have the types, and may still wait
			state, docType = string(d.Role), "-"
		}
		terminal.Fprintf(w, "%s\t%s\t%s\t%d\t%s\t%s\t%s\n", d.ID, state, docType, d.Pages, d.ReceivedAt.Local().Format(time.DateTime),
			cli.Clip(name, 70), formatReviewDue(d.ReviewDueAt))
	}
	if err := w.Flush(); err != nil {
		return err
	}
	if l.Matched > len(l.Documents) {
		fmt.Fprintf(s.Out, "%d of %d documents shown; to list more, use -n\n", len(l.Documents), l.Matched)
	}
	return nil
}

// runShow implements "recto show": it prints one document's state and extracted fields.
func runShow(ctx context.Context, s cli.Session, args []string) error {
	var asJSON, short bool
	e := explainer{s: s}
	c, ids, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.StringVar(&e.field, "explain", "", explainUsage)
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
		fs.BoolVar(&short, "short", false, shortUsage)
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if short && e.field != "" {
		return s.UsageError("--explain cannot be combined with --short: remove one of them")
	}
	if short {
		return printShort(ctx, s, c, doc.ID(ids[0]), false)
	}
	r, err := c.Get(ctx, doc.ID(ids[0]))
	if err != nil {
		return err
	}
	if e.field != "" {
		if err := e.explainRecord(ctx, c, r); err != nil {
			return err
		}
		return e.finish()
	}
	if asJSON {
		return cli.PrintJSON(s.Out, r)
	}
	parts, err := findParts(r, func(id doc.ID) (doc.Record, error) { return c.Get(ctx, id) })
	if err != nil {
		return err
	}
	if err := printRecord(s, r, false, parts...); err != nil {
		return err
	}
	marks, err := c.ExportMarks(ctx, r.ID)
	if err != nil {
		terminal.Fprintf(s.Err, "Warning: cannot check whether the document was exported: %v\n", err)
	}
	printExportMarks(s.Out, marks)
	return nil
}
