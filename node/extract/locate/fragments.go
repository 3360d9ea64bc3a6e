package locate

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds values that are not printed as whole words in reading order. Such a match never confirms a value.

const (
	unspaced = `\p{Han}\p{Hiragana}\p{Katakana}\p{Hangul}\p{Thai}`
	letters  = `(?:[^\PL` + unspaced + `]|\pM)+`
)

// fragmentPattern matches the parts of a word: a number, a character of a script without spaces, or a run of letters.
var fragmentPattern = regexp.MustCompile(`\p{Nd}+(?:[.,]\p{Nd}+)*|[` + unspaced + `]|` +
	letters + `(?:["’״]` + letters + `)?`)

// fragment is a part of a word.
type fragment struct {
	start // of its word
	key   string
}

// fragmentIndex holds the fragments of a document in reading order.
type fragmentIndex struct {
	all     []fragment
	byKey   map[string][]int // indexes in all
	numbers map[string][]int // the same, by canonical number
	dates   map[string][]int // lines, by canonical date; see findDate
}

func fragmentKey(text string) string {
	if value.HasDigit(text) {
		return value.Plain(text)
	}
	return value.Squash(text)
}

func fragmentKeys(text string) []string {
	keys := fragmentPattern.FindAllString(text, -1)
	for i := range keys {
		keys[i] = fragmentKey(keys[i])
	}
	return keys
}

// negativePrefix matches the start of a word that makes the next number negative.
var negativePrefix = regexp.MustCompile(`(?:(?:^|[^\pL\d])[-−–]|^\()\p{Sc}?$`)

// fragments returns the index of the document's fragments, which it builds on first use.
func (x *Index) fragments() *fragmentIndex {
	if x.pieces != nil {
		return x.pieces
	}
	fx := &fragmentIndex{byKey: map[string][]int{}, numbers: map[string][]int{}}
	for _, line := range x.text.Rows {
		for k, word := range line.Tokens {
			spans := fragmentPattern.FindAllStringIndex(word.Text, -1)
			for _, span := range spans {
				key := fragmentKey(word.Text[span[0]:span[1]])
				if len(spans) > 1 && value.HasDigit(key) {
					n, _ := value.Canonical(doc.Number, key, x.hints)
					if negativePrefix.MatchString(word.Text[:span[0]]) {
						n = "-" + n
					}
					fx.numbers[n] = append(fx.numbers[n], len(fx.all))
				}
				fx.byKey[key] = append(fx.byKey[key], len(fx.all))
				fx.all = append(fx.all, fragment{start{line.Index, k, 0}, key})
			}
		}
	}
	x.pieces = fx
	return fx
}

// from returns the first of the fragments with the given indexes that are on or below a line.
func (fx *fragmentIndex) from(indexes []int, line int) []int {
	const maxRivals = 200
	k, _ := slices.BinarySearchFunc(indexes, line, func(i, line int) int { return fx.all[i].row - line })
	return indexes[k:min(len(indexes), k+maxRivals)]
}

// locateFragments returns the location of the words that hold parts.
func (x *Index) locateFragments(parts []fragment) Location {
	at := Location{Page: x.text.Rows[parts[0].row].Page, Row: parts[0].row}
	var words []string
	for i, part := range parts {
		if line := x.text.Rows[part.row]; i == 0 || part.start != parts[i-1].start {
			if words = append(words, line.Tokens[part.token].Text); line.Page == at.Page {
				at.Box = at.Box.Union(line.Tokens[part.token].Box)
			}
		}
	}
	at.Raw = strings.Join(words, " ")
	return at
}

