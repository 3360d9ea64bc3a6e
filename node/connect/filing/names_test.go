package filing

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

func TestNotice_NamesAFreeFileAndReservesIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "P1", "N"), referral("b", 3, "P2", "N"))
	f.collect()
	f.file(referral("b", 4, "P1", "N"))
	if n := f.onlyNotice(); n.File != "P2/N.pdf" || n.NewFile != "P1/N (2).pdf" {
		t.Errorf("beside another document's name: %+v", n)
	}
	f.collect()
	edited := referral("b", 5, "P1", "N")
	edited.Reference = "edited"
	f.file(edited)
	if n := f.onlyNotice(); n.NewFile != "P1/N (2).pdf" {
		t.Errorf("after another correction: %+v", n)
	}
	f.collect()
	f.file(referral("c", 3, "P1", "N"))
	f.wantStems("P1/N (3)")
	f.collect()
	f.file(referral("b", 6, "P3", "N"))
	f.collect()
	f.file(referral("d", 3, "P1", "N"), referral("e", 3, "P3", "N"))
	f.wantStems("P1/N (2)", "P3/N (2)")
}

func TestNames_AvoidReservedFolders(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "recto-notices", "A"), referral("b", 3, "Recto-Notices.", "B"), referral("c", 3, "RECTO~1", "C"))
	f.wantStems("_recto-notices/A", "_recto-notices/B", "_RECTO~1/C")
	for pattern, isReserved := range map[string]bool{"recto-notices/{id}": true, `.Recto\{id}`: true, "{type}/recto-notices/{id}": false, "recto/{id}": false} {
		if reservedFolder.MatchString(pattern) != isReserved {
			t.Errorf("%s: want reserved = %t", pattern, isReserved)
		}
	}
}

func TestFolders_ThatDifferInCaseAreOne(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "Maeve Berg", "A"), referral("b", 3, "MAEVE BERG", "B"))
	f.wantStems("Maeve Berg/A", "Maeve Berg/B")
	f.file(referral("c", 3, "olsen", "C"), referral("c", 4, "Olsen", "C"))
	f.wantStems("Maeve Berg/A", "Maeve Berg/B", "Olsen/C")
}

func TestFiles_InheritFromTheirOwnFolder(t *testing.T) {
	t.Parallel()
	testenv.Root(t)
	f := newFixture(t)
	for name, mode := range map[string]fs.FileMode{"Shared": 0o770 | fs.ModeSetgid, "Plain": 0o750} {
		dir := filepath.Join(f.dir, name)
		f.must(os.Mkdir(dir, 0o700))
		f.must(os.Chown(dir, -1, 4242))
		f.must(os.Chmod(dir, mode))
		f.file(referral(doc.ID(name), 3, name, "N"))
		for _, extension := range []string{".pdf", ".json"} {
			info, err := os.Stat(filepath.Join(dir, "N"+extension))
			f.must(err)
			if groupOf(info) != 4242 || info.Mode() != mode&0o664 {
				t.Errorf("%s/N%s has the group %d and the mode %v", name, extension, groupOf(info), info.Mode())
			}
		}
	}
}

// notices returns the notices in the folder, in the order of their revisions.
func (f *fixture) notices() (all []notice) {
	contents := f.contents(false)
	for name, content := range contents {
		if strings.HasPrefix(name, noticeFolder) {
			var n notice
			f.must(json.Unmarshal([]byte(content), &n))
			all = append(all, n)
		}
	}
	slices.SortFunc(all, func(a, b notice) int { return int(a.Revision) - int(b.Revision) })
	return all
}
