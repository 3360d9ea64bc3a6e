// Package licences lists the components of the program, as a software bill of materials and with the licence texts
// that must be distributed with it: those of Recto, its models, its engines, the Go standard library and all Go modules.
//
// `make licences` collects the texts and identifies the licences of the Go modules. The result is committed, so that a
// program built with `go install` includes it too. A test fails if a component is missing.
package licences

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"strings"
	"text/tabwriter"

	"github.com/klauspost/compress/zstd"
)

// packed holds a line "MODULE SPDX-EXPRESSION" for each Go module, an empty line, and the licence texts.
//
//go:embed texts.zst
var packed []byte

var errNoBuildInfo = errors.New("list the components: the program has no build information: build it with module support")

// unpack returns the two parts of packed.
func unpack() (modules, texts string, err error) {
	d, err := zstd.NewReader(nil)
	if err != nil {
		return "", "", fmt.Errorf("open the licences: %w", err)
	}
	defer d.Close()
	all, err := d.DecodeAll(packed, nil)
	if err != nil {
		return "", "", fmt.Errorf("unpack the licences: %w", err)
	}
	modules, texts, _ = strings.Cut(string(all), "\n\n")
	return modules, texts, nil
}

// readModuleLicences returns the SPDX expression of each Go module, by module path.
func readModuleLicences() (map[string]string, error) {
	modules, _, err := unpack()
	licences := map[string]string{}
	for line := range strings.SplitSeq(modules, "\n") {
		path, licence, _ := strings.Cut(line, " ")
		licences[path] = licence
	}
	return licences, err
}

// Write writes a table of the components that WriteSBOM lists, followed by all licence texts. version is Recto's.
func Write(w io.Writer, version string) error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return errNoBuildInfo
	}
	return writeLicences(w, info, version)
}

func writeLicences(w io.Writer, info *debug.BuildInfo, version string) error {
	components, err := listComponents(info, version)
	if err != nil {
		return err
	}
	_, texts, err := unpack()
	if err != nil {
		return err
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(table, "Components\n%s\n\nrecto\t%s\t%s\n", strings.Repeat("=", 72), version, rectoLicence)
	for _, c := range components {
		fmt.Fprintf(table, "%s\t%s\t%s\n", c.Name, c.Version, c.Licence)
		for _, inner := range c.Contains {
			fmt.Fprintf(table, "  %s\t%s\t%s\n", inner.Name, inner.Version, inner.Licence)
		}
	}
	if err = table.Flush(); err == nil {
		_, err = io.WriteString(w, "\n\n"+texts)
	}
	if err != nil {
		return fmt.Errorf("write the licences: %w", err)
	}
	return nil
}
