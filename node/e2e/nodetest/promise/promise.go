// Package promise compares Recto's public interface with the record in node/e2e/testdata/promise.
//
// Each file of the record has one line for each thing that other programs may use, such as a flag or a JSON member.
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
	adding := os.Getenv("RECTO_PROMISE") == "add"
	raw, err := os.ReadFile(path)
	if err != nil && (!adding || !errors.Is(err, fs.ErrNotExist)) {
		t.Fatal(err)
	}
	recorded := strings.FieldsFunc(string(raw), func(r rune) bool { return r == '\n' })
	if gone := subtract(recorded, current); len(gone) > 0 {
		t.Errorf("these lines of %s are gone or changed, which breaks other programs:\n\t%s\n"+
			"Restore them, as aliases if need be. Delete a line from the file only if no release contained it.", path, strings.Join(gone, "\n\t"))
	}
	added := subtract(current, recorded)
	switch {
	case len(added) == 0:
	case adding:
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
