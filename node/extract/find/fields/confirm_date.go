package fields

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// confirmDate cross-checks that the extracted date f is the date of the document itself. fs holds all extracted
// fields. confirmed is true if the role of f supports it and no other date is supported as well. doubtful is true if
// its role or a competing date contradicts f. Both results can be false.
func (r *reader) confirmDate(t doc.Type, fs []doc.Field, f doc.Field) (confirmed, doubtful bool) {
	i := r.fieldIndex(f.Name)
	if i < 0 {
		return false, false
	}
	if _, short := value.ParseYearFirst(f.Raw); short && r.page.Hints.YearUncertain {
		return false, true
	}
	roles := r.dateRoles(i)
	role, rival := roles[f.Value], dateRole(0)
	if role == dateUnknownLabel && r.precedesDueDate(roles, f.Value) {
		return r.isReadClearly(f.Value), false
	}
	for date, other := range roles {
		isDue := other <= dateInUsualPlace && len(date) == len(f.Value) && date > f.Value && isDueDate(t, fs, date)
		if date == f.Value || isDue {
			continue
		}
		if other.support() >= role.support() {
			return false, role <= dateInUsualPlace || other > role
		}
		if other <= dateAtFoot {
			rival = max(rival, other)
		}
	}
	switch {
	case role.support() == 0:
		return false, true
	case role == dateSubstitute && rival >= dateUnknownLabel, r.isInvoice() && role <= dateUnlabelled && rival >= dateUnexplained:
		return false, true // the other date may be the date of issue
	case role >= dateWithTime, role >= dateUnlabelled && r.isOnlyHeaderDate(i, f):
		return r.isReadClearly(f.Value), false
	}
	return r.isReadClearly(f.Value) && f.Confidence >= minDateConfidence, false
}

// isOnlyHeaderDate reports whether f dates an invoice by its position alone: the header has no other date but a later due
// date, and no date label, whose value would be missing. Scans are excluded, because they have stamps. field is the
// index of the document's date field.
func (r *reader) isOnlyHeaderDate(field int, f doc.Field) bool {
	due := r.fieldWithRole(doc.RoleDueDate).Value
	isRival := func(c page.Candidate) bool {
		row := r.page.Layout.Rows[c.Row]
		return c.Type == doc.Date && c.Range == 0 && r.isHeaderRow(row) &&
			(c.Value != f.Value && (c.Value != due || due < f.Value) || value.TimeOfDay.MatchString(row.Text))
	}
	isLabel := func(m page.LabelMatch) bool { return m.Field == field && m.Edge && r.isHeaderRow(m.Row) }
	return r.isInvoice() && f.Source == doc.FromText && page.YearDigits(f.Raw, f.Value) == wholeYear &&
		!slices.ContainsFunc(r.page.Candidates, isRival) && !slices.ContainsFunc(r.page.Matches, isLabel)
}

// isReadClearly reports whether any occurrence of date was read with a high confidence.
func (r *reader) isReadClearly(date string) bool {
	return slices.ContainsFunc(r.page.Places(doc.Date, date), func(c page.Candidate) bool { return c.Conf >= minDateConfidence })
}

// Limits for a date with an unknown label.
const (
	maxPaymentTerm   = 92 * 24 * time.Hour
	maxRowsToDueDate = 4 // the date of issue is printed in one block with the due date
)

// precedesDueDate reports whether date is the date of an invoice although its label is unknown. That is the case if it
// is printed next to the due date, precedes the due date by a usual payment term, and no other date could be the date
// of issue. roles is the result of dateRoles.
func (r *reader) precedesDueDate(roles map[string]dateRole, date string) bool {
	due := r.fieldWithRole(doc.RoleDueDate)
	issued, err := time.Parse(time.DateOnly, date)
	payable, errDue := time.Parse(time.DateOnly, due.Value)
	if err != nil || errDue != nil || !payable.After(issued) || payable.Sub(issued) > maxPaymentTerm {
		return false
	}
	for other, role := range roles {
		if other != date && other != due.Value && role >= dateUnknownLabel && role != dateSubstitute {
			return false
		}
	}
	return slices.ContainsFunc(r.page.Places(doc.Date, date), func(c page.Candidate) bool {
		return slices.ContainsFunc(r.page.Places(doc.Date, due.Value), func(d page.Candidate) bool {
			return d.Page == c.Page && value.Abs(d.Row-c.Row) <= maxRowsToDueDate
		})
	})
}

// boxedDate matches a date whose year, month and day stand in separate boxes of a form.
var boxedDate = pattern.New(`^20\d\d \d\d? \d\d?$`)

// isUnambiguousDate reports whether raw can only be a date: it names the month, or uses the same separator twice.
// "1 -2.99" is a quantity and a price.
func isUnambiguousDate(raw string) bool {
	raw = strings.TrimRight(raw, "./- ")
	marks := []int{strings.Count(raw, "."), strings.Count(raw, "/"), strings.Count(raw, "-")}
	slices.Sort(marks)
	return value.HasLetters(raw, 3) || boxedDate.MatchString(raw) || slices.Equal(marks, []int{0, 0, 2})
}

// isDueDate reports whether date is the due date among the extracted fields fs.
func isDueDate(t doc.Type, fs []doc.Field, date string) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		return spec.Role() == doc.RoleDueDate && f.Value == date
	})
}
