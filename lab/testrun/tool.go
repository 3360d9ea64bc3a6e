package main

import (
	"errors"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// runTool runs a tool for go test -toolexec. In place of linking, it takes a binary that the earlier run has kept.
func runTool(o options, command []string) error {
	// Building the test binaries takes longer than running them, and a quarter less with fewer garbage collections.
	if err := errors.Join(os.Setenv("GOGC", "off"), os.Setenv("GOMEMLIMIT", "1GiB")); err != nil {
		return err
	}
	program, err := exec.LookPath(command[0])
	if err != nil {
		return err
	}
	output, id := parseLink(command)
	pkg := strings.TrimSuffix(os.Getenv("TOOLEXEC_IMPORTPATH"), ".test")
	for _, log := range o.after {
		kept := filepath.Join(keptFolder(log, pkg), id)
		if _, err := os.Stat(kept); err == nil && id != "" {
			return errors.Join(linkOrCopy(kept, output), os.Remove(kept))
		}
	}
	if id == "" || !o.keep {
		return syscall.Exec(program, command, os.Environ())
	}
	linker := exec.Command(program, command[1:]...)
	linker.Stdout, linker.Stderr = os.Stdout, os.Stderr
	if err := linker.Run(); err != nil {
		return err
	}
	if err := os.MkdirAll(keptFolder(o.log, pkg), 0o777); err != nil {
		return err
	}
	return linkOrCopy(output, filepath.Join(keptFolder(o.log, pkg), id))
}

// parseLink returns the output file and the action ID of a linker command, and an empty ID for any other command.
// The action ID is Go's hash of all inputs of the binary: its packages, the flags and the toolchain.
func parseLink(command []string) (output, id string) {
	o := slices.Index(command, "-o")
	buildID := slices.IndexFunc(command, func(arg string) bool { return strings.HasPrefix(arg, "-buildid=") })
	if filepath.Base(command[0]) != "link" || o < 0 || buildID < 0 {
		return "", ""
	}
	id, _, _ = strings.Cut(strings.TrimPrefix(command[buildID], "-buildid="), "/")
	return command[o+1], id
}

// binariesFolder returns the folder of the binaries that the run with this log keeps.
func binariesFolder(log string) string { return besideLog(log, "-binaries") }

// keptFolder returns the folder of one package's binary.
func keptFolder(log, pkg string) string {
	return filepath.Join(binariesFolder(log), url.PathEscape(pkg))
}

// linkOrCopy makes a hard link to an executable file, or a copy on another file system.
func linkOrCopy(from, to string) error {
	if os.Link(from, to) == nil {
		return nil
	}
	source, err := os.Open(from)
	if err != nil {
		return err
	}
	defer source.Close()
	partial, err := os.OpenFile(to+".partial", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o777)
	if err != nil {
		return err
	}
	_, err = io.Copy(partial, source)
	if err := errors.Join(err, partial.Close()); err != nil {
		return err
	}
	return os.Rename(partial.Name(), to)
}
