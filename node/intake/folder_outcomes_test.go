package intake

import (
	"context"
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// known holds the documents that Recto has, by ID.
type known map[doc.ID]doc.Record

func (k known) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	r, ok := k[id]
	if !ok {
		return r, doc.Errorf(doc.NotFound, "there is no document %s", id)
	}
	return r, nil
}

func (known) Subscribe(context.Context, doc.ID) (<-chan doc.Event, error) {
	return make(chan doc.Event), nil
}

func (k known) EachErased(_ context.Context, fn func(doc.Record)) error {
	for _, r := range k {
		if r.State == doc.StateErased {
			fn(r)
		}
	}
	return nil
}

func idOfContent(content string) doc.ID { return doc.IDFromDigest(sha256.Sum256([]byte(content))) }

// set stores the state of the document with the given content, and returns the event of that change.
func (k known) set(content, sender string, state doc.State, reason *doc.Error) doc.Event {
	id := idOfContent(content)
	k[id] = doc.Record{Arrival: doc.Arrival{ID: id, Size: int64(len(content)), Sender: sender}, State: state, Reason: reason}
	return doc.Event{ID: id, State: state}
}

// importAll scans the folder until its files have been quiet for long enough.
func (b *box) importAll() {
	b.after(0)
	b.after(2 * time.Second)
}

// restart replaces the watcher with one that has no state in memory.
func (b *box) restart() {
	b.t.Helper()
	var err error
	if b.Folder, err = NewFolder(b.cfg, b.door); err != nil {
		b.t.Fatal(err)
	}
}

func (b *box) wantNote(name, phrase string) {
	b.t.Helper()
	if text := readNote(filepath.Join(b.dir, name+noteSuffix)); !strings.Contains(text, phrase) {
		b.t.Errorf("the note of %s is %q, want %q in it", name, text, phrase)
	}
}

var errUnsupported = doc.Unreadable(doc.DetailUnsupported, "the format is not supported", nil)

func TestFolderFailsWhatCannotBeRead(t *testing.T) {
	t.Parallel()
	k := known{}
	b := newBox(t, func(c *FolderConfig) { c.Outcomes = k })
	b.write("memo.dwg", "a letter")
	b.write("good.txt", "a digit!")
	b.importAll()
	b.want("accepted", []string{"good.txt||a digit!", "memo.dwg||a letter"}, "done/good.txt", "done/memo.dwg")

	b.handleOutcome(t.Context(), k.set("a letter", b.senderID(), doc.StateFailed, errUnsupported))
	b.handleOutcome(t.Context(), k.set("a digit!", "user:anna", doc.StateFailed, errUnsupported))
	b.want("unreadable", b.door.got, "done/good.txt", "failed/memo.dwg", "failed/memo.dwg.reason.txt")
	b.wantNote("failed/memo.dwg", "could not be read:\nthe format is not supported")

	// The same bytes again cause no event.
	b.door.state = doc.StateFailed
	b.write("again.dwg", "a letter")
	b.importAll()
	b.want("known already", b.door.got,
		"done/good.txt", "failed/again.dwg", "failed/again.dwg.reason.txt", "failed/memo.dwg", "failed/memo.dwg.reason.txt")

	joined := k.set("a digit!", b.senderID(), doc.StateFailed, doc.Rejection{Code: doc.RejectedJoined}.Reason("its pages belong to other documents now"))
	source := k[joined.ID]
	source.Replaced = true
	k[joined.ID] = source
	b.handleOutcome(t.Context(), joined)
	b.want("joined", b.door.got, "done/good.txt", "failed/again.dwg", "failed/again.dwg.reason.txt", "failed/memo.dwg", "failed/memo.dwg.reason.txt")

	b.handleOutcome(t.Context(), k.set("a digit!", b.senderID(), doc.StateFailed, doc.Unreadable(doc.DetailRejected, "a duplicate", nil)))
	b.wantNote("failed/good.txt", "good.txt was rejected:\na duplicate")
}

