package copies

import (
	"context"
	"io"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// pace spreads work in the background over time.
type pace struct {
	rate int64 // bytes/s
	next time.Time
}

func newPace(rate int64) *pace { return &pace{rate: rate} }

// wait comes back when n more bytes may be moved.
func (p *pace) wait(ctx context.Context, n int64) error {
	now := time.Now()
	if p.next.Before(now) {
		p.next = now
	}
	until := p.next
	p.next = p.next.Add(time.Duration(float64(n) / float64(p.rate) * float64(time.Second)))
	if until.After(now) {
		background.Sleep(ctx, until.Sub(now))
	}
	return context.Cause(ctx)
}

func readerAt(r io.ReaderAt, size int64) io.Reader { return io.NewSectionReader(r, 0, size) }
