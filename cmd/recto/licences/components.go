package licences

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"net/url"
	"runtime/debug"
	"strings"
)

// partsJSON lists the components that are not Go modules. It is maintained by hand.
//
//go:embed parts.json
var partsJSON []byte

const (
	rectoModule  = "github.com/recto-edge/recto"
	rectoLicence = "Apache-2.0"
)

// component is a part of the program.
type component struct {
	Name string
	// Version is "bundled-with-" and a release of the containing binary if that binary does not record the version.
	// Never estimate a version. In parts.json, Recto's own components have none, and get Recto's.
	Version  string
	Licence  string // SPDX expression
	PURL     string
	Type     string // CycloneDX component type; empty: library
	Evidence string // how the version was established
	// Files maps the component's paths in the repository to their SHA-256, so that a test fails if a file is replaced
	// without a review of its entry. Recto's own files have no checksum.
	Files    map[string]string
	Contains []component
}

// listComponents returns the components of a program with the given build information and version.
func listComponents(info *debug.BuildInfo, version string) ([]component, error) {
	var all []component
	if err := json.Unmarshal(partsJSON, &all); err != nil {
		return nil, fmt.Errorf("read the list of engines: %w", err)
	}
	for i, c := range all {
		if _, subpath, own := strings.Cut(c.PURL, rectoModule+"#"); own {
			all[i].Version, all[i].PURL = version, moduleURL(rectoModule, "v"+version)+"#"+subpath
		}
	}
	goVersion, _, _ := strings.Cut(strings.TrimPrefix(info.GoVersion, "go"), " ") // experiments may follow
	all = append(all, component{Name: "go", Version: goVersion, Licence: "BSD-3-Clause", PURL: moduleURL("stdlib", goVersion)})
	licences, err := readModuleLicences()
	if err != nil {
		return nil, err
	}
	for _, dependency := range info.Deps {
		licence, m := licences[dependency.Path], cmp.Or(dependency.Replace, dependency)
		if licence == "" {
			return nil, fmt.Errorf("list the components: the licence of %s was not collected: run make licences and build again", dependency.Path)
		}
		all = append(all, component{Name: m.Path, Version: m.Version, Licence: licence, PURL: moduleURL(m.Path, m.Version)})
	}
	return all, nil
}

// moduleURL returns the package URL of a Go module.
func moduleURL(path, version string) string {
	return "pkg:golang/" + path + "@" + url.QueryEscape(version)
}
