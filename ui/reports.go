package ui

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// PageReports is the name of the reports page.
const PageReports = "reports"

// Reports is the data of the reports page: processing statistics for a number of weeks.
type Reports struct {
	Frame
	// number of weeks covered
	Weeks   int
	Type    string // document type filter; empty: all
	Types   []Option
	Periods []Option
	// totals for the whole period
	All    ReportLine
	ByWeek []ReportLine
	Tables []ReportTable
	Since  string // first day of the period

	Backlog, Due, Reasons, Corrections ReportBars
	ReasonDocuments                    int // number of documents whose reasons were counted
	Spend                              []SpendChart
	Steps                              []ReportStep
	SupplierReasons                    []SupplierReasons

	// Results of reviewing a random sample of accepted documents. Samples is the number of documents reviewed, and
	// Faulty is how many had an error.
	Samples, Faulty int
	// From and To are the lower and upper bounds of the error rate of accepted values.
	From, To float64
	Cut      bool // there are more documents than were counted
}

// HasPayables reports whether the period has spending or amounts due. Otherwise the page omits their charts.
func (r Reports) HasPayables() bool {
	return r.HasInvoices() && (len(r.Spend) > 0 || r.Due.Count() > 0)
}

// ReportTable breaks the documents down by type, channel or supplier.
type ReportTable struct {
	// what the documents are grouped by
	By    string
	Lines []ReportLine
}

// ReportLine holds the statistics for one group of documents.
type ReportLine struct {
	Name, Text string // the group's name as used in links, and as displayed
	// Read is the number of documents processed. Through is how many finished without review, and Waiting is how
	// many now await review.
	Read, Through, Waiting int
	// fraction of the documents that finished without review
	Share         float64
	Values, Wrong int    // accepted values reviewed in the random sample; how many were wrong
	Alone, People string // formatted median times from receipt to completion, without and with review; empty: none
}

// Reviewed returns the number of documents that were finished after a review.
func (l ReportLine) Reviewed() int { return l.Read - l.Through - l.Waiting }

// ReportBar is one bar of a horizontal bar chart.
type ReportBar struct {
	Name        string     // of the supplier, or a key below "band" in the messages
	Reason      WaitReason // in the chart of reasons
	Value       float64    // determines the length of the bar
	Count       int        // documents or, in the chart of corrections, fields
	Part, Whole int        // in the chart of corrections: the corrected documents, and all documents
	Totals      []Money
}

// ReportBars is a horizontal bar chart.
type ReportBars []ReportBar

// Length returns the length of a bar as a percentage of the longest. A positive value always has a visible bar.
func (bars ReportBars) Length(bar ReportBar) int {
	longest := bar.Value
	for _, b := range bars {
		longest = max(longest, b.Value)
	}
	if bar.Value <= 0 {
		return 0
	}
	return max(1, int(math.Round(100*bar.Value/longest)))
}

// Count returns the sum of the bars' counts.
func (bars ReportBars) Count() (n int) {
	for _, b := range bars {
		n += b.Count
	}
	return n
}

// Named returns the bar with the given name, or the zero ReportBar.
func (bars ReportBars) Named(name string) ReportBar {
	if i := slices.IndexFunc(bars, func(b ReportBar) bool { return b.Name == name }); i >= 0 {
		return bars[i]
	}
	return ReportBar{}
}

// SpendChart shows the suppliers with the largest spend in one currency.
type SpendChart struct {
	Total     Money
	Suppliers ReportBars
	Shortened bool // Total includes suppliers that are not shown
}

// dayAndMonth formats a canonical date without its year. It returns any other text unchanged.
func (m messages) dayAndMonth(date string) string {
	t, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return date
	}
	return t.Format(m["language.day_and_month"])
}

// formatPerThousand formats a fraction as a rate per 1,000, with at most one decimal place.
func formatPerThousand(share float64) string {
	return strings.TrimSuffix(fmt.Sprintf("%.1f", 1000*share), ".0")
}

// Least returns the lower bound of the error rate of accepted values, per 1,000.
func (r Reports) Least() string { return formatPerThousand(r.From) }

// Most returns the upper bound of the error rate of accepted values, per 1,000.
func (r Reports) Most() string { return formatPerThousand(r.To) }

// ReportStep shows the documents that ended at one step of extraction, and what that step consumed.
type ReportStep struct {
	Name              string // a listing.Step
	Documents, Tokens int
	Share             float64 // of all documents, from 0 to 1
	Cost              Money   // zero: free
}

// SupplierReasons explains why the latest documents of a supplier waited for review.
type SupplierReasons struct {
	Name              string
	Documents, Waited int
	Reasons           []SupplierReason
}

// SupplierReason is one reason why documents of a supplier waited for review.
type SupplierReason struct {
	Key                  string // below "waits_because" in the messages
	Field                string // the title of the field that the sentence names, if any
	Evidence, Check      string // why the value was unverified: a key below "evidence", and the check that it names
	Warning              string // translated
	Documents, Unchanged int
	Example              string // the ID of the latest document
}
