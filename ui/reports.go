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
	Weeks   int
	Type    string // document type filter; empty: all
	Types   []Option
	Periods []Option
	All     ReportLine
	ByWeek  []ReportLine
	Tables  []ReportTable
	Hours   [7][24]int // received by weekday, Monday first, and hour
	// Results of reviewing a random sample of accepted documents: how many were reviewed, how many had an error,
	// and the bounds of the error rate of values.
	Samples, Faulty int
	From, To        float64
	Cut             bool // there are more documents than were counted
}

// ReportTable breaks the documents down by type, channel or supplier.
type ReportTable struct {
	By    string
	Lines []ReportLine
}

// ReportLine holds the statistics for one group of documents.
type ReportLine struct {
	Name, Text             string // for links; for display
	Read, Through, Waiting int
	Share                  float64
	Values, Wrong          int    // accepted values reviewed in the random sample; how many were wrong
	Alone, Most, People    string // formatted durations; empty: none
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
