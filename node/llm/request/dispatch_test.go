package request_test

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/internal/pace"
	"github.com/recto-edge/recto/node/llm/request"
)

// concurrentInput returns the input for a list of several parts, and its rows.
func concurrentInput(t *testing.T) (request.Input, []object) {
	t.Helper()
	pages, rows := warehousePages()
	in := input(typeOf(t, listOf("rows", warehouse+articleColumns)), reading(pages...), doc.CloudPage)
	in.Concurrency = 32
	return in, rows
}

// after returns a SendFunc whose call number n, counted from 1, is answered by m if wait returns nil.
func (m *model) after(wait func(ctx context.Context, n int) error) request.SendFunc {
	return func(ctx context.Context, q doc.LLMRequest) request.Call {
		call := m.send(ctx, q)
		n := len(m.requests)
		return func() (doc.LLMResponse, error) {
			if err := wait(ctx, n); err != nil {
				return doc.LLMResponse{}, err
			}
			return call()
		}
	}
}

func TestPartsRunTogetherAndJoinInOrder(t *testing.T) {
	t.Parallel()
	in, rows := concurrentInput(t)
	synctest.Test(t, func(t *testing.T) {
		var shown [][2]int
		in.Progress = func(part, parts int) { shown = append(shown, [2]int{part, parts}) }
		m, began := &model{answer: answerArticles}, time.Now()
		got, err := request.Read(t.Context(), in, m.after(func(_ context.Context, n int) error {
			time.Sleep(time.Minute / time.Duration(n)) // the last part ends first
			return nil
		}))
		if err != nil || time.Since(began) != time.Minute {
			t.Fatalf("ended after %v with %v", time.Since(began), err)
		}
		expectTable(t, got, rows)
		n := len(m.requests)
		if shown = slices.Compact(shown); n < 3 || len(shown) != n || shown[n-1] != [2]int{n, n} {
			t.Errorf("progress of %d parts: %v", n, shown)
		}
	})
}

func TestFailureWithdrawsWaitingPartsAndKeepsRunningOnes(t *testing.T) {
	t.Parallel()
	in, _ := concurrentInput(t)
	synctest.Test(t, func(t *testing.T) {
		m, pacer, outage := &model{answer: answerArticles}, pace.New(nil), doc.Errorf(doc.Unavailable, "down")
		got, err := request.Read(t.Context(), in, m.after(func(ctx context.Context, n int) error {
			if time.Sleep(time.Duration(n) * time.Second); n == 2 {
				time.Sleep(time.Minute)
				return outage
			}
			permit, err := pacer.Acquire(ctx, pace.Model{Limits: doc.RateLimits{Concurrent: 1}}, 1)
			if err != nil {
				return err
			}
			defer permit.Release(pace.Outcome{Result: pace.Answered})
			time.Sleep(2 * time.Minute)
			return ctx.Err()
		}))
		if err != nil || !errors.Is(got.Err, outage) || len(got.UnreadPages) == 0 {
			t.Fatalf("errors %v and %v, unread pages %v", err, got.Err, got.UnreadPages)
		}
		expectTable(t, got, readArticles(m.requests[0]))
		time.Sleep(time.Minute) // for the pacer's last report
	})
}

func TestBudgetForOnePartAtATimeSuffices(t *testing.T) {
	t.Parallel()
	in, rows := concurrentInput(t)
	synctest.Test(t, func(t *testing.T) {
		var isReserved atomic.Bool
		m := &model{answer: answerArticles}
		got, err := request.Read(t.Context(), in, m.after(func(context.Context, int) error {
			if isReserved.Swap(true) {
				return budget.ErrReserved
			}
			time.Sleep(time.Minute)
			isReserved.Store(false)
			return nil
		}))
		if err = errors.Join(err, got.Err); err != nil {
			t.Fatal(err)
		}
		expectTable(t, got, rows)
	})
}
