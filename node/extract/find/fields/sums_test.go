package fields

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// TestProvenChanges: what a sum needs is an answer though something learned thinks it unlikely, if it is an
// optional term and has its sign.
func TestProvenChanges(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Checks: []string{"items-discount?+freight?=net"}, Fields: []doc.FieldSpec{
		{Name: "items", Type: doc.Money}, {Name: "discount", Type: doc.Money}, {Name: "freight", Type: doc.Money}, {Name: "net", Type: doc.Money},
	}}
	for _, c := range []struct {
		field int
		value string
		want  bool
	}{{0, "10.00", false}, {1, "10.00", true}, {1, "-10.00", true}, {2, "10.00", true}, {2, "-10.00", false}, {3, "10.00", false}} {
		if got := mayChange(typ, c.field, []page.Scored{{Candidate: page.Candidate{Value: c.value}}}); got != c.want {
			t.Errorf("%s of %s: %v", typ.Fields[c.field].Name, c.value, got)
		}
	}
}
