package ocr

import (
	"math"
	"strings"
	"testing"
)

// counted is what a program counts that saw words[i] n times.
func counted(n string, words ...string) string {
	var out []string
	for _, w := range words {
		text := []rune("    " + w + " ")
		for i := order; i <= len(text); i++ {
			out = append(out, string(text[i-order:i])+n)
		}
	}
	return strings.Join(out, "\n") + "\n"
}

func speller(t *testing.T, counted string) *spelling {
	t.Helper()
	s, err := newSpelling(counted)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// doubted is a line of one word in which the letter at i may be other.
func doubted(w string, i int, p float64, other rune, otherP float64) line {
	var chars []char
	for k, r := range w {
		c := char{letter: letter{r: r, p: 0.999}}
		if k == i {
			c = char{letter: letter{r: r, p: p}, others: []letter{{r: other, p: otherP}}}
		}
		chars = append(chars, c)
	}
	x := word{chars: chars}
	x.spell()
	return line{words: []word{x}}
}

func TestProofread(t *testing.T) {
	t.Parallel()
	s := speller(t, counted("9", "selangor", "hardware", "lot 00"))
	faint := doubted("##########", 0, 0.3, '*', 0.3) // makes the page hard to read
	for _, tt := range []struct {
		name string
		page []line
		want string
	}{
		{"a letter that looks alike", []line{doubted("SCLANGOR", 1, 0.6, 'E', 0.35), faint}, "SELANGOR"},
		{"on a clear page the net knows better", []line{doubted("SCLANGOR", 1, 0.97, 'E', 0.02), doubted(strings.Repeat("#", 99), 0, 1, '*', 0.02)}, "SCLANGOR"},
		{"what nobody spells is left to the net", []line{doubted("XQUVZ", 1, 0.6, 'O', 0.35), faint}, "XQUVZ"},
		{"which digit it is does not follow from others", []line{doubted("73", 1, 0.51, '8', 0.48), faint}, "73"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			s.proofread(tt.page)
			if got := tt.page[0].words[0].text; got != tt.want {
				t.Errorf("got %q, want %q", got, tt.want)
			}
		})
	}
}

func TestFollowsAddsUp(t *testing.T) {
	t.Parallel()
	s := speller(t, counted("3", "total", "totes", "tel: 00"))
	for _, before := range []gram{{}, {0, 0, 0, 0, 't'}, {0, 't', 'o', 't'}, {'x', 'y', 'z', 'z', 'y'}} {
		sum := 0.0
		for _, r := range "toales: 0" { // every letter that was counted
			sum += s.follows(before, r)
		}
		if math.Abs(sum-1) > 1e-9 {
			t.Errorf("after %q all letters together have probability %v", string(before[:]), sum)
		}
	}
}

func TestSpellingThatCannotBeRead(t *testing.T) {
	t.Parallel()
	for _, s := range []string{"", "total\n", "tota9\n", "total9\n\n"} {
		if _, err := newSpelling(s); err == nil {
			t.Errorf("%q was taken for a spelling", s)
		}
	}
}
