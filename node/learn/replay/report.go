package replay

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

// Group names the row of the report in which a document is counted.
type Group string

// The groups of documents.
const (
	GroupFirst   Group = "first"   // the first invoice of its supplier
	GroupLater   Group = "later"   // any later invoice
	GroupOther   Group = "other"   // labelled as another type than invoice
	GroupSkipped Group = "skipped" // not counted
)

// Outcome describes the node's result for one document before any review.
type Outcome struct {
	ID              string             `json:"id"`
	Supplier        string             `json:"vendor,omitempty"`
	Group           Group              `json:"group"`
	StraightThrough bool               `json:"straight_through"`
	Wrong           []string           `json:"wrong,omitempty"`          // required fields that are wrong or missing, members of the payment, "type" or "split"
	WrongAccepted   []string           `json:"wrong_accepted,omitempty"` // those of Wrong whose value was accepted
	Parts           int                `json:"parts,omitempty"`          // the number of documents, if the node split the file
	Payment         *eval.PaymentScore `json:"payment,omitempty"`        // nil if the payment is not scored
	Reasons         []doc.ReviewReason `json:"review_reasons,omitempty"`
	Problem         string             `json:"problem,omitempty"` // why the document could not be processed or approved
}

// Counts sums up the outcomes of one group.
type Counts struct {
	Documents            int `json:"documents"`
	Right                int `json:"right"` // the type, all required fields and the payment instruction are right
	StraightThrough      int `json:"straight_through"`
	StraightThroughWrong int `json:"straight_through_wrong"`
}

// Report is the result of a replay.
type Report struct {
	First     Counts    `json:"first_invoices"`
	Later     Counts    `json:"later_invoices"`
	Other     Counts    `json:"other_documents"`
	Documents []Outcome `json:"documents"` // in the order of the replay

	Payments eval.PaymentCounts `json:"payments,omitzero"`
}

// add records the outcome of the next document.
func (r *Report) add(o Outcome) {
	r.Documents = append(r.Documents, o)
	counts := map[Group]*Counts{GroupFirst: &r.First, GroupLater: &r.Later, GroupOther: &r.Other}[o.Group]
	if counts == nil {
		return
	}
	counts.Documents++
	r.Payments.Add(o.Payment, o.StraightThrough)
	if len(o.Wrong) == 0 {
		counts.Right++
	}
	if o.StraightThrough {
		counts.StraightThrough++
		if len(o.Wrong) > 0 {
			counts.StraightThroughWrong++
		}
	}
}

// WriteText writes the counts as a table, followed by the documents that went straight through with a wrong value
// and the documents that were split or had a problem.
func (r Report) WriteText(w io.Writer) error {
	var rows, notes strings.Builder
	rows.WriteString("\tcount\tall required fields right\tstraight-through\tof these wrong\n")
	for _, row := range []struct {
		title string
		Counts
	}{{"first invoices", r.First}, {"later invoices", r.Later}, {"other documents", r.Other}} {
		share := func(n int) string {
			return fmt.Sprintf("%d (%.0f %%)", n, 100*float64(n)/float64(max(1, row.Documents)))
		}
		fmt.Fprintf(&rows, "%s\t%d\t%s\t%s\t%d\n", row.title, row.Documents, share(row.Right), share(row.StraightThrough), row.StraightThroughWrong)
	}
	if r.Payments.Invoices > 0 {
		fmt.Fprintf(&notes, "\n%s", r.Payments)
	}
	for _, o := range r.Documents {
		if o.StraightThrough && len(o.Wrong) > 0 {
			fmt.Fprintf(&notes, "\n%s went straight through with a wrong %s", o.ID, strings.Join(o.Wrong, ", "))
		}
		if o.Parts > 0 {
			fmt.Fprintf(&notes, "\n%s was split into %d documents, which were not reviewed", o.ID, o.Parts)
		}
		if o.Problem != "" {
			fmt.Fprintf(&notes, "\n%s could not be replayed: %s", o.ID, o.Problem)
		}
	}
	table := tabwriter.NewWriter(w, 0, 4, 3, ' ', 0)
	if _, err := io.WriteString(table, rows.String()); err != nil {
		return err
	}
	if err := table.Flush(); err != nil || notes.Len() == 0 {
		return err
	}
	_, err := fmt.Fprintln(w, notes.String())
	return err
}
