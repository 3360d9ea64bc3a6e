package makecheck

import (
	"os/exec"
	"strings"
	"testing"
)

// The go command rejects a #cgo flag in which ${SRCDIR} expands to a path with brackets or an apostrophe.
func TestCgoFlagsDoNotContainThePath(t *testing.T) {
	t.Parallel()
	const format = "{{if .CgoFiles}}{{.Dir}}\t{{.CgoCFLAGS}} {{.CgoCPPFLAGS}} {{.CgoCXXFLAGS}} {{.CgoLDFLAGS}}{{end}}"
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", format, "./cmd/recto")
	list.Dir, list.Stderr = repository, t.Output()
	out, err := list.Output()
	must(t, err)
	if len(out) == 0 {
		t.Fatal("found no package that uses cgo")
	}
	for line := range strings.Lines(string(out)) {
		if dir, flags, _ := strings.Cut(line, "\t"); strings.Contains(flags, dir) {
			t.Errorf("the #cgo flags of %s use ${SRCDIR}: %s", dir, flags)
		}
	}
}
