package main

import (
	"os"
	"testing"
	"time"
)

func TestCacheHidesNoChangedFileOrProgram(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "go.mod", sample["go.mod"])
	writeFile(t, "reads/reads_test.go", `package reads
import ("os"; "testing")
func TestReads(t *testing.T) { t.TempDir(); if b, _ := os.ReadFile("../script"); string(b) != "true" { t.Fail() } }
`)
	writeFile(t, "starts/starts_test.go", `package starts
import ("os/exec"; "testing")
func TestStarts(t *testing.T) { if exec.Command("sh", "../script").Run() != nil { t.Fail() } }
`)
	writeScript := func(text string) {
		writeFile(t, "script", text)
		// Go caches no result that depends on a file of the last two seconds.
		if err := os.Chtimes("script", time.Time{}, time.Now().Add(-time.Minute)); err != nil {
			t.Fatal(err)
		}
	}
	const args = "-log=log.json -- -vet=off ./..."

	writeScript("true")
	runCommand(t, args, true, "2 passed, 0 failed")
	runCommand(t, args, true, "2 passed, 0 failed", "sample/reads\t(cached)")
	writeScript("false")
	runCommand(t, args, false, "0 passed, 2 failed")
}
