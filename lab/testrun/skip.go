package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
)

// leaveOutPassed removes from the batches the packages whose tests all passed in earlier logs. Test names are
// unique only within a package, so each other package's skip pattern is saved below the folder, for execTestBinary.
func leaveOutPassed(batches []*batch, logs []string, folder string) error {
	earlier := results{}
	for _, path := range logs {
		log, err := os.Open(path)
		if err != nil {
			return fmt.Errorf("read the earlier results: %w; run make verify first", err)
		}
		if err := errors.Join(earlier.read(log, io.Discard, func(string) {}), log.Close()); err != nil {
			return err
		}
	}
	for _, b := range batches {
		var rest []listedPackage
		for _, p := range b.packages {
			ran := earlier.find(p.ImportPath)
			declared, err := p.listTests()
			if err != nil {
				return err
			}
			// A build tag may have hidden some of the tests from the earlier run.
			if ran.complete("") && !slices.ContainsFunc(declared, func(name string) bool { return ran[name] == nil }) {
				continue
			}
			path := patternPath(folder, p.Dir)
			if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(ran.skipPattern()), 0o666)); err != nil {
				return err
			}
			rest = append(rest, p)
		}
		b.packages = rest
	}
	return nil
}

var testDeclaration = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)[^(\s]*)\(`)

// listTests returns the names of the package's tests, fuzz targets and examples.
func (p listedPackage) listTests() ([]string, error) {
	source, err := p.readTestFiles()
	if err != nil {
		return nil, err
	}
	var names []string
	for _, match := range testDeclaration.FindAllSubmatch(source, -1) {
		if name := string(match[1]); name != "TestMain" {
			names = append(names, name)
		}
	}
	return names, nil
}

// readTestFiles returns the concatenated source of the package's test files.
func (p listedPackage) readTestFiles() ([]byte, error) {
	var all []byte
	for _, file := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
		source, err := os.ReadFile(filepath.Join(p.Dir, file))
		if err != nil {
			return nil, err
		}
		all = append(all, source...)
	}
	return all, nil
}

func patternPath(folder, packageDir string) string {
	return filepath.Join(folder, packageDir, "pattern.txt")
}

// execTestBinary replaces this process with a test binary, which go test has started in its package's directory.
func execTestBinary(folder string, command []string) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	pattern, err := os.ReadFile(patternPath(folder, dir))
	if err != nil {
		return err
	}
	return syscall.Exec(command[0], append(command, "-test.skip="+string(pattern)), os.Environ())
}
