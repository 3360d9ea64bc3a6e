package membership

import "time"

const (
	// maxCountedGap is the most that the time between two observations adds to an absence.
	maxCountedGap = 5 * time.Second
	// absenceExpiry is the time without observations after which an absence starts again.
	absenceExpiry = time.Minute
)

// absence measures how long something has been observed to be missing. A pause in the observations, such as while
// busy brokers respond late, neither restarts the measurement nor counts in full. The zero value means present.
type absence struct {
	total    time.Duration
	observed time.Time // when it was last found missing
}

// observe records whether the tracked thing is missing at now. It returns how long it has been missing, or 0 if it
// is present.
func (a *absence) observe(missing bool, now time.Time) time.Duration {
	switch gap := now.Sub(a.observed); {
	case !missing:
		*a = absence{}
	case gap > absenceExpiry:
		*a = absence{total: 1, observed: now}
	default:
		*a = absence{total: a.total + min(gap, maxCountedGap), observed: now}
	}
	return a.total
}
