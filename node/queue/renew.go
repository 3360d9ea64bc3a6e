package queue

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// renewedKey is in the metadata of a log that was made anew.
const renewedKey = "recto_renewed"

// beyond is by how much a new log begins after everything that was heard of the lost
// one: whoever held that may have written on without being heard.
const beyond = 1 << 30

// RenewConfig says how to make a new log.
type RenewConfig struct {
	Broker   Broker
	Heard    uint64 // the highest sequence of the lost log that anybody knows
	MaxBytes int64  // as in Config
	Logger   *slog.Logger
}

// Renew replaces a log that nobody leads any more, because the members that have it
// are gone, by an empty one. Its sequences go on far beyond those of the lost one, so
// that whoever read that one reads on, and what is derived from it stays right. It
// may be repeated, by any member; a log that somebody leads is left as it is. While the
// brokers have no leader it waits, as long as ctx lasts.
//
// So are positions of readers that nobody leads: they begin at the start of the log, and
// what they have done already ends as stale.
//
// The members that have the lost log must not meet the others' brokers again before
// they have put it aside.
func Renew(ctx context.Context, cfg RenewConfig) error {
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
	docs, state := q.streams()
	docs.FirstSeq = cfg.Heard + beyond
	docs.Metadata[renewedKey] = "yes"
	for _, stream := range []jetstream.StreamConfig{docs, state} {
		if err := q.replace(ctx, stream); err != nil {
			return fmt.Errorf("renew the log: stream %s: %w", stream.Name, err)
		}
	}
	if err := q.replaceReaders(ctx); err != nil {
		return fmt.Errorf("renew the log: %w", err)
	}
	return nil
}

// Readers are those that the log always has: without one of them documents wait for ever.
func Readers() []string {
	var out []string
	for _, lane := range lanes(doc.Priorities) {
		out = append(out, workerName(lane))
	}
	return out
}

// replaceReaders makes the positions of readers anew that nobody leads. Those that the
// log need not have come back with whoever reads.
func (q *Queue) replaceReaders(ctx context.Context) error {
	var lost []string
	for range ledTries {
		var list struct {
			Missing []string `json:"missing"`
		}
		err := repeat(ctx, 3*answerWait, func(ctx context.Context) error { // the broker itself waits for leaders
			return ask(ctx, q.nc, "$JS.API.CONSUMER.LIST."+logStream, struct{}{}, &list)
		})
		if err != nil {
			return fmt.Errorf("list readers: %w", err)
		}
		if lost = list.Missing; len(lost) == 0 {
			break
		}
	}
	for _, name := range lost {
		q.log.Warn("the position of a reader that nobody leads is given up", "reader", name)
		try, cancel := context.WithTimeout(ctx, time.Second)
		err := q.js.DeleteConsumer(try, logStream, name) // nobody may be left to answer
		cancel()
		if err != nil && try.Err() == nil && !errors.Is(err, jetstream.ErrConsumerNotFound) {
			return fmt.Errorf("give up the position of %s: %w", name, err)
		}
	}
	return repeat(ctx, 4*q.cfg.Timeout, q.makeConsumers)
}

// replace makes a stream that is not there, or that nobody leads.
func (q *Queue) replace(ctx context.Context, cfg jetstream.StreamConfig) error {
	return repeat(ctx, 4*q.cfg.Timeout, func(ctx context.Context) error {
		if err := q.decides(ctx); err != nil { // during an election a stream that is led may be refused too
			return err
		}
		led, err := q.led(ctx, cfg.Name)
		if led {
			return nil
		}
		if !errors.Is(err, jetstream.ErrStreamNotFound) {
			q.log.Warn("a stream that nobody leads is given up", "stream", cfg.Name, "error", err)
			try, cancel := context.WithTimeout(ctx, time.Second)
			err := q.js.DeleteStream(try, cfg.Name) // nobody may be left to answer
			cancel()
			if err != nil && !errors.Is(err, jetstream.ErrStreamNotFound) {
				return err
			}
		}
		_, err = q.js.CreateStream(ctx, cfg)
		return err
	})
}

// decides gives an error unless the leader of the meta group answers: nobody else lists streams.
func (q *Queue) decides(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, answerWait)
	defer cancel()
	return ask(ctx, q.nc, "$JS.API.STREAM.NAMES", struct{}{}, nil)
}

// ledTries is how often a stream is asked who leads it, two seconds each, before its
// silence counts: on a busy machine a leader may be slow.
const ledTries = 3

// led says whether somebody leads a stream.
func (q *Queue) led(ctx context.Context, stream string) (yes bool, err error) {
	for range ledTries {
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

// Identity is what a log says of itself.
type Identity struct {
	ID      string
	Renewed bool // it was made anew, and members bring it what they know
}

// Identity asks the log who it is now: it may have been made anew since Open.
func (q *Queue) Identity(ctx context.Context) (Identity, error) {
	s, err := q.js.Stream(ctx, logStream)
	if err != nil {
		return Identity{}, fmt.Errorf("identity of the log: %w", unavailable(err))
	}
	m := s.CachedInfo().Config.Metadata
	return Identity{ID: m[logIDKey], Renewed: m[renewedKey] != ""}, nil
}

// streams gives the streams as they are first made; the log is a new one each time.
func (q *Queue) streams() (docs, state jetstream.StreamConfig) {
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

// ReadAside gives every revision of a log whose files were put aside, in its order.
func ReadAside(ctx context.Context, b Broker, fn func(seq uint64, rec doc.Record) error) error {
	user, password := b.Credentials()
	nc, err := connect(b, user, password, "aside", slog.New(slog.DiscardHandler))
	if err != nil {
		return fmt.Errorf("read the log put aside: %w", unavailable(err))
	}
	defer nc.Close()
	q := &Queue{cfg: Config{Timeout: defaultWait}, nc: nc}
	if q.js, err = jetstream.New(nc); err == nil {
		_, err = q.js.Stream(ctx, logStream)
	}
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		return nil // there was no copy
	}
	if err != nil {
		return fmt.Errorf("read the log put aside: %w", unavailable(err))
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
			return fmt.Errorf("read the log put aside: %w", err)
		}
		if len(read) == 0 {
			return nil
		}
	}
}
