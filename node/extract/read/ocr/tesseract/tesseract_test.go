package tesseract

import (
	"context"
	"errors"
	"image"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/extract/read/ocr"
)

// installFake puts a Tesseract into PATH that runs script for each page, and returns its data folder, which has Greek.
func installFake(t *testing.T, script string) (dataDir string) {
	t.Helper()
	bin, dataDir := t.TempDir(), t.TempDir()
	program := `#!/bin/sh
case $1 in
--version) echo tesseract 5.3.0 ;;
--list-langs) echo 'List of available languages in "` + dataDir + `/" (1):'; ls ` + dataDir + ` | sed s/.traineddata// ;;
*) cat >/dev/null; ` + script + ` ;;
esac
`
	err := os.WriteFile(filepath.Join(bin, "tesseract"), []byte(program), 0o755)
	if err := errors.Join(err, os.WriteFile(filepath.Join(dataDir, "ell.traineddata"), nil, 0o644)); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin+":"+os.Getenv("PATH"))
	return dataDir
}

var emptyLine = []*image.Gray{image.NewGray(image.Rect(0, 0, 400, 48))}

func TestFailuresAreErrors(t *testing.T) {
	t.Setenv("RECTO_SECRET", "secret")
	for name, c := range map[string]struct {
		script  string
		timeout time.Duration
		want    string
	}{
		"crash":        {"kill -SEGV $$", time.Minute, "segmentation fault"},
		"hang":         {"sleep 600", 50 * time.Millisecond, "time limit"},
		"flood":        {"yes", time.Minute, "output limit"},
		"lost lines":   {"true", time.Minute, "0 of 1 lines"},
		"damaged data": {"echo Failed loading language ell >&2", time.Minute, "cannot load"},
		"limits": {
			`echo "[$RECTO_SECRET] $OMP_THREAD_LIMIT $(ulimit -v) $(ulimit -t) $(ulimit -f) $(ulimit -c)" >&2; exit 1`,
			time.Minute, "[] 1 1048576 61 0 0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			installFake(t, c.script)
			if _, err := New(c.timeout).Recognise(t.Context(), []string{"el"}, emptyLine); err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}

func TestProcessEndsWithItsContext(t *testing.T) {
	installFake(t, "sleep 3600")
	r := New(time.Hour)
	r.Installation()
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if _, err := r.Recognise(ctx, []string{"el"}, emptyLine); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v", err)
	}
}

func TestInstalledDataIsDetected(t *testing.T) {
	dataDir, r, codes := installFake(t, "true"), New(time.Minute), []string{"el", "he"}
	before := r.Installation().Digest(codes)
	if !r.Installed("el") || r.Installed("he") || r.Installed("de") {
		t.Fatalf("found %+v", r.Installation())
	}
	if err := os.WriteFile(filepath.Join(dataDir, "heb.traineddata"), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if after := r.Installation().Digest(codes); !r.Installed("he") || after == before {
		t.Errorf("digest %q before and %q after the installation", before, after)
	}
	t.Setenv("PATH", t.TempDir())
	if r.Installed("el") || r.Installation().Digest(codes) != "" {
		t.Error("a removed Tesseract still counts")
	}
}

func TestFragmentsAreJoinedAsInThePlainText(t *testing.T) {
	t.Parallel()
	const out = "1\t1\t0\t0\t0\t0\t0\t0\t228\t68\t-1\t\n" +
		"5\t1\t1\t1\t1\t1\t17\t19\t26\t32\t50\t밀\n5\t1\t1\t1\t1\t2\t54\t19\t52\t32\t75\t노을\n5\t1\t1\t1\t1\t3\t119\t19\t90\t32\t75\t제과점\n" +
		"밀노을 제과점\n"
	want := []ocr.ExternalWord{
		{Text: "밀노을", X0: 17 - margin, X1: 106 - margin, Confidence: 0.5},
		{Text: "제과점", X0: 119 - margin, X1: 209 - margin, Confidence: 0.75},
	}
	if lines, err := parseOutput(out, emptyLine, true); err != nil || !slices.Equal(lines[0].Words, want) {
		t.Errorf("got %+v, %v", lines, err)
	}
}
