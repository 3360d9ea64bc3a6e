// Package datasets locates the labelled data sets for tests and for the programs in lab.
package datasets

import (
	"cmp"
	"os"
	"path/filepath"
)

const downloaded = ".cache/data"

// Root returns the folder of the data sets: RECTO_DATA, or else Downloaded. A relative RECTO_DATA starts at the root of
// the checkout, as it does for make. The folder may have only some sets, or may not exist.
func Root() string {
	return resolve(cmp.Or(os.Getenv("RECTO_DATA"), downloaded))
}

// Downloaded returns the folder that make data fills.
func Downloaded() string {
	return resolve(downloaded)
}

// resolve joins a relative path to the checkout that contains the working directory, if there is one.
func resolve(path string) string {
	dir, err := os.Getwd()
	if err != nil || filepath.IsAbs(path) {
		return path
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return filepath.Join(dir, path)
		}
		if dir == filepath.Dir(dir) {
			return path
		}
		dir = filepath.Dir(dir)
	}
}
