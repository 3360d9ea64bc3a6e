// Package testenv decides whether a test runs, skips or fails when it needs more than Go: an outside program,
// root, a permission, labelled data or a long time.
//
// The environment variable RECTO_SUITE selects the policy:
//
//	value   set by         server, browser, root    tool, permission  slow test
//	core    make test      skips, even if present   skips if missing  skips
//	(none)  go test        skips if missing         skips if missing  skips, unless -run selects it
//	all     make test-all  fails if missing         fails if missing  runs
package testenv

import (
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/datasets"
)

// SuiteVariable is the environment variable that selects the policy. Core and All are its values.
const (
	SuiteVariable = "RECTO_SUITE"
	Core          = "core"
	All           = "all"
)

// Require declares that the test needs an outside dependency, such as "PostgreSQL". The error is the result of
// looking for the dependency, and nil if it is available.
func Require(t testing.TB, dependency string, err error) {
	t.Helper()
	switch suite := os.Getenv(SuiteVariable); {
	case suite == Core:
		t.Skipf("needs %s", dependency)
	case err == nil:
	case suite == All:
		t.Fatalf("needs %s: %v", dependency, err)
	default:
		t.Skipf("needs %s: %v; make test-all installs what is missing", dependency, err)
	}
}

// Program requires an outside server, or another maker's client for one of Recto's servers, and returns its path.
// It takes the first of the names that is a path to an executable file, or is found in PATH or in /usr/sbin.
func Program(t testing.TB, names ...string) string {
	t.Helper()
	path, err := findProgram(names)
	Require(t, filepath.Base(names[0]), err)
	return path
}

// Tool requires a common command-line program, such as openssl, and returns its path.
func Tool(t testing.TB, name string) string {
	t.Helper()
	path, err := findProgram([]string{name})
	if err != nil {
		Require(t, name, err)
	}
	return path
}

func findProgram(names []string) (string, error) {
	for _, name := range names {
		for _, candidate := range []string{name, filepath.Join("/usr/sbin", name)} {
			if path, err := exec.LookPath(candidate); err == nil {
				return path, nil
			}
		}
	}
	return "", errors.New("not found as " + strings.Join(names, " or "))
}

// Root requires that the test runs as root.
func Root(t testing.TB) {
	t.Helper()
	var err error
	if os.Geteuid() != 0 {
		err = errors.New("this is an ordinary user")
	}
	Require(t, "root", err)
}

// Permission declares that the test needs something that the system may deny, such as "a mount". The error is the
// result of trying. Unlike with Require, the test also runs in make test if the system permits it.
func Permission(t testing.TB, what string, err error) {
	t.Helper()
	switch {
	case err == nil:
	case os.Getenv(SuiteVariable) == All:
		t.Fatalf("the system denies %s: %v", what, err)
	default:
		t.Skipf("the system denies %s: %v", what, err)
	}
}

// Slow declares that the test takes too long for make test and for a plain go test.
func Slow(t testing.TB) {
	t.Helper()
	suite := os.Getenv(SuiteVariable)
	selected := suite == "" && flag.Lookup("test.run").Value.String() != ""
	if testing.Short() || suite != All && !selected {
		t.Skip("slow: runs in make test-all, or with go test -run")
	}
}

// Data returns a path in a labelled data set; see datasets.Root. Not all sets can be downloaded, so every suite skips the
// test if the set is missing. A missing file in a set, or a RECTO_DATA that does not exist, is treated as by Require.
func Data(t testing.TB, set string, elem ...string) string {
	t.Helper()
	Require(t, "labelled data", nil) // make test skips before its cached result can depend on the folder
	dependency, root := "the data set "+set, datasets.Root()
	if _, err := os.Stat(root); root != datasets.Downloaded() {
		Require(t, "the folder that RECTO_DATA names", err)
	}
	if _, err := os.Stat(filepath.Join(root, set)); errors.Is(err, os.ErrNotExist) {
		t.Skipf("needs %s: see make data in docs/develop/data.md", dependency)
	}
	path := filepath.Join(root, set, filepath.Join(elem...))
	_, err := os.Stat(path)
	Require(t, dependency, err)
	return path
}
