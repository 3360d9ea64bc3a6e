package ui

import "time"

// TypeChanges is the data of the section that shows a document type's change history.
type TypeChanges struct {
	Frame
	Name string
	List []TypeChange
}

// TypeChange is one version in a document type's history.
type TypeChange struct {
	Digest, By string
	At         time.Time
	Current    bool // the version in use
	// Removed is true if this change deleted the type, and Shipped if this is the built-in version.
	Removed, Shipped bool
	What             []Difference
}

// Difference is one part of a change to a document type: the kind of change, such as "added", and the names of the
// fields or settings concerned.
type Difference struct {
	What  string // added, changed, removed; needed, checks, words
	Names []string
}

// TypeRestore lists what the user has to confirm before a version of a type is restored.
type TypeRestore struct {
	Digest  string // of the version to restore
	Version string // of the stored type
	Losses  []FieldLoss
	// StoredLimits and RestoredLimits are the limits for two-person approval, or "" if that is off.
	StoredLimits, RestoredLimits string
	ChangesRules                 bool // the version has other fields, and also other rules or another deadline
}

// TypeDeletion asks whether to delete a type. If Uses is not empty, it explains why that is impossible.
type TypeDeletion struct{ Uses []TypeReference }

// TypeReference is something that names a type. Kind is a key below "type_delete.use_", and Name may be empty.
type TypeReference struct{ Kind, Name string }
