package worker

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
)

// peerLink connects a Worker to another one in the same process.
type peerLink struct {
	Members
	peer      *Worker
	downloads atomic.Int32
	// afterRead may replace the error of the peer's response.
	afterRead func(context.Context, error) error
	isDown    atomic.Bool
}

func (l *peerLink) UnstoredReaders() []string { return l.Up() }

func (l *peerLink) Up() []string {
	if l.isDown.Load() {
		return nil
	}
	return []string{"peer"}
}

func (l *peerLink) Download(ctx context.Context, _, path string) (io.ReadCloser, error) {
	l.downloads.Add(1)
	return l.peer.OpenUnstored(ctx, strings.TrimPrefix(path, PathUnstored))
}

func (l *peerLink) Post(ctx context.Context, _, _ string, body any, _ int64, result any) error {
	pages, err := l.peer.ReadPagesForPeer(ctx, body.(PagesRequest))
	if l.afterRead != nil {
		err = l.afterRead(ctx, err)
	}
	if err != nil {
		return err
	}
	raw, err := json.Marshal(pages)
	return errors.Join(err, json.Unmarshal(raw, result))
}

// linkWorkers returns the links to a node that receives calls, and to its helper.
func linkWorkers(t *testing.T) (toOrigin, toHelper *peerLink) {
	t.Helper()
	toOrigin, toHelper = &peerLink{peer: new(surroundings).open(t)}, &peerLink{peer: new(surroundings).open(t)}
	toOrigin.peer.cfg.Members, toHelper.peer.cfg.Members, toHelper.peer.cfg.SpoolDir = toHelper, toOrigin, t.TempDir()
	return toOrigin, toHelper
}

func sectionOf(content []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(content), 0, int64(len(content)))
}

// extractUnstored returns the pages and fields of a file as JSON.
func extractUnstored(ctx context.Context, w *Worker, content []byte) (string, error) {
	invoice, _ := shippedTypes{}.Get(ctx, "invoice")
	var raw []byte
	_, err := w.ReadWithSchema(ctx, Unstored{Type: invoice, File: sectionOf(content)}, func(_ context.Context, d reader.Document) doc.Result {
		raw, _ = json.Marshal([]any{d.Reading, d.Result.Fields, d.Result.Warnings})
		return d.Result
	})
	return string(raw), err
}

const unstoredText = "Invoice 4711\n\nTotal 12.50 EUR\n"

func TestUnstored_HelperYieldsTheSameResult(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	files := map[string][]byte{
		"text":   []byte(unstoredText),
		"e-mail": []byte("From: a@example.com\r\nTo: b@example.com\r\nSubject: Lease\r\nMIME-Version: 1.0\r\n\r\nThe lease ends in May.\r\n"),
	}
	for name, path := range map[string]string{
		"PDF": "packaging/samples/receipt-cafe.pdf", "hybrid": "packaging/samples/e-invoice-zugferd.pdf", "XML": "node/extract/read/einvoice/testdata/cii.xml",
	} {
		var err error
		if files[name], err = os.ReadFile("../../" + path); err != nil {
			t.Fatal(err)
		}
	}
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	entry, _ := z.Create("a.pdf")
	entry.Write(files["PDF"])
	z.Close()
	files["archive"] = archive.Bytes()

	toOrigin, _ := linkWorkers(t)
	origin := toOrigin.peer
	for name, content := range files {
		want, err := extractUnstored(t.Context(), origin, content)
		if err != nil || toOrigin.downloads.Load() != 0 {
			t.Fatalf("%s on an idle node: %d downloads, error %v", name, toOrigin.downloads.Load(), err)
		}
		release, _ := origin.unstored.reading.acquire(t.Context()) // only the helper can read now
		got, err := extractUnstored(t.Context(), origin, content)
		release()
		if toOrigin.downloads.Swap(0) != 1 || err != nil || got != want {
			t.Errorf("%s through the helper: error %v\n got %s\nwant %s", name, err, got, want)
		}
	}
}

func TestUnstored_SurvivesItsHelper(t *testing.T) {
	t.Parallel()
	toOrigin, toHelper := linkWorkers(t)
	origin := toOrigin.peer
	origin.load.add(1) // an upload
	for name, fault := range map[string]func(context.Context, error) error{
		"crash":     func(context.Context, error) error { return io.ErrUnexpectedEOF },
		"power cut": func(ctx context.Context, _ error) error { toHelper.isDown.Store(true); <-ctx.Done(); return ctx.Err() },
	} {
		toHelper.afterRead = fault
		if got, err := extractUnstored(t.Context(), origin, []byte(unstoredText)); toOrigin.downloads.Swap(0) != 1 || !strings.Contains(got, "4711") {
			t.Errorf("%s: got %s, error %v", name, got, err)
		}
		toHelper.isDown.Store(false)
	}
	toHelper.afterRead, toHelper.peer.cfg.Limits.MaxPages = nil, 1
	if _, err := extractUnstored(t.Context(), origin, []byte(unstoredText)); err != nil || toOrigin.downloads.Load() != 0 {
		t.Errorf("a helper with other limits: %d downloads, error %v", toOrigin.downloads.Load(), err)
	}
}

func TestUnstored_EndsWithItsCaller(t *testing.T) {
	t.Parallel()
	toOrigin, toHelper := linkWorkers(t)
	origin := toOrigin.peer
	origin.unstored.reading.acquire(t.Context())
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	toHelper.afterRead = func(request context.Context, _ error) error {
		if n := origin.UnstoredCount(); n != 1 {
			t.Errorf("the queue has %d files while the helper reads, want 1", n)
		}
		leave()
		<-request.Done()
		return request.Err()
	}
	if _, err := extractUnstored(ctx, origin, []byte(unstoredText)); err == nil || origin.UnstoredCount() != 0 {
		t.Errorf("error %v, and %d files in the queue", err, origin.UnstoredCount())
	}
	for id := range origin.sharedFiles.Range {
		t.Errorf("the file %v can still be downloaded", id)
	}
}

func TestUnstored_PagesShareOneDownload(t *testing.T) {
	t.Parallel()
	toOrigin, _ := linkWorkers(t)
	u := Unstored{File: sectionOf([]byte(strings.Repeat(unstoredText, 400)))}
	share, free, err := toOrigin.peer.awaitSlot(t.Context(), &u)
	if err != nil {
		t.Fatal(err)
	}
	defer free()
	helper := share(minPagesToShare)[0]
	for number := 1; number <= 3; number++ {
		if pages, err := helper(t.Context(), []int{number}); err != nil || len(pages) != 1 || pages[0].Number != number {
			t.Fatalf("page %d: %d pages, error %v", number, len(pages), err)
		}
	}
	if n := toOrigin.downloads.Load(); n != 1 {
		t.Errorf("the file was downloaded %d times", n)
	}
}
