package dataset

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// fixture is an installer whose host is a folder of repositories.
type fixture struct {
	Installer
	host string
}

func newFixture(t *testing.T) fixture {
	testenv.Tool(t, "git")
	host := t.TempDir()
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_ALLOW_PROTOCOL", "file")
	return fixture{Installer{BaseURL: "file://" + host + "/", Dir: filepath.Join(t.TempDir(), "my data"), Progress: io.Discard}, host}
}

func (f fixture) git(t *testing.T, repository string, args ...string) string {
	t.Helper()
	cmd := exec.Command("git", append([]string{"-c", "user.name=Test", "-c", "user.email=test@example.com"}, args...)...)
	cmd.Dir, cmd.Env = filepath.Join(f.host, repository), []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.Output()
	must(t, err)
	return strings.TrimSpace(string(out))
}

// commit commits files to a repository, and returns a source that lists them.
func (f fixture) commit(t *testing.T, repository string, files tree) Source {
	source := Source{Repository: repository}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		must(t, writeFile(filepath.Join(f.host, repository, name), files[name]))
		source.Files = append(source.Files, File{Name: name, Blob: Blob{name, fmt.Sprintf("%x", sha256.Sum256(files[name]))}})
	}
	for _, command := range []string{"init", "config uploadpack.allowFilter true", "add .", "commit -m files"} {
		f.git(t, repository, strings.Fields(command)...)
	}
	source.Commit = f.git(t, repository, "rev-parse", "HEAD")
	return source
}

// removeBlob makes each download fail that requests the file.
func (f fixture) removeBlob(t *testing.T, repository, name string) {
	id := f.git(t, repository, "rev-parse", "HEAD:"+name)
	must(t, os.Remove(filepath.Join(f.host, repository, ".git/objects", id[:2], id[2:])))
}

// expect checks a set's files. With nil, the set must not exist.
func (f fixture) expect(t *testing.T, set string, want tree) {
	t.Helper()
	got, err := readTree(filepath.Join(f.Dir, set))
	if (want == nil) != errors.Is(err, os.ErrNotExist) || !maps.EqualFunc(got, want, bytes.Equal) {
		t.Errorf("%s: got %q (%v), want %q", set, got, err, want)
	}
}

func TestInstallTakesOnlyListedFilesAndRepairsOffline(t *testing.T) {
	f, files := newFixture(t), tree{}
	for _, name := range []string{"-rf", "a b/März #1.pdf", "*[x]?", ":(top)", "tab\tand\nline", `"q'\`} {
		files[name] = []byte(name + "\r\n")
	}
	f.commit(t, "a", tree{"unlisted": []byte("large")})
	sets := []Set{{Name: "odd", Sources: []Source{f.commit(t, "a", files)}, own: tree{"schema.json": []byte("{}")}}}
	f.commit(t, "a", tree{"-rf": []byte("a later version")})
	f.removeBlob(t, "a", "unlisted")
	maps.Copy(files, sets[0].own)
	must(t, f.Install(t.Context(), sets))
	f.expect(t, "odd", files)

	must(t, os.RemoveAll(f.host))
	must(t, writeFile(filepath.Join(f.Dir, "odd", "-rf"), nil))
	must(t, f.Install(t.Context(), sets))
	f.expect(t, "odd", files)
}

func TestInstallContinuesAfterAFailureAndNamesIt(t *testing.T) {
	f, files := newFixture(t), tree{"good": []byte("good")}
	good := f.commit(t, "good", files)
	bad := f.commit(t, "bad", tree{"a": []byte("a"), "lfs": []byte("version https://git-lfs.github.com/spec/v1\n")})
	hash := strings.Repeat("1", 64)
	for want, source := range map[string]Source{
		"vanished at":     {Repository: "vanished", Commit: bad.Commit, Files: bad.Files},
		"bad at 11111111": {Repository: "bad", Commit: hash[:40], Files: bad.Files},
		`"a" has the SHA`: {Repository: "bad", Commit: bad.Commit, Files: []File{{Blob: Blob{"a", hash}}}},
		`no file "b"`:     {Repository: "bad", Commit: bad.Commit, Files: []File{{Blob: Blob{"b", hash}}}},
		"Git LFS":         bad,
	} {
		f.Dir = t.TempDir()
		err := f.Install(t.Context(), []Set{{Name: "broken", Sources: []Source{source, good}}, {Name: "whole", Sources: []Source{good}}})
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "broken was not installed") {
			t.Errorf("got %v, want %q", err, want)
		}
		f.expect(t, "broken", nil)
		f.expect(t, "whole", files)
	}
}

// interrupter cancels a run after its first batch.
type interrupter context.CancelFunc

func (cancel interrupter) Write(line []byte) (int, error) {
	if bytes.HasSuffix(line, []byte(" files\n")) {
		cancel()
	}
	return len(line), nil
}

func TestInstallResumesAfterAnInterruption(t *testing.T) {
	f, files := newFixture(t), tree{}
	for i := range batchSize + 1 {
		files[fmt.Sprintf("%03d", i)] = fmt.Append(nil, i)
	}
	source := f.commit(t, "a", files)
	sets := []Set{{Name: "set", Sources: []Source{source}}}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	f.Progress = interrupter(cancel)
	if err := f.Install(ctx, sets); !errors.Is(err, context.Canceled) {
		t.Fatalf("got %v, want an interruption", err)
	}
	f.expect(t, "set", nil)

	f.removeBlob(t, "a", "000")
	must(t, os.Truncate(f.cachePath(source.Files[1].Blob), 0))
	must(t, f.Install(t.Context(), sets))
	f.expect(t, "set", files)
}

func TestCommittedListsMatchTheirLabels(t *testing.T) {
	if _, err := Load("../../sets", []string{"unknown"}); err == nil || !strings.Contains(err.Error(), "sample_invoices") {
		t.Errorf("got %v for an unknown set, want the names of the known sets", err)
	}
	sets, err := Load("../../sets", nil)
	must(t, err)
	for _, set := range sets {
		labelled, listed := map[string]bool{}, map[string]bool{}
		for name, content := range set.own {
			switch path.Base(name) {
			case "schema.json":
			case "labels.jsonl":
				for line := range bytes.Lines(content) {
					var record struct{ File string }
					must(t, json.Unmarshal(line, &record))
					labelled[path.Join(path.Dir(name), record.File)] = true
				}
			default:
				t.Errorf("%s/%s must be downloaded, not committed", set.Name, name)
			}
		}
		for _, source := range set.Sources {
			for _, f := range source.Files {
				listed[f.Name] = true
			}
		}
		if set.Converter == "" && !maps.Equal(labelled, listed) {
			t.Errorf("%s: the labels and the list name different documents", set.Name)
		}
	}
}
