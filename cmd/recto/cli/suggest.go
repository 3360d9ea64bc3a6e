package cli

import "strings"

// suggest returns "; did you mean …?" with the names that are most similar to typed, each preceded by prefix. It
// compares the last word of a name, and returns "" if no name is similar.
func suggest(typed string, names []string, prefix string) string {
	const maxSuggestions = 3
	typed = strings.ToLower(typed)
	var best []string
	bestDistance := min(2, (len(typed)+1)/3) // short words differ too little to allow two mistakes
	for _, name := range names {
		distance := bestDistance + 1
		word := name[strings.LastIndex(name, " ")+1:]
		switch {
		case len(typed) > 2 && strings.HasPrefix(word, typed):
			distance = 1
		case len(typed) <= len(word)+bestDistance:
			distance = editDistance(typed, word)
		}
		if distance < bestDistance {
			best, bestDistance = nil, distance
		}
		if distance == bestDistance && len(best) < maxSuggestions {
			best = append(best, prefix+name)
		}
	}
	if len(best) == 0 {
		return ""
	}
	return "; did you mean " + strings.Join(best, " or ") + "?"
}

// editDistance returns the number of bytes to insert, delete, replace or swap with their neighbour to turn a into b.
func editDistance(a, b string) int {
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			switch {
			case i == 0 || j == 0:
				d[i][j] = i + j
			case a[i-1] == b[j-1]:
				d[i][j] = d[i-1][j-1]
			default:
				d[i][j] = 1 + min(d[i-1][j], d[i][j-1], d[i-1][j-1])
				if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
					d[i][j] = min(d[i][j], 1+d[i-2][j-2])
				}
			}
		}
	}
	return d[len(a)][len(b)]
}
