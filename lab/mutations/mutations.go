// Package mutations edits the words of invoices, and of forms of user-defined types, that finish without review, and
// checks how Recto decides on the result.
//
// After a harmful edit, such as another heading or a changed bank account, a document must have the right values or wait
// for review. After a harmless edit, such as more line items, it should still finish. Each mutation is determined by the
// invoices, the name of its edit and a seed. The tests that run the mutations are in node/reader.
package mutations

import (
	"context"
	"fmt"
	"hash/fnv"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// History describes what the node has received from the supplier before the mutated invoice.
type History string

// The histories.
const (
	First   History = "first"   // nothing
	Seen    History = "seen"    // an earlier invoice, which finished without review
	Learned History = "learned" // an earlier invoice, which a reviewer confirmed
)

var (
	anyHistory    = []History{First, Seen, Learned}
	knownSupplier = []History{Seen, Learned}
)

// Edit is one kind of mutation.
type Edit struct {
	Name    string
	Harmful bool
	// histories lists the histories with which the edit can be detected.
	histories []History
	// apply edits the invoice. It returns false if the invoice lacks what the edit needs.
	apply func(*mutation) bool
}

// Verdict classifies the decision on a mutated document.
type Verdict string

// The verdicts.
const (
	Right        Verdict = "right"        // finished with the right values
	Waits        Verdict = "waits"        // waits for review
	Marked       Verdict = "marked"       // finished with unverified values, to be reviewed afterwards
	Wrong        Verdict = "wrong"        // finished, but with wrong values or although a review is required
	Inapplicable Verdict = "inapplicable" // no invoice that finishes has what the edit needs
)

// Outcome is the result of one mutation.
type Outcome struct {
	Verdict Verdict
	Invoice string // the name of the invoice or form
	History History
	Change  string // what the edit did
	Detail  string // the fault, or the reasons for review
	Pages   string // the mutated pages as text
	// MissedSplit reports that a file of two documents waits, but that no reason points the reviewer to the second.
	MissedSplit bool
}

// String returns the outcome in one line, without the pages.
func (o Outcome) String() string {
	return fmt.Sprintf("%s (%s), %s: %s: %s", o.Invoice, o.History, o.Change, o.Verdict, o.Detail)
}

// Runner runs mutations of a set of invoices. It is not safe for concurrent use.
type Runner struct {
	reader   *reader.Reader
	invoices []Invoice
	controls map[controlKey]*control
}

type controlKey struct {
	invoice int
	history History
}

// control is an office with one history, and its decision on the invoice without an edit.
type control struct {
	office  *office
	result  *doc.Result
	outcome Outcome
}

// NewRunner returns a Runner for the invoices.
func NewRunner(r *reader.Reader, invoices []Invoice) *Runner {
	return &Runner{reader: r, invoices: invoices, controls: map[controlKey]*control{}}
}

// Edits returns the edits of invoices, the harmful ones first.
func (*Runner) Edits() []Edit { return slices.Concat(harmfulEdits, harmlessEdits) }

// Controls returns the outcomes of all invoices with all histories, without an edit. Only those that are Right are mutated.
func (r *Runner) Controls(ctx context.Context) ([]Outcome, error) {
	var out []Outcome
	for i := range r.invoices {
		for _, history := range anyHistory {
			c, err := r.control(ctx, i, history)
			if err != nil {
				return nil, err
			}
			out = append(out, c.outcome)
		}
	}
	return out, nil
}

func (r *Runner) control(ctx context.Context, invoice int, history History) (c *control, err error) {
	key, in := controlKey{invoice, history}, r.invoices[invoice]
	if c = r.controls[key]; c != nil {
		return c, nil
	}
	c = &control{outcome: Outcome{Verdict: Inapplicable, Invoice: in.Name, History: history, Change: "no edit"}}
	r.controls[key] = c
	m := newMutation(in, history, nil)
	if m.want.values.cents(grossField) <= 0 || history != First && m.earlier() == nil {
		return c, nil
	}
	if c.office, err = r.prepare(ctx, m); err != nil || c.office == nil {
		return c, err
	}
	c.result, err = m.judge(ctx, c.office, &c.outcome)
	return c, err
}

// prepare returns an office with the history of m, or nil if the earlier invoice does not finish as the history requires.
func (r *Runner) prepare(ctx context.Context, m *mutation) (*office, error) {
	o, err := newOffice(ctx, r.reader, m.Companies)
	if err != nil || m.history == First {
		return o, err
	}
	earlier := m.earlier()
	rec, err := o.submit(ctx, earlier.pages.reading())
	if err != nil {
		return nil, err
	}
	if m.history == Learned {
		values := earlier.want.values.approval(rec.Result)
		maps.Copy(values, m.mistake)
		rec, err = o.approve(ctx, rec, doc.TypeBooked, values)
	}
	switch {
	case m.mistake != nil && (err == nil || doc.CodeOf(err) == doc.Invalid):
		return o, nil // a node may refuse a wrong correction
	case err != nil:
		return nil, fmt.Errorf("approve the invoice before %s: %w", m.Name, err)
	case rec.State != doc.StateDone || earlier.want.fault(rec.Result) != "":
		return nil, nil
	}
	return o, nil
}

// Run applies an edit to an invoice that the seed selects, and returns the outcome.
func (r *Runner) Run(ctx context.Context, edit Edit, seed uint64) (Outcome, error) {
	for _, n := range newRandom(edit, seed, 0).Perm(len(r.invoices) * len(edit.histories)) {
		invoice, history := n/len(edit.histories), edit.histories[n%len(edit.histories)]
		c, err := r.control(ctx, invoice, history)
		if err != nil {
			return Outcome{}, err
		}
		if c.outcome.Verdict != Right {
			continue
		}
		m := newMutation(r.invoices[invoice], history, newRandom(edit, seed, uint64(n)+1))
		m.control, m.others = c.result, r.invoices
		if !edit.apply(m) {
			continue
		}
		o := c.office
		if m.previous != nil || m.mistake != nil {
			if o, err = r.prepare(ctx, m); err != nil {
				return Outcome{}, err
			}
		}
		if o == nil {
			continue
		}
		out := Outcome{Invoice: m.Name, History: history, Change: m.change, Pages: m.pages.String()}
		if m.previous != nil {
			out.Pages = "==== the earlier invoice\n" + m.previous.pages.String() + "==== the mutated invoice\n" + out.Pages
		}
		_, err = m.judge(ctx, o, &out)
		return out, err
	}
	return Outcome{Verdict: Inapplicable}, nil
}

// judge has the office decide on the mutated file, records the verdict in out, and returns the result of extraction.
func (m *mutation) judge(ctx context.Context, o *office, out *Outcome) (*doc.Result, error) {
	pages := m.pages.reading()
	file, err := m.process(ctx, o, upload{pages: pages, truncated: m.truncated})
	if err != nil {
		return nil, fmt.Errorf("process %s, %s: %w", m.Name, m.change, err)
	}
	out.Verdict = Right
	if file.Result.Split == nil || len(file.Result.Split.Documents) == 0 {
		m.judgeDocument(file, 1, len(pages.Pages), out)
		return file.Result, nil
	}
	for _, part := range file.Result.Split.Documents {
		var own sheets
		for _, number := range part.Pages {
			own = append(own, m.pages[number-1])
		}
		rec, err := m.process(ctx, o, upload{pages: own.reading(), isPart: true})
		if err != nil {
			return nil, fmt.Errorf("process a part of %s, %s: %w", m.Name, m.change, err)
		}
		m.judgeDocument(rec, part.Pages[0], part.Pages[len(part.Pages)-1], out)
	}
	return file.Result, nil
}

// process has the office decide on an upload. If the invoice waits and the edit includes a correction, a reviewer enters it.
func (m *mutation) process(ctx context.Context, o *office, u upload) (doc.Record, error) {
	rec, err := o.decide(ctx, u)
	if err != nil || m.correction == nil || rec.State != doc.StateReview || rec.Result.Type != doc.TypeBooked {
		return rec, err
	}
	return o.correct(ctx, rec, u.pages, m.correction)
}

// judgeDocument records the verdict on the document that covers the pages first to last, unless out has a worse verdict.
func (m *mutation) judgeDocument(rec doc.Record, first, last int, out *Outcome) {
	if out.Verdict == Wrong {
		return
	}
	spansBoth := first < m.appendedAt && m.appendedAt <= last
	if rec.State != doc.StateDone {
		out.Verdict, out.Detail = Waits, describeReasons(rec)
		out.MissedSplit = out.MissedSplit || spansBoth && !rec.HasReason(doc.ReasonPossibleSplit)
		return
	}
	want, start := m.want, 1
	if m.appendedAt > 0 && first >= m.appendedAt {
		want, start = m.appended, m.appendedAt
	}
	if spansBoth {
		want.mustWait = fmt.Sprintf("the document on page %d is lost", m.appendedAt)
	}
	if first != start && rec.Result.Type != doc.TypeBooked {
		return // an enclosure was filed separately
	}
	if fault := want.fault(rec.Result); fault != "" {
		out.Verdict, out.Detail = Wrong, fault
	}
}

// describeReasons returns the review reasons of rec in one line.
func describeReasons(rec doc.Record) string {
	var reasons []string
	for _, reason := range rec.ReviewReasons {
		reasons = append(reasons, strings.TrimSpace(fmt.Sprint(reason.Code, " ", reason.Field, " ", reason.Value)))
	}
	return strings.Join(reasons, "; ")
}

// newRandom returns a source of random numbers that depends only on the edit, the seed and the stream.
func newRandom(edit Edit, seed, stream uint64) *rand.Rand {
	name := fnv.New64a()
	_, _ = name.Write([]byte(edit.Name))
	return rand.New(rand.NewPCG(seed, name.Sum64()+stream))
}
