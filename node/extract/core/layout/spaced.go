package layout

import (
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// prepareWords returns the words of a page with plain digits and punctuation (see value.Plain). East Asian forms spread
// the characters of a label across or down its box; these become one word, and the vertical labels are returned apart.
// prepareWords does not modify words.
func prepareWords(words []doc.Word) (level []doc.Word, vertical [][]doc.Word) {
	if !slices.ContainsFunc(words, func(w doc.Word) bool { return locale.HasNonLatin(w.Text) || value.Plain(w.Text) != w.Text }) {
		return words, nil
	}
	for _, w := range words {
		w.Text = value.Plain(w.Text)
		level = append(level, w)
	}
	if !slices.ContainsFunc(level, func(w doc.Word) bool { return strings.ContainsFunc(w.Text, locale.IsEastAsian) }) {
		return level, nil
	}
	for i := range level {
		joinPhrase(level, i, down)
		if w := level[i]; w.Box.H() > 3*w.Box.W()/2 && knownPhrases()[value.Squash(w.Text)].isParty {
			vertical, level[i].Text = append(vertical, []doc.Word{w}), ""
		}
	}
	for i := range level {
		joinPhrase(level, i, across)
		level[i].Text = closingDash.ReplaceAllString(triangle.ReplaceAllString(level[i].Text, "$1-$2"), "$1")
	}
	return cutNumberMarks(level), vertical
}

var (
	// triangle matches the minus sign of Japanese accounting before an amount: ▲1,200.
	triangle = pattern.New(`(^|[^\d])[▲△]([¥₩\\]?\d[\d,]*(?:[^\d.,%]|$))`)
	// closingDash matches the dash that closes an amount against additions, and is not a minus sign: ¥12,000-.
	closingDash = pattern.New(`([¥₩\\]\d[\d,]*)\.?[-−ー―–—‐]$`)
	// gluedMark matches the word for a number directly before the number: No.4711.
	gluedMark = pattern.New(`^(?:N[Oo]\.?|№)[A-Z-]*\d`)
)

// cutNumberMarks returns words without empty words, and with a mark such as "No." apart from its number.
func cutNumberMarks(words []doc.Word) (out []doc.Word) {
	for _, w := range words {
		if gluedMark.MatchString(w.Text) {
			mark, number := w, strings.TrimLeft(w.Text, "NOo№")
			if rest, ok := strings.CutPrefix(number, "."); ok || value.LeadingDigits(number) > 0 {
				mark.Text = strings.TrimSuffix(w.Text, rest)
				mark.Box[2] = w.Box[0] + w.Box.W()*len(mark.Text)/len(w.Text)
				out, w.Text, w.Box[0] = append(out, mark), rest, mark.Box[2]
			}
		}
		if w.Text != "" {
			out = append(out, w)
		}
	}
	return out
}

// phrase describes a text with which a known East Asian label or heading begins.
type phrase struct {
	isWhole bool // the text is the whole label
	isParty bool // the label is that of the seller or the buyer
}

// knownPhrases maps the beginnings of all labels and headings in unspaced scripts, normalised with value.Squash.
var knownPhrases = sync.OnceValue(func() map[string]phrase {
	out := map[string]phrase{}
	add := func(texts []string, isParty bool) {
		for _, text := range texts {
			if strings.HasPrefix(text, "/") || !strings.ContainsFunc(text, locale.IsUnspaced) {
				continue
			}
			form := value.Squash(text)
			for i := range form {
				out[form[:i]] = phrase{out[form[:i]].isWhole, out[form[:i]].isParty}
			}
			out[form] = phrase{true, isParty || out[form].isParty}
		}
	}
	for _, e := range locale.All() {
		for list, words := range e.Words {
			add(words, list == "sellers" || list == "buyers")
		}
		for _, fields := range e.Captions {
			for _, labels := range fields {
				add(labels, false)
			}
		}
	}
	return out
})

// axis is the index in a doc.Box of the edge at which a word begins.
type axis int

const (
	across axis = iota
	down
)

// maxLetterGap is the widest gap between two characters of a label, in their heights, by axis.
var maxLetterGap = [...]int{across: 7, down: 3}

// joinPhrase joins words[first], if it is one character, with the following words along dir that complete the longest
// known phrase. It leaves those words without text. A colon or a bracket may continue the last of them.
func joinPhrase(words []doc.Word, first int, dir axis) {
	text := strings.TrimLeft(words[first].Text, "([【")
	if r, size := utf8.DecodeRuneInString(text); size != len(text) || !locale.IsEastAsian(r) {
		return
	}
	var run, complete []int
	for at := nextWord(words, first, dir); at >= 0; at = nextWord(words, at, dir) {
		letters, hasRest := words[at].Text, false
		if end := strings.IndexAny(letters, ":()]】"); end >= 0 {
			letters, hasRest = letters[:end], true
		}
		p, ok := knownPhrases()[text+letters]
		if !ok || letters == "" {
			break
		}
		if text, run = text+letters, append(run, at); p.isWhole && (dir == across || p.isParty) {
			complete = run
		}
		if hasRest {
			break
		}
	}
	for _, at := range complete {
		w := &words[first]
		w.Text, w.Box, w.Confidence = w.Text+words[at].Text, w.Box.Union(words[at].Box), min(w.Confidence, words[at].Confidence)
		words[at].Text = ""
	}
}

// nextWord returns the index of the nearest word after words[from] along dir, or -1 if none is near.
func nextWord(words []doc.Word, from int, dir axis) int {
	b, side, best := words[from].Box, 1-dir, -1
	middle, size := (b[side]+b[side+2])/2, max(b.H(), min(b.W(), 2*b.H()))
	for i, w := range words {
		isAfter := w.Box[dir] > (b[dir]+b[dir+2])/2 && w.Box[dir]-b[dir+2] <= maxLetterGap[dir]*size
		if isAfter && w.Text != "" && w.Box[side] <= middle && middle <= w.Box[side+2] && (best < 0 || w.Box[dir] < words[best].Box[dir]) {
			best = i
		}
	}
	return best
}
