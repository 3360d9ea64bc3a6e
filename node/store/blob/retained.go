package blob

import (
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// ErrRetained is wrapped by the error of a deletion that a reachable bucket did not complete: a version of the object
// remains, because it is locked or because Recto may not delete it. The error is a *doc.Error, whose Until is the end
// of the lock if that is known.
var ErrRetained = errors.New("the object is not deleted")

// lockEnd returns the time at which the lock that err reports ends, or the zero time if that is unknown.
func lockEnd(err error) time.Time {
	if e, ok := errors.AsType[*doc.Error](err); ok && e.Until != nil {
		return *e.Until
	}
	return time.Time{}
}
