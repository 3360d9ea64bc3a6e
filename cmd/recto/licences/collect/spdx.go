package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/google/licensecheck"
)

// writeModuleIndex writes a line with the path and SPDX expression of each Go module, and then an empty line. files
// maps "MODULE VERSION" to the module's licence files.
func writeModuleIndex(w io.Writer, files map[string][]string) error {
	for _, module := range slices.Sorted(maps.Keys(files)) {
		ids, err := identifyLicences(files[module])
		if err != nil {
			return err
		}
		if len(ids) == 0 {
			return fmt.Errorf("%s has no licence that can be identified: it must not be shipped", module)
		}
		path, _, _ := strings.Cut(module, " ")
		fmt.Fprintln(w, path, strings.Join(ids, " AND "))
	}
	_, err := fmt.Fprintln(w)
	return err
}

// identifyLicences returns the sorted SPDX identifiers of the licences whose texts are in the files.
func identifyLicences(files []string) (ids []string, err error) {
	for _, file := range slices.Compact(slices.Sorted(slices.Values(files))) {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, match := range licensecheck.Scan(text).Match {
			if !match.IsURL && match.ID != "GooglePatentsFile" { // a patent grant, which has no SPDX identifier
				ids = append(ids, match.ID)
			}
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}
