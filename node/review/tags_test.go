package review

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestTagged(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ has, add, remove, want []string }{
		{nil, []string{" ask  Anna ", "", "project 7"}, nil, []string{"ask Anna", "project 7"}},
		{[]string{"ask Anna"}, []string{"ASK ANNA"}, nil, []string{"ask Anna"}},
		{[]string{"ask Anna", "urgent"}, []string{"paid"}, []string{"Ask Anna"}, []string{"urgent", "paid"}},
		{[]string{"urgent"}, nil, []string{"urgent"}, nil},
	} {
		if got, err := editTags(c.has, c.add, c.remove); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%q and %q without %q: %q, %v", c.has, c.add, c.remove, got, err)
		}
	}
	for _, bad := range [][]string{{"a,b"}, {strings.Repeat("x", maxTagLength+1)}, {"a\x00b"}, strings.Fields("a b c d e f g h i j k l m n o p q r s t u v w")} {
		if got, err := editTags(nil, bad, nil); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%q: %q, %v", bad, got, err)
		}
	}
}

func TestTaggedRefusesLongLists(t *testing.T) {
	t.Parallel()
	long := slices.Repeat([]string{"a"}, maxRequestTags+1)
	for _, lists := range [][2][]string{{long, nil}, {nil, long}} {
		if _, err := editTags(nil, lists[0], lists[1]); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("adding %d and removing %d tags: %v", len(lists[0]), len(lists[1]), err)
		}
	}
}
