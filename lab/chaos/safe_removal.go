//go:build linux

package chaos

import (
	"archive/tar"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// electionTime is how long the surviving nodes have to elect a leader and to notice that a
// node is dead.
const electionTime = 30 * time.Second

// missingOriginals matches the gap by which a backup names documents without an original.
var missingOriginals = regexp.MustCompile(`^the originals? of \d+ documents? (is|are) missing: `)

// awaitLeader reports whether the surviving nodes elect a leader.
func (g *firstNodeLossRun) awaitLeader(ctx context.Context, dead *Member) bool {
	ctx, cancel := context.WithTimeout(ctx, electionTime)
	defer cancel()
	return g.r.await(ctx, g.c.Members, "a survivor leads", func(v doc.ClusterView) bool {
		for _, m := range v.Members {
			if m.ID == v.Leader {
				return m.Name != dead.Name
			}
		}
		return false
	}) == nil
}

// removeAndBackUp does what an admin does after losing a node: a backup, the removal, and
// another backup. Both backups must hold the documents in safe. The first may be marked as
// incomplete only if the node died before --wait ended or took the quorum with it. The second
// may only name originals that were not yet copied, if the node died before --wait ended.
func (g *firstNodeLossRun) removeAndBackUp(ctx context.Context, dead *Member, quorum bool, safe map[doc.ID]string) error {
	ctx, cancel := context.WithTimeout(ctx, settleTime)
	defer cancel()
	wasSafe := len(g.out.Waits) > 0
	first, err := g.backUp(ctx, safe)
	if err != nil {
		return fmt.Errorf("backup before the removal: %w", err)
	}
	if g.out.Incomplete = len(first.Incomplete) > 0; g.out.Incomplete && wasSafe && quorum {
		return fmt.Errorf("the backup is incomplete although --wait had ended: %v", first.Incomplete)
	}
	if quorum {
		err = g.remove(ctx, dead, !wasSafe)
	} else {
		err = g.recoverAlone(ctx)
	}
	if err != nil {
		return err
	}
	if found := checkAdminChanges(ctx, g.c); len(found) > 0 {
		return errors.New(found[0].String())
	}
	survivor := g.c.Members()[0]
	if err := g.r.findAuditEvent(ctx, survivor, "member.remove", func(doc.AuditEvent) bool { return true }); err != nil {
		return err
	}
	last, err := g.backUp(ctx, safe)
	for _, gap := range last.Incomplete {
		if err == nil && (wasSafe || !missingOriginals.MatchString(gap)) {
			err = fmt.Errorf("it is incomplete: %v", last.Incomplete)
		}
	}
	if err != nil {
		return fmt.Errorf("backup after the removal: %w", err)
	}
	g.out.BackedUp = len(last.originals)
	return nil
}

// remove removes the dead node and waits until it has left.
func (g *firstNodeLossRun) remove(ctx context.Context, dead *Member, force bool) error {
	args := []string{"nodes", "rm", "--wait", dead.Name}
	if force {
		args = []string{"nodes", "rm", "--wait", "--force", dead.Name}
	}
	err := retry(ctx, electionTime, func() error { _, err := g.runCLI(ctx, args...); return err })
	if err == nil {
		g.out.Removal = strings.Join(args, " ")
	}
	return err
}

// recoverAlone follows the manual for a lost majority: the oldest survivor continues alone.
func (g *firstNodeLossRun) recoverAlone(ctx context.Context) error {
	survivor := g.c.Members()[0]
	for _, m := range g.c.Others(survivor) {
		if err := g.c.Shrink(m); err != nil {
			return err
		}
	}
	if err := survivor.Term(ctx); err != nil {
		return err
	}
	if _, err := g.runCLI(ctx, "nodes", "recover", "--yes", "--config", g.r.configFile(g.c, survivor)); err != nil {
		return err
	}
	if err := g.c.Restart(survivor); err != nil {
		return err
	}
	g.out.Removal = "recover"
	return g.c.awaitReady(ctx, survivor)
}

// backupContents is what a backup file holds.
type backupContents struct {
	Objects    int      `json:"objects"`
	Incomplete []string `json:"incomplete"`

	originals map[string]bool // by SHA-256
}

// backUp runs recto backup and verifies the file. It must hold the documents in safe, and the
// command must fail if and only if the file is marked as incomplete.
func (g *firstNodeLossRun) backUp(ctx context.Context, safe map[doc.ID]string) (backupContents, error) {
	file := filepath.Join(g.c.base, "backup.tar")
	out, failed := g.runCLI(ctx, "backup", file)
	b, err := readBackup(file)
	if err := errors.Join(err, os.RemoveAll(file)); err != nil {
		return b, errors.Join(failed, err)
	}
	if incomplete := len(b.Incomplete) > 0; incomplete != (failed != nil) || incomplete != strings.Contains(out, "INCOMPLETE") {
		return b, errors.Join(failed, fmt.Errorf("the file has the gaps %v, but the command printed %q", b.Incomplete, out))
	}
	for id, sum := range safe {
		if !b.originals[sum] {
			return b, fmt.Errorf("the backup lacks the original of %s", id)
		}
	}
	return b, nil
}

// readBackup reads a backup file to its end and compares each original with its digest.
func readBackup(file string) (backupContents, error) {
	b := backupContents{Objects: -1, originals: map[string]bool{}}
	f, err := os.Open(file)
	if err != nil {
		return b, err
	}
	defer func() { _ = f.Close() }() // only read from
	objects := 0
	for r := tar.NewReader(f); ; {
		h, err := r.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return b, err
		}
		if strings.HasPrefix(h.Name, "objects/") {
			objects++
		}
		switch {
		case h.Name == "end.json":
			if err := json.NewDecoder(r).Decode(&b); err != nil {
				return b, err
			}
		case strings.HasPrefix(h.Name, "objects/originals/"):
			sum, err := digest(r)
			if err != nil || sum != path.Base(h.Name) {
				return b, errors.Join(err, fmt.Errorf("%s is damaged", h.Name))
			}
			b.originals[sum] = true
		}
	}
	if objects != b.Objects {
		return b, fmt.Errorf("the backup has %d objects, but its manifest counts %d", objects, b.Objects)
	}
	return b, nil
}
