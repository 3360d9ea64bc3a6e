package auth

import (
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// DetailThrottled is the Detail word of an error that asks to wait.
const DetailThrottled = "throttled"

// Throttled says that somebody guessed too often and how long to wait. Its
// cause is a *doc.Error with code Unavailable and DetailThrottled.
type Throttled struct {
	Wait time.Duration
}

// Error implements error.
func (t *Throttled) Error() string { return t.Unwrap().Error() }

// Unwrap gives the coded error.
func (t *Throttled) Unwrap() error {
	return &doc.Error{
		Code: doc.Unavailable, Detail: DetailThrottled,
		Message: fmt.Sprintf("too many failed sign-ins: wait %d seconds", int(t.Wait.Seconds()+0.999)),
	}
}

// Free wrong guesses before waiting starts. A user from one address is watched
// closest; a user from anywhere loosest, so that a stranger cannot easily lock
// somebody out.
const (
	freePair    = 5
	freeAddress = 20
	freeUser    = 50

	longestWait   = 15 * time.Minute
	forgetAfter   = time.Hour
	maxThrottled  = 10_000 // counters kept; the oldest go first
	tidyThrottled = maxThrottled / 10
)

// throttle counts wrong guesses by user, by address, and by both. It lives on
// one member only: three members allow three times the guesses.
type throttle struct {
	clock func() time.Time

	mu   sync.Mutex
	seen map[string][]failure // by counter, oldest first; the growing wait bounds each list
}

// failure is a wrong guess, or an attempt that is still being checked. It counts for forgetAfter.
type failure struct {
	pair string // key of the counter for the user and the address
	at   time.Time
}

func newThrottle(clock func() time.Time) *throttle {
	return &throttle{clock: clock, seen: map[string][]failure{}}
}

// network is the address to count by: an IPv6 host owns its whole /64.
func network(addr string) string {
	ip, err := netip.ParseAddr(addr)
	if err != nil {
		return addr
	}
	ip = ip.Unmap()
	if ip.Is4() {
		return ip.String()
	}
	p, err := ip.WithZone("").Prefix(64)
	if err != nil {
		return addr
	}
	return p.String()
}

type counter struct {
	key  string
	free int
}

func counters(user, addr string) [3]counter {
	n := network(addr)
	return [3]counter{{"p " + user + " " + n, freePair}, {"a " + n, freeAddress}, {"u " + user, freeUser}}
}

// enter gives a *Throttled while one of the counters asks to wait. Otherwise it
// counts the guess as wrong until forgive says that it was right, so that many
// guesses at the same moment do not slip through together.
func (t *throttle) enter(user, addr string) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.clock()
	all := counters(user, addr)
	var wait time.Duration
	for _, c := range all {
		t.expire(c.key, now)
		if failures := t.seen[c.key]; len(failures) >= c.free {
			wait = max(wait, pause(len(failures)-c.free)-now.Sub(failures[len(failures)-1].at))
		}
	}
	if wait > 0 {
		return &Throttled{Wait: wait}
	}
	t.tidy(now)
	for _, c := range all {
		t.seen[c.key] = append(t.seen[c.key], failure{all[0].key, now})
	}
	return nil
}

// store replaces the failures of a counter, and deletes a counter without any.
func (t *throttle) store(key string, failures []failure) {
	if t.seen[key] = failures; len(failures) == 0 {
		delete(t.seen, key)
	}
}

// expire removes the failures of a counter that no longer count.
func (t *throttle) expire(key string, now time.Time) {
	t.store(key, slices.DeleteFunc(t.seen[key], func(f failure) bool { return now.Sub(f.at) >= forgetAfter }))
}

// pause doubles with each wrong guess beyond the free ones: 1 s, 2 s, 4 s …
func pause(over int) time.Duration {
	return background.RetryDelay(over+1, time.Second, longestWait)
}

// forgive records a successful sign-in. The user's earlier failures no longer count against the address, while those
// at other accounts do. They still count against the user, because a guesser may share the user's address.
func (t *throttle) forgive(user, addr string) {
	t.undo(user, addr)
	t.mu.Lock()
	defer t.mu.Unlock()
	all := counters(user, addr)
	pair, address := all[0].key, all[1].key
	delete(t.seen, pair)
	t.store(address, slices.DeleteFunc(t.seen[address], func(f failure) bool { return f.pair == pair }))
}

// undo takes back what enter counted, for a guess that was never judged.
func (t *throttle) undo(user, addr string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	all := counters(user, addr)
	for _, c := range all {
		for i, f := range slices.Backward(t.seen[c.key]) {
			if f.pair == all[0].key {
				t.store(c.key, slices.Delete(t.seen[c.key], i, i+1))
				break
			}
		}
	}
}

// tidy keeps the number of counters bounded: the forgotten ones go, and when
// that is not enough, those with the fewest guesses.
func (t *throttle) tidy(now time.Time) {
	if len(t.seen) < maxThrottled {
		return
	}
	for key := range t.seen {
		t.expire(key, now)
	}
	for limit := 1; len(t.seen) > maxThrottled-tidyThrottled; limit *= 2 {
		for k, g := range t.seen {
			if len(g) <= limit && len(t.seen) > maxThrottled-tidyThrottled {
				delete(t.seen, k)
			}
		}
	}
}
