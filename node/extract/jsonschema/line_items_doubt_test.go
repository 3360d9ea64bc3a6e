package jsonschema

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestAbsentLineItemsAreNotCalledIncomplete(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Fields: []doc.FieldSpec{{Name: "items", Type: doc.Table, Hint: doc.RoleLineItems.Hint()}}}
	for status, isIncomplete := range map[doc.LineItemStatus]bool{doc.LineItemsMissing: false, doc.LineItemsPartial: true} {
		if got := withLineItemDoubt(nil, typ, status); len(got) != 1 || strings.Contains(got[0].Message, "incomplete") != isIncomplete {
			t.Errorf("%s: got %+v", status, got)
		}
	}
}
