package queue

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// The lane of a revision is the second word of its subject. A queued revision is in
// the lane of its priority, or, when its source has many waiting already, in the
// bulk lane beside it. A revision that awaits a language model is in the model lane
// of its priority. Every other revision is in the lane "rest" and nobody's work.
const (
	laneRest = "rest"
	bulk     = "-bulk"
	model    = "-model"
)

func (q *Queue) lane(rec doc.Record) string {
	if rec.AwaitsModel() {
		return priorityOf(rec) + model
	}
	if rec.State != doc.StateQueued {
		return laneRest
	}
	return q.waitingLane(rec)
}

// waitingLane is the lane of a revision that somebody has to work on.
func (q *Queue) waitingLane(rec doc.Record) string {
	lane := priorityOf(rec)
	if q.cfg.Bulk(rec) {
		lane += bulk
	}
	return lane
}

func priorityOf(rec doc.Record) string {
	if slices.Contains(doc.Priorities, rec.Priority) {
		return string(rec.Priority)
	}
	return string(doc.Normal)
}

// isModelLane reports whether name is that of a model lane or of its consumer.
func isModelLane(name string) bool { return strings.HasSuffix(name, model) }

// modelLanes returns the model lanes in the order in which a node fetches from them at its nth time.
func modelLanes(priorities []doc.Priority, n int) (out []string) {
	for _, p := range priorities {
		out = append(out, string(p)+model)
	}
	if n%everyOther == 0 {
		slices.Reverse(out)
	}
	return out
}

// allLanes returns the lanes that have a consumer.
func allLanes() []string { return append(lanes(doc.Priorities), modelLanes(doc.Priorities, 1)...) }

// lanes are those of queued revisions.
func lanes(priorities []doc.Priority) []string {
	var out []string
	for _, p := range priorities {
		out = append(out, string(p), string(p)+bulk)
	}
	return out
}

const (
	everyOther = 8 // how often the least urgent comes first, so that nothing starves
	bulkTurn   = 4 // how often bulk comes before the others of its priority
)

// inTurn is the order in which a worker looks for work at its n-th time.
func inTurn(priorities []doc.Priority, n int) []string {
	order := slices.Clone(priorities)
	if n%everyOther == 0 {
		slices.Reverse(order)
		n /= everyOther
	}
	var out []string
	for _, p := range order {
		pair := []string{string(p), string(p) + bulk}
		if n%bulkTurn == bulkTurn-1 {
			slices.Reverse(pair)
		}
		out = append(out, pair...)
	}
	return out
}
