// Package stack describes what became of a file that may contain several documents, such as a scanned stack.
package stack

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Getter returns the latest revision of a document, or NotFound if the caller may not see it.
type Getter func(doc.ID) (doc.Record, error)

// Documents returns the current documents of file in their order, including file itself unless it is a container. It
// follows parts that were split again, and leaves out those that get does not find. A container that is being processed
// stands for its documents, which may change.
func Documents(file doc.Record, get Getter) (found []doc.Record, err error) {
	seen := map[doc.ID]bool{file.ID: true}
	var visit func(r doc.Record) error
	visit = func(r doc.Record) error {
		role := lifecycle.RoleOf(r)
		if role != doc.AsDocument && role != doc.AsContainer {
			return nil
		}
		if role == doc.AsDocument || !r.State.Settled() {
			found = append(found, r)
		}
		for _, id := range r.Children {
			if seen[id] || !r.State.Settled() {
				continue
			}
			seen[id] = true
			part, err := get(id)
			if err == nil {
				err = visit(part)
			}
			if err != nil && doc.CodeOf(err) != doc.NotFound {
				return err
			}
		}
		return nil
	}
	err = visit(file)
	return found, err
}

// IsStack reports whether r has been split, or may have to be. An e-mail or an archive is no stack.
func IsStack(r doc.Record) bool {
	return lifecycle.RoleOf(r) == doc.AsContainer && r.Result != nil && r.Result.Pages > 0 || isUndecided(r)
}

func isUndecided(r doc.Record) bool {
	return lifecycle.ProgressOf(r) == lifecycle.Review && len(accessscope.ProposedTypes(r)) > 0
}

// Summary counts documents. It has none of their content.
type Summary struct {
	Documents  int         `json:"documents"`
	Types      []TypeCount `json:"types"` // the most frequent first
	Processing int         `json:"processing"`
	Waiting    int         `json:"waiting"`   // for a reviewer or a password
	Undecided  int         `json:"undecided"` // of Waiting: they may contain further documents
	Failed     int         `json:"failed"`
}

// TypeCount is the number of processed documents of one type.
type TypeCount struct {
	Type  string `json:"type"`
	Title string `json:"title"`
	Count int    `json:"count"`
}

// Summarise counts documents. title returns the title of the named type.
func Summarise(documents []doc.Record, title func(typeName string) string) Summary {
	s := Summary{Documents: len(documents), Types: []TypeCount{}}
	for _, r := range documents {
		switch lifecycle.ProgressOf(r) {
		case lifecycle.Processing:
			s.Processing++
			continue
		case lifecycle.Review:
			s.Waiting++
		case lifecycle.Failed:
			s.Failed++
		case lifecycle.Done, lifecycle.Rejected:
		}
		if isUndecided(r) {
			s.Undecided++
		}
		if i := slices.IndexFunc(s.Types, func(c TypeCount) bool { return c.Type == r.Kind() }); i >= 0 && r.Result != nil {
			s.Types[i].Count++
		} else if r.Result != nil {
			s.Types = append(s.Types, TypeCount{Type: r.Kind(), Title: title(r.Kind()), Count: 1})
		}
	}
	slices.SortStableFunc(s.Types, func(a, b TypeCount) int { return cmp.Compare(b.Count, a.Count) })
	return s
}

// Titles returns a function for [Summarise] that yields the translated title of a type in all, or else its name.
func Titles(all []doc.Type, translate func(group, word string) string) func(typeName string) string {
	return func(name string) string {
		if i := slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == name }); i >= 0 && all[i].Title != "" {
			return translate("title", all[i].Title)
		}
		return name
	}
}
