package validate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// This file decides whether a sum is evidence. A sum that holds only because a term was calculated from the other
// terms, or because one printed amount fills two terms, is circular and confirms nothing.

// PartSeparator separates the printed amounts in the Raw text of a value that is their sum.
const PartSeparator = " + "

// DependentTerms returns those of terms, the amounts in one equation, that were not read independently of the others.
// The equation is circular if there are any.
func DependentTerms(terms ...doc.Field) (out []doc.Field) {
	for i, f := range terms {
		if isDependent(f, slices.Concat(terms[:i], terms[i+1:])) {
			out = append(out, f)
		}
	}
	return out
}

// isDependent reports whether f may owe its value to others. Among inferred amounts, only a sum of printed parts that
// include none of the others is independent, such as a tax that is printed once for each rate.
func isDependent(f doc.Field, others []doc.Field) bool {
	switch {
	case f.Source == doc.FromPerson:
		return false
	case slices.Contains(f.FailedChecks, accept.FoundOnPage): // a language model calculated the amount
		return true
	case !isInferred(f):
		return slices.ContainsFunc(others, func(o doc.Field) bool { return f.Source != doc.FromXML && IsSamePrint(f, o) && !isInferred(o) })
	}
	parts := printedParts(f)
	return len(parts) < 2 || f.Source != doc.FromText && f.Source != doc.FromOCR || slices.ContainsFunc(others, func(o doc.Field) bool {
		return slices.ContainsFunc(printedParts(o), func(part string) bool { return slices.Contains(parts, part) })
	})
}

func isInferred(f doc.Field) bool {
	return f.Method == accept.Derived || accept.Has(f, accept.Inferred)
}

func printedParts(f doc.Field) []string { return strings.Split(f.Raw, PartSeparator) }

// IsSamePrint reports whether a and b were read from the same text on the page.
func IsSamePrint(a, b doc.Field) bool {
	return a.Box != nil && b.Box != nil && a.Page == b.Page && *a.Box == *b.Box && a.Value == b.Value
}

// HoldsByConstruction reports whether the named field of fs takes part in equations of t, and all of them are circular
// and hold.
func HoldsByConstruction(t doc.Type, fs []doc.Field, name string) bool {
	sums := SumsWith(t, fs, name)
	return len(sums) > 0 && !slices.ContainsFunc(sums, func(sum SumResult) bool { return !sum.Holds() || sum.Confirms() })
}
