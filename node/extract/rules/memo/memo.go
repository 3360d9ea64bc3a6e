// Package memo caches the results of functions while one document is read.
package memo

// Table caches the results of one function by its argument. The zero value is empty. It is not safe for concurrent use.
type Table[K comparable, V any] struct{ results map[K]V }

// Get returns compute(key), and calls compute only the first time for each key.
func (t *Table[K, V]) Get(key K, compute func(K) V) V {
	v, ok := t.results[key]
	if !ok {
		v = compute(key)
		if t.results == nil {
			t.results = map[K]V{}
		}
		t.results[key] = v
	}
	return v
}
