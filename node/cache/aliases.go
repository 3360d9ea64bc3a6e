package cache

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// This file keeps misleading public names working beside the preferred ones.

// Namespace is the preferred name of [Notes].
type Namespace = Notes

// Alike is the former name of [Index.FindDuplicates].
func (x *Index) Alike(f doc.Facts) ([]doc.Summary, error) { return x.FindDuplicates(f) }

// Notes is the former name of [DB.Namespace].
func (d *DB) Notes(component string) *Notes { return d.Namespace(component) }

// After is the former name of [Notes.KeysAfter].
func (n *Notes) After(prefix string, key string, limit int) ([]string, error) {
	return n.KeysAfter(prefix, key, limit)
}

// For is the former name of [Index.WithScope].
func (x *Index) For(s sight.Sight) View { return x.WithScope(s) }
