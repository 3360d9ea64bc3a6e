package connect

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
)

// namedDestination is the connection of a kind that has Named.Awaits.
type namedDestination[S any] struct{ *namedConnection[S] }

// Undelivered implements Destination. Paused systems count too.
func (s namedDestination[S]) Undelivered(_ context.Context, r doc.Record, at record.Position) (string, error) {
	for _, e := range s.systems(s.site).List("") {
		if e.Err != nil {
			return e.Key, e.Err
		}
		progress := s.site.loadCheckpoint(s.Name, e.Key, e.Value.Made, e.Value.From)
		isAcknowledged := progress.At.Log == at.Log && progress.At.Seq >= at.Seq
		if s.Awaits(SystemState[S]{e.Key, e.Value.Setting, progress.Note}, r, isAcknowledged) {
			return e.Key, nil
		}
	}
	return "", nil
}
