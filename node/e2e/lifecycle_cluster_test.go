package e2e_test

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// filesWithWord returns the files anywhere in a data folder that contain the lower-case word, in any case.
func filesWithWord(data, word string) (found []string) {
	_ = filepath.WalkDir(data, func(path string, entry fs.DirEntry, err error) error { // files come and go meanwhile
		if err == nil && entry.Type().IsRegular() {
			if raw, _ := os.ReadFile(path); bytes.Contains(bytes.ToLower(raw), []byte(word)) {
				found = append(found, path)
			}
		}
		return nil
	})
	return found
}

func TestLifeCycle_ThreeNodes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, site := t.Context(), nodetest.Start(t, 3)
	at := func(m *nodetest.Member) *lifeSite {
		s := atMember(t, site, m)
		return &lifeSite{&editSite{controlledSite: s}, s.key("admin", "")}
	}
	s, away := at(site.Members[0]), site.Members[2]
	s.check(s.admin.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "*", Years: 1, Erase: true}}}))
	attached := pdfWithAttachment(s.newInvoice().page, pdfOfPages(termsPage+wordLine(s.newWord())))
	mail := s.settle(s.upload("mail.eml", mailWithNote("Regards from "+s.newWord(), attached)).ID)
	batch := s.file(s.newInvoice().page, s.newInvoice().page, s.newInvoice().page).ID
	s.made(s.tryCut(batch, 0, []int{1}, []int{2, 3}))
	parts := s.made(s.tryCut(batch, 0, []int{1}, []int{2}, []int{3}))
	s.settle(batch)
	s.check(site.Members[1].Hold(ctx, mail.ID, "lawsuit"))
	all := s.storedIDs()
	for _, m := range site.Members {
		s.await(m.Name+" has the files", func() bool { return len((&process{data: m.Data}).holding(t, "Regards from Zinnober")) > 0 })
		for _, id := range []doc.ID{mail.Children[0], batch, parts[0].ID} {
			s.await(m.Name+" refuses the erasure", func() bool {
				_, err := m.EraseWithChoice(ctx, id, doc.KeepRelated)
				return doc.CodeOf(err) == doc.Conflict
			})
		}
	}

	away.Stop()
	expire := func(want int) {
		t.Helper()
		s.await("a sweep succeeds without the third node", func() bool {
			_, err := s.admin.Node().EraseExpired(ctx, time.Now().AddDate(3, 0, 0))
			return err == nil
		})
		if stored := s.storedIDs(); len(stored) != want {
			t.Fatalf("%v of %v are stored, want %d", stored, all, want)
		}
	}
	expire(3) // the e-mail, its invoice and the invoice's attachment
	s.check(s.admin.Release(ctx, mail.ID))
	expire(0)

	site.StartAll(away)
	site.Settle()
	for _, m := range site.Members {
		node := at(m)
		s.await(m.Name+" serves no original", func() bool { return len(node.storedIDs()) == 0 })
		node.checkOutputsAgree("on " + m.Name)
		var remaining []string
		waiting, cancel := context.WithTimeout(ctx, 2*nodetest.Patience) // the broker compacts its Raft log every two minutes
		defer cancel()
		if !nodetest.Poll(waiting, func() bool { remaining = filesWithWord(m.Data, "zinnober"); return len(remaining) == 0 }) {
			t.Errorf("%s still has words of erased documents in %v", m.Name, remaining)
		}
	}
}