// FindPart returns the words that contain v, a canonical value of type t, as "WGT^18420^KG" contains 18420. If within
// is not nil, the words must overlap that location.
func (x *Index) FindPart(t doc.FieldType, v string, within *Location) (Location, bool) {
	fx, keys, line := x.fragments(), fragmentKeys(v), 0
	if len(keys) == 0 {
		return Location{}, false
	}
	if within != nil {
		line = within.Row
	}
	if t == doc.Date {
		return x.findDate(v, within)
	}
	starts, isNumeric := fx.byKey[keys[0]], t == doc.Money || t == doc.Number || t == doc.Percent
	if isNumeric {
		starts, keys = fx.numbers[value.TrimZeros(v)], keys[:1]
	}
	for _, i := range fx.from(starts, line) {
		parts := fx.all[i:min(len(fx.all), i+len(keys))]
		if !slices.EqualFunc(parts[1:], keys[1:], func(p fragment, key string) bool { return p.key == key }) {
			continue
		}
		at := x.locateFragments(parts)
		if within == nil && isNumeric && len(v) <= len("99") && isWithinCode(at.Raw, v) {
			continue // it would match by chance
		}
		hasSigns := isNumeric || !value.LacksSigns(at.Raw, v) || strings.Contains(at.Raw, v)
		if hasSigns && (within == nil || within.Page == at.Page && within.Box.Overlaps(at.Box)) {
			return at, true
		}
	}
	return Location{}, false
}

// isWithinCode reports whether a letter, a slash or a hyphen touches each occurrence of digits in word.
func isWithinCode(word, digits string) bool {
	return !slices.Contains(strings.FieldsFunc(word, func(r rune) bool {
		return !unicode.In(r, unicode.Latin, unicode.Nd) && r != '/' && r != '-'
	}), digits)
}

var (
	// ordinalMark matches a day's last digit with its suffix, which is a word of its own if it is raised.
	ordinalMark = locale.NewPattern(`(\d) ?(?:{-ordinals-}|[°º]) `)
	// compactDate matches a date without separators, which a time may follow.
	compactDate = regexp.MustCompile(`(?:^|\D)((?:19|20)\d\d)-?([01]\d)-?([0-3]\d)`)
)

// findDate returns the line on which the date v stands within a longer word, or from which it wraps to the next line.
func (x *Index) findDate(v string, within *Location) (Location, bool) {
	fx := x.fragments()
	if fx.dates == nil {
		fx.dates = map[string][]int{}
		for _, line := range x.text.Rows {
			for _, date := range x.datesFrom(line) {
				fx.dates[date] = append(fx.dates[date], line.Index)
			}
		}
	}
	for _, line := range fx.dates[v] {
		if within == nil || line >= within.Row && x.IsWithin(line, *within) {
			return WholeLine(x.text.Rows[line]), true
		}
	}
	return Location{}, false
}

// datesFrom returns the dates that begin on a line.
func (x *Index) datesFrom(line *layout.Row) (dates []string) {
	own, next := ordinalMark.ReplaceAllString(line.Text+" ", "$1 "), ""
	if line.Index+1 < len(x.text.Rows) && len(line.Cells) == 1 {
		next = x.text.Rows[line.Index+1].Text
	}
	for _, found := range value.FindDates(own+next, x.hints) {
		if found.Start < len(own) {
			dates = append(dates, found.Value)
		}
	}
	for _, match := range compactDate.FindAllStringSubmatch(own, -1) {
		dates = append(dates, strings.Join(match[1:], "-"))
	}
	return dates
}

// maxScatter is the greatest distance in lines between the rarest word of an assembled text and any other.
const maxScatter = 5

// FindScattered returns the words from which text was assembled, such as the boxes of an address. All of them must be
// printed near each other, in any order. The parts of a code must stay together.
func (x *Index) FindScattered(text string) (Location, bool) {
	fx, keys := x.fragments(), fragmentKeys(text)
	if len(keys) < 2 || IsMostlyDigits(text) {
		return Location{}, false
	}
	rarest := slices.MinFunc(keys, func(a, b string) int { return len(fx.byKey[a]) - len(fx.byKey[b]) })
	reach := maxScatter + len(keys)/maxValueWords
	for _, anchor := range fx.from(fx.byKey[rarest], 0) {
		var parts []fragment
		for _, key := range keys {
			near := fx.from(fx.byKey[key], fx.all[anchor].row-reach)
			if len(near) == 0 || fx.all[near[0]].row > fx.all[anchor].row+reach {
				break
			}
			nearest := slices.MinFunc(near, func(a, b int) int { return value.Abs(a-anchor) - value.Abs(b-anchor) })
			parts = append(parts, fx.all[nearest])
		}
		if len(parts) == len(keys) && !x.isSpliced(parts, keys) {
			return x.locateFragments(parts), true
		}
	}
	return Location{}, false
}

