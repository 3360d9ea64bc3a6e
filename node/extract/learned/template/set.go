package template

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	// shards is the number of parts of the index. Adding a sample to a clone copies only the parts that change.
	shards = 1024
	// maxPostings is the number of samples that the index keeps under one key: the newest. It bounds the cost of a
	// lookup, however many suppliers print the same word or number.
	maxPostings = 8
)

// Set is an index of samples. Its contents depend only on which samples were added, not on their order. A nil Set
// is empty. A Set may be read concurrently, but not while a sample is added: add to a Clone.
type Set struct {
	samples []*Sample
	index   [shards]map[uint64][]*Sample
	owned   [shards]bool // parts that no other Set shares
	sum     [sha256.Size]byte
}

// Clone returns a copy of s to which samples can be added while s is being read.
func (s *Set) Clone() *Set {
	if s == nil {
		return &Set{}
	}
	return &Set{samples: slices.Clip(s.samples), index: s.index, sum: s.sum}
}

// Len returns the number of samples.
func (s *Set) Len() int {
	if s == nil {
		return 0
	}
	return len(s.samples)
}

// Add adds a sample.
func (s *Set) Add(sample *Sample) {
	s.samples = append(s.samples, sample)
	for _, key := range sample.indexKeys() {
		s.insert(key, sample)
	}
	s.toggleSum(sample)
}

// WithSamples returns a new Set of the given samples. It does not change s, but reuses its index for the samples that
// s has too, which is several times faster than adding them.
func (s *Set) WithSamples(samples []*Sample) *Set {
	next, removed := s.Clone(), map[*Sample]bool{}
	for _, sample := range next.samples {
		removed[sample] = true
	}
	var kept, added []*Sample
	for _, sample := range samples {
		if removed[sample] {
			kept = append(kept, sample)
			delete(removed, sample)
		} else {
			added = append(added, sample)
		}
	}
	next.samples = kept
	next.unindex(removed)
	for _, sample := range added {
		next.Add(sample)
	}
	return next
}

// unindex takes samples that have left s.samples out of the index and the digest. Older samples move up into the
// posting lists that were full.
func (s *Set) unindex(removed map[*Sample]bool) {
	refill := map[uint64]bool{}
	for sample := range removed {
		s.toggleSum(sample)
		for _, key := range sample.indexKeys() {
			postings := s.lookup(key)
			at := slices.Index(postings, sample)
			switch {
			case at < 0:
			case len(postings) > 1 && len(postings) < maxPostings:
				s.writablePart(key)[key] = slices.Concat(postings[:at], postings[at+1:])
			default:
				delete(s.writablePart(key), key)
				if len(postings) == maxPostings {
					refill[key] = true
				}
			}
		}
	}
	if len(refill) == 0 {
		return
	}
	for _, sample := range slices.Backward(s.samples) { // usually newest first, so that few lists are copied
		for _, key := range sample.indexKeys() {
			if refill[key] {
				s.insert(key, sample)
			}
		}
	}
}

// insert adds a sample to the posting list of a key, if it is among the newest.
func (s *Set) insert(key uint64, sample *Sample) {
	old := s.lookup(key)
	if at, _ := slices.BinarySearchFunc(old, sample, newestFirst); at < maxPostings {
		s.writablePart(key)[key] = slices.Concat(old[:at], []*Sample{sample}, old[at:min(len(old), maxPostings-1)])
	}
}

// writablePart returns the part of the index that holds a key, after copying the part if another Set shares it.
func (s *Set) writablePart(key uint64) map[uint64][]*Sample {
	part := key % shards
	if !s.owned[part] {
		own := make(map[uint64][]*Sample, len(s.index[part])+1)
		maps.Copy(own, s.index[part])
		s.index[part], s.owned[part] = own, true
	}
	return s.index[part]
}

// toggleSum adds a sample to the digest, or removes one that was added.
func (s *Set) toggleSum(sample *Sample) {
	encoded, err := json.Marshal(sample)
	if err != nil {
		panic("template: cannot marshal a sample: " + err.Error()) // strings and numbers always do
	}
	for i, b := range sha256.Sum256(encoded) {
		s.sum[i] ^= b
	}
}

// Digest identifies the contents of s.
func (s *Set) Digest() string {
	if s.Len() == 0 {
		return ""
	}
	return hex.EncodeToString(s.sum[:8])
}

// Find returns the sample with the given digest, or nil.
func (s *Set) Find(digest string) *Sample {
	if found := s.lookup(keyOf("digest", digest)); len(found) > 0 && found[0].Digest() == digest {
		return found[0]
	}
	return nil
}

