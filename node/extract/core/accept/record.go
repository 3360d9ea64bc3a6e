package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// A reader builds a doc.Field with its value, confidence and position. That is its proposal. From then on, only the
// functions in this file change the value, the confidence and the checks, by appending evidence. They update these
// members at once, so that later checks can rely on earlier ones. Acceptance changes only in Decide.

// Propose adds candidate, another reader's value for f, with the evidence about that value. If the reader has
// precedence, f becomes candidate and Propose returns true. Either way f keeps its earlier evidence. f may be a zero
// Field.
func Propose(f *doc.Field, candidate doc.Field) bool {
	if load(&candidate); f.Name == "" {
		*f = candidate
		return true
	}
	current, proposal := load(f), candidate.Evidence[0]
	if !current.yieldsTo(proposal) {
		f.Evidence = slices.Concat(f.Evidence, []doc.Evidence{proposal})
		return false
	}
	candidate.Evidence = slices.Concat(f.Evidence, candidate.Evidence)
	*f = candidate
	return true
}

// Record appends evidence for the reason r to f.
func Record(f *doc.Field, r *Reason) { RecordValue(f, r, "", 0) }

// RecordFigure appends evidence for a reason that refers to a confidence, such as Threshold.
func RecordFigure(f *doc.Field, r *Reason, figure float64) { RecordValue(f, r, "", figure) }

// RecordValue appends evidence for a reason that suggests or amends a value, or quotes the page.
func RecordValue(f *doc.Field, r *Reason, value string, confidence float64) {
	record(f, doc.Evidence{By: r.By, Effect: r.Effect, Reason: r.Code, Value: value, Confidence: confidence})
}

// Check records that the value of f passed or failed the named check.
func Check(f *doc.Field, name string, passed bool) {
	effect := doc.EffectContradicts
	if passed {
		effect = doc.EffectSupports
	}
	record(f, doc.Evidence{By: doc.ByCheck, Effect: effect, Reason: name})
}

// Withdraw records that the outcome of the named checks no longer applies to f, because their inputs have changed.
func Withdraw(f *doc.Field, names ...string) {
	for _, name := range names {
		if slices.Contains(f.Checks, name) || slices.Contains(f.FailedChecks, name) {
			record(f, doc.Evidence{By: doc.ByCheck, Effect: doc.EffectWithdraws, Reason: name})
		}
	}
}

// Forget removes the evidence for the reason r from f. Unlike Withdraw, it restores the evidence that r has voided.
func Forget(f *doc.Field, r *Reason) {
	f.Evidence = slices.DeleteFunc(slices.Clone(f.Evidence), func(e doc.Evidence) bool { return e.By == r.By && e.Reason == r.Code })
	if len(f.Evidence) > 0 {
		a := assess(f.Evidence)
		a.writeTo(f)
	}
}

// ForCells calls visit for each cell of the table f, after copying the rows, which other fields may share.
func ForCells(f *doc.Field, visit func(cell *doc.Field)) {
	f.Rows = cloneRows(f.Rows)
	for _, row := range f.Rows {
		for i := range row {
			visit(&row[i])
		}
	}
}

// Has reports whether evidence for the reason r counts for the chosen value of f.
func Has(f doc.Field, r *Reason) bool {
	a := load(&f)
	return a.has(r)
}

// record appends e unless it adds nothing, so that a repeated check or review does not make the record grow.
func record(f *doc.Field, e doc.Evidence) {
	a := load(f)
	old := a
	a.add(e)
	isNew := !a.describes(f) || a.threshold != old.threshold || !slices.Equal(a.reasons, old.reasons)
	if isNew || e.Effect == doc.EffectSuggests && !slices.Contains(f.Evidence, e) {
		f.Evidence = slices.Concat(f.Evidence, []doc.Evidence{e}) // copies of f share the old slice
		a.writeTo(f)
	}
}

// Clone returns a copy of the table cell or single value f that shares neither its evidence nor its box with f.
func Clone(f doc.Field) doc.Field {
	f.Checks, f.FailedChecks = slices.Clone(f.Checks), slices.Clone(f.FailedChecks)
	f.Alternatives, f.Evidence = slices.Clone(f.Alternatives), slices.Clone(f.Evidence)
	if f.Box != nil {
		f.Box = new(*f.Box)
	}
	return f
}
