package types

import (
	"reflect"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// knownType is a definition that is never modified, with its revision.
type knownType struct {
	definition doc.Type
	revision   func() string
}

func newKnownType(t doc.Type) knownType {
	return knownType{t.ForExtraction(), sync.OnceValue(t.Revision)}
}

var knownShipped = sync.OnceValue(func() map[string]knownType {
	known := map[string]knownType{}
	for _, t := range shipped() {
		known[t.Name] = newKnownType(t)
	}
	return known
})

// knownStored holds the knownType that CacheRevision received last for each name.
var knownStored sync.Map

// CacheRevision makes Revision fast for t, instead of the previous type of that name. Nothing may modify the slices of t
// afterwards.
func CacheRevision(t doc.Type) { knownStored.Store(t.Name, newKnownType(t)) }

// Revision returns t.Revision(). It is much faster for a shipped type and after CacheRevision, because it need not
// encode the labels again.
func Revision(t doc.Type) string {
	t = t.ForExtraction()
	// Shared slices are equal without being read.
	if known, ok := knownShipped()[t.Name]; ok && reflect.DeepEqual(known.definition, t) {
		return known.revision()
	}
	if known, ok := knownStored.Load(t.Name); ok && reflect.DeepEqual(known.(knownType).definition, t) {
		return known.(knownType).revision()
	}
	return t.Revision()
}
