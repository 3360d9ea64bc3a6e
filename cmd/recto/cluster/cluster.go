package cluster

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runToken implements "recto nodes token create": it creates a token with which a new node or remote workers join the
// cluster, and prints the command to run there.
func runToken(ctx context.Context, s cli.Session, args []string) error {
	var ttl time.Duration
	var asJSON bool
	var workers string
	c, rest, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.DurationVar(&ttl, "ttl", time.Hour, "how long the token is valid")
		fs.StringVar(&workers, "worker", "", "create a token for remote workers instead, as an API key with this name")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if rest[0] != "create" {
		return s.UnknownSubcommand()
	}
	var t doc.JoinToken
	if workers != "" {
		t, err = c.InviteWorkers(ctx, workers)
	} else {
		t, err = c.JoinToken(ctx, ttl)
	}
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, t)
	}
	if workers != "" {
		fmt.Fprintf(s.Err, "Run this on each worker. It works until the API key %q is deleted:\n\n", workers)
	} else {
		terminal.Fprintf(s.Err, "Run this on the new machine before %s. The token admits one node, once:\n\n", t.Expires.Local().Format(time.DateTime))
	}
	if _, err = fmt.Fprintln(s.Out, t.Command); err == nil && t.Note != "" {
		_, err = fmt.Fprintln(s.Err, "\nnote:", t.Note)
	}
	return err
}

