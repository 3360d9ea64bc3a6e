package bucket

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
)

func TestAzure_OneDocumentABlob(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewAzurite(t), newSite(t, 2)
	set := srv.CreateBucket("inbox", "in/")
	want := map[string]int{}
	put := func(key, body string) {
		t.Helper()
		if err := srv.TryPut(t.Context(), "inbox", key, body); err != nil {
			t.Fatalf("put %q: %v", key, err)
		}
	}
	for _, k := range odd {
		put("in/"+k, "text of "+k)
		want["in/"+k] = 1
	}
	s.add("scans", set)
	buckettest.WaitUntil(t, "all are taken", func() bool { return maps.Equal(s.taken(), want) })
	buckettest.WaitUntil(t, "all results are written", func() bool { return len(srv.Keys("inbox")) == 2*len(want) })
	b := srv.NewContainerClient("inbox").NewBlobClient("in/" + odd[0])
	buckettest.WaitUntil(t, "the blob is tagged", func() bool {
		tags, err := b.GetTags(t.Context(), nil)
		return err == nil && len(tags.BlobTagSet) > 0
	})
	tags, err := b.GetTags(t.Context(), nil)
	if err != nil || len(tags.BlobTagSet) != 3 {
		t.Errorf("tags: %+v, %v", tags.BlobTagSet, err)
	}
	put("in/"+odd[0], "new text")
	buckettest.WaitUntil(t, "new content is taken", func() bool { return s.taken()["in/"+odd[0]] == 2 })

	srv.Kill()
	buckettest.WaitUntil(t, "that it is away is seen", func() bool { return strings.Contains(s.members[0].shows("scans").Away, "is unreachable") })
	srv.Start()
	put("in/later.pdf", "later")
	buckettest.WaitUntil(t, "it is back", func() bool { return s.taken()["in/later.pdf"] == 1 })
}

func TestAzure_MovesAndSaysWhatItCanDo(t *testing.T) {
	t.Parallel()
	srv, s := buckettest.NewAzurite(t), newSite(t, 1)
	set := srv.CreateBucket("inbox", "in/")
	set.After, set.MoveTo = doc.ObjectMoves, "done/"
	wrong := set
	wrong.Secret = "d3Jvbmc="
	if _, err := s.members[0].Set(t.Context(), "x", wrong, "anna"); doc.CodeOf(err) != doc.Unavailable || strings.Contains(err.Error(), wrong.Secret) {
		t.Errorf("with a wrong key: %v", err)
	}
	if err := srv.TryPut(t.Context(), "inbox", "in/a b+c.pdf", "x"); err != nil {
		t.Fatal(err)
	}
	out, err := s.members[0].Set(t.Context(), "x", set, "anna")
	if err != nil || len(out.Abilities) != 6 {
		t.Errorf("abilities: %+v, %v", out.Abilities, err)
	}
	want := []string{"done/a b+c.pdf", "in/a b+c.pdf.recto.json"}
	buckettest.WaitUntil(t, "it is moved", func() bool { return slices.Equal(srv.Keys("inbox"), want) })
}
