package connect

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
	"github.com/recto-edge/recto/node/sys/background"
)

// passwordServer is the server at which every passwordSystem signs in.
var passwordServer struct {
	password atomic.Value
	failures atomic.Int32
}

type passwordSystem struct {
	Password string `json:"password"`
}

func (passwordSystem) DisplayAddress() string { return "server" }
func (passwordSystem) Check() error           { return nil }

func (s passwordSystem) Test(context.Context) error {
	if s.Password == passwordServer.password.Load() {
		return nil
	}
	passwordServer.failures.Add(1)
	return CredentialsError{doc.NewCause("sign_in_refused", "wrong password", "")}
}

func (s passwordSystem) Run(ctx context.Context, t *Task) error {
	if err := s.Test(ctx); err != nil {
		return err
	}
	t.MarkHealthy(ctx)
	<-ctx.Done()
	return nil
}

type emptyLog struct{ Log }

func (emptyLog) End(context.Context) (record.Position, error) { return record.Position{}, nil }

func TestRefusedCredentialsAreNotRepeated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx := t.Context()
		site := Site{
			State: settingtest.New(), Log: emptyLog{}, Logger: slog.New(slog.DiscardHandler),
			OnDuty: func(ctx context.Context) (context.Context, func(), bool) { return ctx, func() {}, true },
		}
		start := func() *namedConnection[passwordSystem] {
			c := &namedConnection[passwordSystem]{Named: Named[passwordSystem]{Name: "box", Apart: true}, site: site, workers: background.New()}
			c.Start()
			return c
		}
		c := start()
		defer func() { c.Stop() }()
		save := func(password string) {
			t.Helper()
			if err := c.setSystem(ctx, "in", passwordSystem{password}, "anna"); err != nil {
				t.Fatal(err)
			}
		}
		check := func(step string, wait time.Duration, failures int32, state doc.ConnectionState) {
			t.Helper()
			background.Sleep(ctx, wait) // on synctest's clock
			if got, status := passwordServer.failures.Swap(0), c.Statuses(ctx)[0]; got != failures || status.State != state {
				t.Errorf("%s: %d failed sign-ins in state %s, want %d in state %s", step, got, status.State, failures, state)
			}
		}
		passwordServer.password.Store("right")
		save("wrong")
		check("refused", 5*time.Minute, 1, doc.ConnectionTrouble)

		c.Stop()
		c = start()
		err := site.GuardCredentials(ctx, "box", "in", func() error { return passwordSystem{"wrong"}.Test(ctx) })
		if !errors.As(err, new(CredentialsError)) || err.Error() != "wrong password" {
			t.Errorf("a sign-in outside Run: %v", err)
		}
		check("restarted", RefusalDelay-6*time.Minute, 0, doc.ConnectionTrouble)
		check("after the delay", 2*time.Minute, 1, doc.ConnectionTrouble)

		save("new")
		check("saved", time.Minute, 1, doc.ConnectionTrouble)
		for _, password := range []string{"right", "new"} {
			passwordServer.password.Store(password)
			if result, err := c.testSystem(ctx, "in"); err != nil || (result.Trouble == "") != (password == "new") {
				t.Fatalf("connection test: %+v, %v", result, err)
			}
			if password == "right" {
				check("failed test", time.Minute, 1, doc.ConnectionTrouble)
			}
		}
		check("successful test", time.Minute, 0, doc.ConnectionOK)

		save("wrong")
		check("refused again", time.Minute, 1, doc.ConnectionTrouble)
		if err := c.Remove(ctx, "in"); err != nil || len(site.State.List(refusalsKind)) > 0 {
			t.Errorf("removal leaves %v: %v", site.State.List(refusalsKind), err)
		}
	})
}
