package licences

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	cdx "github.com/CycloneDX/cyclonedx-go"
	"golang.org/x/net/publicsuffix"
)

const repository = "../../.."

// goList runs go list in the repository's root, and returns the distinct lines of its output.
func goList(t *testing.T, args ...string) []string {
	t.Helper()
	list := exec.Command("go", append([]string{"list"}, args...)...)
	list.Dir = repository
	out, err := list.Output()
	if err != nil {
		t.Fatalf("go list %v: %v", args, err)
	}
	return slices.Compact(slices.Sorted(strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == '\n' })))
}

// programInfo returns the build information that the recto command would have.
func programInfo(t *testing.T) *debug.BuildInfo {
	t.Helper()
	info := &debug.BuildInfo{GoVersion: runtime.Version()}
	for _, line := range goList(t, "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}{{end}}{{end}}", "./cmd/recto") {
		name, version, _ := strings.Cut(line, " ")
		info.Deps = append(info.Deps, &debug.Module{Path: name, Version: version})
	}
	return info
}

// readSPDXIdentifiers returns the licences and exceptions that the CycloneDX schema allows.
func readSPDXIdentifiers(t *testing.T) []string {
	t.Helper()
	module := goList(t, "-m", "-f", "{{.Dir}}", "github.com/CycloneDX/cyclonedx-go")[0]
	raw, err := os.ReadFile(filepath.Join(module, "schema", "spdx.schema.json"))
	var schema struct{ Enum []string }
	if err != nil || json.Unmarshal(raw, &schema) != nil {
		t.Fatalf("read the SPDX identifiers: %v", err)
	}
	return append(schema.Enum, "Unicode-3.0") // newer than this copy of the list
}

func TestEveryComponentHasVersionLicenceAndURL(t *testing.T) {
	t.Parallel()
	info, spdx := programInfo(t), readSPDXIdentifiers(t)
	var sbom, licences bytes.Buffer
	if err := writeSBOM(&sbom, info, "1.2.3"); err != nil {
		t.Fatal(err)
	}
	if err := writeLicences(&licences, info, "1.2.3"); err != nil {
		t.Fatal(err)
	}
	var bom cdx.BOM
	if err := json.Unmarshal(sbom.Bytes(), &bom); err != nil {
		t.Fatal(err)
	}
	table := regexp.MustCompile(` +`).ReplaceAllString(licences.String(), " ")
	purl := regexp.MustCompile(`^pkg:(golang|github|pypi|generic)/[\w./-]+@([\w.%-]+)(#[\w/]+)?$`)
	refs, versions := map[string]bool{}, map[string]string{}
	for _, c := range append(*bom.Components, *bom.Metadata.Component) {
		if refs[c.BOMRef] {
			t.Errorf("the reference %s is not unique", c.BOMRef)
		}
		refs[c.BOMRef], versions[c.Name] = true, c.Version
		if c.Version == "" || !purl.MatchString(c.PackageURL) {
			t.Errorf("%s has the version %q and the package URL %q", c.BOMRef, c.Version, c.PackageURL)
		}
		licence := (*c.Licenses)[0].Expression
		if licence == "" {
			licence = (*c.Licenses)[0].License.ID
		}
		for _, id := range regexp.MustCompile(` (AND|OR|WITH) `).Split(licence, -1) {
			if !slices.Contains(spdx, id) && !strings.HasPrefix(id, "LicenseRef-") {
				t.Errorf("%s: %q is not an SPDX identifier", c.BOMRef, id)
			}
		}
		if !strings.Contains(table, c.Name+" "+c.Version+" "+licence+"\n") {
			t.Errorf("--licences does not list %s %s under %s", c.Name, c.Version, licence)
		}
	}
	for _, m := range info.Deps {
		if versions[m.Path] != m.Version {
			t.Errorf("%s %s is missing", m.Path, m.Version)
		}
	}
	if version := versions["Public Suffix List"]; version == "" || !strings.Contains(publicsuffix.List.String(), version) {
		t.Errorf("update parts.json: the program has %s", publicsuffix.List)
	}
}

func TestModuleWithoutLicenceIsAnError(t *testing.T) {
	t.Parallel()
	info := &debug.BuildInfo{Deps: []*debug.Module{{Path: "example.com/new", Version: "v1.0.0"}}}
	if _, err := listComponents(info, "1.2.3"); err == nil || !strings.Contains(err.Error(), "example.com/new") {
		t.Errorf("got the error %v, want one that names the module", err)
	}
}

// TestEveryEmbeddedBinaryIsListed fails if an engine, model, font or third-party script is added or replaced without a
// change to parts.json.
func TestEveryEmbeddedBinaryIsListed(t *testing.T) {
	t.Parallel()
	components, err := listComponents(&debug.BuildInfo{}, "1.2.3")
	if err != nil {
		t.Fatal(err)
	}
	listed := map[string]string{}
	for _, c := range components {
		maps.Copy(listed, c.Files)
	}
	embedded := goList(t, "-deps", "-f", `{{if and .Module .Module.Main}}{{range .EmbedFiles}}{{$.ImportPath}}/{{.}}{{"\n"}}{{end}}{{end}}`, "./cmd/recto")
	notComponents := []string{".png", ".pdf", ".pack"} // screenshots, samples, and machine code of listed engines
	vendored := regexp.MustCompile(`(?i)@license|copyright|/\*!|sourceMappingURL`)
	for _, file := range embedded {
		file = strings.TrimPrefix(file, rectoModule+"/")
		if slices.Contains(notComponents, path.Ext(file)) || file == "cmd/recto/licences/texts.zst" {
			continue
		}
		content, err := os.ReadFile(filepath.Join(repository, file))
		if err != nil {
			t.Fatal(err)
		}
		isScript := slices.Contains([]string{".js", ".mjs", ".css"}, path.Ext(file))
		if _, ok := listed[file]; !ok && (!utf8.Valid(content) || isScript && vendored.Match(content)) {
			t.Errorf("%s is embedded, but no component in parts.json lists it", file)
		}
	}
	for file, want := range listed {
		content, err := os.ReadFile(filepath.Join(repository, file))
		if got := fmt.Sprintf("%x", sha256.Sum256(content)); err != nil || want != "" && got != want {
			t.Errorf("%s has the SHA-256 %s (error %v): review its components in parts.json, and docs/security.md", file, got, err)
		}
	}
}
