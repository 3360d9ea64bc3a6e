package postgrestest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
)

// oldestVersion is the oldest major version of PostgreSQL that Recto supports.
const oldestVersion = 14

// BinDir requires PostgreSQL and returns the directory of its programs. RECTO_POSTGRES names the directory;
// otherwise it is the newest supported version in PATH or where a distribution installs it.
func BinDir(t testing.TB) string {
	t.Helper()
	dir, err := findBinDir()
	testenv.Require(t, "PostgreSQL", err)
	return dir
}

var findBinDir = sync.OnceValues(func() (string, error) {
	best, newest := "", oldestVersion-1
	for _, program := range installedServers() {
		if version := majorVersion(program); version > newest {
			best, newest = filepath.Dir(program), version
		}
	}
	if best == "" {
		return "", fmt.Errorf("no server of version %d or newer was found (RECTO_POSTGRES can name its directory)", oldestVersion)
	}
	return best, nil
})

// installedServers returns the paths at which the program postgres may be.
func installedServers() []string {
	if dir := os.Getenv("RECTO_POSTGRES"); dir != "" {
		return []string{filepath.Join(dir, "postgres")}
	}
	var programs []string
	if path, err := exec.LookPath("postgres"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil {
			programs = append(programs, path)
		}
	}
	for _, pattern := range []string{"/usr/lib/postgresql/*/bin/postgres", "/usr/pgsql-*/bin/postgres"} {
		found, _ := filepath.Glob(pattern) // fails only for a malformed pattern
		programs = append(programs, found...)
	}
	return programs
}

var firstNumber = regexp.MustCompile(`\d+`)

// majorVersion returns the major version of a server program, or 0 if the program does not run.
func majorVersion(program string) int {
	out, err := exec.Command(program, "--version").Output()
	if err != nil {
		return 0
	}
	version, _ := strconv.Atoi(string(firstNumber.Find(out)))
	return version
}
