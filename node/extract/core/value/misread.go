package value

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// CertainWord is the confidence from which on a word counts as read beyond doubt. Of eleven
// words in the heads of receipts that are almost one that is known, the six that were
// misread had less, and four of the five that were not had more.
const CertainWord = 0.99

// Bounds of what a misreading is.
const (
	leastSlipped = 6 // characters of a value that may be misread
	slipShare    = 8 // one character in so many may differ
	slipReach    = 8 // characters that are close together
	slipsWithin  = 3 // so many differ among these at most: more are another word
)

// doubtfulNumber is the confidence below which a number may be another one: of those in the heads of
// receipts that had less, one in five was misread, of all others one in sixty.
const doubtfulNumber = 0.95

// Spelling is a text letter by letter, as it was read.
type Spelling struct {
	letters []rune             // and digits, in lower case
	word    []int              // of each, the word it is of
	words   []string           // in the form of Squash
	conf    map[string]float64 // how surely each was read
}

// Spell gives a text, of whose words it is known how surely they were read.
func Spell(text string, conf map[string]float64) Spelling {
	s := Spelling{conf: conf}
	for _, w := range strings.Fields(text) {
		form := Squash(w)
		for _, c := range form {
			s.letters, s.word = append(s.letters, c), append(s.word, len(s.words))
		}
		s.words = append(s.words, form)
	}
	return s
}

// MisreadOf says whether a text may be another one with a few characters misread.
func MisreadOf(text, other string) bool {
	_, ok := Spell(text, nil).mayBe(other)
	return ok
}

// mayBe says whether s may be another text with a few characters misread, here and there, and how
// many of these are digits. A word that was read beyond doubt stays as it is, and says that this
// is another text where the other one has something else in its place. So do more digits than one,
// and a number that was not read badly: next to each other houses differ by as much as a slip.
func (s Spelling) mayBe(other string) (digits int, ok bool) {
	o := Spell(Fold(other), nil)
	whole := o.letters
	limit := len(whole) / slipShare
	if len(whole) < leastSlipped || Abs(len(s.letters)-len(whole)) > limit {
		return 0, false
	}
	path, ok := align(s.letters, whole, limit)
	var slips []int // where in the other text
	for _, p := range path {
		same := p.a && p.b && substitutionCost(s.letters[p.i], whole[p.j]) == 0
		if same && s.letters[p.i] == whole[p.j] {
			continue
		}
		sure := 0.0
		if w := s.wordAt(p, o); w >= 0 {
			sure = s.conf[s.words[w]]
		}
		if sure >= CertainWord && !s.undoubted(p, whole) {
			return 0, false
		}
		if same {
			continue
		}
		if p.a && IsDigit(s.letters[p.i]) || p.b && IsDigit(whole[p.j]) {
			if digits++; digits > 1 || sure >= doubtfulNumber {
				return 0, false
			}
		}
		slips = append(slips, p.j)
	}
	return digits, ok && scattered(slips)
}

// wordAt gives the word of s that a pair is of; -1 for letters that were lost at the edge of a word.
// A digit that is missing there makes another number.
func (s Spelling) wordAt(p pair, other Spelling) int {
	switch {
	case p.a:
		return s.word[p.i]
	case s.within(p.i), IsDigit(other.letters[p.j]) && other.within(p.j+1) && p.i < len(s.word):
		return s.word[p.i]
	case IsDigit(other.letters[p.j]) && other.within(p.j) && p.i > 0:
		return s.word[p.i-1]
	}
	return -1
}

// within says whether a word goes on from letter i-1 to letter i.
func (s Spelling) within(i int) bool { return i > 0 && i < len(s.word) && s.word[i-1] == s.word[i] }

// undoubted says whether OCR may have made a slip without a doubt: it reads a doubled letter
// once, or one twice, and takes shapes for each other, which tell no short words apart.
func (s Spelling) undoubted(p pair, whole []rune) bool {
	switch {
	case p.a && p.b:
		return substitutionCost(s.letters[p.i], whole[p.j]) == 0 && len(s.words[s.word[p.i]]) >= leastWord
	case p.a:
		return doubled(s.letters, p.i)
	}
	return doubled(whole, p.j)
}

// doubled says whether letter i of a text is one of two.
func doubled(text []rune, i int) bool {
	return !IsDigit(text[i]) && (i > 0 && text[i-1] == text[i] || i+1 < len(text) && text[i+1] == text[i])
}

// scattered says whether slips stand here and there: so many close together are another word.
func scattered(slips []int) bool {
	for i := slipsWithin; i < len(slips); i++ {
		if slips[i] < slips[i-slipsWithin]+slipReach {
			return false
		}
	}
	return true
}

// pair is a step of an alignment: letter i of a text and letter j of another one, or only one of them.
type pair struct {
	i, j int
	a, b bool // whether there is a letter i, and j
}

// align gives the shortest way to make b of a; ok is false when more than limit letters differ.
// Shapes that OCR confuses are no difference.
func align(a, b []rune, limit int) (path []pair, ok bool) {
	rows := make([][]int, len(a)+1)
	for i := range rows {
		rows[i] = make([]int, len(b)+1)
		for j := range rows[i] {
			if rows[i][j] = i + j; i > 0 && j > 0 {
				rows[i][j] = min(rows[i-1][j]+1, rows[i][j-1]+1, rows[i-1][j-1]+substitutionCost(a[i-1], b[j-1]))
			}
		}
	}
	if rows[len(a)][len(b)] > limit {
		return nil, false
	}
	for i, j := len(a), len(b); i > 0 || j > 0; {
		switch {
		case i > 0 && j > 0 && rows[i][j] == rows[i-1][j-1]+substitutionCost(a[i-1], b[j-1]):
			i, j = i-1, j-1
			path = append(path, pair{i, j, true, true})
		case i > 0 && rows[i][j] == rows[i-1][j]+1:
			i--
			path = append(path, pair{i, j, true, false})
		default:
			j--
			path = append(path, pair{i, j, false, true})
		}
	}
	slices.Reverse(path)
	return path, true
}

// LinesLike cuts a text into the lines that it was read in, with some letters misread.
func LinesLike(lines []string, text string) []string {
	whole := []rune(Squash(text))
	path, _ := align([]rune(Squash(strings.Join(lines, " "))), whole, len(whole))
	ends, n := map[int]bool{len(whole): true}, 0 // how many letters of the text stand before the end of a line
	for _, l := range lines[:max(0, len(lines)-1)] {
		n += len([]rune(Squash(l)))
		for _, p := range path {
			if p.b && p.i == n-1 {
				ends[p.j+1] = true
			}
		}
	}
	var out []string
	from, seen := 0, 0
	for at, c := range text {
		if letters := len([]rune(Squash(string(c)))); letters > 0 {
			if seen += letters; ends[seen] {
				end := at + utf8.RuneLen(c)
				out = append(out, strings.Trim(text[from:end], " ,.;"))
				from = end
			}
		}
	}
	return out
}
