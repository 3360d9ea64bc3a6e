package licences

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"
)

func TestEveryModuleIsThere(t *testing.T) {
	var all bytes.Buffer
	if err := Write(&all, "1.2.3"); err != nil {
		t.Fatal(err)
	}
	list := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}{{end}}{{end}}", "..")
	modules, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	wanted := strings.Fields(strings.ReplaceAll(string(modules), " ", "\x00"))
	if len(wanted) < 100 { // packages, that is
		t.Fatalf("the program is made of %d packages of others: is the test run from its own folder?", len(wanted))
	}
	missing := map[string]bool{}
	for _, m := range wanted {
		m = strings.ReplaceAll(m, "\x00", " ")
		if !missing[m] && !strings.Contains(all.String(), "\n"+m+"\n") {
			missing[m] = true
			t.Errorf("the licence of %s is missing: make licences", m)
		}
	}
	for _, part := range []string{"PaddleOCR", "SROIE", "DHSD", "OpenStreetMap", "The PDFium Authors", "FreeType", "zxing-cpp", "Microsoft Corporation", "Rich Felker", "The Go Authors", "Mozilla Public License"} {
		if !strings.Contains(all.String(), part) {
			t.Errorf("nothing is said of %s", part)
		}
	}
}
