package child

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

// A process that dies without cleaning up takes with it what it started.
func TestStart_EndsWithTheTest(t *testing.T) {
	if os.Getenv("RECTO_CHILD") != "" {
		cmd := exec.Command("sleep", "600")
		if err := Start(cmd); err != nil {
			t.Fatal(err)
		}
		fmt.Printf("started %d\n", cmd.Process.Pid)
		panic("test timed out")
	}
	parent := exec.Command(os.Args[0], "-test.run=^TestStart_EndsWithTheTest$")
	parent.Env = append(os.Environ(), "RECTO_CHILD=1")
	out, err := parent.Output()
	if err == nil {
		t.Fatal("the parent did not die")
	}
	pid := 0
	if _, err := fmt.Sscanf(string(out[strings.Index(string(out), "started"):]), "started %d", &pid); err != nil {
		t.Fatalf("%q: %v", out, err)
	}
	for end := time.Now().Add(10 * time.Second); !errors.Is(syscall.Kill(pid, 0), syscall.ESRCH); time.Sleep(10 * time.Millisecond) {
		if stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid)); strings.Contains(string(stat), ") Z ") {
			return // dead; nobody has asked for its end yet
		}
		if time.Now().After(end) {
			t.Fatalf("process %d still runs", pid)
		}
	}
}
