package doctypes

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// maxStoredType is the size limit of a stored type in bytes. It leaves room below the limit of a setting, 256 KiB, for
// the other members of a history entry.
const maxStoredType = 255 << 10

// storedType is the form in which a type is stored. A type that is too large because of its JSON Schemas is stored without
// them, and also whole in Packed.
type storedType struct {
	doc.Type
	Packed []byte `json:"packed,omitempty"` // JSON, compressed with gzip
	// FollowsBuiltIn marks a built-in type that differs from the shipped definition at most in its rules, its deadline,
	// its identifying fields and AlwaysAsk. Its other members are those of the running release.
	FollowsBuiltIn bool `json:"follows_built_in,omitempty"`
}

// storedChange is the form in which a history entry is stored.
type storedChange struct {
	doc.TypeChange
	Packed         []byte `json:"packed,omitempty"` // as in storedType
	FollowsBuiltIn bool   `json:"follows_built_in,omitempty"`
}

// pack returns the stored form of t. Errors: TooLarge, for an imported type.
func pack(t doc.Type) (storedType, error) {
	raw, err := json.Marshal(t)
	if err != nil || len(raw) <= maxStoredType || len(t.Schema) == 0 {
		return storedType{Type: t, FollowsBuiltIn: hasShippedDefinition(t)}, err
	}
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write(raw) // a buffer takes everything
	_ = w.Close()
	t.Schema, t.Fields = nil, withoutSchemas(t.Fields)
	out := storedType{Type: t, Packed: packed.Bytes()}
	if raw, err = json.Marshal(out); len(raw) > maxStoredType {
		err = doc.Errorf(doc.TooLarge, "type %s is larger than %d KiB when stored: shorten the descriptions in its JSON Schema, or remove properties", t.Name, maxStoredType>>10)
	}
	return out, err
}

// hasShippedDefinition reports whether t reads documents exactly as the built-in type of its name does.
func hasShippedDefinition(t doc.Type) bool {
	shipped, err := types.Find(types.Shipped(), t.Name)
	return err == nil && types.Revision(shipped) == types.Revision(t)
}

func withoutSchemas(specs []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(specs)
	for i := range out {
		out[i].Schema, out[i].Pointer, out[i].Structured, out[i].Columns = nil, "", false, withoutSchemas(out[i].Columns)
	}
	return out
}

func (s storedType) unpack() (t doc.Type, err error) {
	if s.FollowsBuiltIn {
		if t, err := types.Find(types.Shipped(), s.Name); err == nil {
			t.Rules, t.DueWithin, t.IdentifiedBy, t.AlwaysAsk = s.Rules, s.DueWithin, s.IdentifiedBy, s.AlwaysAsk
			return t, nil
		}
	}
	if s.Packed == nil {
		return s.Type, nil
	}
	r, err := gzip.NewReader(bytes.NewReader(s.Packed))
	if err == nil {
		err = json.NewDecoder(r).Decode(&t)
	}
	if err != nil {
		return t, fmt.Errorf("document type %s: %w", s.Name, err)
	}
	return t, nil
}
