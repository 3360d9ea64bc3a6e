// Command collect gathers the licence texts of all components of the program and writes them, compressed, to
// standard output. `make licences` runs it from the root of the repository. It is not shipped.
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/klauspost/compress/zstd"
)

func main() {
	if err := collect(os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "collect licences:", err)
		os.Exit(1)
	}
}

// nonModuleLicences lists the licence files that do not come from a Go module.
var nonModuleLicences = []struct{ title, file string }{
	{"Recto", "LICENSE"},
	{"Models and what they were trained on", "embedded/onnx/models/NOTICE"},
	{"PDFium", "embedded/pdfium/LICENCES.txt"},
	{"ZXing", "embedded/zxing/LICENCES.txt"},
	{"libheif and libde265", "embedded/heic/LICENCES.txt"},
	{"libavif, libaom and libyuv", "embedded/heic/LICENCES-AVIF.txt"},
	{"ONNX Runtime", "embedded/onnx/LICENCES.txt"},
}

// collect writes the licences of the Go modules and all licence texts to out, compressed with zstd.
func collect(out io.Writer) error {
	z, err := zstd.NewWriter(out, zstd.WithEncoderLevel(zstd.SpeedBestCompression))
	if err != nil {
		return err
	}
	w := bufio.NewWriter(z)
	files := map[string][]string{} // module and version to the paths of its texts
	for _, arch := range []string{"amd64", "arm64"} {
		if err := findLicenceFiles(arch, files); err != nil {
			return err
		}
	}
	if err := writeModuleIndex(w, files); err != nil {
		return err
	}
	for _, o := range nonModuleLicences {
		text, err := os.ReadFile(o.file)
		if err != nil {
			return err
		}
		writeSection(w, o.title, string(text))
	}
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return fmt.Errorf("find Go: %w", err)
	}
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(root)), "LICENSE"))
	if err != nil {
		return err
	}
	writeSection(w, "Go, its library and runtime", string(text))
	if err := writeModuleLicences(w, files); err != nil {
		return err
	}
	return errors.Join(w.Flush(), z.Close())
}

// writeSection writes text under an underlined title.
func writeSection(w io.Writer, title, text string) {
	fmt.Fprintf(w, "%s\n%s\n\n%s\n\n\n", title, strings.Repeat("=", 72), strings.Trim(text, "\n"))
}

// writeModuleLicences writes each distinct licence text of the Go modules once, headed by all the modules that use
// it.
func writeModuleLicences(w io.Writer, files map[string][]string) error {
	owners := map[string][]string{} // text to modules
	for _, m := range slices.Sorted(maps.Keys(files)) {
		slices.Sort(files[m])
		for _, f := range slices.Compact(files[m]) {
			text, err := os.ReadFile(f)
			if err != nil {
				return err
			}
			if !slices.Contains(owners[string(text)], m) {
				owners[string(text)] = append(owners[string(text)], m)
			}
		}
	}
	fmt.Fprint(w, "The Go modules below are used as they were published. The source code of each is had by\n\n    go mod download MODULE@VERSION\n\n\n")
	texts := slices.SortedFunc(maps.Keys(owners), func(a, b string) int {
		return cmp.Or(cmp.Compare(owners[a][0], owners[b][0]), cmp.Compare(a, b))
	})
	for _, text := range texts {
		writeSection(w, strings.Join(owners[text], "\n"), text)
	}
	return nil
}

// licenceFilePattern matches the names of licence files and of notices that must accompany them.
var licenceFilePattern = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents)([-_.].*)?$`)

// findLicenceFiles finds the licence files of the Go modules that Recto links when built for the CPU architecture
// arch. It adds their paths to files, under the key "MODULE VERSION". It searches the folder of each linked
// package and its parents within the module.
func findLicenceFiles(arch string, files map[string][]string) error {
	list := exec.Command("go", "list", "-deps", "-json=Dir,Module", "./cmd/recto")
	list.Env = append(os.Environ(), "GOOS=linux", "GOARCH="+arch, "CGO_ENABLED=1")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("list packages: %w", err)
	}
	for d := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p struct {
			Dir    string
			Module *struct {
				Path, Version, Dir string
				Main               bool
			}
		}
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("read the list of packages: %w", err)
		}
		if p.Module == nil || p.Module.Main {
			continue
		}
		m := p.Module.Path + " " + p.Module.Version
		if _, listed := files[m]; !listed {
			files[m] = nil // so that a module without a licence file is reported
		}
		for dir := p.Dir; strings.HasPrefix(dir, p.Module.Dir); dir = filepath.Dir(dir) {
			entries, err := os.ReadDir(dir)
			if err != nil {
				return err
			}
			for _, e := range entries {
				if licenceFilePattern.MatchString(e.Name()) && !e.IsDir() && filepath.Ext(e.Name()) != ".go" {
					files[m] = append(files[m], filepath.Join(dir, e.Name()))
				}
			}
		}
	}
}
