package pageedit

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFindStarts(t *testing.T) {
	t.Parallel()
	for list, want := range map[string][]int{
		"content blank content":                        nil,
		"content blank separator blank content blank":  {4},
		"content separator separator content":          {3},
		"content separator back content":               {2},
		"content separator back separator content":     {4},
		"blank separator content separator blank back": nil,
		"content separator content separator content":  {2, 4},
		"1 blank separator blank 2":                    nil,
		"1 2 separator 1":                              {3},
	} {
		var pages []doc.PageEntry
		for word := range strings.FieldsSeq(list) {
			entry := doc.PageEntry{Role: doc.PageRole(word)}
			if n, err := strconv.Atoi(word); err == nil {
				entry = doc.PageEntry{Role: doc.PageContent, Printed: n, Of: 2}
			}
			pages = append(pages, entry)
		}
		if got := FindStarts(pages); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", list, got, want)
		}
	}
}