// maxSplicedParts is the length of a name or an address. A longer text may be abridged from sentences.
const maxSplicedParts = 8

// isSpliced reports whether parts, which have the given keys, break off within one phrase and resume within a phrase on
// another line, as when one person's first name gets another's surname.
func (x *Index) isSpliced(parts []fragment, keys []string) bool {
	skipsWord := func(part fragment, step int) bool {
		words, k := x.text.Rows[part.row].Tokens, part.token+step
		if k < 0 || k >= len(words) || words[k].Cell != words[part.token].Cell || strings.HasSuffix(words[k].Text, ":") {
			return false
		}
		return slices.ContainsFunc(fragmentKeys(words[k].Text), func(key string) bool { return !slices.Contains(keys, key) })
	}
	for i := 1; i < len(parts) && len(parts) <= maxSplicedParts; i++ {
		if parts[i-1].row != parts[i].row && skipsWord(parts[i-1], 1) && skipsWord(parts[i], -1) {
			return true
		}
	}
	return false
}

// charactersPerError is the length of text in which OCR is assumed to misread at most one character.
const charactersPerError = 5

// maxSearchedLines bounds the searches of a whole document for misread words. Further values stay doubtful.
const maxSearchedLines = 100_000

// MinLegibleConfidence is the OCR confidence below which a word may be misread.
const MinLegibleConfidence = 0.9

// FindMisread returns the words of a scan that OCR may have misread for text: they differ in few characters, and a
// digit replaces another only in an illegible word. If within is not nil, the words must begin in that location.
func (x *Index) FindMisread(text string, within *Location) (Location, bool) {
	want, lines := value.Squash(text), x.text.Rows
	if within != nil {
		lines = lines[within.Row:min(len(lines), within.Row+maxValueLines)]
	} else if x.searchedLines += len(lines); x.searchedLines > maxSearchedLines {
		return Location{}, false
	}
	limit := len([]rune(want)) / charactersPerError
	for _, line := range lines {
		for from := 0; from < len(line.Tokens) && x.text.Pages[line.Page].Source == doc.FromOCR; from++ {
			if within != nil && (within.Page != line.Page || !within.Box.Overlaps(line.Tokens[from].Box)) {
				continue
			}
			got, isLegible := "", true
			for to := from; to < len(line.Tokens) && len(got) < len(want)+limit; to++ {
				got, isLegible = got+line.Tokens[to].Squash, isLegible && line.Tokens[to].Conf >= MinLegibleConfidence
				if value.Distance(got, want, limit) <= limit && (!isLegible || got != want && isUsualMisreading(got, text)) {
					return locationOf(NewPiece(line, layout.Span{From: from, To: to + 1})), true
				}
			}
		}
	}
	return Location{}, false
}

// isUsualMisreading reports whether got, which is normalised, differs from text only in letters that resemble digits.
// Unless text is a code, any other letters may differ too.
func isUsualMisreading(got, text string) bool {
	digits := func(s string) string {
		return strings.Join(strings.FieldsFunc(s, func(r rune) bool { return !value.IsDigit(r) }), "")
	}
	asDigits := func(s string) string {
		return strings.Map(value.AsDigit, strings.ToUpper(strings.Map(value.AsDigit, s)))
	}
	want, isCode := value.Squash(text), value.HasDigit(text) && !strings.Contains(text, " ")
	return !isCode && digits(got) == digits(want) || asDigits(got) == asDigits(want)
}

// IsMostlyDigits reports whether text is a figure or a code, with at most a short unit.
func IsMostlyDigits(text string) bool {
	digits, letters := value.Counts(text)
	return digits > 0 && letters <= max(digits, len("EUR"))
}

// HasFragment reports whether a normalised word is printed, on its own or as a part of a longer word.
func (x *Index) HasFragment(word string) bool { return len(x.fragments().byKey[word]) > 0 }
