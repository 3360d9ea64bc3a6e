package locale

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
)

// rule says whether the digits of a number fit each other; known is false for numbers of which nobody
// published how.
type rule func(digits []int) (holds, known bool)

// named are the rules that weights cannot say.
var named = map[string]rule{
	"iso 7064": func(d []int) (bool, bool) { return iso7064(d), true },
	"luhn":     func(d []int) (bool, bool) { return luhn(d)%10 == 0, true },
	"austria":  func(d []int) (bool, bool) { return len(d) == 8 && (luhn(d[:7])+4+d[7])%10 == 0, true },
	"france":   france,
	"britain":  func(d []int) (bool, bool) { return len(d) == 9 && britain(d), true },
}

// Holds says whether the check digits of a number hold that begins with its country's code;
// known is false where the country's rule is not written down here.
func (v VAT) Holds(number string) (holds, known bool) {
	if v.Check == "" {
		return false, false
	}
	check, err := ruleOf(v.Check)
	if err != nil {
		panic("locale: " + err.Error()) // a broken build, found by the package's tests
	}
	return check(digitsOf(number))
}

// ruleOf reads a rule: a name, or weights and what their sum is a multiple of.
func ruleOf(s string) (rule, error) {
	if r := named[s]; r != nil {
		return r, nil
	}
	left, right, ok := strings.Cut(s, " mod ")
	right, zero := strings.CutSuffix(right, " or 0")
	mod, err := strconv.Atoi(right)
	if !ok || err != nil || mod < 2 {
		return nil, fmt.Errorf("%q is no rule for check digits", s)
	}
	var weights []int
	for _, w := range strings.Fields(left) {
		n, err := strconv.Atoi(w)
		if err != nil {
			return nil, fmt.Errorf("%q is no rule for check digits: %w", s, err)
		}
		weights = append(weights, n)
	}
	return func(d []int) (bool, bool) {
		if len(d) != len(weights) {
			return false, true
		}
		sum := weighted(d, weights)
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

func valueOf(d []int) int {
	n := 0
	for _, x := range d {
		n = n*10 + x
	}
	return n
}

func weighted(d, weights []int) int {
	sum := 0
	for i, w := range weights {
		sum += d[i] * w
	}
	return sum
}

// iso7064 is the hybrid system modulo 11,10.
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

// luhn adds digits up, every second one from the end doubled and taken by the sum of its own digits.
func luhn(d []int) int {
	sum := 0
	for i, x := range d {
		if (len(d)-i)%2 == 0 {
			x = x*2/10 + x*2%10
		}
		sum += x
	}
	return sum
}

// france knows the rule for keys of two digits; keys with letters are not published.
func france(d []int) (holds, known bool) {
	if len(d) != 11 {
		return false, false
	}
	return valueOf(d[:2]) == (12+3*(valueOf(d[2:])%97))%97, true
}

// britain knows the rule for numbers of nine digits, of which there are two series.
func britain(d []int) bool {
	sum := weighted(d[:7], []int{8, 7, 6, 5, 4, 3, 2}) + valueOf(d[7:])
	return sum%97 == 0 || (sum+55)%97 == 0
}
