package induction

import (
	"cmp"
	"slices"
)

// tally adds up votes. Ties go to the key that was added first, so that results do not depend on the order of a map.
type tally[K comparable] struct {
	keys  []K
	votes map[K]float64
	total float64
}

func (t *tally[K]) add(key K, weight float64) {
	if t.votes == nil {
		t.votes = map[K]float64{}
	}
	if _, ok := t.votes[key]; !ok {
		t.keys = append(t.keys, key)
	}
	t.votes[key] += weight
	t.total += weight
}

// best returns the key with the most votes, and those votes.
func (t *tally[K]) best() (key K, votes float64) {
	for _, k := range t.keys {
		if t.votes[k] > votes {
			key, votes = k, t.votes[k]
		}
	}
	return key, votes
}

// top returns at most n keys, by descending votes.
func (t *tally[K]) top(n int) []K {
	keys := slices.Clone(t.keys)
	slices.SortStableFunc(keys, func(a, b K) int { return cmp.Compare(t.votes[b], t.votes[a]) })
	return firstN(keys, n)
}

// consensus returns the best key, and reports whether the other votes are few enough to be a teacher's slips.
func (t *tally[K]) consensus() (K, bool) {
	key, votes := t.best()
	others := t.total - votes
	return key, votes > 0 && (others <= 0.06*t.total || others == 1 && votes >= 5)
}

// isSteady reports whether a key that has no vote yet would be a surprise: the votes are unanimous, or at most a third
// of them would be new if they were left out.
func (t *tally[K]) isSteady() bool {
	singles := count(t.keys, func(k K) bool { return t.votes[k] == 1 })
	return len(t.keys) == 1 || t.total > 0 && float64(3*singles) <= t.total
}

// rejects reports whether key departs from steady votes.
func (t *tally[K]) rejects(key K) bool { return t.votes[key] == 0 && t.isSteady() }

// tallies holds a tally for each of several questions.
type tallies[Q, K comparable] map[Q]*tally[K]

func (m tallies[Q, K]) of(question Q) *tally[K] {
	if m[question] == nil {
		m[question] = new(tally[K])
	}
	return m[question]
}

func last[T any](s []T) T { return s[len(s)-1] }

func firstN[T any](s []T, n int) []T { return s[:min(n, len(s))] }

func count[T any](s []T, matches func(T) bool) (n int) {
	for _, x := range s {
		if matches(x) {
			n++
		}
	}
	return n
}

func filter[T any](s []T, keep func(T) bool) (kept []T) {
	for _, x := range s {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

func isSubset[T comparable](a, b []T) bool {
	return !slices.ContainsFunc(a, func(x T) bool { return !slices.Contains(b, x) })
}

// bit returns 1 for true and 0 for false.
func bit(b bool) int {
	if b {
		return 1
	}
	return 0
}
