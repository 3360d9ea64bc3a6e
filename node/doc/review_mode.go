package doc

import "slices"

// ReviewMode is a document type's setting for which documents wait for a reviewer.
type ReviewMode string

// The review modes.
const (
	// ReviewAll holds every document until it is approved.
	ReviewAll ReviewMode = "all"
	// ReviewUncertain holds the documents that are uncertain or differ from their layout. It is the default.
	ReviewUncertain ReviewMode = "uncertain"
	// ReviewAfterwards is like ReviewUncertain, but a document whose only holds are changes of text finishes with
	// unverified values, and is reviewed as a spot check. Only user-defined types can have this mode.
	ReviewAfterwards ReviewMode = "afterwards"
	// ReviewNever delivers a document with the statuses of its values instead of holding it. Only user-defined types can
	// have this mode.
	ReviewNever ReviewMode = "never"
)

// MaxDeferredReviews is the number of a type's unchecked deliveries from which ReviewAfterwards delivers no further
// changed document.
const MaxDeferredReviews = 50

// IsReviewDeferred reports whether the document was delivered under ReviewAfterwards, and nobody has approved it since.
func (r Record) IsReviewDeferred() bool {
	return r.State == StateDone && slices.ContainsFunc(r.OpenHolds(), func(h ReviewHold) bool { return h.Deferred })
}

// ReviewModePreview shows what each review mode would have done to a type's reviewed documents.
type ReviewModePreview struct {
	Documents int                `json:"documents"` // the latest reviewed documents that were compared
	Modes     []ReviewModeEffect `json:"modes"`     // those that the type can have, the strictest first
	// Deferred is the number of unchecked deliveries. From MaxDeferred on, changed documents wait for review.
	Deferred    int `json:"deferred"`
	MaxDeferred int `json:"max_deferred"`
}

// ReviewModeEffect counts documents by what one review mode would have done to them.
type ReviewModeEffect struct {
	Mode     ReviewMode `json:"mode"`
	Waiting  int        `json:"waiting"`
	Through  int        `json:"through"`  // finished with accepted values
	Deferred int        `json:"deferred"` // finished with unverified values, to be reviewed afterwards
	// ThroughCorrected and DeferredCorrected count the documents of Through and Deferred that a reviewer corrected or rejected.
	ThroughCorrected  int `json:"through_corrected"`
	DeferredCorrected int `json:"deferred_corrected"`
}
