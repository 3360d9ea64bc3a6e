package ui

import (
	"fmt"
	"math"
	"slices"
	"strings"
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
	Hours  [7][24]int // received by weekday, Monday first, and hour
	// Results of reviewing a random sample of accepted documents. Samples is the number of documents reviewed, and
	// Faulty is how many had an error.
	Samples, Faulty int
	// From and To are the lower and upper bounds of the error rate of accepted values.
	From, To float64
	Cut      bool // there are more documents than were counted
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
	Share               float64
	Values, Wrong       int    // accepted values reviewed in the random sample; how many were wrong
	Alone, Most, People string // formatted times from receipt to completion: the median and 95th percentile without review, and the median with review; empty: none
}

// Week is one week's bar in the chart, at most 100 units high. Its lower part represents straight-through
// documents.
type Week struct {
	ReportLine
	High, Low int // heights for all documents and for straight-through documents
}

// Columns returns the bars of the chart of documents processed per week. A week with documents always has a
// visible bar.
func (r Reports) Columns() []Week {
	most := 1
	for _, w := range r.ByWeek {
		most = max(most, w.Read)
	}
	out := make([]Week, 0, len(r.ByWeek))
	for _, w := range r.ByWeek {
		c := Week{ReportLine: w, High: int(math.Round(100 * float64(w.Read) / float64(most)))}
		if w.Read > 0 {
			c.High = max(c.High, 3)
		}
		c.Low = int(math.Round(float64(c.High) * w.Share))
		out = append(out, c)
	}
	return out
}

// Hour is one cell of the load heat map: the number of documents received, and its relative level from 0 to 4.
type Hour struct{ Count, Level int }

// Load returns the heat map of documents received by weekday and hour.
func (r Reports) Load() [7][24]Hour {
	most := 1
	for _, day := range r.Hours {
		most = max(most, slices.Max(day[:]))
	}
	var out [7][24]Hour
	for d, day := range r.Hours {
		for h, n := range day {
			out[d][h] = Hour{n, (4*n + most - 1) / most}
		}
	}
	return out
}

// formatPerThousand formats a fraction as a rate per 1,000, with at most one decimal place.
func formatPerThousand(share float64) string {
	return strings.TrimSuffix(fmt.Sprintf("%.1f", 1000*share), ".0")
}

// Least returns the lower bound of the error rate of accepted values, per 1,000.
func (r Reports) Least() string { return formatPerThousand(r.From) }

// Most returns the upper bound of the error rate of accepted values, per 1,000.
func (r Reports) Most() string { return formatPerThousand(r.To) }
