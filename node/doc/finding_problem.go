package doc

import "cmp"

// Impact states how a finding affects the verdict on a result.
type Impact uint8

// The impacts of a finding.
const (
	ImpactDoubt   Impact = iota // the result is complete, but doubtful
	ImpactProblem               // the result is incomplete
	ImpactNone                  // a remark, or a routine review that says nothing about the document
)

// problemSpec defines a finding as an [ExtractionProblem]. The function that reports it supplies the message.
type problemSpec struct {
	impact      Impact     // for the reference: the list to which that function adds it
	reason      ReasonCode // the review reason that asks about the field; by default ReasonWarning
	aboutValue  bool       // it concerns a value, and not the document
	valueStatus bool       // the code is also the ValueStatus of that value
}

var unknownProblem = &problemSpec{}

func problemSpecOf(code string) *problemSpec {
	return cmp.Or(findings.byCode[code].problem, unknownProblem)
}

// Reason returns the review reason that asks about the field that p concerns.
func (p ExtractionProblem) Reason() ReasonCode {
	return cmp.Or(problemSpecOf(p.Code).reason, ReasonWarning)
}

// IsAboutValue reports whether p concerns a value, and not the document.
func (p ExtractionProblem) IsAboutValue() bool { return problemSpecOf(p.Code).aboutValue }

// Impact returns how h affects the verdict while it is open, and the code under which an [Extraction] reports h.
func (h ReviewHold) Impact() (_ Impact, code string) {
	switch impact, problem := h.Code.spec().impact, h.Warning.spec().problem; {
	case impact == ImpactNone:
		return ImpactNone, ""
	case problem != "":
		return ImpactProblem, problem
	case impact == ImpactProblem || h.Warning.Has(TraitModelFailure):
		return ImpactProblem, cmp.Or(string(h.Warning), string(h.Code))
	}
	return ImpactDoubt, string(h.Code)
}