// MarshalJSON encodes the samples, newest first.
func (s *Set) MarshalJSON() ([]byte, error) {
	return json.Marshal(slices.SortedFunc(slices.Values(s.samples), newestFirst))
}

// UnmarshalJSON decodes samples and rebuilds the index.
func (s *Set) UnmarshalJSON(data []byte) error {
	var samples []*Sample
	if err := json.Unmarshal(data, &samples); err != nil {
		return fmt.Errorf("decode layout samples: %w", err)
	}
	*s = Set{}
	for _, sample := range samples {
		if sample != nil {
			maps.DeleteFunc(sample.Fields, func(_ string, f *fieldSample) bool { return f == nil })
			s.Add(sample)
		}
	}
	return nil
}

func newestFirst(a, b *Sample) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID)) }

// lookup returns the newest samples under a key, newest first.
func (s *Set) lookup(key uint64) []*Sample {
	if s == nil {
		return nil
	}
	return s.index[key%shards][key]
}

func keyOf(parts ...string) uint64 {
	h := fnv.New64a()
	for _, part := range parts {
		h.Write(append([]byte(part), 0))
	}
	return h.Sum64()
}

func cellIndexKey(cell hash) uint64   { return uint64(cell) }
func markIndexKey(mark string) uint64 { return keyOf("mark", mark) }

// verdictIndexKey is the key of the samples on which a text was confirmed or replaced as the value of a field.
func verdictIndexKey(supplier, field, text string) uint64 {
	return keyOf("verdict", supplier, field, value.Squash(text))
}

// SupplierKey normalises a supplier's name.
func SupplierKey(name string) string { return value.Squash(name) }

func (s *Sample) indexKeys() []uint64 {
	keys := []uint64{keyOf("digest", s.Digest())}
	for _, cell := range s.Cells {
		keys = append(keys, cellIndexKey(cell))
	}
	for _, name := range s.Names {
		for _, cell := range name.Cells {
			keys = append(keys, cellIndexKey(cell))
		}
	}
	if key := hashOf(lettersOf(SupplierKey(s.Supplier))); key != 0 {
		keys = append(keys, cellIndexKey(key))
	}
	for _, mark := range s.Marks {
		keys = append(keys, markIndexKey(mark))
	}
	for _, c := range s.Choices {
		keys = append(keys, choiceIndexKey(c.Supplier, c.Field))
	}
	for key := range s.Notes {
		keys = append(keys, key)
	}
	supplier := SupplierKey(s.Supplier)
	for name, f := range s.Fields {
		for _, text := range []string{f.Value, f.Wrong} {
			if !f.Literal || text == "" {
				continue
			}
			keys = append(keys, verdictIndexKey(supplier, name, text))
			if supplier != "" && SupplierKey(f.Value) == supplier { // the name of the supplier itself
				keys = append(keys, verdictIndexKey("", name, text))
			}
		}
	}
	return sortedSet(keys, len(keys))
}

// IsRejected reports whether a reviewer replaced text as the value of a field on a document of the matched
// supplier, and nobody has confirmed it since. If the supplier is unknown, it reports this for names that were
// wrongly taken for any supplier's.
func (m *Match) IsRejected(spec doc.FieldSpec, text string) bool {
	for _, sample := range m.set.lookup(verdictIndexKey(SupplierKey(m.Supplier), spec.Name, text)) {
		if f := sample.Fields[spec.Name]; f != nil && (sample.Supplier != "" || slices.Contains(m.Samples, sample)) {
			return f.Wrong != "" && Same(spec.Type, f.Wrong, text)
		}
	}
	return false
}

// Layouts groups the samples for which keep returns true by supplier and layout. Groups and their samples are
// ordered newest first.
func (s *Set) Layouts(keep func(*Sample) bool) (out [][]*Sample) {
	if s == nil {
		return nil
	}
	kept := slices.DeleteFunc(slices.Clone(s.samples), func(x *Sample) bool { return !keep(x) })
	slices.SortFunc(kept, newestFirst)
	for _, sample := range kept {
		i := slices.IndexFunc(out, func(group []*Sample) bool {
			return SupplierKey(group[0].Supplier) == SupplierKey(sample.Supplier) && similarity(group[0].Words, sample.Words) >= minSupplierSimilarity
		})
		if i < 0 {
			i, out = len(out), append(out, nil)
		}
		out[i] = append(out[i], sample)
	}
	return out
}
