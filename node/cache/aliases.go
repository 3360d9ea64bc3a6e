package cache

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// This file keeps former public names working.

// Notes is the former name of [Namespace].
//
// Deprecated: Use [Namespace].
type Notes = Namespace

// Alike is the former name of [Index.FindDuplicates].
//
// Deprecated: Use [Index.FindDuplicates].
func (x *Index) Alike(f doc.Facts) ([]doc.Summary, error) { return x.FindDuplicates(f) }

// Notes is the former name of [DB.Namespace].
//
// Deprecated: Use [DB.Namespace].
func (d *DB) Notes(component string) *Namespace { return d.Namespace(component) }

// After is the former name of [Notes.KeysAfter].
//
// Deprecated: Use [Notes.KeysAfter].
func (n *Namespace) After(prefix string, key string, limit int) ([]string, error) {
	return n.KeysAfter(prefix, key, limit)
}

// For is the former name of [Index.WithScope].
//
// Deprecated: Use [Index.WithScope].
func (x *Index) For(s sight.Scope) View { return x.WithScope(s) }
