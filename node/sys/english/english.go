// Package english formats lists for English messages and help texts.
package english

import "strings"

// Or joins alternatives: "a, b or c".
func Or[S ~string](words []S) string {
	var out strings.Builder
	for i, word := range words {
		switch i {
		case 0:
		case len(words) - 1:
			out.WriteString(" or ")
		default:
			out.WriteString(", ")
		}
		out.WriteString(string(word))
	}
	return out.String()
}
