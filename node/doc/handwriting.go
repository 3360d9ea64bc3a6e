package doc

import "slices"

// The entries in [Field.FailedChecks] of a value that must be read from the image of its page.
const (
	// CheckLegible fails if OCR is unsure of a character of the value.
	CheckLegible = "legible"
	// CheckNotStruck fails if a line runs through the value, or handwriting has joined its printed digits.
	CheckNotStruck = "not-struck-out"
	// CheckEntryRead fails if the field has no value, but writing follows its label. Page and Box locate the writing.
	CheckEntryRead = "entry-read"
	// CheckSignatureSeen fails if only the ink beside a label, or its absence, states whether a form is signed.
	CheckSignatureSeen = "signature-seen"
)

// NeedsImage reports whether f is in doubt because of the ink on its page, so that only a person or a language model
// that sees the image can settle it.
func (f Field) NeedsImage() bool {
	return !f.IsVerified() && slices.ContainsFunc(f.FailedChecks, func(check string) bool {
		return check == CheckLegible || check == CheckNotStruck || check == CheckEntryRead || check == CheckSignatureSeen
	})
}

// IsUnreadEntry reports whether f has no value, although the page has writing in its place. Such a field holds its
// document for review, even if it is optional.
func (f Field) IsUnreadEntry() bool {
	return f.Value == "" && f.Type != Table && !f.Accepted && f.NeedsImage()
}
