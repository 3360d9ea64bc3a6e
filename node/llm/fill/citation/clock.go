package citation

import (
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// ClockTime matches a time of day or a duration: "7:30", "2:30 p.m.".
var ClockTime = regexp.MustCompile(`(?i)\b(\d{1,3}):([0-5]\d)(?::00)?(?: ?([ap])\.?m\b)?`)

// minutesOf returns the minutes that a match of ClockTime stands for.
func minutesOf(match []string) float64 {
	hours := value.Int(match[1])
	switch strings.ToLower(match[3]) {
	case "a":
		hours %= 12
	case "p":
		hours = hours%12 + 12
	}
	return float64(60*hours + value.Int(match[2]))
}

// PrintsTime reports whether text has a time that v, a value of type t, gives in hours, in minutes or on another clock.
func PrintsTime(t doc.FieldType, v, text string) bool {
	return slices.ContainsFunc(ClockTime.FindAllStringSubmatch(text, -1), func(printed []string) bool {
		minutes := minutesOf(printed)
		if pages.IsNumeric(t) {
			return math.Abs(parseFloat(v)) == minutes || math.Abs(math.Abs(parseFloat(v))-minutes/60) < 0.01
		}
		own := ClockTime.FindStringSubmatch(v)
		return own != nil && own[0] == v && minutesOf(own) == minutes
	})
}