func TestFolderDeletesOnlyWhatWasStoredAndRead(t *testing.T) {
	t.Parallel()
	k := known{}
	b := newBox(t, func(c *FolderConfig) { c.Delete, c.Outcomes = true, k })
	b.write("done/earlier.txt", "read")
	for _, content := range []string{"read", "drawing", "late", "changed"} {
		b.write(content+".txt", content)
		k.set(content, b.senderID(), doc.StateQueued, nil)
	}
	b.importAll()
	b.handleOutcome(t.Context(), k.set("read", b.senderID(), doc.StateReview, nil))
	b.handleOutcome(t.Context(), k.set("drawing", b.senderID(), doc.StateFailed, errUnsupported))
	b.write(processingDir+"/changed.txt", "changed by a program that still had it open")
	b.handleOutcome(t.Context(), k.set("changed", b.senderID(), doc.StateDone, nil))
	b.want("after the events", b.door.got,
		processingDir+"/late.txt", "changed.txt", "done/earlier.txt", "failed/drawing.txt", "failed/drawing.txt.reason.txt")

	k.set("late", b.senderID(), doc.StateDone, nil)
	b.restart()
	b.after(0)
	b.want("after a restart", b.door.got, "changed.txt", "done/earlier.txt", "failed/drawing.txt", "failed/drawing.txt.reason.txt")
	if _, err := os.Stat(filepath.Join(b.dir, processingDir)); err == nil {
		t.Errorf("the empty %s stays", processingDir)
	}
}

func TestFolderRemovesTheFilesOfErasedDocuments(t *testing.T) {
	t.Parallel()
	k := known{}
	b := newBox(t, func(c *FolderConfig) { c.Outcomes = k })
	for _, content := range []string{"one", "two"} { // the same name and size
		b.write("a.txt", content)
		b.importAll()
	}
	for _, content := range []string{"bad", "odd"} {
		b.write(content+".txt", content)
		b.importAll()
		b.handleOutcome(t.Context(), k.set(content, b.senderID(), doc.StateFailed, errUnsupported))
	}
	b.write("failed/odd.txt", "new") // a user replaced the file

	for _, content := range []string{"two", "odd"} {
		b.handleOutcome(t.Context(), k.set(content, "", doc.StateErased, nil))
	}
	b.after(0)
	b.want("erased", b.door.got, "done/a.txt", "failed/bad.txt", "failed/bad.txt.reason.txt", "failed/odd.txt")

	b.door.err = doc.Errorf(doc.Conflict, "this file was erased as document %s and cannot be submitted again", idOfContent("two"))
	b.write("again.txt", "two")
	b.importAll()
	k.set("bad", "", doc.StateErased, nil) // while the node is down
	b.restart()
	b.after(0)
	b.want("after a restart", b.door.got, "done/a.txt", "failed/again.txt", "failed/again.txt.reason.txt", "failed/odd.txt")
}

func TestFolderLeavesProtectedFiles(t *testing.T) {
	t.Parallel()
	link, problem := filepath.Join(t.TempDir(), "recto.toml"), ""
	b := newBox(t, func(c *FolderConfig) { c.Protected, c.Report = []string{link}, func(text string) { problem = text } })
	b.write("real.toml", "[log]")
	b.write("a.txt", "x")
	if err := os.Symlink(filepath.Join(b.dir, "real.toml"), link); err != nil {
		t.Fatal(err)
	}
	b.importAll()
	b.want("imported", []string{"a.txt||x"}, "done/a.txt", "real.toml")
	if !strings.Contains(problem, "real.toml is not imported") {
		t.Errorf("the reported problem is %q", problem)
	}
}

func TestFolderLeavesBackups(t *testing.T) {
	t.Parallel()
	const earlier, current = "recto-20260101-020000-full.tar", "recto-20260102-020000-nightly-0a1b2c3d-next.tar.age"
	problem := ""
	b := newBox(t, func(c *FolderConfig) { c.Report = func(text string) { problem = text } })
	b.write(earlier, "all documents")
	b.write(current, "more documents")
	b.importAll()
	b.want("imported", nil, earlier, current)
	if !strings.Contains(problem, earlier+" is not imported") {
		t.Errorf("the reported problem is %q", problem)
	}
}
