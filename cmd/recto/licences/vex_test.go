package licences

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
)

// vexStatement is a statement of an OpenVEX document.
type vexStatement struct {
	Vulnerability struct{ Name string }
	Products      []struct {
		Subcomponents []struct {
			ID string `json:"@id"`
		}
	}
	Status        string
	Justification string
	Notes         string `json:"status_notes"`
	Impact        string `json:"impact_statement"`
	Action        string `json:"action_statement"`
}

// absentCode is the evidence for each statement not_affected: a string of the library that the binaries have, and a
// string of the vulnerable part that they lack.
var absentCode = map[string]struct{ present, absent string }{
	"CVE-2026-11822": {"sqlite_master", "fts5"},
	"CVE-2026-11824": {"sqlite_master", "fts5"},
	"CVE-2026-76844": {"incorrect header check", "requested length does not fit in int"},
	"CVE-2026-85091": {"incorrect header check", "requested length does not fit in int"},
}

// readUnpacked returns the content of a file of the repository, decompressed if its name ends in .zst.
func readUnpacked(t *testing.T, path string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(repository, path))
	if err == nil && strings.HasSuffix(path, ".zst") {
		decoder, _ := zstd.NewReader(nil)
		defer decoder.Close()
		content, err = decoder.DecodeAll(content, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func TestVEXMatchesTheEnginesAndTheManual(t *testing.T) {
	t.Parallel()
	var vex struct{ Statements []vexStatement }
	if err := json.Unmarshal(readUnpacked(t, "packaging/recto.openvex.json"), &vex); err != nil {
		t.Fatal(err)
	}
	engines, err := listComponents(&debug.BuildInfo{}, "1.2.3")
	if err != nil {
		t.Fatal(err)
	}
	pinned := map[string]component{} // by package URL, with the files of the containing engine
	for _, engine := range engines {
		for _, c := range append(engine.Contains, engine) {
			c.Files = engine.Files
			pinned[c.PURL] = c
		}
	}
	rows := map[string]bool{} // the manual's rows of open findings, and whether a statement supports each
	for line := range strings.Lines(string(readUnpacked(t, "docs/security.md"))) {
		if strings.Contains(line, "| affected |") || strings.Contains(line, "| under investigation |") {
			rows[line] = false
		}
	}
	for _, s := range vex.Statements {
		name := s.Vulnerability.Name
		evidence, hasEvidence := absentCode[name]
		isExplained := map[string]bool{
			"affected": s.Action != "", "under_investigation": s.Notes != "", "not_affected": s.Justification != "" && s.Impact != "" && hasEvidence,
		}
		if !isExplained[s.Status] {
			t.Errorf("%s: the status %q lacks its reason", name, s.Status)
		}
		for _, library := range s.Products[0].Subcomponents {
			c, ok := pinned[library.ID]
			if !ok {
				t.Errorf("%s: parts.json has no %s; review the statement", name, library.ID)
			}
			isListed := false
			for row := range rows {
				if strings.Contains(row, c.Name+" "+c.Version) && strings.Contains(row, "| "+strings.ReplaceAll(s.Status, "_", " ")+" |") {
					rows[row], isListed = true, true
				}
			}
			if !isListed && s.Status != "not_affected" {
				t.Errorf("%s: docs/security.md does not list %s %s as %s", name, c.Name, c.Version, s.Status)
			}
			if !hasEvidence {
				continue
			}
			for path := range c.Files {
				if binary := readUnpacked(t, path); !bytes.Contains(binary, []byte(evidence.present)) || bytes.Contains(binary, []byte(evidence.absent)) {
					t.Errorf("%s: %s may contain the vulnerable code", name, path)
				}
			}
		}
	}
	for row, isSupported := range rows {
		if !isSupported {
			t.Errorf("the VEX file has no statement for this row of docs/security.md: %s", row)
		}
	}
}
