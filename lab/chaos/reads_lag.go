//go:build linux

package chaos

import (
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

// maxLagResponse is how long a node that is known to be behind may take to respond. A check takes two seconds to fail.
const maxLagResponse = 1900 * time.Millisecond

// prepareLagCheck creates a document and an API key while all nodes work. The returned function is to be called once m
// is cut off. It removes both on the other nodes, and checks that m marks all that it responds.
func (x *readsRun) prepareLagCheck(m *Member) (check func() error, err error) {
	ids, err := finishInvoices(x.ctx, x.r, x.c, len(x.documents), 1)
	if err != nil {
		return nil, err
	}
	var key client.Key
	var secret string
	err = retry(x.ctx, readStepTimeout, func() (err error) {
		key, secret, err = x.r.client(m).CreateKey(x.ctx, "leaver", "admin", time.Time{})
		return err
	})
	return func() error {
		from, other := time.Now(), x.r.client(x.c.Others(m)[0])
		var batch accounting.BatchDetails
		for _, change := range []func() error{
			func() error { return other.DeleteKey(x.ctx, key.ID) },
			func() (err error) {
				batch, err = other.CreateBatch(x.ctx, doc.Query{}, accounting.BatchRequest{Format: "csv", All: true})
				return err
			},
			func() error { _, err := other.Erase(x.ctx, ids[0]); return err },
		} {
			if err := retry(x.ctx, readStepTimeout, change); err != nil {
				return fmt.Errorf("make a change without %s: %w", m.Name, err)
			}
		}
		err := x.checkCommands(m)
		for _, path := range []string{
			"/api/v1/documents", "/api/v1/documents/" + string(ids[0]), "/api/v1/export?format=jsonl&type=invoice",
			fmt.Sprintf("/api/v1/export/batches/%d/file", batch.Number), "/api/v1/health", "/", "/documents", "/documents/" + string(ids[0]),
		} {
			err = errors.Join(err, x.checkMarked(m, path, secret))
		}
		x.out.Steps = append(x.out.Steps, Step{Text: m.Name + " marks its responses", From: from, Took: time.Since(from)})
		return err
	}, err
}

// checkMarked returns an error unless m responds to a GET request with Recto-Behind, and without waiting. A busy machine
// delays some responses, but a node that waits delays all.
func (x *readsRun) checkMarked(m *Member, path, key string) error {
	for range 5 {
		from := time.Now()
		status, isMarked, err := fetch(x.ctx, &http.Transport{DisableKeepAlives: true}, m, path, key)
		if err == nil && (!isMarked || status != http.StatusOK && status != http.StatusNotFound) {
			err = fmt.Errorf("GET %s on %s, which is cut off: status %d, marked as behind: %t", path, m.Name, status, isMarked)
		}
		if err != nil || time.Since(from) < maxLagResponse {
			return err
		}
	}
	return fmt.Errorf("GET %s on %s, which is cut off, waits anew for each request", path, m.Name)
}

// checkCommands returns an error unless an export on m prints a warning, and fails with --require-current.
func (x *readsRun) checkCommands(m *Member) error {
	export := func(flags ...string) (string, error) {
		args := append([]string{"export", "--data", m.Dir, "--type", "invoice"}, flags...)
		out, err := exec.CommandContext(x.ctx, x.r.binOf(m), append(args, filepath.Join(x.c.base, fmt.Sprintf("export-%d.csv", len(flags))))...).CombinedOutput()
		return string(out), err
	}
	if out, err := export(); err != nil || !strings.Contains(out, "may be outdated") {
		return errors.Join(fmt.Errorf("recto export on %s, which is cut off, must succeed with a warning: %s", m.Name, out), err)
	}
	if out, err := export("--require-current"); err == nil || !strings.Contains(out, "may lack recent changes") {
		return fmt.Errorf("recto export --require-current on %s, which is cut off, must be refused: %s", m.Name, out)
	}
	return nil
}
