package reports

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
)

// Documents lists documents and their revisions.
type Documents interface {
	Walk(ctx context.Context, s listing.Selection, visit func(listing.Entry) bool) error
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

	Reasons         []ReasonCount         `json:"reasons"`          // most frequent first
	ReasonDocuments int                   `json:"reason_documents"` // the latest documents, whose reasons are counted
	SupplierReasons []SupplierReasons     `json:"supplier_reasons"` // most waiting documents first
	Corrections     []SupplierCorrections `json:"corrections"`      // most corrected fields first
	Spend           []Spend               `json:"spend"`            // by currency
	Backlog         []Band                `json:"backlog"`          // all waiting documents by age, regardless of the period
	Due             []Band                `json:"due"`              // outstanding amounts by due date
	Steps           []StepUsage           `json:"steps"`            // in the order in which they run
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
func (t *tally) add(summary listing.Entry, spotCheck Sample) {
	t.Sample.add(spotCheck)
	seconds := max(0, int(summary.UpdatedAt.Sub(summary.ReceivedAt).Seconds()))
	t.Read++
	switch {
	case summary.State == doc.StateReview:
		t.Waiting++
	case summary.ReviewDeferred: // delivered, but still to be reviewed
	case spotCheck.Documents > 0:
		t.Through++ // finished before the spot check; its processing time is no longer known
	case summary.Reviewed || summary.Answered:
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
func (t tallies) add(name string, summary listing.Entry, spotCheck Sample) {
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
// week. A non-empty typeName limits it to that type.
func buildReport(ctx context.Context, documents Documents, now time.Time, weeks int, typeName string) (Report, error) {
	out := Report{From: startOfWeek(now).AddDate(0, 0, -7*(weeks-1))}
	walk := func(s listing.Selection, visit func(listing.Entry) error) (visitErr error) {
		seen := 0
		s.Type = typeName
		err := documents.Walk(ctx, s, func(e listing.Entry) bool {
			if seen++; seen > maxCounted || ctx.Err() != nil {
				out.Cut = true
				return false
			}
			visitErr = visit(e)
			return visitErr == nil
		})
		return cmp.Or(err, visitErr)
	}
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, time.UTC)
	backlog, due := newBandTally(ageBands), newDueTally(today)
	period := periodTally{byWeek: tallies{}, byType: tallies{}, bySource: tallies{}, byVendor: tallies{}, latest: latestBySupplier{}}
	err := cmp.Or(
		walk(listing.Selection{State: doc.StateReview}, func(e listing.Entry) error {
			backlog.add(e, int(now.Sub(e.ReceivedAt).Hours()/24))
			due.addRecent(e)
			return nil
		}),
		walk(listing.Selection{DueFrom: today.AddDate(0, 0, -overdueDays).Format(time.DateOnly)}, func(e listing.Entry) error {
			due.addDated(e)
			return nil
		}),
		walk(listing.Selection{Since: out.From}, func(e listing.Entry) error {
			if e.State != doc.StateReview {
				due.addRecent(e)
			}
			return period.add(ctx, documents, e)
		}),
	)
	if err != nil {
		return out, err
	}
	out.Backlog, out.Due = backlog.bands(), due.bands()
	period.fill(&out, weeks)
	suppliers, waited := period.latest.mostWaiting()
	past, err := readPastReviews(ctx, documents, slices.Concat(period.neededReview, waited))
	out.Reasons, out.ReasonDocuments = countReasons(period.neededReview, past)
	out.SupplierReasons = period.latest.explain(suppliers, past)
	out.Cut = out.Cut || ctx.Err() != nil
	return out, err
}

// periodTally accumulates the statistics of the documents that were received in a report's period.
type periodTally struct {
	all                                tally
	byWeek, byType, bySource, byVendor tallies
	suppliers                          supplierTallies
	latest                             latestBySupplier
	steps                              stepTally
	hours                              [7][24]int
	neededReview                       []listing.Entry // the latest, at most maxReasonDocuments
}

// add counts a document if it is finished or awaits review. It omits files whose parts are counted separately, such
// as emails and split files, unless the file itself is payable.
func (p *periodTally) add(ctx context.Context, documents Documents, e listing.Entry) error {
	if e.Type == "" || e.Parts > 0 && e.Payable == "" || e.State != doc.StateDone && e.State != doc.StateReview {
		return nil
	}
	spotCheck, err := spotCheckResult(ctx, documents, e.Summary)
	if err != nil {
		return err
	}
	through := p.all.Through
	p.all.add(e, spotCheck)
	if p.all.Through == through && len(p.neededReview) < maxReasonDocuments {
		p.neededReview = append(p.neededReview, e)
	}
	p.byWeek.add(startOfWeek(e.ReceivedAt).Format(time.DateOnly), e, spotCheck)
	p.byType.add(e.Type, e, spotCheck)
	p.bySource.add(e.Channel, e, spotCheck)
	if e.Facts != nil && e.Facts.Vendor != "" {
		p.byVendor.add(e.Facts.Vendor, e, spotCheck)
		p.latest.add(e.Facts.Vendor, e, p.all.Through == through)
	}
	p.suppliers.add(e)
	if !e.AwaitsModel { // its last step is not known yet
		p.steps.add(e.Effort)
	}
	at := e.ReceivedAt.Local()
	p.hours[(int(at.Weekday())+6)%7][at.Hour()]++
	return nil
}

// fill writes the statistics into a report that covers the given number of weeks.
func (p *periodTally) fill(out *Report, weeks int) {
	out.All, out.Documents, out.Hours = p.all.finish(), p.all.Read, p.hours
	for w := range weeks {
		name := out.From.AddDate(0, 0, 7*w).Format(time.DateOnly)
		if t := p.byWeek[name]; t != nil {
			out.Weeks = append(out.Weeks, t.finish())
		} else {
			out.Weeks = append(out.Weeks, Line{Name: name})
		}
	}
	out.Types, out.Sources, out.Vendors = p.byType.sortedLines(), p.bySource.sortedLines(), p.byVendor.sortedLines()
	out.Vendors = out.Vendors[:min(len(out.Vendors), maxVendorLines)]
	out.Corrections, out.Spend, out.Steps = p.suppliers.mostCorrected(), p.suppliers.spendByCurrency(), p.steps.steps()
}
