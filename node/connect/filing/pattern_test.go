package filing

import (
	"maps"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// letterType is not filed, and has a field with the name that the pattern uses.
var letterType = doc.Type{Name: "letter", Fields: []doc.FieldSpec{{Name: "patient"}}}

func TestPattern_FollowsRenamedFields(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 1, "P", "1"))
	f.types = []doc.Type{letterType, {Name: "referral", Fields: []doc.FieldSpec{
		{Name: "patient_no", Aliases: []string{"patient"}}, {Name: "serial", Aliases: []string{"number"}},
	}}}
	updated, old := referral("a", 2, "P", "1"), referral("b", 1, "Q", "2")
	updated.Result.Fields[0].Name, updated.Result.Fields[1].Name = "patient_no", "serial"
	f.file(updated, old)
	f.wantStems("P/1", "Q/2")
	if stem, err := (Filing{Pattern: "{patient_no}/{serial}"}).stemOf(old, f.types); stem != "Q/2" {
		t.Errorf("under the new names, the old document is %q (%v)", stem, err)
	}
}

func TestPattern_RemovedFieldChangesNoFile(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 1, "P", "1"))
	before := f.contents(false)
	f.types = []doc.Type{letterType, {Name: "referral", Fields: []doc.FieldSpec{{Name: "number"}}}}
	for _, r := range []doc.Record{referral("a", 2, "", "1"), referral("b", 1, "", "2")} {
		if err := f.try(r); err == nil || !strings.Contains(err.Error(), "{patient}") {
			t.Errorf("filing %s gives %v", r.ID, err)
		}
	}
	if after := f.contents(false); !maps.Equal(before, after) {
		t.Errorf("the files have changed: %q", after)
	}
	f.file(inState(referral("a", 3, "", "1"), doc.StateErased, "user:anna"))
	f.wantStems()
}

func TestPattern_NeedsItsFieldsInEachFiledType(t *testing.T) {
	t.Parallel()
	all := append(types.Shipped(), letterType, doc.Type{Name: "referral", Fields: []doc.FieldSpec{ // without number and date
		{Name: "patient", Type: doc.Identifier}, {Name: "start", Type: doc.Date}, {Name: "total", Type: doc.Money},
	}})
	for _, c := range []struct{ pattern, types, lacking string }{
		{"{number}", "referral", "referral"}, {"{date}", "referral", "referral"}, {"{year}", "referral", "referral"},
		{"{supplier}", "referral", "referral"}, {"{start} {total} {currency}", "referral", ""},
		{"{patient}", "referral letter", ""}, {"{start}", "referral letter", "letter"}, {"{patient}", "", all[0].Name},
		{"{supplier}/{year}/{date} {number} {total} {currency}", "invoice", ""}, {"{supplier} {date} {number}", "bank_statement delivery_note", ""},
		{"{date}", "identity", "identity"}, {defaultPattern + " {id} {reference} {metadata.case}", "", ""},
	} {
		err := Filing{Pattern: c.pattern, Types: strings.Fields(c.types)}.checkFields(all)
		if (err == nil) != (c.lacking == "") || err != nil && !strings.Contains(err.Error(), "type "+c.lacking+" has") {
			t.Errorf("%+v: %v", c, err)
		}
	}
	for pattern, want := range map[string]string{"{patient}": "P", "{number}": "", "{invoice_number}": ""} {
		if stem, err := (Filing{Pattern: pattern}).stemOf(referral("a", 1, "P", ""), all); stem != want || (err == nil) != (want != "") {
			t.Errorf("for all types, %s gives %q (%v)", pattern, stem, err)
		}
	}
}
