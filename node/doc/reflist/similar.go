package reflist

import (
	"iter"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/textmatch"
)

// Reading states how far the characters of a key can be trusted.
type Reading int

// The readings, from the most to the least reliable.
const (
	Verified    Reading = iota
	Stated              // unverified, but the file states its characters
	Recognised          // unverified, and read from an image
	Handwritten         // unverified, and written by hand
)

// OmittedRow stands for a text in Schema.Omitted among the results of Similar.
const OmittedRow = -1

// Limits of the search for a misread character.
const (
	minSparseLength = 4  // shorter keys, such as country codes, differ in one character by chance
	maxEditLength   = 64 // characters
)

// lookalikes holds the characters that OCR confuses, in pairs and in lower case.
const lookalikes = "06 08 09 17 38 56 68 89 0d 0q 2z 5s 6g 8b 9g ce hn il oq uv"

// similarIndex finds keys by their skeletons.
type similarIndex struct {
	bySkeleton map[string][]int
	byVariant  map[string][]int // by the results of variants, and by the skeletons of omitted texts
	byPart     map[string][]int // by the results of parts
	alphabet   []rune           // of the skeletons

	hasOneLength bool // all skeletons have the same length
	// zerosCount is set if keys of several lengths exist, and some have leading zeros. Otherwise a program may have added
	// or removed the zeros.
	zerosCount bool
	// isDense is set if keys often differ in only one character, as serial numbers do. Such a difference is then no sign
	// of a misreading.
	isDense bool
}

// Similar returns the other rows that key may stand for: those whose key differs only in notation, in an addition such
// as a title or, unless the key is verified, in one character. In a dense list, that character must be one that the given kind of reading can get wrong.
// The first call builds an index. Later calls take the same time for a list of any length.
func (l *List) Similar(key string, reading Reading) (rows []int) {
	x, own := l.similar(), skeleton(key)
	for _, form := range append(x.variants(key, own), own) {
		rows = slices.Concat(rows, x.bySkeleton[form], x.byVariant[form], x.byPart[form])
	}
	for _, part := range x.parts(key) { // two keys that merely share a part, such as "Trading Ltd", are not similar
		rows = slices.Concat(rows, x.bySkeleton[part], x.byVariant[part])
	}
	if reading != Verified {
		for edited := range x.misreadings([]rune(own), reading) {
			rows = append(rows, x.bySkeleton[string(edited)]...)
		}
	}
	if exact, ok := l.Find(key); ok {
		rows = slices.DeleteFunc(rows, func(row int) bool { return row == exact || row == OmittedRow })
	}
	slices.Sort(rows)
	return slices.Compact(rows)
}

func (l *List) indexSimilar() *similarIndex {
	x := &similarIndex{bySkeleton: make(map[string][]int, len(l.rows)), byVariant: map[string][]int{}, byPart: map[string][]int{}}
	skeletons, alphabet, lengths, hasZeros := make([]string, len(l.rows)), map[rune]bool{}, map[int]bool{}, false
	for i, key := range l.keys {
		if skeletons[i] = skeleton(key); skeletons[i] == "" {
			continue
		}
		s := skeletons[i]
		x.bySkeleton[s], lengths[len(s)], hasZeros = append(x.bySkeleton[s], i), true, hasZeros || trimZeros(s) != s
		for _, r := range s {
			alphabet[r] = true
		}
	}
	x.alphabet, x.hasOneLength = slices.Collect(maps.Keys(alphabet)), len(lengths) == 1
	x.zerosCount = hasZeros && !x.hasOneLength
	for i, row := range l.rows {
		for _, variant := range x.variants(row[l.key], skeletons[i]) {
			x.byVariant[variant] = append(x.byVariant[variant], i)
		}
		for _, part := range x.parts(row[l.key]) {
			x.byPart[part] = append(x.byPart[part], i)
		}
	}
	for _, text := range l.schema.Omitted {
		if s := skeleton(text); s != "" {
			for _, form := range append(x.variants(text, s), s) {
				x.byVariant[form] = append(x.byVariant[form], OmittedRow)
			}
		}
	}
	x.isDense = x.hasManyNeighbours(skeletons)
	return x
}

// hasManyNeighbours reports whether more than one in twenty of the skeletons differ from another in one character.
func (x *similarIndex) hasManyNeighbours(skeletons []string) bool {
	const maxSamples, leastHits, share = 200, 5, 20
	samples, hits := 0, 0
	for i := 0; i < len(skeletons); i += 1 + len(skeletons)/maxSamples {
		samples++
		for edited := range x.edits([]rune(skeletons[i]), func(_ []rune, _ int, old, replacement rune) bool { return old != 0 && replacement != 0 }) {
			if x.bySkeleton[string(edited)] != nil {
				hits++
				break
			}
		}
	}
	return hits >= leastHits && hits*share > samples
}

