package layout

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// mergeCentredRows repairs the rows around bilingual labels. Such a label is printed on two lines, one per
// language, with its value centred vertically beside them. The value is moved into the row of the upper line.
// wordHeight is the typical word height in pixels.
func mergeCentredRows(rows [][]doc.Word, wordHeight int) [][]doc.Word {
	for i := 1; i+1 < len(rows); i++ {
		upper, between, lower := boxOf(rows[i-1]), boxOf(rows[i]), boxOf(rows[i+1])
		if between[0] > max(upper[2], lower[2]) && value.Abs(upper[0]-lower[0]) < wordHeight &&
			Overlap(upper, between) > 0 && Overlap(between, lower) > 0 && !hasDigits(rows[i-1]) && !hasDigits(rows[i+1]) {
			rows[i-1] = append(rows[i-1], rows[i]...)
			rows = slices.Delete(rows, i, i+1)
		}
	}
	return rows
}

func boxOf(words []doc.Word) (b doc.Box) {
	for _, w := range words {
		b = b.Union(w.Box)
	}
	return b
}

func hasDigits(words []doc.Word) bool {
	return slices.ContainsFunc(words, func(w doc.Word) bool { return value.HasDigit(w.Text) })
}
