package measure

import (
	"slices"
	"strings"
)

// WithModifiers returns the normalised words, followed by the modifiers with which compounds and inflected words begin:
// "bruttojahresgehalt" adds "brutto" and "jahrlich".
func WithModifiers(words []string) []string {
	out := slices.Clone(words)
	for _, word := range words {
		out = append(out, modifiersOf(word)...)
	}
	return out
}

func modifiersOf(word string) []string {
	for prefix, modifier := range loadWords().Modifiers {
		if rest, found := strings.CutPrefix(word, prefix); found && rest != "" {
			return append(modifiersOf(rest), modifier)
		}
	}
	return nil
}

// basesIn returns the bases that words name, such as net or gross. They compare like units, but have no conversion.
func basesIn(words []string) (out []Unit) {
	for dimension, opposites := range loadWords().Bases {
		for i, names := range opposites {
			if slices.ContainsFunc(names, func(name string) bool { return slices.Contains(words, name) }) {
				out = append(out, Unit{Dimension: dimension, Factor: float64(i)})
			}
		}
	}
	return out
}
