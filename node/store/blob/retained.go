package blob

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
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

// PendingErasures is the key prefix of the objects that list what a bucket retains of erased documents. They hold no
// content of a document, so Delete merely hides one that is locked.
const PendingErasures = "erasures/"

// IsBookkeeping reports whether an object describes this particular store, and so belongs in no backup.
func IsBookkeeping(key string) bool { return IsProbe(key) || strings.HasPrefix(key, PendingErasures) }

// Obstacle describes why a bucket retains an object.
type Obstacle struct {
	Until time.Time // the end of the object's lock; zero if unknown, or if an administrator must act
	Cause string    // with the remedy
}

// Retained collects the objects that a bucket has refused to delete. It is safe for concurrent use.
type Retained struct {
	mu      sync.Mutex
	objects map[string]Obstacle
}

// retainedKey is the context key under which AllowRetained stores its *Retained.
type retainedKey struct{}

// AllowRetained returns a context in which the deletion of a retained object does not fail, but is recorded in the
// returned Retained. A caller that deletes many objects thus continues with the others.
func AllowRetained(ctx context.Context) (context.Context, *Retained) {
	r := &Retained{objects: map[string]Obstacle{}}
	return context.WithValue(ctx, retainedKey{}, r), r
}

// NoteRetained returns err, the result of deleting key, unless err wraps ErrRetained and ctx was made by AllowRetained.
// It then records the object and returns nil.
func NoteRetained(ctx context.Context, key string, err error) error {
	r, allowed := ctx.Value(retainedKey{}).(*Retained)
	coded, ok := errors.AsType[*doc.Error](err)
	if !allowed || !ok || !errors.Is(err, ErrRetained) {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.objects[key] = Obstacle{Until: lockEnd(err), Cause: coded.Message}
	return nil
}

// Objects returns the recorded objects, by key.
func (r *Retained) Objects() map[string]Obstacle {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.objects)
}
