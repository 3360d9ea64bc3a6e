package pace

import (
	"cmp"
	"time"
)

// Result classifies how an attempt ended.
type Result string

// The results of an attempt.
const (
	NotSent    Result = ""
	Answered   Result = "answered"
	Throttled  Result = "throttled"  // status 429
	Overloaded Result = "overloaded" // status 503, or a timeout
	Failed     Result = "failed"     // for a reason that says nothing about the load
)

// Outcome describes an attempt that has ended.
type Outcome struct {
	Result    Result        `json:"result,omitempty"`
	Pause     time.Duration `json:"pause,omitempty"` // from the header Retry-After
	TokensIn  int           `json:"tokens_in,omitempty"`
	TokensOut int           `json:"tokens_out,omitempty"`

	// Permit.Release sets these.
	Took       time.Duration `json:"took"`
	Estimate   int           `json:"estimate"` // Ticket.Tokens
	Concurrent int           `json:"concurrent"`
}

// Learned is what the responses have shown about a model's capacity.
type Learned struct {
	Window    float64       `json:"window"`  // the number of requests that may run at once
	Latency   time.Duration `json:"latency"` // a moving average
	IsLimited bool          `json:"limited"` // the model has been at its limit
	// AloneCost is the time in seconds that a server on the LAN takes for a token when it has only one request.
	AloneCost float64 `json:"alone_cost,omitempty"`
}

func (l Learned) per(shares int) Learned   { l.Window /= float64(max(1, shares)); return l }
func (l Learned) times(shares int) Learned { l.Window *= float64(max(1, shares)); return l }

// The parameters of a window. A 429 costs nothing and its pause already limits the rate, so the window shrinks only
// a little: halving it would leave a quarter of the rate limit unused.
const (
	initialExternal = 16
	maxExternal     = 256
	maxLAN          = 16

	growth        = 0.1 // for each response, once the model has been at its limit; before that, 1
	firstDecrease = 0.7
	decrease      = 0.9
	spacingShare  = 0.8 // of the latency, over which the requests of one window are spread

	// A server on the LAN seldom rejects a request. It queues requests instead, which shows as a longer time per token.
	parallelSlowdown = 1.5
	queuingSlowdown  = 1.8
	lanDecrease      = 0.5
	inputsPerOutput  = 20 // the input tokens that take as long as one output token

	minPause = time.Second // after a 429 without Retry-After; it doubles while no request is answered
	maxPause = 10 * time.Second
)

// window adapts the number of concurrent requests to a model, much as TCP's congestion control does.
type window struct {
	Learned
	model        Model
	lastDecrease time.Time
	pause        time.Duration // the last one that no Retry-After prescribed
	lastThrottle time.Time
}

func newWindow(m Model, earlier Learned) window {
	w := window{Learned: earlier, model: m}
	if w.Window == 0 {
		w.Window = w.initialSize()
	}
	return w
}

func (w *window) initialSize() float64 {
	if w.model.LAN {
		return float64(cmp.Or(w.model.Limits.Concurrent, 1))
	}
	return float64(cmp.Or(w.model.Limits.Concurrent, initialExternal))
}

// configure applies the current settings, and keeps the window within its bounds.
func (w *window) configure(m Model) {
	isChanged := m.Limits.Concurrent != w.model.Limits.Concurrent
	if w.model = m; isChanged {
		w.Window = w.initialSize()
	}
	w.resize(w.Window)
}

func (w *window) resize(size float64) {
	limit := maxExternal
	if w.model.LAN {
		limit = maxLAN
	}
	w.Window = max(1, min(size, float64(cmp.Or(w.model.Limits.Concurrent, limit))))
}

// spacing returns the least time between two requests. Without it, all waiting requests would be sent and rejected
// together at the end of a pause.
func (w *window) spacing() time.Duration {
	if !w.IsLimited || w.model.LAN {
		return 0
	}
	return time.Duration(spacingShare * float64(w.Latency) / w.Window)
}

// adapt changes the window after an attempt, and returns how long no request may be sent. running is the number of
// other requests in progress.
func (w *window) adapt(o Outcome, running int, now time.Time) (pause time.Duration) {
	isUsed := float64(2*max(running+1, o.Concurrent)) >= w.Window
	switch o.Result {
	case Answered:
		w.Latency, w.pause = (4*cmp.Or(w.Latency, o.Took)+o.Took)/5, 0
		if w.model.LAN && w.model.Limits.Concurrent == 0 {
			w.adaptToSlowdown(o, now)
		} else if isUsed {
			w.grow()
		}
	case Throttled, Overloaded:
		if w.pause <= minPause { // a longer run of rejections is one episode
			w.shrink(o, now)
		}
		if o.Result == Throttled && o.Pause == 0 {
			if !now.Add(-o.Took).Before(w.lastThrottle) { // otherwise the request was sent before the last pause
				w.pause, w.lastThrottle = min(max(2*w.pause, minPause), maxPause), now
			}
			return w.pause
		}
	case NotSent, Failed:
	}
	return o.Pause
}

func (w *window) grow() {
	step := 1.0
	if w.IsLimited {
		step = max(growth, 1/w.Window)
	}
	w.resize(w.Window + step)
}

// shrink reduces the window, at most once in the time that a request takes.
func (w *window) shrink(o Outcome, now time.Time) {
	if now.Add(-o.Took).Before(w.lastDecrease) || now.Sub(w.lastDecrease) < w.Latency {
		return
	}
	factor := decrease
	if w.model.LAN {
		factor = lanDecrease
	} else if !w.IsLimited {
		factor = firstDecrease
	}
	w.resize(w.Window * factor)
	w.IsLimited, w.lastDecrease = true, now
}

// adaptToSlowdown grows the window of a server on the LAN while parallel requests are nearly as fast as a single one.
func (w *window) adaptToSlowdown(o Outcome, now time.Time) {
	cost := o.Took.Seconds() / float64(1+o.TokensOut+o.TokensIn/inputsPerOutput)
	if o.Concurrent <= 1 || w.AloneCost == 0 {
		w.AloneCost = (cmp.Or(w.AloneCost, cost) + cost) / 2
	}
	switch {
	case cost > queuingSlowdown*w.AloneCost:
		w.shrink(o, now)
	case cost < parallelSlowdown*w.AloneCost && float64(2*o.Concurrent) >= w.Window:
		w.grow()
	}
}
