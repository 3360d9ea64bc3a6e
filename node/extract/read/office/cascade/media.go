package cascade

import (
	"regexp"
	"slices"
	"strings"
)

// screen holds the features of the device for which media queries are evaluated. Lengths are in pixels.
var screen = map[string]string{
	"width": "1280", "height": "800", "device-width": "1280", "device-height": "800",
	"orientation": "landscape", "prefers-color-scheme": "light", "hover": "hover", "pointer": "fine",
	"-webkit-min-device-pixel-ratio": "0", // a common test for WebKit
}

var (
	mediaFeature    = regexp.MustCompile(`\(([^()]*)\)`)
	rangeComparison = regexp.MustCompile(`[<>]=?|=`)
)

// matchesMedia reports whether a list of media queries applies to screen. An empty list does.
func matchesMedia(list string) bool {
	return slices.ContainsFunc(strings.Split(strings.ToLower(list), ","), func(query string) bool {
		words := strings.Fields(mediaFeature.ReplaceAllString(query, " "))
		matching := !slices.ContainsFunc(words, func(word string) bool {
			return !slices.Contains([]string{"not", "only", "and", "or", "all", "screen"}, word)
		})
		features, met := mediaFeature.FindAllStringSubmatch(query, -1), 0
		for _, m := range features {
			if matchesFeature(strings.Join(strings.Fields(m[1]), "")) {
				met++
			}
		}
		matching = matching && (met == len(features) || met > 0 && slices.Contains(words, "or"))
		return matching != slices.Contains(words, "not")
	})
}

// matchesFeature evaluates a test such as "max-width:600px" or "400px<width<=700px".
func matchesFeature(test string) bool {
	if name, value, ok := strings.Cut(test, ":"); ok {
		if feature, ok := strings.CutPrefix(name, "min-"); ok {
			test = feature + ">=" + value
		} else if feature, ok := strings.CutPrefix(name, "max-"); ok {
			test = feature + "<=" + value
		} else {
			return screen[name] == strings.TrimSuffix(value, "px")
		}
	}
	operands := rangeComparison.Split(test, -1)
	for i, operand := range operands {
		if value, ok := screen[operand]; ok {
			operands[i] = value
		}
	}
	for i, operator := range rangeComparison.FindAllString(test, -1) {
		a, okA := pixels(operands[i])
		b, okB := pixels(operands[i+1])
		if !okA || !okB || !(operator[0] == '<' && a < b || operator[0] == '>' && a > b || strings.HasSuffix(operator, "=") && a == b) {
			return false
		}
	}
	return len(operands) > 1
}
