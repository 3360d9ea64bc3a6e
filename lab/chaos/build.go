//go:build linux

package chaos

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// Build describes a binary for fault-injection runs. Unlike a release, it has the build tag chaos, which adds
// node/trial_chaos.go, and a clock that can jump. Go's own time.Now is replaced at compile time, because libraries
// read the clock too.
type Build struct {
	Version string // set by the linker
	Level   int    // highest feature level, for upgrade tests; 0: unchanged
}

// Environment variables that a chaos binary reads.
const (
	clockEnv  = "RECTO_CHAOS_CLOCK" // 8-byte file: clock offset in seconds, little endian
	delayEnv  = "RECTO_CHAOS_DELAY" // for this and the next, see node/trial_chaos.go
	holderEnv = "RECTO_CHAOS_HOLDER"
)

// holderPatience is how long the only node that holds the log may be unreachable before the others create a new
// log. The release's three minutes would take as long as many runs.
const holderPatience = 30 * time.Second

// clockSource is Go source for package time that reads the wall clock's offset from a file, so that the clock can
// jump at any moment. The monotonic clock is unaffected, as in the kernel.
const clockSource = `package time

import (
	"syscall"
	"unsafe"
)

var clockOffset = openOffset()

func openOffset() *int64 {
	name, ok := syscall.Getenv("` + clockEnv + `")
	if !ok {
		return new(int64)
	}
	fd, err := syscall.Open(name, syscall.O_RDONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		panic("clock of the fault run: " + err.Error())
	}
	b, err := syscall.Mmap(fd, 0, 8, syscall.PROT_READ, syscall.MAP_SHARED)
	if err != nil {
		panic("clock of the fault run: " + err.Error())
	}
	return (*int64)(unsafe.Pointer(&b[0]))
}
`

// The place in time.Now at which Go reads the clock, and the line inserted after it.
const (
	clockRead = "func Now() Time {\n\tsec, nsec, mono := runtimeNow()\n"
	clockJump = "\tsec += *clockOffset\n"
)

// Make builds the recto command of the module in root and writes the binary to out.
func (b Build) Make(ctx context.Context, root, out string) error {
	dir, err := os.MkdirTemp("", "recto-chaosbuild-")
	if err != nil {
		return err
	}
	overlay, err := clockOverlay(ctx, dir)
	if err == nil {
		link := "-s -w -X main.version=" + b.Version
		if b.Level > 0 {
			link += fmt.Sprintf(" -X github.com/recto-edge/recto/node.trialLevel=%d", b.Level)
		}
		cmd := exec.CommandContext(ctx, "go", "build", "-tags", "chaos", "-overlay", overlay, "-trimpath", "-ldflags", link, "-o", out, "./cmd/recto")
		cmd.Dir = root
		if text, e := cmd.CombinedOutput(); e != nil {
			err = fmt.Errorf("build chaos binary: %w: %s", e, bytes.TrimSpace(text))
		}
	}
	return errors.Join(err, os.RemoveAll(dir))
}

// clockOverlay writes the patched sources of package time and a go build overlay file to dir, and returns the
// overlay file's path.
func clockOverlay(ctx context.Context, dir string) (string, error) {
	goroot, err := exec.CommandContext(ctx, "go", "env", "GOROOT").Output()
	if err != nil {
		return "", fmt.Errorf("find the Go sources: %w", err)
	}
	std := filepath.Join(strings.TrimSpace(string(goroot)), "src", "time")
	source, err := os.ReadFile(filepath.Join(std, "time.go"))
	if err != nil {
		return "", fmt.Errorf("build chaos binary: %w", err)
	}
	if strings.Count(string(source), clockRead) != 1 {
		return "", errors.New("build chaos binary: time.Now has changed in this Go version: adapt clockRead")
	}
	now, offset, list := filepath.Join(dir, "time.go"), filepath.Join(dir, "offset.go"), filepath.Join(dir, "overlay.json")
	replace, err := json.Marshal(map[string]any{"Replace": map[string]string{
		filepath.Join(std, "time.go"): now, filepath.Join(std, "offset_chaos.go"): offset,
	}})
	return list, errors.Join(err, save(now, []byte(strings.Replace(string(source), clockRead, clockRead+clockJump, 1))),
		save(offset, []byte(clockSource)), save(list, replace))
}
