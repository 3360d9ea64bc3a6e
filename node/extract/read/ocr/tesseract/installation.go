package tesseract

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

const (
	probeTimeout = 10 * time.Second
	// probePeriod is how long a probe counts if it failed, or if Tesseract does not name its data folder, as version 4 does not.
	probePeriod = time.Minute
)

// Installation describes the Tesseract on this machine.
type Installation struct {
	Program string // empty if PATH has no Tesseract
	Version string
	Err     error // why Program cannot be used

	dataDir  string
	names    []string // of the installed language data
	stamp    string   // of Program and dataDir when they were probed
	probedAt time.Time
}

// Installation returns the current installation. It starts Tesseract only on the first call and after a change.
func (r *Recogniser) Installation() Installation {
	program, err := exec.LookPath("tesseract")
	if err != nil {
		return Installation{}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	expired := r.found.dataDir == "" && time.Since(r.found.probedAt) > probePeriod
	if expired || r.found.stamp != stampFiles(program, r.found.dataDir) {
		r.found = probe(program)
	}
	return r.found
}

// probe runs program to get its version and its languages.
func probe(program string) Installation {
	found := Installation{Program: program, probedAt: time.Now()}
	version, _, err := run(context.Background(), program, []string{"--version"}, nil, probeTimeout)
	list := ""
	if err == nil {
		list, _, err = run(context.Background(), program, []string{"--list-langs"}, nil, probeTimeout)
	}
	if words := strings.Fields(version); len(words) > 1 {
		found.Version = words[1]
	}
	heading, names, _ := strings.Cut(list, "\n") // List of available languages in "/usr/share/tessdata/" (2):
	if parts := strings.Split(heading, `"`); len(parts) == 3 {
		found.dataDir = parts[1]
	}
	found.names, found.stamp, found.Err = strings.Fields(names), stampFiles(program, found.dataDir), err
	return found
}

// stampFiles returns a string that changes when one of the files, or the list of files in one of the folders, changes.
func stampFiles(paths ...string) string {
	var stamp strings.Builder
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			fmt.Fprintln(&stamp, path, info.Size(), info.ModTime().UnixNano())
		}
	}
	return stamp.String()
}

// Has reports whether Tesseract has the data of the language with the given code of package alphabet.
func (i Installation) Has(code string) bool {
	language, _ := alphabet.Lookup(code)
	return slices.Contains(i.names, language.Tesseract)
}

// Digest identifies what reads the languages with the given codes. It is equal on machines with the same packages, and
// empty if none of the languages is installed.
func (i Installation) Digest(codes []string) string {
	var data []string
	for _, language := range alphabet.Languages {
		if !slices.Contains(codes, language.Code) || !i.Has(language.Code) {
			continue
		}
		var size int64
		if info, err := os.Stat(filepath.Join(i.dataDir, language.Tesseract+".traineddata")); err == nil {
			size = info.Size()
		}
		data = append(data, fmt.Sprintf("%s:%d", language.Tesseract, size))
	}
	if len(data) == 0 {
		return ""
	}
	return "tesseract " + i.Version + " " + strings.Join(data, ",")
}
