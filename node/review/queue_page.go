package review

import (
	"fmt"
	"regexp"
	"sort"

	"github.com/recto-edge/recto/node/doc"
)

var positionPattern = regexp.MustCompile(`^\d\.\d\.(-\d{19}\.)?\d{19}\.\w+$`)

// Page returns up to limit documents of the queue. cursor is empty or the Next of the previous page, and stays valid while
// documents leave the queue.
func (q Queue) Page(cursor string, limit int) (doc.List, error) {
	if cursor != "" && !positionPattern.MatchString(cursor) {
		return doc.List{}, doc.Errorf(doc.Invalid, "invalid cursor for this list: %q", cursor)
	}
	from := sort.Search(len(q.Waiting), func(i int) bool { return q.position(i) > cursor })
	to := min(from+limit, len(q.Waiting))
	list := doc.List{Documents: append([]doc.Summary{}, q.Waiting[from:to]...), Matched: len(q.Waiting)}
	if to < list.Matched {
		list.Next = q.position(to - 1)
	}
	return list, nil
}

// position returns a text for the document q.Waiting[i] that sorts in the order of the queue.
func (q Queue) position(i int) string {
	s, group, rank := q.Waiting[i], 0, 0
	if i >= q.Mine {
		group = 1
	}
	if !q.isSample {
		rank = priorityRank(s)
	} else if !s.ReviewDeferred {
		rank = 1
	}
	var due string
	if !s.ReviewDueAt.IsZero() {
		due = fmt.Sprintf("-%019d.", dueRank(s)) // the hyphen sorts before the digits of a document without a deadline
	}
	return fmt.Sprintf("%d.%d.%s%019d.%s", group, rank, due, s.ReceivedAt.UnixNano(), s.ID)
}
