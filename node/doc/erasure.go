package doc

// ErasurePreview describes what erasing a document would leave behind.
type ErasurePreview struct {
	// Blocked is the legal hold or retention period that forbids erasing the document itself, if any.
	Blocked *Error `json:"blocked,omitempty"`
	// SharesPagesWith lists the other documents that contain pages of it, containers before their contents.
	SharesPagesWith []RelatedDocument `json:"shares_pages_with"`
	// SharesPagesWithHidden counts such documents outside the caller's access scope.
	SharesPagesWithHidden int `json:"shares_pages_with_hidden,omitempty"`
	// Duplicates lists the documents in the caller's access scope that are, or may be, duplicates of it. One of them may
	// be the invoice that is to be paid.
	Duplicates []RelatedDocument `json:"duplicates,omitempty"`
}

// RelatedDocument is a document that contains pages of a document that is to be erased.
type RelatedDocument struct {
	ID       ID     `json:"id"`
	Name     string `json:"name"`
	State    State  `json:"state"`
	Replaced bool   `json:"replaced,omitempty"`
	// Role states whether it is a document, a container or a replaced document.
	Role DocumentRole `json:"role,omitempty"`
	// OtherPages counts its further pages, without blank pages.
	OtherPages int `json:"other_pages"`
	// KeptPages counts those of OtherPages that also are in a document outside SharesPagesWith. The rest are lost if
	// all of SharesPagesWith are erased.
	KeptPages int `json:"kept_pages,omitempty"`
	// EraseFirst is set if it may be a container of the document. A container leaves a limited access scope once a
	// document within it is erased.
	EraseFirst bool `json:"erase_first,omitempty"`
	// Blocked is the legal hold or retention period that forbids erasing it, if any.
	Blocked *Error `json:"blocked,omitempty"`
	// RequestedBy is who has asked to erase it, if that request awaits a second person.
	RequestedBy string `json:"requested_by,omitempty"`
}
