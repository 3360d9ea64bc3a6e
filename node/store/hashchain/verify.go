package hashchain

import "fmt"

// Verifier checks the entries of one node's hash chain in order and collects the problems that it finds.
type Verifier struct {
	// ID of the node whose chain is verified
	Member string
	Told   End // the published end of the chain; Number 0: unknown

	Problems []string

	// number of the entry expected next
	next uint64
	// digest of the previous entry
	prev string
	// the published last entry has been found
	seen bool
}

// addProblem records a formatted problem, prefixed with the node's ID.
func (f *Verifier) addProblem(format string, args ...any) {
	f.Problems = append(f.Problems, f.Member+": "+fmt.Sprintf(format, args...))
}

// IsNext reports whether number is the next entry number in sequence.
func (f *Verifier) IsNext(number uint64) bool { return number == max(f.next, 1) }

// AddEntry verifies the next entry, given its link and its stored bytes.
func (f *Verifier) AddEntry(l Link, raw []byte) { f.AddDigest(l, Digest(raw)) }

// AddDigest verifies the next entry of the hash chain, given the entry's header l and its digest. It records a
// problem if the entry names another node, has the wrong number, or does not refer to the previous entry's digest.
func (f *Verifier) AddDigest(l Link, digest string) {
	f.next = max(f.next, 1)
	if l.Member != f.Member {
		f.addProblem("entry %d claims to belong to node %q", l.Number, l.Member)
	}
	if l.Number != f.next {
		f.addProblem("found entry %d where entry %d was expected", l.Number, f.next)
	} else if (f.prev != "" || l.Number == 1) && l.Prev != f.prev {
		f.addProblem("entry %d does not match the hash of the previous entry", l.Number)
	}
	f.next, f.prev = l.Number+1, digest
	f.seen = f.seen || l.Number == f.Told.Number && digest == f.Told.Digest
}

// MarkModified records that the next entry, with the given name, exists but has been modified and cannot be read.
func (f *Verifier) MarkModified(name string) {
	f.addProblem("an entry was changed: %s", name)
	f.next, f.prev = max(f.next, 1)+1, ""
}

// Finish ends the verification. It records a problem if the published last entry was not seen.
func (f *Verifier) Finish() {
	if f.Told.Number > 0 && !f.seen {
		f.addProblem("entry %d of %s is missing or was changed", f.Told.Number, f.Told.At.Format("2006-01-02 15:04 MST"))
	}
}
