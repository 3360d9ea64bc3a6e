package doc

import "cmp"

// WarningCode identifies a kind of warning. Codes and the names of their parameters are stable, and are described in
// docs/reference/codes.md. Clients must accept codes that they do not know.
type WarningCode string

// WarningTrait is a set of properties of a kind of warning, besides its hold.
type WarningTrait uint16

// The traits of warnings.
const (
	// TraitRescan means that the page must be scanned again.
	TraitRescan WarningTrait = 1 << iota
	// TraitReply means that automatic replies report the warning, as they do a request for a new scan.
	TraitReply
	// TraitTypeSpecific means that the warning concerns the type or its fields, so a change of type clears its hold.
	TraitTypeSpecific
	// TraitLasting means that the warning states a fact that no review changes; see [WarningCode.IsLasting].
	TraitLasting
	// TraitTable means that the warning concerns the rows of a table, and is void once another reader replaces them.
	TraitTable
	// TraitDamage means that the file has damage that a copy of its pages may not show.
	TraitDamage
	// TraitLostPages means that damage to the file may have cost whole pages.
	TraitLostPages
	// TraitUnreadText means that a page has text that was not read.
	TraitUnreadText
	// TraitModelFailure means that a language model did not read the document, or that a value of its response was
	// discarded. The warning is a problem until a reviewer has approved the values.
	TraitModelFailure
	// TraitNoResponse means that an LLM request has no usable response.
	TraitNoResponse
	// TraitFlawedResponse means that a model's response may be incomplete, or about another kind of document, so that
	// nothing is learned from it.
	TraitFlawedResponse
)

// noHold declares that a warning is only a note.
const noHold HoldCode = "none"

// warningSpec defines a finding as a warning. A warning that pages, parts or values may be missing always holds.
type warningSpec struct {
	hold    HoldCode // the hold that the warning raises, or noHold; by default the finding's own hold
	problem string   // the problem as which an Extraction reports that hold, in place of the hold's own impact
	traits  WarningTrait
	params  []string // names of the format's operands, in order
	format  string   // the English text
	short   string   // the format if the last parameter is omitted; empty if that parameter is required
}

// unknownWarning stands for a code that this version does not know. It holds, because its meaning is unknown.
var unknownWarning = &warningSpec{hold: HoldIncomplete}

func (c WarningCode) spec() *warningSpec {
	return cmp.Or(findings.byCode[string(c)].warning, unknownWarning)
}

// Hold returns the code of the hold that a warning with this code raises, or "" if the warning is only a note. An
// unknown code raises [HoldIncomplete].
func (c WarningCode) Hold() HoldCode {
	if hold := c.spec().hold; hold != noHold {
		return cmp.Or(hold, HoldCode(c))
	}
	return ""
}

// Has reports whether the code has any of the given traits.
func (c WarningCode) Has(traits WarningTrait) bool { return c.spec().traits&traits != 0 }

// IsLasting reports whether the warning states a fact about the file or the supplier that no review changes.
func (c WarningCode) IsLasting() bool { return c.Has(TraitLasting) || c.Hold().spec().lasting }

// Formats returns the Printf format of the warning's English text, and the format without its last parameter, if that
// parameter is optional.
func (c WarningCode) Formats() (full, short string) { return c.spec().format, c.spec().short }
