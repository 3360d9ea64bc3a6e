package pages

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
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
	wordAt
	key string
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
func (f *Finder) fragments() *fragmentIndex {
	if f.pieces != nil {
		return f.pieces
	}
	x := &fragmentIndex{byKey: map[string][]int{}, numbers: map[string][]int{}}
	for _, line := range f.text.Rows {
		for k, word := range line.Tokens {
			spans := fragmentPattern.FindAllStringIndex(word.Text, -1)
			for _, span := range spans {
				key := fragmentKey(word.Text[span[0]:span[1]])
				if len(spans) > 1 && value.HasDigit(key) {
					n, _ := value.Canonical(doc.Number, key, f.hints)
					if negativePrefix.MatchString(word.Text[:span[0]]) {
						n = "-" + n
					}
					x.numbers[n] = append(x.numbers[n], len(x.all))
				}
				x.byKey[key] = append(x.byKey[key], len(x.all))
				x.all = append(x.all, fragment{wordAt{line.Index, k}, key})
			}
		}
	}
	f.pieces = x
	return x
}

// from returns the first of the fragments with the given indexes that are on or below a line.
func (x *fragmentIndex) from(indexes []int, line int) []int {
	k, _ := slices.BinarySearchFunc(indexes, line, func(i, line int) int { return x.all[i].row - line })
	return indexes[k:min(len(indexes), k+maxRivals)]
}

// locateFragments returns the location of the words that hold parts.
func (f *Finder) locateFragments(parts []fragment) Location {
	at := Location{Page: f.text.Rows[parts[0].row].Page, Row: parts[0].row}
	var words []string
	for i, part := range parts {
		if line := f.text.Rows[part.row]; i == 0 || part.wordAt != parts[i-1].wordAt {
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
func (f *Finder) FindPart(t doc.FieldType, v string, within *Location) (Location, bool) {
	x, keys, line := f.fragments(), fragmentKeys(v), 0
	if len(keys) == 0 {
		return Location{}, false
	}
	if within != nil {
		line = within.Row
	}
	if t == doc.Date {
		return f.findDate(v, within)
	}
	starts := x.byKey[keys[0]]
	if IsNumeric(t) {
		starts, keys = x.numbers[value.TrimZeros(v)], keys[:1]
	}
	for _, i := range x.from(starts, line) {
		parts := x.all[i:min(len(x.all), i+len(keys))]
		if !slices.EqualFunc(parts[1:], keys[1:], func(p fragment, key string) bool { return p.key == key }) {
			continue
		}
		at := f.locateFragments(parts)
		if within == nil && IsNumeric(t) && len(v) <= len("99") && isWithinCode(at.Raw, v) {
			continue // it would match by chance
		}
		hasSigns := IsNumeric(t) || !value.LacksSigns(at.Raw, v) || strings.Contains(at.Raw, v)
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
func (f *Finder) findDate(v string, within *Location) (Location, bool) {
	x := f.fragments()
	if x.dates == nil {
		x.dates = map[string][]int{}
		for _, line := range f.text.Rows {
			for _, date := range f.datesFrom(line) {
				x.dates[date] = append(x.dates[date], line.Index)
			}
		}
	}
	for _, line := range x.dates[v] {
		if within == nil || line >= within.Row && f.isWithin(line, *within) {
			return locateLine(f.text.Rows[line]), true
		}
	}
	return Location{}, false
}

// datesFrom returns the dates that begin on a line.
func (f *Finder) datesFrom(line *layout.Row) (dates []string) {
	own, next := ordinalMark.ReplaceAllString(line.Text+" ", "$1 "), ""
	if line.Index+1 < len(f.text.Rows) && len(line.Cells) == 1 {
		next = f.text.Rows[line.Index+1].Text
	}
	for _, found := range value.FindDates(own+next, f.hints) {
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
func (f *Finder) FindScattered(text string) (Location, bool) {
	x, keys := f.fragments(), fragmentKeys(text)
	if len(keys) < 2 || isMostlyDigits(text) {
		return Location{}, false
	}
	rarest := slices.MinFunc(keys, func(a, b string) int { return len(x.byKey[a]) - len(x.byKey[b]) })
	reach := maxScatter + len(keys)/maxValueWords
	for _, anchor := range x.from(x.byKey[rarest], 0) {
		var parts []fragment
		for _, key := range keys {
			near := x.from(x.byKey[key], x.all[anchor].row-reach)
			if len(near) == 0 || x.all[near[0]].row > x.all[anchor].row+reach {
				break
			}
			nearest := slices.MinFunc(near, func(a, b int) int { return absDiff(a, anchor) - absDiff(b, anchor) })
			parts = append(parts, x.all[nearest])
		}
		if len(parts) == len(keys) && !f.isSpliced(parts, keys) {
			return f.locateFragments(parts), true
		}
	}
	return Location{}, false
}

// maxSplicedParts is the length of a name or an address. A longer text may be abridged from sentences.
const maxSplicedParts = 8

// isSpliced reports whether parts, which have the given keys, break off within one phrase and resume within a phrase on
// another line, as when one person's first name gets another's surname.
func (f *Finder) isSpliced(parts []fragment, keys []string) bool {
	skipsWord := func(part fragment, step int) bool {
		words, k := f.text.Rows[part.row].Tokens, part.token+step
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
func (f *Finder) FindMisread(text string, within *Location) (Location, bool) {
	want, lines := value.Squash(text), f.text.Rows
	if within != nil {
		lines = lines[within.Row:min(len(lines), within.Row+maxValueLines)]
	} else if f.searchedLines += len(lines); f.searchedLines > maxSearchedLines {
		return Location{}, false
	}
	limit := len([]rune(want)) / charactersPerError
	for _, line := range lines {
		for from := 0; from < len(line.Tokens) && f.text.Pages[line.Page].Source == doc.FromOCR; from++ {
			if within != nil && (within.Page != line.Page || !within.Box.Overlaps(line.Tokens[from].Box)) {
				continue
			}
			got, isLegible := "", true
			for to := from; to < len(line.Tokens) && len(got) < len(want)+limit; to++ {
				got, isLegible = got+line.Tokens[to].Squash, isLegible && line.Tokens[to].Conf >= MinLegibleConfidence
				if value.Distance(got, want, limit) <= limit && (!isLegible || got != want && isUsualMisreading(got, text)) {
					span := layout.Span{From: from, To: to + 1}
					return Location{Raw: line.TextOf(span), Page: line.Page, Row: line.Index, Box: line.BoxOf(span)}, true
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

// IsLegible reports whether OCR is confident of all words on the first line of p.
func (f *Finder) IsLegible(p Location) bool {
	return !slices.ContainsFunc(f.text.Rows[p.Row].Tokens, func(word layout.Token) bool {
		return word.Conf < MinLegibleConfidence && inside(word.Box, p.Box)
	})
}
