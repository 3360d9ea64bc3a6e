package retention

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// The longest retention periods that can be set.
const (
	maxRetentionYears = 100
	maxRetentionDays  = 3650
)

const (
	dayLength = 24 * time.Hour
	// A period of n years lasts from n short years to n+1 long years, depending on the date of arrival.
	shortYear, longYear = 365, 366 // days
)

// validatePeriod returns Invalid if the period of r is out of range, or is missing although r erases automatically.
func validatePeriod(r doc.RetentionRule) error {
	switch {
	case r.Days != 0 && r.Years != 0:
		return doc.Errorf(doc.Invalid, "%s: give the period in years or in days, not in both", r.Type)
	case r.Days < 0 || r.Days > maxRetentionDays:
		return doc.Errorf(doc.Invalid, "%s: use a number of days from 1 to %d", r.Type, maxRetentionDays)
	case r.Years < 0 || r.Years > maxRetentionYears || r.Erase && !hasPeriod(r):
		return doc.Errorf(doc.Invalid, "%s: use a number of years from 1 to %d", r.Type, maxRetentionYears)
	}
	return nil
}

// hasPeriod reports whether r protects documents for any time.
func hasPeriod(r doc.RetentionRule) bool { return r.Years > 0 || r.Days > 0 }

// retentionEnd returns the first moment at which a document that arrived at the given time may be erased under r. A
// period in years starts at the end of the year of arrival.
func retentionEnd(r doc.RetentionRule, at time.Time) time.Time {
	if r.Days > 0 {
		return at.UTC().Add(time.Duration(r.Days) * dayLength)
	}
	return time.Date(at.UTC().Year()+1+r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// expiryCutoff returns the time that separates expired from retained documents under r. At the time now, the retention
// period has ended for every document that arrived before the result. For a period in years, that is a 1 January.
func expiryCutoff(r doc.RetentionRule, now time.Time) time.Time {
	if r.Days > 0 {
		return now.UTC().Add(-time.Duration(r.Days) * dayLength)
	}
	return time.Date(now.UTC().Year()-r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// mayEndBefore reports whether the period of a ends before that of b for any date of arrival.
func mayEndBefore(a, b doc.RetentionRule) bool {
	switch {
	case a.Days > 0 && b.Years > 0:
		return a.Days < (b.Years+1)*longYear
	case a.Days == 0 && b.Days > 0:
		return a.Years*shortYear < b.Days
	}
	return a.Years < b.Years || a.Days < b.Days
}

// longerPeriod returns a period that ends before neither that of a nor that of b.
func longerPeriod(a, b doc.RetentionRule) (years, days int) {
	switch {
	case !mayEndBefore(a, b):
		return a.Years, a.Days
	case !mayEndBefore(b, a):
		return b.Years, b.Days
	}
	return (max(a.Days, b.Days) + shortYear - 1) / shortYear, 0
}
