package record

import (
	"context"
	"errors"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/store/queue"
)

// interruptibleBroker is a broker whose client connection can be cut for a while.
type interruptibleBroker struct {
	*broker.Broker
	mu   sync.Mutex
	away bool
	conn net.Conn
}

func (b *interruptibleBroker) InProcessConn() (conn net.Conn, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.away {
		return nil, errors.New("the broker is away")
	}
	b.conn, err = b.Broker.InProcessConn()
	return b.conn, err
}

func (b *interruptibleBroker) setAway(away bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.away = away; away {
		b.conn.Close()
	}
}

func TestStart_WaitsWhileTheLogIsUnavailable(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, _ := s.open()
	b := &interruptibleBroker{Broker: s.broker}
	q, err := queue.Open(t.Context(), queue.Config{Broker: b, Name: "n1", Timeout: time.Second})
	if err != nil {
		t.Fatal(err)
	}
	reported := make(chan string, 1)
	l.cfg.Report = func(part Component, state State, detail string) {
		if part == PartLog && state == Starting && len(reported) == 0 {
			reported <- detail
			b.setAway(false)
		}
	}
	b.setAway(true)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := l.Start(ctx, q); err != nil {
		t.Fatal(err)
	}
	if len(reported) == 0 || <-reported == "" {
		t.Error("the status did not say why the start was waiting")
	}
}
