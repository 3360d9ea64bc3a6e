package index

import (
	"encoding/base64"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// sortPosition returns the key of a document in the index for order. key is its row key, and s its summary.
func sortPosition(order doc.Order, key []byte, s doc.Summary) []byte {
	if order == doc.Oldest {
		return key
	}
	return sortKey(order, sortIndexOf(order).mark, key, s)
}

// formatSortCursor returns the cursor of the page behind the sortPosition after. A cursor holds a position instead of a
// count, so that the page is the same if earlier documents have left or joined the list.
func formatSortCursor(order doc.Order, after []byte) string {
	return string(order) + "." + base64.RawURLEncoding.EncodeToString(after)
}

// parseSortCursor reverses formatSortCursor. It returns nil for the first page.
func parseSortCursor(order doc.Order, text string) (after []byte, err error) {
	if text == "" {
		return nil, nil
	}
	encoded, hasOrder := strings.CutPrefix(text, string(order)+".")
	after, err = base64.RawURLEncoding.DecodeString(encoded)
	if !hasOrder || err != nil || len(after) < rowKeySize || order != doc.Oldest && after[0] != sortIndexOf(order).mark {
		return nil, doc.Errorf(doc.Invalid, "invalid cursor for this list: %q", text)
	}
	return after, nil
}
