package doc

import (
	"slices"
	"strings"
	"testing"
)

func TestJoinPages(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		order       JoinOrder
		files, want string // an empty want is an error
	}{
		{JoinAppend, "ab c de", "abcde"},
		{JoinInterleave, "abc ABC", "aAbBcC"},
		{JoinInterleaveReversed, "abc CBA", "aAbBcC"},
		{JoinInterleave, "abc AB", ""},
		{JoinInterleave, "a b c", ""},
		{"shuffle", "a b", ""},
	} {
		var files [][]rune
		for _, file := range strings.Fields(c.files) {
			files = append(files, []rune(file))
		}
		got, err := JoinPages(c.order, files)
		if string(got) != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%s of %q: got %q, %v; want %q", c.order, c.files, string(got), err, c.want)
		}
	}
}

func TestDocumentOfPages_IsTheInverseOfRefs(t *testing.T) {
	t.Parallel()
	own, mixed := []PageRef{{"a", 2}, {"a", 1}}, []PageRef{{"a", 2}, {"b", 1}}
	for _, refs := range [][]PageRef{own, mixed} {
		if got := DocumentOfPages("a", refs).Refs("a"); !slices.Equal(got, refs) {
			t.Errorf("got %v, want %v", got, refs)
		}
	}
	if from := DocumentOfPages("a", own).From; from != nil {
		t.Errorf("the file's own pages name documents: %v", from)
	}
}
