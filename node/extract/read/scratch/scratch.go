// Package scratch reuses the temporary buffers of image processing, of which every page needs several megabytes.
package scratch

import "sync"

// Pool holds unused slices. The zero value is ready for use. It is safe for concurrent use.
type Pool[T any] struct{ unused sync.Pool }

// Get returns a slice of n zeros.
func (p *Pool[T]) Get(n int) []T {
	s, ok := p.unused.Get().(*[]T)
	if !ok || cap(*s) < n {
		return make([]T, n)
	}
	clear((*s)[:n])
	return (*s)[:n]
}

// Put makes s available to Get. The caller must not use s afterwards.
func (p *Pool[T]) Put(s []T) { p.unused.Put(&s) }

// Bytes is shared by the steps that need a byte for each pixel of a page, so that one buffer serves them all.
var Bytes Pool[uint8]
