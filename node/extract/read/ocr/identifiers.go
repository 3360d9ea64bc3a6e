package ocr

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// Tesseract relies on a dictionary, so it reads the capitals of an identifier such as ΤΔΑ-0412 poorly, and the Latin
// output layer reads them as similar Latin letters. The script head is a second reader of these capitals.

// unconfirmed is the most confidence in an identifier whose Greek or Cyrillic letters only one recogniser has read. It is
// below alphabet.ConfirmedSpelling.
const unconfirmed = 0.8

// readIdentifiers returns, for each line of g, its words of digits and capitals in which the script head finds a Greek
// or Cyrillic capital, spelled in the script of g.
func (g scriptGroup) readIdentifiers() [][]word {
	if !g.script.HasLookalikes() {
		return nil
	}
	out := make([][]word, len(g.lines))
	for i, l := range g.lines {
		capitals := l.head.capitals()
		for _, w := range l.words {
			if respelled, ok := respell(g.script, w, capitals); ok {
				out[i] = append(out[i], respelled)
			}
		}
	}
	return out
}

// capital is a letter of headCapitals with the pixels of the strip that its middle part covers.
type capital struct {
	letter
	x0, x1 float64
}

// replace returns chars with c in the place of what the Latin output layer read there: the nearest character, and any
// other letter, because a wide capital may have been read as two. A neighbouring digit stays.
func (c capital) replace(chars []char) []char {
	middle := (c.x0 + c.x1) / 2
	nearest := slices.MinFunc(chars, func(a, b char) int { return cmp.Compare(math.Abs(a.x-middle), math.Abs(b.x-middle)) }).x
	chars = slices.DeleteFunc(chars, func(own char) bool {
		isCovered := own.x >= c.x0-stepWidth/2 && own.x <= c.x1+stepWidth/2
		return isCovered && own.r != '-' && own.r != '/' && (own.x == nearest || unicode.IsLetter(own.r))
	})
	return append(chars, char{letter: c.letter, x: middle})
}

// capitals returns the capitals that the script head found, from left to right.
func (s steps) capitals() []capital {
	var out []capital
	for t, at := range s {
		if at.capital == 0 || at.foreign < likely {
			continue
		}
		if len(out) == 0 || out[len(out)-1].x1 < float64(t*stepWidth) || s[t-1].capital != at.capital && min(s[t-1].capitalP, at.capitalP) >= certain {
			out = append(out, capital{x0: float64(t * stepWidth)})
		}
		c := &out[len(out)-1]
		if c.x1 = float64((t + 1) * stepWidth); float64(at.capitalP) > c.p {
			c.letter = letter{r: at.capital, p: float64(at.capitalP)}
		}
	}
	return out
}

// respell returns the identifier w with the capitals that lie within it, and with all letters in the given script. It
// returns false if w is no identifier, has none of the capitals, or has a letter that the script lacks.
func respell(script alphabet.Script, w word, capitals []capital) (word, bool) {
	chars, found := slices.Clone(w.chars), false
	for _, c := range capitals {
		if middle := (c.x0 + c.x1) / 2; middle >= w.x0 && middle <= w.x1 && c.p >= likely {
			chars, found = c.replace(chars), true
		}
	}
	if !found || countDigits(chars) < 2 || strings.Contains(w.text, ",") { // an amount has a comma, an identifier has none
		return word{}, false
	}
	slices.SortStableFunc(chars, func(a, b char) int { return cmp.Compare(a.x, b.x) })
	respellPrefix(script, chars)
	for i, c := range chars {
		if unicode.IsLetter(c.r) {
			r, ok := script.Letter(c.r)
			if !ok || !unicode.IsUpper(r) {
				return word{}, false
			}
			chars[i].r = r
		}
	}
	w.chars = chars
	w.spell()
	for _, c := range chars {
		w.conf = min(w.conf, max(c.p, poor))
	}
	return w, true
}

// respellPrefix replaces the digits that look like letters in a short prefix of letters, as in ЗБ-412. No recogniser
// tells the shapes apart, so the identifier remains unconfirmed.
func respellPrefix(script alphabet.Script, chars []char) {
	const maxPrefix = 3
	end := slices.IndexFunc(chars, func(c char) bool { return c.r == '-' || c.r == '/' })
	if end < 0 || end > maxPrefix || !unicode.IsLetter(chars[max(0, end-1)].r) {
		return
	}
	for i, c := range chars[:end] {
		if r, ok := script.Letter(map[rune]rune{'0': 'O', '3': 'З'}[c.r]); ok {
			chars[i].letter = letter{r: r, p: poor}
		}
	}
}

// applyIdentifiers puts the results of readIdentifiers in the place of the words of g at the same positions. An
// identifier with letters of the script keeps a high confidence only if both readings agree.
func (g scriptGroup) applyIdentifiers(identifiers [][]word) {
	for i, own := range identifiers {
		l := g.lines[i]
		words := slices.Clone(l.words)
		for k, w := range words {
			startsWithLetter := l.head.between(w.x0+stepWidth, w.x0+stepWidth).foreign(certain) > 0 // such as З, read as 3
			if hasDigit(w.text) && (strings.ContainsFunc(w.text, g.script.HasLetter) || startsWithLetter && hasDigit(w.text[:1])) {
				words[k].conf = min(w.conf, unconfirmed)
			}
		}
		for _, id := range own {
			overlaps := func(w word) bool { return 2*(min(w.x1, id.x1)-max(w.x0, id.x0)) > w.x1-w.x0 }
			covered := slices.DeleteFunc(slices.Clone(words), func(w word) bool { return !overlaps(w) })
			if len(covered) > 1 || isPartOf(id, covered) {
				continue // the Latin output layer dropped letters, or the space between a word and a number
			}
			if !slices.ContainsFunc(words, func(w word) bool { return overlaps(w) && g.script.Spell(w.text) == id.text }) {
				id.conf = min(id.conf, unconfirmed)
			}
			words = append(slices.DeleteFunc(words, overlaps), id)
		}
		slices.SortStableFunc(words, func(a, b word) int { return cmp.Compare(a.x0, b.x0) })
		l.setWords(words)
	}
}

// isPartOf reports whether one of words is id with further letters before it.
func isPartOf(id word, words []word) bool {
	return slices.ContainsFunc(words, func(w word) bool {
		prefix, found := strings.CutSuffix(w.text, id.text)
		return found && prefix != "" && strings.TrimFunc(prefix, unicode.IsUpper) == ""
	})
}
