package value

// A hole that was punched, a staple, a stamp or a worn fold takes pieces out of the lines at the
// head of a page. What is left is often no name or address to anybody who does not know it.

// Bounds of what is taken for a value with pieces missing.
const (
	tornLeft  = 12 // letters and digits at least that are left
	tornShare = 3  // one in so many may be missing
	tornPiece = 3  // letters at least that a hole takes, and that are left between two: fewer fit anywhere
)

// OnlyWhole gives the one confirmed value that a text is left of; of two houses in a street the
// number may be what is missing.
func OnlyWhole(text string, lasts map[string]int) (whole string, ok bool) {
	for last := range lasts {
		if !torn(text, last) {
			continue
		}
		if ok && Squash(last) != Squash(whole) {
			return "", false
		}
		if !ok || last < whole {
			whole, ok = last, true
		}
	}
	return whole, ok
}

// torn says whether a text is another one with pieces missing, each of which cuts a word: where
// whole words are missing it is another text.
func torn(text, whole string) bool {
	left, n := []rune(Squash(text)), len([]rune(Squash(whole)))
	if len(left) < tornLeft || len(left) > n-tornPiece || len(left) < n-n/tornShare {
		return false
	}
	all := Spell(Fold(whole), nil)
	path, ok := align(left, all.letters, n/tornShare)
	from, to := -1, -1 // the last piece that is missing
	for _, p := range path {
		switch {
		case p.a && (!p.b || substitutionCost(left[p.i], all.letters[p.j]) > 0 || IsDigit(left[p.i]) != IsDigit(all.letters[p.j])):
			return false
		case p.a:
			continue
		case p.j == to:
			to++
			continue
		case to >= 0 && (!all.cut(from, to) || p.j-to < tornPiece):
			return false
		}
		from, to = p.j, p.j+1
	}
	return ok && all.cut(from, to) && (to == len(all.letters) || len(all.letters)-to >= tornPiece)
}

// cut says whether a hole takes the letters from one to another: more than a misreading would, and
// from within a word. A number of which digits are missing is another number.
func (s Spelling) cut(from, to int) bool {
	half := func(i int) bool { return s.within(i) && IsDigit(s.letters[i-1]) && IsDigit(s.letters[i]) }
	return to-from >= tornPiece && (s.within(from) || s.within(to)) && !half(from) && !half(to)
}
