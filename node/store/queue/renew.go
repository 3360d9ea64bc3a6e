package queue

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// renewedKey is the stream metadata key that marks a recreated log.
const renewedKey = "recto_renewed"

// RecreationGap is how far beyond the lost log's highest known sequence number a new log starts. The lost log's
// holder may have appended messages that no other node saw.
const RecreationGap = 1 << 30

// RecreateConfig holds the parameters for recreating the log.
type RecreateConfig struct {
	Broker   Broker
	Heard    uint64 // highest sequence number of the lost log that any node has seen
	MaxBytes int64  // as in Config
	Logger   *slog.Logger
}

// Recreate replaces a log that has no leader, because the nodes that hold it are gone, with an empty log. Its
// sequence numbers start far beyond those of the lost log, so that consumers continue and derived state stays
// valid. Renew is idempotent and may run on any node; a log that has a leader is left unchanged. While the brokers
// have no leader, Renew waits until ctx is done.
//
// Consumers without a leader are also recreated. They start at the beginning of the log, and work that they have
// already done is discarded as stale.
//
// The nodes that hold the lost log must move it aside before their brokers reconnect to the others.
func Recreate(ctx context.Context, cfg RecreateConfig) error {
	log := cfg.Logger
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	user, password := cfg.Broker.Credentials()
	nc, err := connect(cfg.Broker, user, password, "renew", log)
	if err != nil {
		return fmt.Errorf("renew the log: %w", unavailable(err))
	}
	defer nc.Close()
	q := &Queue{cfg: Config{Broker: cfg.Broker, MaxBytes: cfg.MaxBytes, Timeout: defaultWait, Bulk: func(doc.Record) bool { return false }}, log: log, nc: nc}
	if q.js, err = jetstream.New(nc); err != nil {
		return fmt.Errorf("renew the log: %w", err)
	}
	docs, state := q.streamConfigs()
	docs.FirstSeq = cfg.Heard + RecreationGap
	docs.Metadata[renewedKey] = "yes"
	for _, stream := range []jetstream.StreamConfig{docs, state} {
		if err := q.recreateStream(ctx, stream); err != nil {
			return fmt.Errorf("renew the log: stream %s: %w", stream.Name, err)
		}
	}
	if err := q.recreateLeaderlessConsumers(ctx); err != nil {
		return fmt.Errorf("renew the log: %w", err)
	}
	return nil
}

// RequiredConsumers returns the names of the consumers that the log must always have. If one is missing, documents wait for
// ever.
func RequiredConsumers() []string {
	var out []string
	for _, lane := range allLanes() {
		out = append(out, workerName(lane))
	}
	return out
}

// recreateLeaderlessConsumers deletes the consumers that have no leader and recreates the required ones. Other
// consumers are recreated by their users.
func (q *Queue) recreateLeaderlessConsumers(ctx context.Context) error {
	var list struct {
		Missing []string `json:"missing"`
	}
	err := repeat(ctx, 3*answerWait, func(ctx context.Context) error { // the broker itself waits four seconds for leaders
		return ask(ctx, q.nc, "$JS.API.CONSUMER.LIST."+logStream, struct{}{}, &list)
	})
	if err != nil {
		return fmt.Errorf("list consumers: %w", err)
	}
	errs := make([]error, len(list.Missing))
	var deletions sync.WaitGroup
	for i, name := range list.Missing {
		deletions.Go(func() { errs[i] = q.deleteConsumer(ctx, name) })
	}
	deletions.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	return q.retry(ctx, q.makeConsumers)
}

// deleteConsumer deletes a consumer without a leader. It does not require a response, which would come from the
// consumer's nodes.
func (q *Queue) deleteConsumer(ctx context.Context, name string) error {
	q.log.Warn("deleting leaderless consumer", "consumer", name)
	try, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if err := q.js.DeleteConsumer(try, logStream, name); err != nil && try.Err() == nil && !errors.Is(err, jetstream.ErrConsumerNotFound) {
		return fmt.Errorf("delete consumer %s: %w", name, err)
	}
	return nil
}

// recreateStream creates a stream that does not exist, or replaces one that has no leader.
func (q *Queue) recreateStream(ctx context.Context, cfg jetstream.StreamConfig) error {
	return repeat(ctx, 4*q.cfg.Timeout, func(ctx context.Context) error {
		if err := q.checkMetaLeader(ctx); err != nil { // during an election, even a stream with a leader may appear unavailable
			return err
		}
		led, err := q.streamHasLeader(ctx, cfg.Name)
		if led {
			return nil
		}
		if !errors.Is(err, jetstream.ErrStreamNotFound) {
			q.log.Warn("deleting leaderless stream", "stream", cfg.Name, "error", err)
			try, cancel := context.WithTimeout(ctx, time.Second)
			err := q.js.DeleteStream(try, cfg.Name) // there may be no node left to respond
			cancel()
			if err != nil && !errors.Is(err, jetstream.ErrStreamNotFound) {
				return err
			}
		}
		_, err = q.js.CreateStream(ctx, cfg)
		return err
	})
}

