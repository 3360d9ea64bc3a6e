package filing

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/migrate/filingentry"
)

func (f *fixture) write(name, content string) {
	f.must(os.MkdirAll(filepath.Dir(filepath.Join(f.dir, name)), 0o700))
	f.must(os.WriteFile(filepath.Join(f.dir, name), []byte(content), 0o600))
}

// writeFormerEntry writes the entry of revision 3 of the document a as 0.16.0 does, with further members.
func (f *fixture) writeFormerEntry(members string) {
	v := f.newVisit(ledger{}, referral("a", 3, "P1", "N"), purpose{})
	f.must(v.describe(f.t.Context()))
	f.write(".recto/documents/a/a", fmt.Sprintf(`{"revision":3,"updated_at":"1970-01-01T00:00:03Z","type":"referral","name":"P1/N","pages":%q,"values":%q,`+
		`"stem":"P1/N","extension":".pdf","pdf":%q,"result":%q,%s}`, v.wanted.Pages, v.wanted.Values, digest([]byte("%PDF a")), digest([]byte("{}")), members))
	f.write(claimName("P1/N"), "a")
}

func TestLedgerOf0160_Opens(t *testing.T) {
	t.Parallel()
	const pdf, short, work, staged = "%PDF a", "{}", ".recto/work/a-", `{"sha256":["abc"]}`
	for name, c := range map[string]struct {
		members string
		files   map[string]string
		notices int // after revision 3 has been visited
		isTaken bool
	}{
		"filed":                {members: `"phase":"filed"`, files: map[string]string{"P1/N.pdf": pdf, "P1/N.json": short}},
		"collected":            {members: `"phase":"filed"`, isTaken: true},
		"staging":              {members: `"phase":"staging"`, files: map[string]string{work + "pdf": pdf}},
		"not published":        {members: `"phase":"publishing"`, files: map[string]string{work + "pdf": pdf, work + "result": short}},
		"half published":       {members: `"phase":"publishing"`, files: map[string]string{"P1/N.pdf": pdf, work + "result": short}},
		"half recalled":        {members: `"phase":"recalling"`, files: map[string]string{"P1/N.pdf": pdf, work + "old-result": short}},
		"recalled":             {members: `"is_untidy":true,"vacated":"P1/N"`, files: map[string]string{work + "old-pdf": pdf, work + "old-result": short}},
		"with a staged notice": {members: `"phase":"filed","is_untidy":true,"has_new_notice":true`, files: map[string]string{work + "notice": staged}, notices: 1, isTaken: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			f.writeFormerEntry(c.members)
			for name, content := range c.files {
				f.write(name, content)
			}
			f.file(referral("a", 3, "P1", "N"))
			if got := f.notices(); len(got) != c.notices {
				t.Fatalf("notices: %+v", got)
			}
			if f.file(referral("a", 4, "P2", "N")); !c.isTaken {
				f.wantStems("P2/N")
			} else if got := f.notices(); len(got) != c.notices+1 || got[c.notices].NewFile != "P2/N.pdf" || len(f.contents(false)) != len(got) {
				t.Fatalf("after a correction: %q", f.contents(false))
			}
			f.file(inState(referral("a", 5, "", ""), doc.StateErased, "ann"))
			f.wantNoTrace("P1")
			f.wantNoTrace("P2")
		})
	}
}

func TestLedger_IsSharedWith0160(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "P1", "N"))
	var s filingentry.Entry
	contents := f.contents(true)
	f.must(json.Unmarshal([]byte(contents[".recto/documents/a/a"]), &s))
	if s.Phase != "filed" || s.Stem+s.Extension != "P1/N.pdf" || s.PDF != digest([]byte(contents["P1/N.pdf"])) || s.Result != digest([]byte(contents["P1/N.json"])) {
		t.Fatalf("0.16.0 would read %+v", s)
	}

	// 0.16.0 leads, and moves the files.
	moved := referral("a", 4, "P2", "N")
	v := f.newVisit(ledger{}, moved, purpose{})
	f.must(v.describe(t.Context()))
	s.IsCopy, s.Revision, s.UpdatedAt, s.Name, s.Stem, s.Values = false, 4, moved.UpdatedAt, "P2/N", "P2/N", v.wanted.Values
	raw, err := json.Marshal(s)
	f.must(err)
	f.write(".recto/documents/a/a", string(raw))
	f.must(os.Rename(filepath.Join(f.dir, "P1"), filepath.Join(f.dir, "P2")))
	f.must(os.Remove(filepath.Join(f.dir, claimName("P1/N"))))
	f.write(claimName("P2/N"), "a")

	before := f.contents(false)
	if f.file(moved); !maps.Equal(before, f.contents(false)) {
		t.Fatalf("the files have changed: %q", f.contents(false))
	}
	f.file(referral("a", 5, "P3", "N"))
	f.wantStems("P3/N")
	f.write(".recto/documents/a/a", string(raw)) // a stalled node of 0.16.0 resumes
	f.file(inState(referral("a", 6, "", ""), doc.StateErased, "ann"))
	f.wantStems()
	if f.wantNoTrace("P2"); strings.Contains(f.contents(true)[".recto/documents/a/a"], "phase") {
		t.Error("0.16.0 would take the erased document for filed")
	}
}
