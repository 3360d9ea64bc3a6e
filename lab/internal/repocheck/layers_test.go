package repocheck_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// layer is a row of the table of layers or of stages in docs/architecture.md.
type layer struct {
	name    string
	folders []string
	imports []string // the names of the other layers that this layer may import
}

// layers lists the layers from the top down.
type layers []layer

var (
	layerRow   = regexp.MustCompile(`(?m)^\| \*\*(\w+)\*\* \|[^|]*\|([^|]*)\|([^|]*)\|$`)
	codeSpan   = regexp.MustCompile("`([^`]+)`")
	testHelper = regexp.MustCompile(`test(/|$)`)
)

// The headings of the two tables.
const (
	layersHeading = "## Layers"
	stagesHeading = "## The stages of extraction"
)

// readLayers returns the layers that docs/architecture.md defines under a heading.
func readLayers(t *testing.T, heading string) layers {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(sourcetest.Root(t), "docs", "architecture.md"))
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	rows := layerRow.FindAllStringSubmatch(section, -1)
	if len(rows) == 0 {
		t.Fatalf("docs/architecture.md has no table under %q", heading)
	}
	var all layers
	for i, row := range rows {
		l := layer{name: row[1]}
		for _, span := range codeSpan.FindAllStringSubmatch(row[2], -1) {
			l.folders = append(l.folders, span[1])
		}
		var below []string
		for _, lower := range rows[i+1:] {
			below = append(below, lower[1])
		}
		switch cell := strings.TrimSpace(row[3]); cell {
		case "nothing":
		case "all below":
			l.imports = below
		default:
			l.imports = strings.Split(cell, ", ")
		}
		for _, name := range l.imports {
			if !slices.Contains(below, name) {
				t.Fatalf("docs/architecture.md: layer %s may import %q, which is not a layer below it", l.name, name)
			}
		}
		all = append(all, l)
	}
	return all
}

// of returns the layer of a package, or nil if no layer lists the package. The longest listed folder decides. The
// folder node stands only for itself, so that each new folder in it must be given a layer.
func (all layers) of(pkg string) *layer {
	if testHelper.MatchString(pkg) {
		return &all[0]
	}
	var found *layer
	longest := 0
	for i, l := range all {
		for _, folder := range l.folders {
			if len(folder) > longest && (pkg == folder || folder != "node" && sourcetest.Within(pkg, folder)) {
				found, longest = &all[i], len(folder)
			}
		}
	}
	return found
}

// permit reports whether the package from may import the package to.
func (all layers) permit(from, to string) bool {
	upper, lower := all.of(from), all.of(to)
	return upper != nil && lower != nil && (upper == lower || slices.Contains(upper.imports, lower.name))
}

func TestImportsFollowTheLayers(t *testing.T) {
	t.Parallel()
	all := readLayers(t, layersHeading)
	for _, s := range sourcetest.Files(t) {
		if s.IsTest {
			continue
		}
		own := all.of(s.Package)
		if own == nil {
			t.Errorf("%s: package %s is in no layer; add it to the table in docs/architecture.md", s.Path, s.Package)
			continue
		}
		for _, path := range s.Imports() {
			if pkg, ours := strings.CutPrefix(path, sourcetest.Module); ours && all.of(pkg) != nil && !all.permit(s.Package, pkg) {
				t.Errorf("%s imports %s, but layer %s may not import layer %s (docs/architecture.md)", s.Path, pkg, own.name, all.of(pkg).name)
			}
		}
	}
}

func TestImportsFollowTheStages(t *testing.T) {
	t.Parallel()
	all, stages := readLayers(t, layersHeading), readLayers(t, stagesHeading)
	if stages.permit("node/extract/rules/party", "node/extract/check") || !stages.permit("node/extract/check", "node/extract/rules/party") {
		t.Error("the table does not put the stage check above the stage find")
	}
	for _, s := range sourcetest.Files(t) {
		if own := all.of(s.Package); s.IsTest || own == nil || own.name != "extraction" {
			continue
		}
		own := stages.of(s.Package)
		if own == nil {
			t.Errorf("%s: package %s is in no stage; add it to the table in docs/architecture.md", s.Path, s.Package)
			continue
		}
		for _, path := range s.Imports() {
			if pkg, ours := strings.CutPrefix(path, sourcetest.Module); ours && stages.of(pkg) != nil && !stages.permit(s.Package, pkg) {
				t.Errorf("%s imports %s, but stage %s may not import stage %s (docs/architecture.md)", s.Path, pkg, own.name, stages.of(pkg).name)
			}
		}
	}
}

// The folders directly below node form no cycle, so that each can be understood after those that it imports.
func TestFoldersOfNodeFormNoCycle(t *testing.T) {
	t.Parallel()
	folderOf := func(pkg string) string {
		if rest, ok := strings.CutPrefix(pkg, "node/"); ok && !testHelper.MatchString(pkg) {
			folder, _, _ := strings.Cut(rest, "/")
			return folder
		}
		return ""
	}
	importedIn := map[string]map[string]string{} // a file that imports the second folder, by the first
	for _, s := range sourcetest.Files(t) {
		for _, path := range s.Imports() {
			from, to := folderOf(s.Package), folderOf(strings.TrimPrefix(path, sourcetest.Module))
			if s.IsTest || from == "" || to == "" || from == to {
				continue
			}
			if importedIn[from] == nil {
				importedIn[from] = map[string]string{}
			}
			importedIn[from][to] = s.Path
		}
	}
	isDone := map[string]bool{}
	var visit func(folders, files []string)
	visit = func(folders, files []string) {
		from := folders[len(folders)-1]
		for to, file := range importedIn[from] {
			if i := slices.Index(folders, to); i >= 0 {
				t.Errorf("the folders %v of node import each other in a cycle, in %v and %s", folders[i:], files[i:], file)
			} else if !isDone[to] {
				visit(append(folders, to), append(files, file))
			}
		}
		isDone[from] = true
	}
	for folder := range importedIn {
		visit([]string{folder}, nil)
	}
}

func TestLayersListOnlyExistingFolders(t *testing.T) {
	t.Parallel()
	files := sourcetest.Files(t)
	for _, l := range slices.Concat(readLayers(t, layersHeading), readLayers(t, stagesHeading)) {
		for _, folder := range l.folders {
			if !slices.ContainsFunc(files, func(s sourcetest.File) bool { return sourcetest.Within(s.Package, folder) }) {
				t.Errorf("docs/architecture.md: layer %s lists %s, which has no Go files", l.name, folder)
			}
		}
	}
}

func TestLayersForbidImports(t *testing.T) {
	t.Parallel()
	all := readLayers(t, layersHeading)
	for _, forbidden := range [][2]string{
		{"node/doc", "node/extract"},
		{"node/client", "node/store/blob"},
		{"node/extract/rules/party", "node/store/setting"},
		{"node/extract", "embedded/onnx"},
		{"cluster", "node/doc"},
		{"node/review", "node/api"},
		{"node/api/documents", "cluster"},
		{"node", "lab/chaos"},
		{"node/llm/service", "node/llm/llmtest"},
		{"node/unlisted", "node/doc"},
	} {
		if all.permit(forbidden[0], forbidden[1]) {
			t.Errorf("%s may import %s", forbidden[0], forbidden[1])
		}
	}
}
