package doc

import "slices"

// Notice is a warning from extraction, classified for display.
type Notice struct {
	Text string
	Asks bool // the reviewer must act; otherwise the notice only describes the file
	// Question reports that the review screen presents the notice as a question: which type the document has, or
	// whether the file is a single document.
	Question bool
	// Again reports that the document is unreadable and must be scanned again.
	Again bool
	// NotifySender reports that an automatic reply reports the notice to the document's sender.
	NotifySender bool
	Code         WarningCode
}

// Notices returns the extraction warnings of r for display. Each Notice states whether the reviewer must act on
// the warning.
func (r Result) Notices() []Notice {
	var out []Notice
	for _, w := range r.WarningDetails {
		hold := w.Code.Hold()
		out = append(out, Notice{
			Text:         w.Text,
			Asks:         hold != "" && hold.Reason() != ReasonApprovalRequired,
			Question:     hold.Reason() == ReasonUncertainType || hold.Reason() == ReasonPossibleSplit,
			Again:        w.Code.Has(TraitRescan),
			NotifySender: w.Code.Has(TraitRescan | TraitReply),
			Code:         w.Code,
		})
	}
	return out
}

// IsTypeUncertain reports whether extraction was uncertain about the document's type.
func (r Result) IsTypeUncertain() bool {
	return slices.ContainsFunc(r.WarningDetails, func(w Warning) bool { return w.Code.Hold().Reason() == ReasonUncertainType })
}

// NoTypeFits reports whether the document matches none of the configured document types. t is the type that was
// assigned to the document. The classification must be uncertain. In addition, either t is the catch-all type, or
// an LLM saw the whole document and found no matching type.
func (r Result) NoTypeFits(t Type) bool {
	return r.IsTypeUncertain() && (t.OpenKeys || r.Guess != nil && r.Guess.Type == "")
}
