package office

import (
	"strconv"
	"strings"
)

const (
	bullet         = "•" // stands for every kind of bullet
	maxListLevels  = 10
	maxMarkerBytes = 64
	maxStyleDepth  = 20 // of styles that are based on other styles
)

// formatOrdinal returns n in the numbering whose first number is first: "a", "A", "i", "I" or "01". Any other
// numbering is decimal.
func formatOrdinal(n int, first string) string {
	const letters, maxLetters, maxRoman = 26, 4, 3999
	var out string
	switch kind := strings.ToLower(first); {
	case kind == "a" && n > 0 && n <= letters*maxLetters:
		out = strings.Repeat(string(rune('a'+(n-1)%letters)), 1+(n-1)/letters)
	case kind == "i" && n > 0 && n <= maxRoman:
		symbols := strings.Fields("m cm d cd c xc l xl x ix v iv i")
		for i, value := range []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1} {
			out, n = out+strings.Repeat(symbols[i], n/value), n%value
		}
	case kind == "01" && n >= 0 && n < 10:
		return "0" + strconv.Itoa(n)
	default:
		return strconv.Itoa(n)
	}
	if first == "A" || first == "I" {
		return strings.ToUpper(out)
	}
	return out
}

// cleanMarker returns the marker of a list item with single spaces, and cut to maxMarkerBytes.
func cleanMarker(marker string) string {
	return strings.Join(strings.Fields(strings.ToValidUTF8(marker[:min(len(marker), maxMarkerBytes)], "")), " ")
}

// listCounter holds the current number at each level of a list.
type listCounter struct {
	numbers [maxListLevels]int
	started [maxListLevels]bool
}

// advance counts an item at the 0-based level, whose first number is start, and restarts the deeper levels.
func (c *listCounter) advance(level, start int) {
	if c.numbers[level]++; !c.started[level] {
		c.numbers[level], c.started[level] = start, true
	}
	clear(c.started[level+1:])
}

// number returns the current number at level, or start if the level has had no item.
func (c *listCounter) number(level, start int) int {
	if !c.started[level] {
		c.numbers[level], c.started[level] = start, true
	}
	return c.numbers[level]
}