// checkMetaLeader returns an error unless the leader of the meta group responds. It lists the streams, which only
// that leader does.
func (q *Queue) checkMetaLeader(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, answerWait)
	defer cancel()
	return ask(ctx, q.nc, "$JS.API.STREAM.NAMES", struct{}{}, nil)
}

// leaderProbeAttempts is how many times a stream is asked for its leader, with two seconds each, before it counts
// as leaderless. A leader may be slow on a busy machine.
const leaderProbeAttempts = 3

// streamHasLeader reports whether a stream has a leader.
func (q *Queue) streamHasLeader(ctx context.Context, stream string) (hasLeader bool, err error) {
	for range leaderProbeAttempts {
		try, cancel := context.WithTimeout(ctx, answerWait)
		var s jetstream.Stream
		s, err = q.js.Stream(try, stream)
		cancel()
		if errors.Is(err, jetstream.ErrStreamNotFound) {
			return false, err
		}
		if err == nil && s.CachedInfo().Cluster != nil && s.CachedInfo().Cluster.Leader != "" {
			return true, nil
		}
	}
	return false, err
}

// Identity identifies one incarnation of the log.
type Identity struct {
	ID      string
	Renewed bool // the log was recreated, and nodes restore their revisions to it
}

// Identity returns the log's current identity, which changes if the log has been recreated since Open.
func (q *Queue) Identity(ctx context.Context) (Identity, error) {
	s, err := q.js.Stream(ctx, logStream)
	if err != nil {
		return Identity{}, fmt.Errorf("identity of the log: %w", unavailable(err))
	}
	m := s.CachedInfo().Config.Metadata
	return Identity{ID: m[logIDKey], Renewed: m[renewedKey] != ""}, nil
}

// streamConfigs returns the initial JetStream configurations of the log's two streams. docs is for the stream of
// document revisions, and state is for the stream of small values such as requeue counts. Each call generates a
// new log ID.
func (q *Queue) streamConfigs() (docs, state jetstream.StreamConfig) {
	maxBytes := q.cfg.MaxBytes
	if maxBytes <= 0 {
		maxBytes = -1
	}
	docs = jetstream.StreamConfig{
		Name: logStream, Subjects: []string{subjectDocs + ".*.*"},
		Storage: jetstream.FileStorage, Replicas: 1,
		Retention: jetstream.LimitsPolicy, Discard: jetstream.DiscardNew, MaxBytes: maxBytes,
		AllowDirect: true, AllowAtomicPublish: true,
		Metadata: map[string]string{logIDKey: rand.Text()},
	}
	state = jetstream.StreamConfig{
		Name: stateStream, Subjects: []string{"state.>"},
		Storage: jetstream.FileStorage, Replicas: 1,
		MaxMsgsPerSubject: 1, MaxAge: 7 * 24 * time.Hour, AllowDirect: true,
	}
	return docs, state
}

// ReadOldLog reads an old document log that was set aside when the log was recreated. b is a broker started on the
// old log's files. fn is called for every revision, in log order.
func ReadOldLog(ctx context.Context, b Broker, fn func(seq uint64, rec doc.Record) error) error {
	user, password := b.Credentials()
	nc, err := connect(b, user, password, "aside", slog.New(slog.DiscardHandler))
	if err != nil {
		return fmt.Errorf("read the old log: %w", unavailable(err))
	}
	defer nc.Close()
	q := &Queue{cfg: Config{Timeout: defaultWait}, nc: nc}
	if q.js, err = jetstream.New(nc); err == nil {
		_, err = q.js.Stream(ctx, logStream)
	}
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil // this node had no replica
	}
	if err != nil {
		return fmt.Errorf("read the old log: %w", unavailable(err))
	}
	for from := uint64(1); ; {
		read, err := q.read(ctx, from)
		for _, e := range read {
			rec, err := e.record()
			if err == nil {
				err = fn(e.seq, rec)
			}
			if err != nil {
				return err
			}
			from = e.seq + 1
		}
		if err != nil {
			return fmt.Errorf("read the old log: %w", err)
		}
		if len(read) == 0 {
			return nil
		}
	}
}
