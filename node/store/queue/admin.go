package queue

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// Admin administers the brokers of all members through the system account: who
// belongs to JetStream's meta group, and what each server holds. It needs no log
// and no leader to be opened.
type Admin struct {
	nc  *nats.Conn
	log *slog.Logger
}

// OpenAdmin connects to this member's server. log may be nil.
func OpenAdmin(b Broker, log *slog.Logger) (*Admin, error) {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	user, password := b.SystemCredentials()
	nc, err := connect(b, user, password, "admin", log)
	if err != nil {
		return nil, fmt.Errorf("open broker administration: %w", unavailable(err))
	}
	return &Admin{nc: nc, log: log}, nil
}

// Close ends the connection.
func (a *Admin) Close() error {
	a.nc.Close()
	return nil
}

// errNotAMember is the broker's answer about a server it does not know.
const errNotAMember jetstream.ErrorCode = 10044

const (
	subjectRemove   = "$JS.API.SERVER.REMOVE"
	subjectEvacuate = "$JS.API.SERVER.EVACUATE"
	metaStepDown    = "$JS.API.META.LEADER.STEPDOWN"
)

type peerRequest struct {
	Peer   string `json:"peer"` // always empty: names are not known for ever
	PeerID string `json:"peer_id"`
}

// RemovePeer takes a server out of the meta group and of all streams, for good: the
// name is refused for five minutes and must never be used again. A server that is no
// member is no error. It refuses while no quorum answers, because a removal that
// is begun then wedges the group.
func (a *Admin) RemovePeer(ctx context.Context, serverName string) error {
	meta, err := a.Meta(ctx)
	if err != nil {
		return fmt.Errorf("remove %s from the broker: %w", serverName, err)
	}
	if !meta.Decides() {
		return doc.Errorf(doc.Unavailable, "the brokers have no majority: %d of %d are reachable, %d are required", meta.alive(), meta.Size, meta.Quorum)
	}
	if err := a.removePeer(ctx, serverName); err != nil {
		return fmt.Errorf("remove %s from the broker: %w", serverName, err)
	}
	return nil
}

func (a *Admin) removePeer(ctx context.Context, serverName string) error {
	return repeat(ctx, answerWait, func(ctx context.Context) error {
		err := ask(ctx, a.nc, subjectRemove, peerRequest{PeerID: PeerID(serverName)}, nil)
		var refused *apiError
		if errors.As(err, &refused) && refused.ErrCode == errNotAMember {
			return nil
		}
		return err
	})
}

// Evacuate moves everything away from a server that is to leave, and waits until
// it holds no stream. It may be called again after it was interrupted. The streams
// must have another server to go to: fewer copies first where there is none.
func (a *Admin) Evacuate(ctx context.Context, serverName string) error {
	asked := false
	err := repeat(ctx, answerWait, func(ctx context.Context) error {
		if !asked {
			if err := ask(ctx, a.nc, subjectEvacuate, peerRequest{PeerID: PeerID(serverName)}, nil); err != nil {
				return err
			}
			asked = true
		}
		held, err := a.held(ctx, serverName)
		if err != nil {
			return err
		}
		if len(held) > 0 {
			return fmt.Errorf("it still holds %s", strings.Join(held, ", "))
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("evacuate %s: %w", serverName, err)
	}
	return nil
}

// refillDelay is how long Refill leaves the brokers to act on their own. A new server becomes eligible with its first
// statistics, which it sends every ten seconds.
const refillDelay = 12 * time.Second

// Refill assigns the missing replicas of streams that are short of some, and waits until none is. The brokers look
// for a replacement only when a server is removed or added, and when the meta group elects a leader. If no server
// is eligible at that moment, the stream stays short. Refill therefore forces an election.
func (a *Admin) Refill(ctx context.Context) error {
	start, asked := time.Now(), false
	err := repeat(ctx, 2*answerWait, func(ctx context.Context) error {
		servers, err := a.Replicas(ctx)
		if err != nil || !slices.ContainsFunc(servers, ServerState.LeadsShortStream) {
			return err
		}
		if !asked && time.Since(start) > refillDelay {
			if err := ask(ctx, a.nc, metaStepDown, struct{}{}, nil); err != nil {
				return err
			}
			asked = true
		}
		return errors.New("no server is eligible yet")
	})
	if err != nil {
		return fmt.Errorf("assign missing replicas: %w", err)
	}
	return nil
}

// held names the streams of which a server has a copy.
func (a *Admin) held(ctx context.Context, serverName string) ([]string, error) {
	servers, err := a.Replicas(ctx)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, s := range servers {
		for _, r := range s.Streams {
			if s.Name == serverName || slices.ContainsFunc(r.Followers, func(f Follower) bool { return f.Name == serverName }) {
				out = append(out, r.Stream)
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}
