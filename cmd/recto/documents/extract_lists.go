package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	listcommand "github.com/recto-edge/recto/cmd/recto/lists"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/lists"
	"github.com/recto-edge/recto/node/reader"
)

// fileLists holds the reference lists of "recto extract --list" by name. It implements reflist.Source.
type fileLists struct {
	paths   map[string]string
	formats reflist.Formats // by LIST.COLUMN
	lists   map[string]*reflist.List
}

// registerLists defines the flags of reference lists in fs, and makes those lists the source of o.
func registerLists(fs *flag.FlagSet, o *reader.FileOptions) *fileLists {
	l := &fileLists{paths: map[string]string{}, formats: reflist.Formats{}, lists: map[string]*reflist.List{}}
	fs.Func("list", "reference list for the rules of a type, as `NAME=FILE`, with the key in its first column; repeatable", l.add)
	fs.Func("column-format", "format of a list's column, as `LIST.COLUMN=FORMAT`; see recto lists import; repeatable", l.formats.Set)
	o.Lists = l
	return l
}

// add notes the list that arg, NAME=FILE, names.
func (l *fileLists) add(arg string) error {
	name, path, ok := strings.Cut(arg, "=")
	if !ok || name == "" || l.paths[name] != "" {
		return errors.New("write NAME=FILE, and use each name once")
	}
	l.paths[name] = path
	return nil
}

// load reads the lists for the rules of the types in o. It reports to w, and refuses, what an import would.
func (l *fileLists) load(o reader.FileOptions, w io.Writer) error {
	formats := map[string]reflist.Formats{}
	for name := range l.paths {
		formats[name] = reflist.Formats{}
	}
	for path, format := range l.formats {
		name, column, _ := strings.Cut(path, ".")
		if formats[name] == nil {
			return fmt.Errorf("--column-format %s names no list: write LIST.COLUMN=FORMAT, with a name of --list", path)
		}
		formats[name][column] = format
	}
	if len(l.paths) == 0 {
		return nil
	}
	types, _ := jsonschema.LoadTypes(o.TypesDir) // the extraction reports an error
	if o.Schema != nil {
		types = append(types, *o.Schema)
	}
	for _, name := range slices.Sorted(maps.Keys(l.paths)) {
		content, err := os.ReadFile(l.paths[name])
		var report reflist.Import
		if err == nil {
			options := reflist.ImportOptions{File: l.paths[name], Formats: formats[name]}
			l.lists[name], report, err = lists.ReadFor(types, name, content, options, cmp.Or(o.Encoding, o.DefaultEncoding))
		}
		if err != nil {
			return fmt.Errorf("--list %s: %w", name, err)
		}
		listcommand.PrintWarnings(w, name, report)
	}
	return nil
}

// List implements reflist.Source.
func (l *fileLists) List(_ context.Context, name string) (*reflist.List, error) {
	if l.lists[name] == nil {
		return nil, &doc.Error{Code: doc.NotFound, Message: name}
	}
	return l.lists[name], nil
}
