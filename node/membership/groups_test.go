package membership

import (
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/store/queue"
)

// replicatedServer returns the state of a broker that leads every group, each with three voters.
func replicatedServer() queue.ServerState {
	whole := queue.Group{Leader: "a", Voters: 3}
	log := queue.ReplicaState{Stream: queue.LogStream, Leader: "a", Group: whole, Consumers: map[string]queue.Group{archiveConsumer: whole}}
	for _, name := range queue.RequiredConsumers() {
		log.Consumers[name] = whole
	}
	return queue.ServerState{Name: "a", Streams: []queue.ReplicaState{log, {Stream: queue.StateStream, Leader: "a", Group: whole}}}
}

func TestSurveyGroups(t *testing.T) {
	t.Parallel()
	type verdict struct{ complete, survive, leaderless, unreplicated bool }
	setConsumer := func(g queue.Group) func(*queue.ServerState) {
		return func(s *queue.ServerState) { s.Streams[0].Consumers["worker-norm"] = g }
	}
	for name, c := range map[string]struct {
		change func(*queue.ServerState)
		want   verdict
	}{
		"replicated":                  {func(*queue.ServerState) {}, verdict{complete: true, survive: true}},
		"a consumer is being copied":  {setConsumer(queue.Group{Leader: "a", Voters: 2, Changing: true}), verdict{}},
		"a consumer is being moved":   {setConsumer(queue.Group{Leader: "a", Voters: 4, Changing: true}), verdict{survive: true}},
		"a consumer's leader is dead": {setConsumer(queue.Group{Leader: "b", Voters: 3}), verdict{leaderless: true}},
		"the archive is lost":         {func(s *queue.ServerState) { delete(s.Streams[0].Consumers, archiveConsumer) }, verdict{leaderless: true}},
		"the state is not copied":     {func(s *queue.ServerState) { s.Streams[1].Group.Voters = 1 }, verdict{}},
		"no replica of the log":       {func(s *queue.ServerState) { s.Streams = s.Streams[1:] }, verdict{leaderless: true, unreplicated: true}},
		"the log is being copied": {
			func(s *queue.ServerState) {
				s.Streams[0].Group = queue.Group{Leader: "a", Voters: 1, Changing: true, Growing: true}
			},
			verdict{unreplicated: true},
		},
	} {
		server := replicatedServer()
		c.change(&server)
		g := surveyGroups([]queue.ServerState{server})
		if got := (verdict{g.areComplete(3), g.surviveOneFailure(), g.hasLeaderlessConsumer(), g.unreplicated}); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

// A consumer that can elect a leader must get the time for it, because a recreated one reads the whole log again.
func TestHasUnreplicatedConsumer(t *testing.T) {
	t.Parallel()
	for _, changing := range []bool{false, true} {
		server := replicatedServer()
		server.Streams[0].Consumers["worker-norm"] = queue.Group{Voters: 3, Changing: changing}
		if got := surveyGroups([]queue.ServerState{server}).hasUnreplicatedConsumer(); got != changing {
			t.Errorf("a leaderless consumer with Changing = %v: got %v", changing, got)
		}
	}
}

// A restarted founder reports an unfinished replica like the others, but its replica is the only complete one.
func TestHolderTimeout(t *testing.T) {
	t.Parallel()
	nodes := []cluster.Member{{ID: "a", Founder: true}, {ID: "b"}, {ID: "c"}}
	for name, c := range map[string]struct {
		log  logReplication
		want time.Duration
	}{
		"the founder is unreachable": {logReplication{unreplicated: true, copies: map[string]queue.ReplicaState{"b": {}}}, soleHolderTimeout},
		"the founder has restarted":  {logReplication{unreplicated: true, copies: map[string]queue.ReplicaState{"a": {}, "b": {}}}, shortLogHolderTimeout},
		"the log is replicated":      {logReplication{copies: map[string]queue.ReplicaState{"b": {}}}, shortLogHolderTimeout},
	} {
		if got := c.log.holderTimeout(nodes); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestAbsence(t *testing.T) {
	t.Parallel()
	var a absence
	now := time.Now()
	for i, step := range []struct {
		after   time.Duration
		missing bool
		want    time.Duration
	}{
		{0, true, 0},
		{2 * time.Second, true, 2 * time.Second},
		{20 * time.Second, true, 2*time.Second + maxCountedGap}, // the brokers did not respond meanwhile
		{time.Hour, true, 0}, // another election, much later
		{time.Second, true, time.Second},
		{time.Second, false, 0},
		{time.Second, true, 0},
	} {
		now = now.Add(step.after)
		if got := a.observe(step.missing, now); got.Truncate(time.Second) != step.want || (got > 0) != step.missing {
			t.Errorf("step %d: missing for %s, want %s", i, got, step.want)
		}
	}
}
