package history

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/recto-edge/recto/node/doc"
)

// linearizeTimeout limits the search for the order of one document's accesses.
const linearizeTimeout = 20 * time.Second

// Access is a correction or a successful read of one field of a document. The field is empty at first, and no two
// corrections have the same value.
type Access struct {
	ID         doc.ID
	Member     string
	Value      string
	Start, End time.Duration // on one monotonic clock

	IsWrite   bool
	IsUnknown bool // the correction failed, and may still take effect at any later time
	IsMarked  bool // the read had Recto-Behind
}

// register is the model of a field: a read returns the value of the latest correction.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		a := input.(Access)
		return a.IsWrite || a.Value == state, a.Value
	},
}

// CheckLinearizable returns a violation for each document whose corrections and unmarked reads are not linearizable.
func CheckLinearizable(accesses []Access) (violations []Violation) {
	accesses = slices.DeleteFunc(slices.Clone(accesses), func(a Access) bool { return a.IsMarked })
	wasRead := map[string]bool{}
	for _, a := range accesses {
		wasRead[a.Value] = wasRead[a.Value] || !a.IsWrite
	}
	byDocument := map[doc.ID][]porcupine.Operation{}
	for _, a := range accesses {
		op := porcupine.Operation{Input: a, Call: int64(a.Start), Return: int64(a.End)}
		if a.IsUnknown {
			if !wasRead[a.Value] { // it fits at the end of any order, and would double the search
				continue
			}
			op.Return = math.MaxInt64
		}
		byDocument[a.ID] = append(byDocument[a.ID], op)
	}
	for _, id := range slices.Sorted(maps.Keys(byDocument)) {
		if result := porcupine.CheckOperationsTimeout(register, byDocument[id], linearizeTimeout); result != porcupine.Ok {
			v := Violation{Kind: Stale, ID: id, Text: fmt.Sprintf("Porcupine's verdict on %d accesses is %s", len(byDocument[id]), result)}
			if read, found := findOverwrittenRead(accesses, id); found {
				v.Member, v.Text = read.Member, fmt.Sprintf("%s: the read at %s returned the overwritten value %q", v.Text, read.Start, read.Value)
			}
			violations = append(violations, v)
		}
	}
	return violations
}

// findOverwrittenRead returns an example for the report: a read of a value that had been overwritten before it began.
func findOverwrittenRead(accesses []Access, id doc.ID) (Access, bool) {
	writes := slices.DeleteFunc(slices.Clone(accesses), func(a Access) bool { return a.ID != id || !a.IsWrite || a.IsUnknown })
	acknowledged := map[string]time.Duration{"": -1}
	for _, w := range writes {
		acknowledged[w.Value] = w.End
	}
	for _, read := range accesses {
		since, ok := acknowledged[read.Value]
		if read.ID == id && !read.IsWrite && ok && slices.ContainsFunc(writes, func(w Access) bool { return w.Start > since && w.End < read.Start }) {
			return read, true
		}
	}
	return Access{}, false
}
