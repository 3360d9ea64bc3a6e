package makecheck

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const (
	repository = "../../.."
	awkwardDir = "My Projects (1)/récto [it's 100% $HOME]"
)

// readOnlyPrograms are all that make finds in PATH. A dry run executes $(shell) and the lines that contain $(MAKE), so
// a faulty makefile could otherwise harm the machine that runs these tests.
var readOnlyPrograms = []string{"awk", "basename", "bash", "cat", "cksum", "cut", "date", "dirname", "grep", "head", "id",
	"nice", "nproc", "realpath", "sed", "sort", "tail", "tr", "true", "uname"}

// checkout is a copy of a part of the repository.
type checkout struct {
	dir     string
	path    string // the value of PATH
	sources string // the text of all makefiles
}

// newCheckout copies the makefiles and the named files to dir, below a temporary folder.
func newCheckout(t *testing.T, dir string, files ...string) *checkout {
	t.Helper()
	c := &checkout{dir: filepath.Join(t.TempDir(), dir), path: t.TempDir()}
	for _, name := range findMakefiles(t) {
		c.sources += c.copyFile(t, name)
	}
	for _, name := range append(files, "go.mod", "cmd/recto/VERSION") {
		c.copyFile(t, name)
	}
	for _, name := range readOnlyPrograms {
		c.addProgram(t, name, name)
	}
	c.addProgram(t, "go", "true")
	c.addProgram(t, "git", "true")
	return c
}

func findMakefiles(t *testing.T) []string {
	t.Helper()
	names := []string{"Makefile"}
	must(t, fs.WalkDir(os.DirFS(repository), ".", func(name string, entry fs.DirEntry, err error) error {
		if name != "." && strings.HasPrefix(name, ".") && entry.IsDir() || name == "recto-data" {
			return fs.SkipDir
		}
		if strings.HasSuffix(name, ".mk") {
			names = append(names, name)
		}
		return err
	}))
	return names
}

// copyFile copies a file of the repository and returns its text.
func (c *checkout) copyFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(repository, name))
	must(t, err)
	writeFile(t, filepath.Join(c.dir, name), string(text))
	return string(text)
}

// addProgram puts program into the checkout's PATH under the given name.
func (c *checkout) addProgram(t *testing.T, name, program string) {
	t.Helper()
	path, err := exec.LookPath(program)
	must(t, err)
	must(t, os.Symlink(path, filepath.Join(c.path, name)))
}

// run runs a program in the checkout with only the given variables in its environment.
func (c *checkout) run(env []string, program string, args ...string) (stdout, stderr string, err error) {
	var out, messages strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = c.dir, &out, &messages
	cmd.Env = append([]string{"PATH=" + c.path}, env...)
	err = cmd.Run()
	return out.String(), messages.String(), err
}

func writeFile(t *testing.T, path, text string) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Dir(path), 0o700))
	must(t, os.WriteFile(path, []byte(text), 0o700))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