// misreadings yields the skeletons that may have been read as s.
func (x *similarIndex) misreadings(s []rune, reading Reading) iter.Seq[[]byte] {
	isSparse := !x.isDense && len(s) >= minSparseLength
	return x.edits(s, func(s []rune, at int, old, replacement rune) bool {
		switch {
		case isSparse:
			return true
		case old != 0 && replacement != 0:
			isConfused := strings.Contains(lookalikes, string([]rune{min(old, replacement), max(old, replacement)}))
			return reading == Handwritten || isConfused && (reading == Recognised || isDigit(old) != isDigit(replacement))
		case reading == Stated || len(s) < minSparseLength:
			return false
		}
		isDoubled := at > 0 && s[at-1] == max(old, replacement)
		return x.hasOneLength || isDoubled
	})
}

// edits yields s with one character replaced, removed or inserted, in a buffer that the next edit reuses. isWanted
// receives the position, the old character or 0 for an insertion, and its replacement or 0 for a removal.
func (x *similarIndex) edits(s []rune, isWanted func(s []rune, at int, old, replacement rune) bool) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		if len(s) > maxEditLength {
			return
		}
		var buffer []byte
		for at := range len(s) + 1 {
			before, from := string(s[:at]), string(s[at:])
			after := string(s[min(at+1, len(s)):])
			edit := func(old, replacement rune, rest string) bool {
				if old == replacement || !isWanted(s, at, old, replacement) {
					return true
				}
				if buffer = append(buffer[:0], before...); replacement != 0 {
					buffer = append(buffer, string(replacement)...)
				}
				buffer = append(buffer, rest...)
				return yield(buffer)
			}
			if at < len(s) && !edit(s[at], 0, after) {
				return
			}
			for _, r := range x.alphabet {
				if !edit(0, r, from) || at < len(s) && !edit(s[at], r, after) {
					return
				}
			}
		}
	}
}

// variants returns the other skeletons of a key whose skeleton is own: without leading zeros or decimal zeros, and, for
// a name, with its words in alphabetical order.
func (x *similarIndex) variants(key, own string) (others []string) {
	add := func(s string) {
		if s != own && s != "" {
			others = append(others, s)
		}
	}
	if !strings.ContainsFunc(own, isDigit) {
		words := strings.FieldsFunc(key, func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
		for i, word := range words {
			words[i] = skeleton(word)
		}
		slices.Sort(words)
		add(strings.Join(words, ""))
		return others
	}
	number, isNumber := plainNumber(textmatch.Key(key))
	if !isNumber {
		number = own
	}
	if add(number); !x.zerosCount {
		add(trimZeros(number))
	}
	return others
}

// keySeparator matches what separates a key from a remark or from another key in the same cell.
var keySeparator = regexp.MustCompile(`[,;]\s|\s/\s|\s[(\[]|\n`)

// parts returns the skeletons and variants of the shorter keys that key may contain: each of several numbers, a key without
// its remark in brackets, and a name of three or more words without the first, which may be a title.
func (x *similarIndex) parts(key string) (forms []string) {
	if !strings.ContainsFunc(key, unicode.IsSpace) {
		return nil
	}
	var texts []string
	switch name, _, hasRemark := strings.Cut(key, " ("); {
	case strings.ContainsFunc(name, isDigit):
		texts = slices.DeleteFunc(keySeparator.Split(key, -1), func(text string) bool { return text == key || !strings.ContainsFunc(text, isDigit) })
	case hasRemark:
		texts = []string{name}
	case len(strings.Fields(key)) > 2:
		texts = []string{strings.Join(strings.Fields(key)[1:], " ")}
	}
	for _, text := range texts {
		if s := skeleton(text); len(s) >= minSparseLength {
			forms = append(append(forms, s), x.variants(text, s)...)
		}
	}
	return forms
}

// trimZeros removes the leading zeros of the first number in s.
func trimZeros(s string) string {
	at := strings.IndexFunc(s, isDigit)
	if at < 0 || s[at] != '0' {
		return s
	}
	return s[:at] + strings.TrimLeft(s[at:], "0")
}

var (
	// spellings maps the transcriptions of umlauts, and the Cyrillic and Greek letters whose capitals look like Latin ones.
	spellings = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u",
		"а", "a", "в", "b", "е", "e", "і", "i", "к", "k", "м", "m", "н", "h", "о", "o", "р", "p", "с", "c", "т", "t", "у", "y", "х", "x",
		"α", "a", "β", "b", "ε", "e", "ζ", "z", "η", "h", "ι", "i", "κ", "k", "μ", "m", "ν", "n", "ο", "o", "ρ", "p", "τ", "t", "υ", "y", "χ", "x")
	lettersForDigits = strings.NewReplacer("o", "0", "i", "1", "l", "1")
)

// skeleton returns a key without its notation: only its letters and digits, without accents, and with one form for
// the characters that look the same.
func skeleton(key string) string {
	if isDigits(key) {
		return key
	}
	s := spellings.Replace(strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) {
			return r
		}
		return -1
	}, accents.Fold(textmatch.Key(key))))
	if strings.ContainsFunc(s, isDigit) {
		return lettersForDigits.Replace(s)
	}
	return s
}
