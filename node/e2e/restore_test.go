package e2e_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// restoreNode is a single node whose helper methods fail the test on an error.
type restoreNode struct {
	*nodetest.Member
	site *nodetest.Site
	t    *testing.T
}

func startRestoreNode(t *testing.T) restoreNode {
	t.Helper()
	site := nodetest.Start(t, 1)
	return restoreNode{site.Running()[0], site, t}
}

func (n restoreNode) must(errs ...error) {
	n.t.Helper()
	if err := errors.Join(errs...); err != nil {
		n.t.Fatal(err)
	}
}

func (n restoreNode) submit(number string) doc.ID {
	n.t.Helper()
	body := nodetest.Invoice(number)
	r, err := n.Submit(n.t.Context(), number+".xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
	n.must(err)
	_, err = n.Wait(n.t.Context(), r.ID, nil)
	n.must(err)
	return r.ID
}

// backUp returns a backup that continues base, or a full one if base is nil.
func (n restoreNode) backUp(base []byte) []byte {
	n.t.Helper()
	var m backup.Manifest
	if base != nil {
		var err error
		m, err = backup.ReadManifest(bytes.NewReader(base))
		n.must(err)
	}
	body, err := n.BackupAfter(n.t.Context(), m.At)
	n.must(err)
	raw, err := io.ReadAll(body)
	n.must(err, body.Close())
	return raw
}

func (n restoreNode) restore(raw []byte, opts recovery.RestoreOptions) (client.Restored, error) {
	return n.RestoreWith(n.t.Context(), bytes.NewReader(raw), int64(len(raw)), opts)
}

func (n restoreNode) wantUsers(want string) {
	n.t.Helper()
	users, err := n.Users(n.t.Context())
	n.must(err)
	var got []string
	for _, u := range users {
		got = append(got, u.Name+"="+u.Role)
	}
	if strings.Join(got, " ") != want {
		n.t.Errorf("users are %v, want %s", got, want)
	}
}

func wantInSummary(t *testing.T, summary string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(summary, part) {
			t.Errorf("%q is missing in %q", part, summary)
		}
	}
}

func TestRestore_IntoTheNodeInUse(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, n := t.Context(), startRestoreNode(t)
	held, erased := n.submit("R-1"), n.submit("R-2")
	deleted, _, err1 := n.CreateKey(ctx, "old", "operator", time.Time{})
	limited, _, err2 := n.CreateKey(ctx, "erp", "reader", time.Time{})
	_, err3 := n.AddUser(ctx, "bert", "operator")
	_, err4 := n.AddUser(ctx, "carla", "reviewer")
	n.must(err1, err2, err3, err4)
	saved := n.backUp(nil)

	invoice, err1 := n.Type(ctx, "invoice")
	invoice.TwoFrom = "5000"
	_, err2 = n.EraseWithChoice(ctx, erased, doc.KeepRelated)
	n.must(err1, err2, n.PutType(ctx, invoice), n.Hold(ctx, held, "lawsuit"), n.RequireMFA(ctx, "all"),
		n.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Years: 8}}, Two: true}),
		n.DeleteKey(ctx, deleted.ID), n.SetKeyScope(ctx, limited.ID, accessscope.Scope{Types: []string{"contract"}}),
		n.SetRole(ctx, "bert", "reader"), n.DeleteUser(ctx, "carla"))
	result, err := n.restore(saved, recovery.RestoreOptions{})
	n.must(err)

	n.wantUsers("bert=reader")
	keeping, err1 := n.Retention(ctx)
	keys, err2 := n.Keys(ctx)
	invoice, err3 = n.Type(ctx, "invoice")
	record, err4 := n.Get(ctx, erased)
	n.must(err1, err2, err3, err4)
	if len(keeping.Holds) != 1 || len(keeping.Rules) != 1 || !keeping.Two || invoice.TwoFrom != "5000" || record.State != doc.StateErased {
		t.Errorf("retention %+v, two_people_from %q, the erased document is %s", keeping, invoice.TwoFrom, record.State)
	}
	if slices.ContainsFunc(keys, func(k client.Key) bool { return k.ID == deleted.ID || k.ID == limited.ID && k.Sees == nil }) {
		t.Errorf("keys are %+v", keys)
	}
	summary := result.Report.Summary()
	wantInSummary(t, summary, "legal holds: 1", "erasures: 1", `"old" (deleted)`, `"erp" (changed)`, "user bert (changed)", "user carla (deleted)",
		"retention (added)", "mfa_policy (added)", "document_type invoice (added)")
	events, _, err := n.AuditEvents(ctx, url.Values{"action": {"restore"}})
	if err != nil || !slices.ContainsFunc(events, func(d doc.AuditEvent) bool { return d.Detail == summary }) {
		t.Errorf("the audit log has %+v, want the detail %q: %v", events, summary, err)
	}
}

func TestRestore_ChainIntoAnEmptyNode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, from, to := t.Context(), startRestoreNode(t), startRestoreNode(t)
	id := from.submit("R-1")
	_, err1 := from.AddUser(ctx, "bert", "reader")
	_, err2 := from.AddUser(ctx, "carla", "reviewer")
	_, err3 := to.AddUser(ctx, "rescue", "admin")
	from.must(err1, err2, err3, from.Call(ctx, http.MethodPut, "/api/v1/backups/nightly", map[string]any{"unencrypted": true, "address": t.TempDir()}, nil))
	full := from.backUp(nil)
	from.must(from.DeleteUser(ctx, "carla"), from.SetRole(ctx, "bert", "operator"))
	second := from.backUp(full)
	_, err := from.EraseWithChoice(ctx, id, doc.KeepRelated)
	from.must(err)
	third := from.backUp(second)

	wantRefused := func(raw []byte, missing string) {
		t.Helper()
		before := to.backUp(nil)
		if _, err := to.restore(raw, recovery.RestoreOptions{}); doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), missing) {
			t.Errorf("got %v, want a conflict that names %q", err, missing)
		}
		if object := []byte("objects/records/"); bytes.Count(to.backUp(nil), object) > 0 && bytes.Count(before, object) == 0 {
			t.Error("the refused backup left objects behind")
		}
	}
	wantRefused(second, "the full backup")
	result, err := to.restore(full, recovery.RestoreOptions{})
	to.must(err)
	to.wantUsers("bert=reader carla=reviewer rescue=admin")
	wantInSummary(t, result.Report.Summary(), "user rescue (added)", "set up again: backups nightly")
	wantRefused(third, "every backup made after")

	to.site.Until("the document is listed", func(ctx context.Context) bool { return to.Hold(ctx, id, "lawsuit") == nil })
	_, err = to.restore(second, recovery.RestoreOptions{More: true})
	to.must(err)
	result, err = to.restore(third, recovery.RestoreOptions{})
	to.must(err)
	to.wantUsers("bert=operator rescue=admin")
	wantInSummary(t, result.Report.Summary(), "held documents not erased: 1")
	original, _, err := to.Original(ctx, id)
	to.must(err)
	to.must(original.Close())

	_, err = to.restore(full, recovery.RestoreOptions{})
	to.must(err)
	to.wantUsers("bert=operator rescue=admin")
}
