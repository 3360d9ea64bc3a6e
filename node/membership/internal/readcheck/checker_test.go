package readcheck

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

// rig is a running Checker whose checks end when the test sends their results.
type rig struct {
	*Checker
	t       *testing.T
	results chan error
}

// withRig calls test while the first check is running.
func withRig(t *testing.T, test func(*testing.T, rig)) {
	synctest.Test(t, func(t *testing.T) {
		r := rig{t: t, results: make(chan error)}
		r.Checker = New(Config{
			Check:   func(context.Context) error { return <-r.results }, // ignores its timeout, like a disk that hangs
			Changed: func(error) {}, Timeout: 2 * time.Second, RetryDelay: time.Millisecond, IdlePeriod: time.Minute,
		})
		go r.Run(t.Context())
		t.Cleanup(func() { close(r.results) })
		synctest.Wait()
		test(t, r)
	})
}

// request starts a request, and returns the channel for its result.
func (r rig) request() chan bool {
	isCurrent := make(chan bool, 1)
	go func() { isCurrent <- r.CatchUp(r.t.Context()) }()
	synctest.Wait()
	return isCurrent
}

func (r rig) endCheck(err error) {
	r.results <- err
	synctest.Wait()
}

func TestRequestsShareOnlyACheckThatStartsAfterThem(t *testing.T) {
	withRig(t, func(t *testing.T, r rig) {
		first, second := r.request(), r.request()
		if r.endCheck(nil); len(first)+len(second) > 0 {
			t.Fatal("a request relied on a check that had started before it")
		}
		late := r.request()
		if r.endCheck(nil); len(first)+len(second) != 2 || !<-first || !<-second {
			t.Fatal("one check did not serve both requests")
		}
		if len(late) > 0 {
			t.Fatal("a request joined a running check")
		}
		if r.endCheck(nil); !<-late {
			t.Error("the late request is not current")
		}
		if len(r.request()) > 0 {
			t.Error("a request relied on a finished check")
		}
	})
}

func TestRequestsDoNotWaitWhileChecksFail(t *testing.T) {
	withRig(t, func(t *testing.T, r rig) {
		waiting := r.request()
		if r.endCheck(errors.New("no quorum")); len(waiting) == 0 || <-waiting {
			t.Fatal("a failure did not release the waiting request as behind")
		}
		if next := r.request(); len(next) == 0 || <-next {
			t.Fatal("a request after the failure waits, or is current")
		}
		r.endCheck(nil) // the retry, which needs no request
		recovered := r.request()
		if r.endCheck(nil); !<-recovered {
			t.Error("the node has not recovered")
		}
	})
}

func TestACheckThatHangsReleasesItsRequests(t *testing.T) {
	withRig(t, func(t *testing.T, r rig) {
		if from := time.Now(); <-r.request() || time.Since(from) != r.cfg.Timeout || !r.HasFailed() {
			t.Errorf("the request took %s, and the check has failed: %t", time.Since(from), r.HasFailed())
		}
	})
}
