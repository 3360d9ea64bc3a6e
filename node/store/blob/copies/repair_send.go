package copies

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// send sends an object to those that lack it, and to others in their place until
// few more have it. It gives those that have it now.
func (r *round) send(ctx context.Context, i blob.Info, lacking []string, few int) (sent []string, err error) {
	f, err := r.c.local.Raw(i.Key)
	if doc.CodeOf(err) == doc.NotFound {
		return nil, nil // erased meanwhile
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	o, err := blob.LookAt(ctx, i.Key, f)
	if err != nil {
		return nil, err
	}
	if o.Check() != nil {
		r.c.heal(ctx, i.Key)
		return nil, nil
	}
	for _, id := range lacking {
		took, err := r.sendTo(ctx, id, o, f)
		if err != nil {
			return sent, err
		}
		if took {
			sent = append(sent, id)
		}
	}
	for _, id := range r.v.rank(i.Key)[r.v.copies():] {
		if len(sent) >= few {
			break
		}
		if !r.live[id] {
			continue
		}
		took := false
		r.c.askAll(ctx, []string{id}, haveQuestion{Keys: []string{i.Key}}, func(_ string, h []holding) bool {
			took = h[0].Size == i.Size
			return took
		})
		if !took {
			if took, err = r.sendTo(ctx, id, o, f); err != nil {
				return sent, err
			}
		}
		if took {
			sent = append(sent, id)
		}
	}
	return sent, nil
}

// sendTo sends one copy and says whether it is there. Only what ends the round is
// an error.
func (r *round) sendTo(ctx context.Context, id string, o blob.Object, f io.ReaderAt) (took bool, err error) {
	p := r.c.peer(id)
	if p == nil || r.full[id] || !r.live[id] {
		return false, nil
	}
	if err := r.pace.wait(ctx, o.Size); err != nil {
		return false, err
	}
	_, err = p.put(ctx, o, readerAt(f, o.Size))
	var erased *blob.ErasedError
	switch {
	case err == nil:
		r.c.repair.count(&r.c.repair.sent)
		return true, nil
	case errors.As(err, &erased):
		_, err := r.c.local.Erase(o.Key, erased.At)
		return false, err
	case ctx.Err() != nil:
		return false, context.Cause(ctx)
	case doc.CodeOf(err) == doc.Conflict:
		r.c.log.Error("two nodes have different objects under the same key", "key", o.Key, "member", p.name)
	case doc.CodeOf(err) == doc.Full:
		r.full[id] = true
		fallthrough
	default:
		if p.avoided(time.Now()) { // it does not answer any more
			r.live[id] = false
		}
		r.c.log.Warn("sending replica to another node failed", "key", o.Key, "member", p.name, "error", err)
	}
	return false, nil
}
