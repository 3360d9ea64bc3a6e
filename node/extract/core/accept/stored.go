package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// storedMethod marks the proposal of a value that comes with an outcome instead of evidence.
const storedMethod = "stored"

// load returns the assessment of f. If the evidence of f does not account for the field, load modifies f: it appends
// evidence that does. That is the case for a reader's new field, which becomes the first proposal. It is also the case
// for a table cell, a field that was stored without evidence, and one that a program has edited: these keep their outcome.
func load(f *doc.Field) assessment {
	if len(f.Evidence) > 0 {
		rule, _ := findRule(f.DecidedBy)
		if a := assess(f.Evidence); a.describes(f) && f.Accepted == rule.Accepts {
			return a
		}
	}
	hasOutcome := f.Accepted || f.Before > 0 || len(f.Evidence)+len(f.Checks)+len(f.FailedChecks) > 0
	if hasOutcome {
		f.Evidence = slices.Concat(f.Evidence, storedChecks(*f), storedDecision(*f))
	} else {
		f.Evidence = []doc.Evidence{{By: readerOf(*f), Effect: doc.EffectProposes, Reason: f.Method, Value: f.Value, Confidence: f.Confidence}}
	}
	a := assess(f.Evidence)
	if a.writeTo(f); hasOutcome {
		f.DecidedBy = storedRule(*f)
	}
	return a
}

// readerOf returns the reader that produced f.
func readerOf(f doc.Field) doc.EvidenceSource {
	switch {
	case f.Source == doc.FromPerson:
		return doc.ByReviewer
	case isExact(f.Source) || f.Source == doc.FromForm:
		return doc.ByExactSource
	case f.Source == doc.FromLLMLocal || f.Source == doc.FromLLMCloud:
		return doc.ByModel
	case f.Method == MethodTemplate:
		return doc.ByTemplate
	case f.Method == MethodSupplier:
		return doc.BySupplierList
	}
	return doc.ByRules
}

// The values of doc.Field.Method that identify a reader.
const (
	MethodTemplate = "template"
	MethodSupplier = "supplier"
)

// storedChecks returns evidence that reproduces the value, confidence and checks of f.
func storedChecks(f doc.Field) []doc.Evidence {
	out := []doc.Evidence{{By: readerOf(f), Effect: doc.EffectProposes, Reason: storedMethod, Value: f.Value, Confidence: f.Confidence}}
	if f.Before > 0 {
		out[0].Confidence = f.Before
		out = append(out, doc.Evidence{By: Recalibrated.By, Effect: Recalibrated.Effect, Reason: Recalibrated.Code, Confidence: f.Confidence})
	}
	for _, name := range f.Checks {
		out = append(out, doc.Evidence{By: doc.ByStoredResult, Effect: doc.EffectSupports, Reason: name})
	}
	for _, name := range f.FailedChecks {
		out = append(out, doc.Evidence{By: doc.ByStoredResult, Effect: doc.EffectContradicts, Reason: name})
	}
	return out
}

// storedDecision returns evidence that reproduces the acceptance of f.
func storedDecision(f doc.Field) []doc.Evidence {
	var r *Reason
	switch {
	case f.Accepted && f.Passed:
		r = Approved
	case f.Accepted && f.Confidence == 1 && (f.Source == doc.FromPerson || slices.Contains(f.Checks, "approved")):
		r = Reviewed
	case f.Accepted && len(f.FailedChecks) > 0:
		r = Kept
	case f.Accepted:
		r = storedAccepted
	case f.Type != doc.Table && (isExact(f.Source) || slices.Contains(f.Checks, Proven)) && len(f.FailedChecks) == 0:
		r = storedUnverified // an objection that left no trace, such as a language model's
	default:
		return nil
	}
	return []doc.Evidence{{By: r.By, Effect: r.Effect, Reason: r.Code}}
}

// storedRule returns the code of a rule that agrees with the acceptance of f until the next decision.
func storedRule(f doc.Field) string {
	if f.Accepted {
		return "stored"
	}
	return ""
}

// Reconsider returns f with its value, confidence and checks, but without its acceptance or any other evidence. The
// next decision then shows what the policy makes of those alone. It is meant for simulations.
func Reconsider(f doc.Field) doc.Field {
	f.Evidence, f.Accepted, f.Passed, f.DecidedBy = storedChecks(f), false, false, ""
	return f
}

// Unconfirm returns f with its value, its position and its failed checks, but with no evidence that could accept it. It is
// for a value that was verified as another field than the one that it now fills.
func Unconfirm(f doc.Field, maxConfidence float64) doc.Field {
	failed, isPrinted := f.FailedChecks, slices.Contains(f.Checks, FoundOnPage)
	f.Evidence, f.Checks, f.FailedChecks, f.Accepted, f.Passed, f.DecidedBy = nil, nil, nil, false, false, ""
	f.Confidence, f.Before = min(f.Confidence, maxConfidence), 0
	if isPrinted {
		Check(&f, FoundOnPage, true)
	}
	for _, name := range failed {
		Check(&f, name, false)
	}
	return f
}

// AsPart returns f as a part of a structured value. Like a table cell, a part keeps its checks but not its evidence.
func AsPart(f doc.Field) doc.Field {
	f.Evidence = nil
	return f
}
