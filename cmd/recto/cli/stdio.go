package cli

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/recto-edge/recto/node/sys/terminal"
)

// Stdio is the file name that means standard input or standard output.
const Stdio = "-"

// maxInputBytes limits the standard input that InputPath holds in memory. It equals the default limit of a document.
const maxInputBytes = 512 << 20

// stdin returns standard input, to be read in place of a file. A second call is a usage error.
func (s Session) stdin() (io.Reader, error) {
	if s.run.stdinUsed {
		return nil, s.UsageError("only one file can be read from standard input (-)")
	}
	s.run.stdinUsed = true
	return s.In, nil
}

// Open opens the file at path for reading, or returns standard input if path is "-".
func (s Session) Open(path string) (io.ReadCloser, error) {
	if path != Stdio {
		return os.Open(path)
	}
	in, err := s.stdin()
	return io.NopCloser(in), err
}

// InputPath replaces the path "-", if paths contain it, by the path of a copy of standard input. The copy is held
// in memory, because it may be a secret.
func (s Session) InputPath(paths ...*string) error {
	return s.copyStdin(paths, maxInputBytes, func() (*os.File, error) {
		fd, err := unix.MemfdCreate("stdin", unix.MFD_CLOEXEC)
		return os.NewFile(uintptr(fd), "stdin"), err
	})
}

// LargeInputPath is like InputPath for input of any size. The copy is a nameless file in the temporary folder.
func (s Session) LargeInputPath(paths ...*string) error {
	return s.copyStdin(paths, 1<<62, func() (*os.File, error) {
		f, err := os.CreateTemp("", "recto-stdin-")
		if err != nil {
			return nil, err
		}
		return f, os.Remove(f.Name())
	})
}

// copyStdin replaces the path "-" by the path of a new file with up to limit bytes of standard input.
func (s Session) copyStdin(paths []*string, limit int64, create func() (*os.File, error)) error {
	for _, path := range paths {
		if *path != Stdio {
			continue
		}
		in, err := s.stdin()
		if err != nil {
			return err
		}
		f, err := create()
		if err != nil {
			return fmt.Errorf("cannot store standard input (%w): name a file instead", err)
		}
		s.run.stdinCopy = f
		switch n, err := io.Copy(f, io.LimitReader(in, limit+1)); {
		case err != nil:
			return fmt.Errorf("cannot store standard input (%w): name a file instead", err)
		case n == 0:
			return errors.New("standard input is empty: pipe a file into the command, or name a file instead of -")
		case n > limit:
			return fmt.Errorf("standard input is larger than %d MiB: name a file instead", limit>>20)
		}
		*path = descriptorPath(f)
	}
	return nil
}

// descriptorPath returns a path at which this process can open f again, although f has no name.
func descriptorPath(f *os.File) string { return fmt.Sprintf("/proc/self/fd/%d", f.Fd()) }

// RestoreStdinName replaces the path of the copy of standard input in text by "-".
func (s Session) RestoreStdinName(text string) string {
	if s.run == nil || s.run.stdinCopy == nil {
		return text
	}
	return strings.ReplaceAll(text, descriptorPath(s.run.stdinCopy), Stdio)
}

// ReadFile returns the content of the file at path, or of standard input if path is "-".
func (s Session) ReadFile(path string) ([]byte, error) {
	if err := s.InputPath(&path); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}

// Content is the kind of data that a command writes to standard output.
type Content bool

// The kinds of content. Binary data is never written to a terminal.
const (
	Text   Content = false
	Binary Content = true
)

// Stdout reserves standard output for a file, and returns a writer that passes bytes to a file or pipe unchanged.
// It returns a usage error if standard output is needed for something else, or cannot display the content.
func (s Session) Stdout(content Content) (io.Writer, error) {
	switch {
	case s.JSON():
		return nil, s.UsageError("--json and the file would both go to standard output: name a file, or omit --json")
	case s.run.stdoutUsed:
		return nil, s.UsageError("only one file can be written to standard output (-)")
	case content == Binary && terminal.IsTerminal(s.Out):
		return nil, s.UsageError(ErrBinaryOutput.Error())
	}
	s.run.stdoutUsed = true
	return terminal.ForFile(s.Out), nil
}

// ErrBinaryOutput is the reason for not writing a binary file to a terminal.
var ErrBinaryOutput = errors.New("binary data cannot be written to a terminal: name a file, or redirect standard output")

// OutputPath replaces the path "-", if paths contain it, by the path of a temporary file. After that file is
// written, flush copies it to standard output. Without such a path, flush does nothing.
func (s Session) OutputPath(content Content, paths ...*string) (flush func() error, err error) {
	flush = func() error { return nil }
	for _, path := range paths {
		if *path != Stdio {
			continue
		}
		out, err := s.Stdout(content)
		if err != nil {
			return nil, err
		}
		if s.run.tempDir, err = os.MkdirTemp("", "recto-stdout-"); err != nil {
			return nil, err
		}
		file := filepath.Join(s.run.tempDir, "stdout")
		*path, flush = file, func() error {
			data, err := os.ReadFile(file)
			if err == nil {
				_, err = out.Write(data)
			}
			return err
		}
	}
	return flush, nil
}

// removeTemporaryFiles deletes what InputPath, LargeInputPath and OutputPath have created.
func (s Session) removeTemporaryFiles() {
	if s.run.stdinCopy != nil {
		_ = s.run.stdinCopy.Close()
	}
	if s.run.tempDir != "" {
		_ = os.RemoveAll(s.run.tempDir)
	}
}
