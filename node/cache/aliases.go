package cache

// This file keeps former public names working.

// Notes is the former name of [Namespace].
//
// Deprecated: Use [Namespace].
type Notes = Namespace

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
