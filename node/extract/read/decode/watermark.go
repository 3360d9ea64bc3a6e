package decode

import "slices"

// withoutWatermarks returns words without diagonal watermarks and stamps, which overlays returns instead. Diagonal text in
// the size and colour of the level text, such as the heading of a narrow column, remains.
func withoutWatermarks(words []PDFWord) []PDFWord {
	const minSizeRatio, minPaleness, white = 1.5, 96, 250
	if !slices.ContainsFunc(words, func(w PDFWord) bool { return w.Slanted }) {
		return words
	}
	var sizes []float64
	var lumas []int
	diagonal := map[string]bool{} // a tiled watermark repeats few words
	for _, w := range words {
		if w.Slanted {
			diagonal[w.Text] = true
		} else {
			sizes, lumas = append(sizes, w.Size), append(lumas, int(w.Luma))
		}
	}
	if len(diagonal) >= len(sizes) { // the page itself is skewed
		return words
	}
	slices.Sort(sizes)
	slices.Sort(lumas)
	large, pale := minSizeRatio*sizes[len(sizes)/2], lumas[len(lumas)/2]+minPaleness
	return slices.DeleteFunc(slices.Clone(words), func(w PDFWord) bool {
		return w.Slanted && (w.Size >= large || int(w.Luma) >= pale && w.Luma < white)
	})
}
