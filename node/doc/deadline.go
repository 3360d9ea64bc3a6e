package doc

import (
	"regexp"
	"strconv"
	"time"
)

// maxDueWithin is the longest review deadline.
const maxDueWithin = 365 * 24 * time.Hour

var dueWithinForm = regexp.MustCompile(`^([1-9]\d{0,5})([mhd])$`)

// ParseDueWithin parses a review deadline in minutes, hours or days of 24 hours, such as 30m, 4h or 2d. It returns 0
// for "", which means no deadline. Errors: Invalid.
func ParseDueWithin(text string) (time.Duration, error) {
	if text == "" {
		return 0, nil
	}
	if m := dueWithinForm.FindStringSubmatch(text); m != nil {
		n, _ := strconv.Atoi(m[1])
		unit := map[string]time.Duration{"m": time.Minute, "h": time.Hour, "d": 24 * time.Hour}[m[2]]
		if time.Duration(n) <= maxDueWithin/unit {
			return time.Duration(n) * unit, nil
		}
	}
	return 0, Errorf(Invalid, "the deadline %q is not valid: enter minutes, hours or days, such as 30m, 4h or 2d, up to 365d", text)
}

// DeadlineStart returns the time from which the review deadline of r counts, as of now. It is the receipt of the
// original delivery, plus the time for which r was finished or rejected. A reopened document therefore has the time
// that it had left before.
func (r Record) DeadlineStart(now time.Time) time.Time {
	start := r.DeadlineFrom
	if start.IsZero() {
		start = r.ReceivedAt
	}
	if r.isDeadlinePaused() && now.After(r.UpdatedAt) {
		return start.Add(now.Sub(r.UpdatedAt))
	}
	return start
}

// isDeadlinePaused reports whether the pages of r need no review for now. The clock keeps running if they have moved
// to other documents, because a later page edit passes the clock on or restores r.
func (r Record) isDeadlinePaused() bool {
	code := r.Reason.AsRejection().Code
	isSplit := r.Result != nil && r.Result.Split != nil && len(r.Result.Split.Documents) > 0
	if isSplit || code == RejectedResplit || code == RejectedJoined {
		return false
	}
	return r.State == StateDone || r.State == StateFailed && r.Reason != nil && r.Reason.Detail == DetailRejected
}

// DeadlineBasis holds the facts about a waiting document that decide when its review is due.
type DeadlineBasis struct {
	Start      time.Time // see Record.DeadlineStart; zero unless the document awaits review
	AccessType string    // its type, and those of the documents that may begin within it
	Sender     string
}

// Deadlines lists the review deadlines.
type Deadlines struct {
	Types   map[string]string `json:"types"` // Type.DueWithin by the name of the type
	Sources []SourceDeadline  `json:"sources"`
}

// SourceDeadline is the review deadline of the documents from one input.
type SourceDeadline struct {
	Source    string `json:"source"` // as in an access scope, such as mailbox:post
	Name      string `json:"name,omitempty"`
	DueWithin string `json:"due_within,omitempty"`
}