// runNodes implements "recto nodes": it prints the cluster's nodes. With --wait, it first waits until all nodes
// are ready and every file is fully replicated.
func runNodes(ctx context.Context, s cli.Session, args []string) error {
	var wait, asJSON bool
	var members int
	c, _, err := s.Connect(args, 0, 1, func(fs *flag.FlagSet) {
		fs.BoolVar(&wait, "wait", false, "show progress until all nodes are ready and every file has all its replicas; only then is the exit code 0")
		fs.IntVar(&members, "min-nodes", 0, "with --wait: wait until the cluster has at least this many nodes")
		fs.BoolVar(&asJSON, "json", false, "print the result as JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	var v doc.ClusterView
	if !wait {
		v, err = c.Cluster(ctx)
	} else {
		v, err = waitForCluster(ctx, s, c, members, func(v doc.ClusterView) bool {
			return v.Unsettled() == "" && v.Active() >= members
		})
	}
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, v)
	}
	return printCluster(s.Out, v)
}

// lookEvery is how often the cluster is looked at while a command waits.
const lookEvery = time.Second

// sayEvery is how often a program that reads the output is told how far a step is.
const sayEvery = 10 * time.Second

// waitForCluster polls the cluster's status until wanted returns true, and returns that status. Meanwhile it
// prints progress to standard error. It keeps polling after an Unavailable error, because short outages are normal
// while a cluster changes. minNodes is the number of nodes that the caller waits for, if any.
func waitForCluster(ctx context.Context, s cli.Session, c *client.Client, minNodes int, wanted func(doc.ClusterView) bool) (doc.ClusterView, error) {
	p := cli.NewProgressBar(s.Err)
	defer p.Done()
	said := map[string]time.Time{} // by what stays of a text when its numbers change
	say := func(text string, done float64) {
		kind := strings.Map(func(r rune) rune {
			if r >= '0' && r <= '9' {
				return -1
			}
			return r
		}, text)
		if p.Live && done >= 0 {
			p.Show(text, int(done*100), 100)
		} else if last, known := said[kind]; !known || done >= 0 && time.Since(last) >= sayEvery {
			p.Done()
			said[kind] = time.Now()
			fmt.Fprintln(s.Err, text)
		}
	}
	for {
		v, err := c.Cluster(ctx)
		switch {
		case err == nil && wanted(v):
			return v, nil
		case err == nil:
			for _, step := range v.Steps {
				text := step.Text
				if step.Error != "" {
					text += ": " + step.Error
				}
				say(text, step.Done)
			}
			idle := "waiting for the health checks"
			if v.Active() < minNodes {
				idle = fmt.Sprintf("waiting for more nodes to join: %s so far", cli.Plural(v.Active(), "node"))
			}
			if len(v.Steps) == 0 {
				say(cmp.Or(v.Unsettled(), idle), -1)
			}
		case doc.CodeOf(err) != doc.Unavailable:
			return v, err
		default:
			say(err.Error(), -1)
		}
		t := time.NewTimer(lookEvery)
		select {
		case <-ctx.Done():
			t.Stop()
			return v, context.Cause(ctx)
		case <-t.C:
		}
	}
}

// runDrain implements "recto nodes drain": it makes a node finish its current work and accept no more. With --undo, the
// node accepts work again.
func runDrain(ctx context.Context, s cli.Session, args []string) error {
	var undo bool
	c, names, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.BoolVar(&undo, "undo", false, "send work to the node again")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if err := c.Drain(ctx, names[0], !undo); err != nil {
		return err
	}
	if undo {
		return s.Report(cli.Result{"node": names[0], "draining": false}, "%s accepts work again\n", names[0])
	}
	return s.Report(cli.Result{"node": names[0], "draining": true}, "%s finishes its current work and accepts no more; it keeps its replicas and its vote. To undo: recto nodes drain --undo %s\n", names[0], names[0])
}

// runRemove implements "recto nodes rm": it removes a node from the cluster. With --wait, it shows progress until
// the node has left.
func runRemove(ctx context.Context, s cli.Session, args []string) error {
	var wait, force bool
	c, names, err := s.Connect(args, 1, 1, func(fs *flag.FlagSet) {
		fs.BoolVar(&wait, "wait", false, "show progress until the node has left")
		fs.BoolVar(&force, "force", false, "accept the loss of data that only this node stores; allowed only if the node is down")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	id, err := memberID(ctx, c, names[0])
	if err != nil {
		return err
	}
	if err := c.Remove(ctx, id, force); err != nil {
		return err
	}
	if !wait {
		return s.Report(cli.Result{"node": names[0], "id": id, "removed": false}, "%s is leaving. If it is running, keep it running until recto nodes no longer lists it\n", names[0])
	}
	if _, err = waitForCluster(ctx, s, c, 0, func(v doc.ClusterView) bool { return hasLeft(v, id) }); err != nil {
		return err
	}
	return s.Report(cli.Result{"node": names[0], "id": id, "removed": true}, "%s has left. To use the machine again, empty its data folder and join it as a new node\n", names[0])
}

// hasLeft reports whether the node id is removed, and the health checks, which run every few seconds, no longer count
// the node as unreachable.
func hasLeft(v doc.ClusterView, id string) bool {
	return !slices.ContainsFunc(v.Members, func(m doc.Node) bool { return m.ID == id && m.State != doc.MemberRemoved }) &&
		!slices.ContainsFunc(v.Alarms, func(a doc.Alarm) bool { return a.Member == id && a.Code == "member_down" })
}

// memberID returns the ID of the cluster node with the given name or ID. Using the ID avoids confusion with a node
// that joins later under the same name. Unless exactly one node matches, memberID returns name unchanged, so that
// the server reports the error.
func memberID(ctx context.Context, c *client.Client, name string) (string, error) {
	v, err := c.Cluster(ctx)
	if err != nil {
		return "", err
	}
	var found []string
	for _, m := range v.Members {
		if m.ID == name {
			return m.ID, nil
		}
		if m.State != doc.MemberRemoved && strings.EqualFold(m.Name, name) {
			found = append(found, m.ID)
		}
	}
	if len(found) == 1 {
		return found[0], nil
	}
	return name, nil // the node says what is wrong with it
}

// runUpgrade implements "recto nodes upgrade finalise": it enables the new features that all nodes support. Afterwards,
// nodes can no longer be downgraded.
func runUpgrade(ctx context.Context, s cli.Session, args []string) error {
	c, rest, err := s.Connect(args, 1, 1, nil)
	if err != nil {
		return err
	}
	defer c.Close()
	if rest[0] != "finalise" {
		return s.UnknownSubcommand()
	}
	before, err := c.Cluster(ctx)
	if err != nil {
		return err
	}
	if before.LevelUp <= before.Level {
		return s.Report(cli.Result{"level": before.Level, "changed": false}, "No upgrade is pending: all features that every node supports (level %d) are enabled.\n", before.Level)
	}
	if err := c.Finalise(ctx); err != nil {
		return err
	}
	v, err := c.Cluster(ctx)
	if err != nil {
		return errors.Join(errors.New("the upgrade was finalised, but the cluster's new state could not be read"), err)
	}
	return s.Report(cli.Result{"level": v.Level, "changed": true}, "The features of level %d are in use. Nodes can no longer be downgraded.\n", v.Level)
}
