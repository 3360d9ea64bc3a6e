package doctor

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/config"
)

func TestExamine_NamesRefusedRecords(t *testing.T) {
	t.Parallel()
	cfg := config.Config{Data: t.TempDir()}
	var got []string
	say := func(part string, v Severity, format string, args ...any) {
		got = append(got, fmt.Sprintf("%s %s "+format, append([]any{part, v}, args...)...))
	}
	if checkRefusedRevisions(cfg, say); len(got) != 0 {
		t.Errorf("nothing was refused: %q", got)
	}
	list := `[{"sink":"archive","document":"abc","revision":3,"reason":"not allowed","since":"2026-12-20T01:02:03Z","tries":2}]`
	if err := os.WriteFile(filepath.Join(cfg.Data, "refused.json"), []byte(list), 0o600); err != nil {
		t.Fatal(err)
	}
	if checkRefusedRevisions(cfg, say); len(got) != 1 || !strings.Contains(got[0], "warn archive refuses revision 3 of document abc") || !strings.Contains(got[0], "not allowed") {
		t.Errorf("got %q", got)
	}
}
