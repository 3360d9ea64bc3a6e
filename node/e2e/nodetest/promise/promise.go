// Package promise compares Recto's public interface with the record in node/e2e/testdata/promise.
//
// The record holds what the manual shows as current, or has shown since release 0.15.0. Each file has one line for each
// thing that other programs may use, such as a flag or a JSON member.
package promise

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
)

// recordCommand adds what is new to the record.
const recordCommand = "RECTO_PROMISE=add go test ./cmd/recto ./node/e2e -run TestPromise"

// Check fails if the file at path has a line that current lacks, or lacks a line that current has. With
// RECTO_PROMISE=add, Check adds the new lines to the file instead. It never removes a line.
func Check(t testing.TB, path string, current []string) {
	t.Helper()
	CheckShown(t, path, current, func(string) bool { return true })
}

// IsAdding reports whether this run adds new lines to the record.
func IsAdding() bool { return os.Getenv("RECTO_PROMISE") == "add" }

// Read returns the lines of the file at path.
func Read(t testing.TB, path string) []string {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil && (!IsAdding() || !errors.Is(err, fs.ErrNotExist)) {
		t.Fatal(err)
	}
	return strings.FieldsFunc(string(raw), func(r rune) bool { return r == '\n' })
}

// CheckShown is Check for an interface that the manual shows only in part. A new line counts only if isShown accepts it.
func CheckShown(t testing.TB, path string, current []string, isShown func(line string) bool) {
	t.Helper()
	recorded := Read(t, path)
	if gone := subtract(recorded, current); len(gone) > 0 {
		t.Errorf("these lines of %s are gone or changed, which breaks other programs:\n\t%s\n"+
			"Restore them. If users gain by the change, delete the lines and add the upgrade step to the changelog.", path, strings.Join(gone, "\n\t"))
	}
	added := slices.DeleteFunc(subtract(current, recorded), func(line string) bool { return !isShown(line) })
	switch {
	case len(added) == 0:
	case IsAdding():
		write(t, path, slices.Concat(recorded, added))
	default:
		t.Errorf("these lines are new, and not recorded in %s:\n\t%s\nTo record them, run: %s", path, strings.Join(added, "\n\t"), recordCommand)
	}
}

// subtract returns the lines of a that b lacks, sorted and without duplicates.
func subtract(a, b []string) []string {
	inB := map[string]bool{}
	for _, line := range b {
		inB[line] = true
	}
	return sortedSet(slices.DeleteFunc(slices.Clone(a), func(line string) bool { return inB[line] }))
}

func sortedSet(lines []string) []string { return slices.Compact(slices.Sorted(slices.Values(lines))) }

// write replaces the file at path with the sorted lines.
func write(t testing.TB, path string, lines []string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(strings.Join(sortedSet(lines), "\n")+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
}
