package doc

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
)

// TypeFile is everything that defines a document type, as one JSON object. When it is saved, each absent member other
// than those of Type keeps its stored value.
type TypeFile struct {
	Type
	// Rules and DueWithin hide the members of Type, so that an absent member differs from an empty one.
	Rules     *[]Rule `json:"rules,omitempty"`
	DueWithin *string `json:"due_within,omitempty"`
	// Review and Targets are stored apart from the type, and changing them needs another permission.
	Review  ReviewMode       `json:"review,omitempty"`
	Targets *AccuracyTargets `json:"targets,omitempty"`
}

// AccuracyTargets are the accuracy targets of a type's fields.
type AccuracyTargets struct {
	Default Target            `json:"default"`
	Fields  map[string]Target `json:"fields,omitempty"`
}

// NewTypeFile returns the file of t, which states its rules, its deadline and its identifying fields even if it has none.
func NewTypeFile(t Type) TypeFile {
	if AcceptsIdentifyingFields(t.Name) {
		t.IdentifiedBy = append([]string{}, t.IdentifiedBy...)
	}
	return TypeFile{Type: t, Rules: new(append([]Rule{}, t.Rules...)), DueWithin: &t.DueWithin}
}

// Definition returns the type that f defines. The type has the rules, the deadline and the identifying fields of stored
// unless f states its own.
func (f TypeFile) Definition(stored Type) Type {
	t := f.Type
	t.Rules, t.DueWithin = stored.Rules, stored.DueWithin
	if f.Rules != nil {
		t.Rules = append([]Rule(nil), *f.Rules...)
	}
	if f.DueWithin != nil {
		t.DueWithin = *f.DueWithin
	}
	if t.IdentifiedBy == nil {
		t.IdentifiedBy = stored.IdentifiedBy
	}
	t.IdentifiedBy = t.currentFieldNames(t.IdentifiedBy)
	return t
}

// TypeDiff is what saving a TypeFile would change.
type TypeDiff struct {
	IsNew       bool             `json:"new"`
	Differences []TypeDifference `json:"differences"`
}

// TypeDifference is a member of a TypeFile that would change. For a list, it holds the removed and the added elements.
type TypeDifference struct {
	Path   string `json:"path"`             // such as fields.total.required
	Stored string `json:"stored,omitempty"` // JSON; empty if the member is added
	Saved  string `json:"saved,omitempty"`  // JSON; empty if the member is removed
}

// ForExtraction returns t without the members that have no effect on how a document of the type is read.
func (t Type) ForExtraction() Type {
	t.Rules, t.DueWithin, t.IdentifiedBy, t.Disabled = nil, "", nil, false
	return t
}

// Version identifies an edit of t. Unlike Revision, it also changes with AlwaysAsk, Rules, DueWithin and IdentifiedBy.
func (t Type) Version() string {
	if !t.AlwaysAsk && len(t.Rules) == 0 && t.DueWithin == "" && len(t.IdentifiedBy) == 0 {
		return t.Revision()
	}
	parts := []any{t.Revision(), t.AlwaysAsk, append([]Rule{}, t.Rules...), t.DueWithin}
	if len(t.IdentifiedBy) > 0 {
		parts = append(parts, t.IdentifiedBy)
	}
	b, _ := json.Marshal(parts) // plain values
	sum := sha256.Sum256(b)
	return fmt.Sprintf("sha256:%x", sum[:8])
}

// EnabledTypes returns the types that a new document can get, and those with the names in keep.
func EnabledTypes(all []Type, keep ...string) []Type {
	return slices.DeleteFunc(slices.Clone(all), func(t Type) bool { return t.Disabled && !slices.Contains(keep, t.Name) })
}

// DisabledTypeError returns the Invalid error for an attempt to give a document the named type, which is switched off.
func DisabledTypeError(name string) error {
	const format = "the document type %s is switched off: choose another type, or ask an administrator to switch it on"
	return &Error{Code: Invalid, Detail: DetailUnknownType, Message: fmt.Sprintf(format, name)}
}
