package documents

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/lists"
)

// fileLists holds the reference lists of "recto extract --list" by name. It implements reflist.Source.
type fileLists map[string]*reflist.List

// add reads the list that arg, NAME=FILE, names. Its first column is the key.
func (l fileLists) add(arg string) error {
	name, path, ok := strings.Cut(arg, "=")
	if !ok || name == "" || l[name] != nil {
		return errors.New("write NAME=FILE, and use each name once")
	}
	content, err := os.ReadFile(path)
	if err == nil {
		l[name], _, err = lists.Read(content, reflist.ImportOptions{File: path})
	}
	if err != nil {
		return fmt.Errorf("read the list: %w", err)
	}
	return nil
}

// List implements reflist.Source.
func (l fileLists) List(_ context.Context, name string) (*reflist.List, error) {
	if l[name] == nil {
		return nil, &doc.Error{Code: doc.NotFound, Message: name}
	}
	return l[name], nil
}
