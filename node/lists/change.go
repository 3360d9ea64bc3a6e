package lists

import (
	"cmp"
	"context"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/rules"
)

// maxLists is the number of lists that a cluster can have.
const maxLists = 100

// removedShare limits an import without confirmation: it may remove one entry in removedShare.
const removedShare = 5

var nameForm = regexp.MustCompile(`^[a-z][a-z0-9_]{0,62}$`)

// SuggestName returns a list's name for a file's name.
func SuggestName(file string) string {
	if name := toIdentifier(strings.TrimSuffix(file, path.Ext(file))); nameForm.MatchString(name) {
		return name
	}
	return "list"
}

// Import stores the table in a file as the named list, which it replaces whole or not at all. by is the importing user.
// After an error, the result still describes the table if it could be read. Errors: Invalid, TooLarge, Conflict, Unavailable.
func (s *Store) Import(ctx context.Context, name string, content []byte, o reflist.ImportOptions, by string) (reflist.Import, error) {
	if !nameForm.MatchString(name) {
		_, out, _ := read(content, o, defaults{encoding: s.cfg.Encoding}) // so that a preview keeps its columns; the name is reported first
		return out, doc.Errorf(doc.Invalid, "list name %q: use lower-case letters, digits and _, starting with a letter", name)
	}
	ctx, cancel := context.WithTimeout(ctx, importTimeout)
	defer cancel()
	uses, err := s.currentUses(ctx, name)
	if err != nil {
		return reflist.Import{}, err
	}
	old, exists := s.settings.At(name).Lookup()
	if !exists && len(s.settings.Keys("")) >= maxLists {
		return reflist.Import{}, doc.Errorf(doc.Conflict, "there are already %d reference lists: delete one first", maxLists)
	}
	l, out, err := read(content, o, defaults{encoding: cmp.Or(old.Encoding, s.cfg.Encoding), key: old.Key, formats: old.Formats, uses: ruleUses(uses)})
	out.Replaces = old.Count
	out.List.Name, out.List.VisibleTo, out.List.UsedBy = name, old.VisibleTo, typesOf(uses)
	out.List.ImportedAt, out.List.ImportedBy = time.Now().UTC(), by
	if err == nil {
		err = checkReplacement(old.Info, out.List, o.Key != "", uses)
	}
	if err == nil && exists {
		out.Removes = s.countRemoved(ctx, old, l)
		out.NeedsForce = out.Removes*removedShare > old.Count && !o.Force
	}
	if err != nil || o.DryRun {
		return out, err
	}
	if err := checkEncoding(out); err != nil {
		return out, err
	}
	if out.NeedsForce {
		return out, doc.Errorf(doc.Conflict,
			"the import would remove %d of the list's %d entries: check that the file is complete, then confirm the removal (--force, or force=true)", out.Removes, old.Count)
	}
	next := stored{Info: out.List, Encoding: old.Encoding, Formats: reflist.Formats{}}
	if e := out.Encoding; e != nil && o.Encoding != "" && !strings.HasPrefix(e.Name, "utf") { // Unicode is recognised without a guess
		next.Encoding = e.Name
	}
	chosen, _ := resolveFormats(o.Formats, out) // read has reported an error
	for _, column := range out.List.Columns {
		if format := cmp.Or(chosen[column], old.Formats[column]); format != "" {
			next.Formats[column] = format
		}
	}
	return out, s.replace(ctx, next, l)
}

// countRemoved returns the number of keys of the list old that next lacks. If old is unreadable, only the lengths count.
func (s *Store) countRemoved(ctx context.Context, old stored, next *reflist.List) (n int) {
	former, err := s.load(ctx, old)
	if err != nil {
		return max(0, old.Count-next.Len())
	}
	for i := range former.Len() {
		if _, ok := next.Find(former.Key(i)); !ok {
			n++
		}
	}
	return n
}

// checkReplacement returns an error if next lacks a column of old that rules depend on.
func checkReplacement(old, next reflist.Info, isKeyChosen bool, uses []use) error {
	if old.Key != "" && old.Key != next.Key && !isKeyChosen {
		return doc.Errorf(doc.Conflict, "the file lacks the list's key column %q: add the column, or choose another key column", old.Key)
	}
	for _, u := range uses {
		if u.Column != "" && rules.ColumnIndex(old.Columns, u.Column) >= 0 && rules.ColumnIndex(next.Columns, u.Column) < 0 {
			return doc.Errorf(doc.Conflict, "the file lacks the column %q, which a rule of the type %q uses: add the column, or change the rule first",
				u.Column, u.typeName)
		}
	}
	return nil
}

// replace stores the rows of l, makes them the list that next describes, and deletes the former rows.
func (s *Store) replace(ctx context.Context, next stored, l *reflist.List) error {
	object, err := s.putList(ctx, l)
	if err != nil {
		return err
	}
	var former string
	err = s.settings.At(next.Name).Update(ctx, func(old stored, _ uint64, _ error) (stored, error) {
		if old.Object != object { // a write that reported a conflict may have taken effect
			former = old.Object
		}
		next.Object, next.VisibleTo, next.UsedBy, next.Types = object, old.VisibleTo, nil, nil
		return next, nil
	})
	if err != nil {
		return err // the setting may still have been written, so only Sweep can delete the object
	}
	s.cache(object, l)
	if former != "" {
		s.discard(ctx, former)
	}
	return nil
}

// Delete deletes a list and its content. It refuses a list that rules use, unless force is set. Errors: NotFound, Conflict,
// Unavailable.
func (s *Store) Delete(ctx context.Context, name string, force bool) error {
	uses, err := s.currentUses(ctx, name)
	if err != nil {
		return err
	}
	old, version, _ := s.settings.At(name).Get() // a damaged setting can be deleted too
	switch {
	case version == 0:
		return notFoundError(name)
	case len(uses) > 0 && !force:
		return doc.Errorf(doc.Conflict, "the list is used by the rules of these types: %s. Change those rules first", strings.Join(typesOf(uses), ", "))
	}
	if err := s.settings.At(name).Delete(ctx); err != nil {
		return err
	}
	s.evictUnused()
	if old.Object == "" {
		return nil
	}
	if err := s.cfg.Objects.Delete(ctx, old.Object); err != nil {
		return &doc.Error{Code: doc.Unavailable, Err: err, Message: "the list was removed, but its content cannot be deleted from the store yet: Recto will retry"}
	}
	return nil
}

// SetAccess sets Info.VisibleTo of a list. Errors: NotFound, Unavailable.
func (s *Store) SetAccess(ctx context.Context, name string, typeNames []string) error {
	if err := s.cfg.CatchUp(ctx); err != nil {
		return err
	}
	return s.settings.At(name).Update(ctx, func(old stored, version uint64, err error) (stored, error) {
		if version == 0 {
			return old, notFoundError(name)
		}
		old.VisibleTo = slices.Compact(slices.Sorted(slices.Values(typeNames)))
		return old, err
	})
}
