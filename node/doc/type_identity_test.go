package doc

import (
	"slices"
	"strings"
	"testing"
)

func identifiedType(names ...string) Type {
	return Type{Name: "referral", IdentifiedBy: names, Fields: []FieldSpec{
		{Name: "patient", Type: Identifier, Aliases: []string{"client"}}, {Name: "seen", Type: Date}, {Name: "codes", Type: Text, Repeated: true},
	}}
}

func TestIdentifiedBy_IsValidated(t *testing.T) {
	t.Parallel()
	invoice := identifiedType("patient")
	invoice.Name = TypeBooked
	for want, typ := range map[string]Type{
		`has no field "ward"`: identifiedType("ward"), "one value": identifiedType("codes"), "twice": identifiedType("seen", "seen"), "its own way": invoice,
	} {
		if err := typ.Validate(); CodeOf(err) != Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want %q", typ.IdentifiedBy, err, want)
		}
	}
	typ := identifiedType(identifiedType().ProposeIdentifyingFields()...)
	if err := typ.Validate(); err != nil || !slices.Equal(typ.IdentifiedBy, []string{"patient", "seen"}) {
		t.Errorf("proposed %v, error %v", typ.IdentifiedBy, err)
	}
	if typ.Revision() != identifiedType().Revision() || typ.Version() == identifiedType().Version() {
		t.Error("identifying fields must change the version, and keep the revision")
	}
}

func TestTypeFile_KeepsIdentifyingFieldsUnlessStated(t *testing.T) {
	t.Parallel()
	stored := identifiedType("client")
	if got := (TypeFile{Type: identifiedType()}).Definition(stored).IdentifiedBy; !slices.Equal(got, []string{"patient"}) {
		t.Errorf("a file without the member gives %v", got)
	}
	if got := NewTypeFile(identifiedType()).Definition(stored).IdentifiedBy; got != nil {
		t.Errorf("a file with an empty list gives %v", got)
	}
}
