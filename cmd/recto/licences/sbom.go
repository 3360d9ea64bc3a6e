package licences

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

// enginesJSON lists the components that are not Go modules.
//
//go:embed parts.json
var enginesJSON []byte

// WriteSBOM writes a CycloneDX software bill of materials for the running program: the Go modules from its build
// information, and its engines and models.
func WriteSBOM(w io.Writer, version string) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return errors.New("this program does not know its modules: it was built without them")
	}
	var own []struct{ Name, Version, Licence string }
	if err := json.Unmarshal(enginesJSON, &own); err != nil {
		return fmt.Errorf("read the list of engines: %w", err)
	}
	all := []cdx.Component{{Type: cdx.ComponentTypeLibrary, BOMRef: "go", Name: "go", Version: strings.TrimPrefix(info.GoVersion, "go")}}
	for _, e := range own {
		all = append(all, cdx.Component{Type: cdx.ComponentTypeLibrary, BOMRef: e.Name, Name: e.Name, Version: e.Version, Licenses: &cdx.Licenses{{License: &cdx.License{ID: e.Licence}}}})
	}
	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}
		url := "pkg:golang/" + m.Path + "@" + m.Version
		all = append(all, cdx.Component{Type: cdx.ComponentTypeLibrary, BOMRef: url, Name: m.Path, Version: m.Version, PackageURL: url})
	}
	bom := cdx.NewBOM()
	bom.Metadata = &cdx.Metadata{Component: &cdx.Component{Type: cdx.ComponentTypeApplication, BOMRef: "recto", Name: "recto", Version: version}}
	bom.Components = &all
	return cdx.NewBOMEncoder(w, cdx.BOMFileFormatJSON).SetPretty(true).Encode(bom)
}
