package index

import (
	"cmp"
	"encoding/base64"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// sortCursor is the start of a page in a sorted list. It holds a position instead of a count, so that the page is the
// same if earlier documents have left or joined the list.
type sortCursor struct {
	after []byte // the sortPosition of the previous page's last document
	skip  int    // releases before 0.14.0 issued a number of documents instead
}

// sortPosition returns the key of a document in the index for order. key is its row key, and s its summary.
func sortPosition(order doc.Order, key []byte, s doc.Summary) []byte {
	if order == doc.Oldest {
		return key
	}
	return sortKey(order, sortIndexOf(order).mark, key, s)
}

func formatSortCursor(order doc.Order, after []byte) string {
	return string(order) + "." + base64.RawURLEncoding.EncodeToString(after)
}

func parseSortCursor(order doc.Order, text string) (sortCursor, error) {
	if skip, err := strconv.Atoi(cmp.Or(text, "0")); err == nil && skip >= 0 {
		return sortCursor{skip: skip}, nil
	}
	encoded, hasOrder := strings.CutPrefix(text, string(order)+".")
	after, err := base64.RawURLEncoding.DecodeString(encoded)
	if !hasOrder || err != nil || len(after) < rowKeySize || order != doc.Oldest && after[0] != sortIndexOf(order).mark {
		return sortCursor{}, doc.Errorf(doc.Invalid, "invalid cursor for this list: %q", text)
	}
	return sortCursor{after: after}, nil
}
