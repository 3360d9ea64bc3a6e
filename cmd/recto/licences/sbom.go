package licences

import (
	"cmp"
	"io"
	"runtime/debug"
	"strings"

	cdx "github.com/CycloneDX/cyclonedx-go"
)

// WriteSBOM writes a CycloneDX software bill of materials for the running program: the Go modules from its build
// information, its engines with the libraries inside them, and its models and fonts. version is Recto's.
func WriteSBOM(w io.Writer, version string) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return errNoBuildInfo
	}
	return writeSBOM(w, info, version)
}

func writeSBOM(w io.Writer, info *debug.BuildInfo, version string) error {
	components, err := listComponents(info, version)
	if err != nil {
		return err
	}
	recto := component{
		Name: "recto", Version: version, Licence: rectoLicence, PURL: moduleURL(rectoModule, "v"+version),
		Type: string(cdx.ComponentTypeApplication), Contains: components,
	}
	// The list is flat, because some scanners ignore nested components. The dependencies say what contains what.
	var all []cdx.Component
	var dependencies []cdx.Dependency
	var add func(c component, ref, prefix string)
	add = func(c component, ref, prefix string) {
		all = append(all, c.toCycloneDX(ref))
		var refs []string
		for _, inner := range c.Contains {
			innerRef := prefix + inner.Name
			if strings.HasPrefix(inner.PURL, "pkg:golang/"+inner.Name+"@") {
				innerRef = inner.PURL
			}
			refs = append(refs, innerRef)
			add(inner, innerRef, innerRef+"/")
		}
		if len(refs) > 0 {
			dependencies = append(dependencies, cdx.Dependency{Ref: ref, Dependencies: &refs})
		}
	}
	add(recto, recto.Name, "")
	bom, contents := cdx.NewBOM(), all[1:]
	bom.Metadata, bom.Components, bom.Dependencies = &cdx.Metadata{Component: &all[0]}, &contents, &dependencies
	return cdx.NewBOMEncoder(w, cdx.BOMFileFormatJSON).SetPretty(true).Encode(bom)
}

// toCycloneDX returns c without the components that it contains. ref must be unique in the bill of materials.
func (c component) toCycloneDX(ref string) cdx.Component {
	licence := cdx.LicenseChoice{License: &cdx.License{ID: c.Licence}}
	if strings.Contains(c.Licence, " ") || strings.HasPrefix(c.Licence, "LicenseRef-") {
		licence = cdx.LicenseChoice{Expression: c.Licence}
	}
	out := cdx.Component{
		Type: cmp.Or(cdx.ComponentType(c.Type), cdx.ComponentTypeLibrary), BOMRef: ref,
		Name: c.Name, Version: c.Version, PackageURL: c.PURL, Licenses: &cdx.Licenses{licence},
	}
	if c.Evidence != "" {
		out.Properties = &[]cdx.Property{{Name: "recto:evidence", Value: c.Evidence}}
	}
	return out
}
