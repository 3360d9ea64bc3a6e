// Package dataset reads the lists of the public data sets, and installs the sets.
package dataset

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/lab/data/internal/convert"
)

const listFile = "list.json"

// Set is a data set, as its list describes it.
type Set struct {
	Name      string   `json:"-"`
	Licence   string   `json:"licence"`
	Labels    string   `json:"labels"`    // who labelled the documents
	Converter string   `json:"converter"` // a key of convert.Converters; empty if the labels are beside the list
	Sources   []Source `json:"sources"`

	own tree // the files beside the list, which become part of the set
}

// Source lists the files that a set takes from one commit.
type Source struct {
	Repository string `json:"repository"` // owner/name
	Commit     string `json:"commit"`
	Licence    string `json:"licence"` // of the repository, if the set's licence does not cover it
	Files      []File `json:"files"`
}

// File is a document in a repository.
type File struct {
	Blob
	Name       string `json:"name"`       // the path in the set
	Labels     *Blob  `json:"labels"`     // the publisher's labels, in the same commit
	Line       int    `json:"line"`       // see convert.Document
	Attachment string `json:"attachment"` // see convert.Document
}

// Blob is a path in a commit, with the hash of its content.
type Blob struct {
	Path   string `json:"path"`
	SHA256 string `json:"sha256"`
}

// blobs returns the source's documents and label files, each once.
func (s Source) blobs() (blobs []Blob) {
	seen := map[Blob]bool{}
	for _, f := range s.Files {
		for _, b := range []*Blob{&f.Blob, f.Labels} {
			if b != nil && !seen[*b] {
				blobs, seen[*b] = append(blobs, *b), true
			}
		}
	}
	return blobs
}

// Load reads the named sets, or all if there are no names, from dir, which has a folder for each set.
func Load(dir string, names []string) ([]Set, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var known []string
	for _, e := range entries {
		if e.IsDir() {
			known = append(known, e.Name())
		}
	}
	if len(names) == 0 {
		names = known
	}
	sets := make([]Set, len(names))
	for i, name := range names {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("the data set %q cannot be downloaded (see docs/develop/data.md); choose from: %s", name, strings.Join(known, " "))
		}
		if sets[i], err = loadSet(filepath.Join(dir, name)); err != nil {
			return nil, fmt.Errorf("%s: %w", filepath.Join(dir, name, listFile), err)
		}
	}
	return sets, nil
}

func loadSet(dir string) (Set, error) {
	own, err := readTree(dir)
	if err != nil {
		return Set{}, err
	}
	set := Set{Name: filepath.Base(dir), own: own}
	decoder := json.NewDecoder(bytes.NewReader(own[listFile]))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&set); err != nil {
		return Set{}, err
	}
	delete(own, listFile)
	return set, set.validate()
}

var (
	commitPattern = regexp.MustCompile(`^[0-9a-f]{40}$`)
	hashPattern   = regexp.MustCompile(`^[0-9a-f]{64}$`)
)

func (s Set) validate() error {
	if s.Licence == "" || s.Labels == "" || len(s.Sources) == 0 {
		return errors.New("licence, labels and sources are required")
	}
	if s.Converter != "" && convert.Converters[s.Converter] == nil {
		return fmt.Errorf("the converter %q is unknown", s.Converter)
	}
	taken := map[string]bool{}
	for _, source := range s.Sources {
		if !commitPattern.MatchString(source.Commit) {
			return fmt.Errorf("%s needs a full commit ID", source.Repository)
		}
		for _, b := range source.blobs() {
			if !hashPattern.MatchString(b.SHA256) {
				return fmt.Errorf("%q needs a SHA-256", b.Path)
			}
		}
		for _, f := range source.Files {
			if !fs.ValidPath(f.Name) || taken[f.Name] || s.own[f.Name] != nil {
				return fmt.Errorf("the name %q must be a unique path inside the set", f.Name)
			}
			taken[f.Name] = true
		}
	}
	return nil
}
