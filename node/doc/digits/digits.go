// Package digits converts the digits and number separators of any script to ASCII.
package digits

import "unicode"

// ASCII returns the ASCII form of a decimal digit, or of the Arabic per cent sign, decimal separator or thousands
// separator. It returns other characters unchanged.
func ASCII(r rune) rune {
	switch {
	case r < '\u0660':
		return r
	case r == '٪':
		return '%'
	case r == '٫':
		return '.'
	case r == '٬':
		return ','
	case !unicode.IsDigit(r):
		return r
	}
	zero := r // Unicode encodes digits in runs from zero to nine
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}
