package doclist

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// AwaitsSecondApproval is the code of the wait reason that replaces doc.ReasonSecondApproval once the first approval has been given.
const AwaitsSecondApproval = "awaits_second_approval"

// waitReasons returns why a document of type t awaits review, with one entry for all fields that share a reason.
// It returns at least one reason.
func (b Builder) waitReasons(s doc.Summary, t doc.Type) []ui.WaitReason {
	var out []ui.WaitReason
	for _, r := range review.ShownReasons(s) {
		reason := ReasonView(r.Code)
		switch {
		case r.Code == doc.ReasonWarning:
			reason.Text = b.Request.Translate(r.Value)
		case r.Code == doc.ReasonRuleFailed: // a cause, or the administrator's message
			reason.Text = b.Request.TranslateIfKnown(r.Value)
		case r.Code == doc.ReasonLayoutChanged:
			reason.Quote = r.Value
		case r.Code == doc.ReasonSecondApproval && len(s.Looks) > 0:
			reason.Code = AwaitsSecondApproval
		}
		at := slices.IndexFunc(out, func(o ui.WaitReason) bool { return o.Code == reason.Code && o.Text == reason.Text })
		if at < 0 {
			at, out = len(out), append(out, reason)
		}
		if r.Field != "" && !r.Code.IsControl() {
			spec, _ := t.Field(r.Field)
			if title := cmp.Or(spec.Title, api.Readable(r.Field)); !slices.Contains(out[at].Fields, title) {
				out[at].Fields = append(out[at].Fields, title)
			}
		}
	}
	slices.SortStableFunc(out, CompareSeverity)
	return out
}

// ReasonView returns the view model of a reason for review, without the fields concerned.
func ReasonView(code doc.ReasonCode) ui.WaitReason {
	return ui.WaitReason{
		Code: string(code), Control: code.IsControl() && code != doc.ReasonSecondApproval, Fraud: code.IsFraudRisk(),
	}
}

// CompareSeverity orders fraud warnings before other payment controls, and payment controls before all other reasons.
func CompareSeverity(a, b ui.WaitReason) int {
	rank := func(r ui.WaitReason) int { return slices.Index([]bool{r.Fraud, r.Control, true}, true) }
	return cmp.Compare(rank(a), rank(b))
}

// explain returns the translated reason why a document is on hold, failed or was rejected, with the name of any
// document that the reason refers to in place of its ID. For a duplicate of a known document, it returns the name of
// the original instead.
func (b Builder) explain(e listing.Entry) (reason, duplicateOf string) {
	reference := e.ReferencedDocument()
	if reference == "" {
		return b.Request.Translate(e.Reason), ""
	}
	name := ""
	if other, err := b.Documents.Get(b.Request.Context(), reference); err == nil {
		name = other.Name
	}
	if e.Status == listing.Duplicate { // without a name, the status says all that the user may know
		return "", name
	}
	return strings.Replace(b.Request.Translate(e.Reason), string(reference), cmp.Or(name, "…"), 1), ""
}
