package locale

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// checkDigitRule reports whether the check digits of a number are valid. known is false if the rule for such
// numbers is not published.
type checkDigitRule func(digits []int) (valid, known bool)

// namedRules are the check digit rules that cannot be expressed as weights.
var namedRules = map[string]checkDigitRule{
	"iso 7064": func(d []int) (bool, bool) { return iso7064(d), true },
	"luhn":     func(d []int) (bool, bool) { return luhnSum(d)%10 == 0, true },
	"austria":  func(d []int) (bool, bool) { return len(d) == 8 && (luhnSum(d[:7])+4+d[7])%10 == 0, true },
	"france":   checkFrenchVAT,
	"britain":  func(d []int) (bool, bool) { return len(d) == 9 && checkBritishVAT(d), true },
}

// Validate reports whether the check digits of a VAT number with its country prefix are valid. known is false if no
// rule is defined for the number.
func (v VAT) Validate(number string) (valid, known bool) {
	if v.Check == "" {
		return false, false
	}
	check, err := parseCheckRule(v.Check)
	if err != nil {
		panic("locale: " + err.Error()) // a broken build, found by the package's tests
	}
	return check(digitsOf(number))
}

// parseCheckRule parses a check digit rule: either a name, or weights and a modulus.
func parseCheckRule(s string) (checkDigitRule, error) {
	if r := namedRules[s]; r != nil {
		return r, nil
	}
	left, right, ok := strings.Cut(s, " mod ")
	right, zero := strings.CutSuffix(right, " or 0")
	mod, err := strconv.Atoi(right)
	if !ok || err != nil || mod < 2 {
		return nil, fmt.Errorf("%q is not a check digit rule", s)
	}
	var weights []int
	for _, w := range strings.Fields(left) {
		n, err := strconv.Atoi(w)
		if err != nil {
			return nil, fmt.Errorf("%q is not a check digit rule: %w", s, err)
		}
		weights = append(weights, n)
	}
	return func(d []int) (bool, bool) {
		if len(d) != len(weights) {
			return false, true
		}
		sum := weightedSum(d, weights)
		last := len(d) - 1
		return sum%mod == 0 || zero && d[last] == 0 && (sum+10*weights[last])%mod == 0, true
	}, nil
}

func digitsOf(s string) []int {
	var d []int
	for _, r := range s {
		if r >= '0' && r <= '9' {
			d = append(d, int(r-'0'))
		}
	}
	return d
}

// digitsToInt returns the decimal digits d as an integer.
func digitsToInt(d []int) int {
	n := 0
	for _, x := range d {
		n = n*10 + x
	}
	return n
}

func weightedSum(d, weights []int) int {
	sum := 0
	for i, w := range weights {
		sum += d[i] * w
	}
	return sum
}

// iso7064 reports whether d has a valid ISO 7064 MOD 11,10 check digit.
func iso7064(d []int) bool {
	if len(d) < 2 {
		return false
	}
	p := 10
	for _, x := range d[:len(d)-1] {
		p = 2 * cmp.Or((x+p)%10, 10) % 11
	}
	return (11-p)%10 == d[len(d)-1]
}

// luhnSum returns the Luhn checksum of d, which is a multiple of 10 for a valid number.
func luhnSum(d []int) int {
	sum := 0
	for i, x := range d {
		if (len(d)-i)%2 == 0 {
			x = x*2/10 + x*2%10
		}
		sum += x
	}
	return sum
}

// checkFrenchVAT validates a French VAT number with a two-digit key. The rule for keys with letters is not
// published.
func checkFrenchVAT(d []int) (valid, known bool) {
	if len(d) != 11 {
		return false, false
	}
	return digitsToInt(d[:2]) == (12+3*(digitsToInt(d[2:])%97))%97, true
}

// checkBritishVAT validates a nine-digit UK VAT number of either series.
func checkBritishVAT(d []int) bool {
	sum := weightedSum(d[:7], []int{8, 7, 6, 5, 4, 3, 2}) + digitsToInt(d[7:])
	return sum%97 == 0 || (sum+55)%97 == 0
}
