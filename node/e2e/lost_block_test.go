package e2e_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/launch"
)

// Uploads and completed erasures do not depend on the blocks of the document log, which a power cut can take if their
// directory entries were not synced.
func TestLostBlock_KeepsUploadsAndErasures(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site, p := startProcessSite(t)
	site.setPayments(false)
	c, err := launch.Connect(p.data)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var erased doc.ID
	for erased = range p.fill(2) {
	}
	_, err = c.Erase(t.Context(), erased)
	upload, ok := p.upload("last.xml", invoiceXML("LAST"))
	if err != nil || !ok {
		t.Fatal(err, ok)
	}
	p.kill()
	blocks, _ := filepath.Glob(filepath.Join(p.data, "broker/jetstream/*/streams/DOCS/msgs/*.blk"))
	if len(blocks) != 1 || os.Remove(blocks[0]) != nil {
		t.Fatalf("cannot remove the only block of %q", blocks)
	}
	p.start()
	p.ready()
	restarted, err := launch.Connect(p.data)
	if err != nil {
		t.Fatal(err)
	}
	defer restarted.Close()
	p.until("the upload is processed", func() bool {
		r, err := restarted.Get(t.Context(), upload.ID)
		return err == nil && r.Result != nil && fieldValue(r, "invoice_number") == "LAST"
	})
	if r, err := restarted.Get(t.Context(), erased); err != nil || r.State != doc.StateErased {
		t.Errorf("the erased document is %s: %v", r.State, err)
	}
}
