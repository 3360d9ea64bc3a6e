package node

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/lists"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	listSweepInterval = 10 * time.Minute // how often the leader looks for objects that no reference list refers to
	listCatchUpWait   = 10 * time.Second
)

// openLists creates the store of reference lists, and starts its loader and its periodic sweep.
func (n *Node) openLists() {
	log := n.log.With("component", "lists")
	n.lists = lists.New(lists.Config{
		State: n.members.State(), Objects: n.store, Types: n.types.List, Encoding: n.cfg.Reading.Encoding, Logger: log,
		CatchUp: func(ctx context.Context) error {
			ctx, cancel := context.WithTimeout(ctx, listCatchUpWait)
			defer cancel()
			return n.members.AwaitCurrent(ctx)
		},
	})
	tasks := background.New()
	tasks.Go(n.lists.Run)
	tasks.Every(listSweepInterval, func(ctx context.Context) {
		ctx, done, isLeader := n.members.LeaderContext(ctx)
		defer done()
		if !isLeader {
			return
		}
		if err := n.lists.Sweep(ctx, time.Now()); err != nil && ctx.Err() == nil {
			log.Warn("cannot delete former reference lists; will retry", "error", err)
		}
	})
	n.onStop("reference lists", func(context.Context) error { tasks.Stop(); return nil })
}

// brokenRules returns health.Facts.BrokenRules.
func (n *Node) brokenRules(ctx context.Context) (broken []health.BrokenRule) {
	for _, b := range n.lists.BrokenRules(ctx) {
		broken = append(broken, health.BrokenRule(b))
	}
	return broken
}
