package reports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Documents lists documents and their revisions.
type Documents interface {
	List(ctx context.Context, q doc.Query) (doc.List, error)
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
}

// Report holds the processing statistics of a number of weeks.
type Report struct {
	From      time.Time  `json:"from"`
	Documents int        `json:"documents"` // number processed
	All       Line       `json:"all"`
	Weeks     []Line     `json:"weeks"`   // oldest first; named by their Monday
	Types     []Line     `json:"types"`   // most reviews first, as in Sources and Vendors
	Sources   []Line     `json:"sources"` // by channel
	Vendors   []Line     `json:"vendors"`
	Hours     [7][24]int `json:"hours"`         // documents received by weekday (Monday first) and hour, in the node's time zone
	Cut       bool       `json:"cut,omitempty"` // truncated: too many documents to count
}

// Line holds the statistics of one group of documents, such as a week or a vendor.
type Line struct {
	Name      string `json:"name"`
	Read      int    `json:"read"`      // documents processed
	Through   int    `json:"through"`   // of those, finished without review
	Waiting   int    `json:"waiting"`   // of those, now awaiting review
	Seconds   int    `json:"seconds"`   // median time from receipt to completion without review
	Seconds95 int    `json:"seconds95"` // 95th percentile of that time
	Sample    Sample `json:"sample"`    // results of random spot checks of accepted documents
	People    int    `json:"people"`    // median time of reviewed documents, in seconds
}

// StraightThroughRate returns the straight-through rate, from 0 to 1.
func (l Line) StraightThroughRate() float64 {
	if l.Read == 0 {
		return 0
	}
	return float64(l.Through) / float64(l.Read)
}

const (
	listPageSize   = 500
	maxCounted     = 200_000
	maxVendorLines = 100
)

// tally accumulates the statistics of one report line.
type tally struct {
	Line
	straightThrough, reviewed []int // processing times in seconds
}

// add counts one document in the statistics. spotCheck is the result of the document's random spot check, or the
// zero Sample if it had none.
func (t *tally) add(summary doc.Summary, spotCheck Sample) {
	t.Sample.add(spotCheck)
	seconds := max(0, int(summary.UpdatedAt.Sub(summary.ReceivedAt).Seconds()))
	t.Read++
	switch {
	case summary.State == doc.StateReview:
		t.Waiting++
	case spotCheck.Documents > 0:
		t.Through++ // finished before the spot check; its processing time is no longer known
	case summary.Reviewed:
		t.reviewed = append(t.reviewed, seconds)
	default:
		t.Through++
		t.straightThrough = append(t.straightThrough, seconds)
	}
}

// finish computes the median and percentile times and returns the completed line.
func (t *tally) finish() Line {
	t.Seconds, t.Seconds95, t.People = quantile(t.straightThrough, 50), quantile(t.straightThrough, 95), quantile(t.reviewed, 50)
	return t.Line
}

// quantile returns the given percentile of values, or 0 if there are none. It sorts values in place.
func quantile(values []int, percent int) int {
	if len(values) == 0 {
		return 0
	}
	slices.Sort(values)
	return values[(len(values)-1)*percent/100]
}

// tallies maps a group's name to its tally.
type tallies map[string]*tally

// add counts one document in the statistics of the named group, creating the group if needed. spotCheck is the
// result of the document's random spot check, or the zero Sample if it had none.
func (t tallies) add(name string, summary doc.Summary, spotCheck Sample) {
	if t[name] == nil {
		t[name] = &tally{Line: Line{Name: name}}
	}
	t[name].add(summary, spotCheck)
}

// sortedLines returns the groups' lines, those with the most documents that needed review first.
func (t tallies) sortedLines() []Line {
	out := []Line{}
	for _, x := range t {
		out = append(out, x.finish())
	}
	slices.SortFunc(out, func(a, b Line) int {
		return cmp.Or(cmp.Compare(b.Read-b.Through, a.Read-a.Through), cmp.Compare(b.Read, a.Read), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// startOfWeek returns midnight UTC on the Monday of t's week.
func startOfWeek(t time.Time) time.Time {
	t = t.UTC().Truncate(24 * time.Hour)
	return t.AddDate(0, 0, -(int(t.Weekday())+6)%7)
}

// buildReport computes the report for the documents received in the given number of weeks, including the current
// week. A non-empty typeName limits it to that type. It omits documents that were never processed, and containers
// whose parts are counted separately, such as e-mails and split files.
func buildReport(ctx context.Context, documents Documents, now time.Time, weeks int, typeName string) (Report, error) {
	out := Report{From: startOfWeek(now).AddDate(0, 0, -7*(weeks-1))}
	all, byWeek, byType, bySource, byVendor := &tally{}, tallies{}, tallies{}, tallies{}, tallies{}
	seen := 0
	for q := (doc.Query{Limit: listPageSize}); ; {
		list, err := documents.List(ctx, q)
		if err != nil {
			return out, err
		}
		for _, d := range list.Documents {
			if d.ReceivedAt.Before(out.From) {
				list.Next = ""
				break
			}
			if d.Type == "" || d.Parts > 0 || typeName != "" && d.Type != typeName || d.State != doc.StateDone && d.State != doc.StateReview {
				continue
			}
			spotCheck, err := spotCheckResult(ctx, documents, d)
			if err != nil {
				return out, err
			}
			all.add(d, spotCheck)
			byWeek.add(startOfWeek(d.ReceivedAt).Format(time.DateOnly), d, spotCheck)
			byType.add(d.Type, d, spotCheck)
			bySource.add(d.Channel, d, spotCheck)
			if d.Facts != nil && d.Facts.Vendor != "" {
				byVendor.add(d.Facts.Vendor, d, spotCheck)
			}
			at := d.ReceivedAt.Local()
			out.Hours[(int(at.Weekday())+6)%7][at.Hour()]++
		}
		seen += len(list.Documents)
		if out.Cut = list.Next != "" && (seen >= maxCounted || ctx.Err() != nil); list.Next == "" || out.Cut {
			break
		}
		q.Cursor = list.Next
	}
	out.All = all.finish()
	out.Documents = out.All.Read
	for w := range weeks {
		name := out.From.AddDate(0, 0, 7*w).Format(time.DateOnly)
		if t := byWeek[name]; t != nil {
			out.Weeks = append(out.Weeks, t.finish())
		} else {
			out.Weeks = append(out.Weeks, Line{Name: name})
		}
	}
	out.Types, out.Sources, out.Vendors = byType.sortedLines(), bySource.sortedLines(), byVendor.sortedLines()
	out.Vendors = out.Vendors[:min(len(out.Vendors), maxVendorLines)]
	return out, nil
}
