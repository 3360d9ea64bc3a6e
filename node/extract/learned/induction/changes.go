package induction

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file decides whether a document has changed.

// change is a difference between a document and its examples.
type change struct {
	code   doc.HoldCode
	tokens []*token // of the document; nil if text is only missing
	former []*token // of the nearest example
	gaps   []hash
	area   *area // in which a person may allow the change, or nil
}

// findChanges returns the new text that the examples' variation does not explain, and the text that every example
// prints and the document lacks. Those in a free area are returned separately. Neither variation nor a free area
// explains a word such as "cancelled", not even that of a value, nor one of mentions; see findMentions.
func (c *comparison) findChanges(areas *areaJudge, mentions []*token) (changes, permitted []change) {
	add := func(x change, locate func([]*token) (*area, bool), text []*token) {
		var isFree bool
		if x.area, isFree = locate(text); isFree {
			permitted = append(permitted, x)
		} else {
			changes = addChange(changes, x)
		}
	}
	isReported, isHeld := map[*token]bool{}, map[*token]bool{}
	isMention := map[*token]bool{}
	mark(isMention, mentions)
	for _, p := range c.phrases {
		words, hasMention := c.findNewWords(p), slices.ContainsFunc(p.tokens, func(t *token) bool { return isMention[t] })
		warns := hasMention || slices.ContainsFunc(words, isWarning) || len(words) > 0 && !p.isInRow && c.hasNewWarning(p.words)
		if n := len(changes) - 1; hasMention && len(words) == 0 && n >= 0 && last(changes[n].tokens).line() == p.line() {
			changes[n].area = nil // the new label before this value is a change already
			continue
		}
		isNew := hasMention || len(words) > 0 || p.key == 0 && slices.ContainsFunc(p.tokens, c.isNewNumber) || c.isStray(p)
		if !isNew || !warns && c.explains(p, words) {
			continue
		}
		x := change{code: c.classify(p, words), tokens: p.tokens, gaps: p.gaps}
		if mark(isReported, p.tokens); warns || c.isStray(p) || p.altersTitle(words) {
			mark(isHeld, p.tokens)
			changes = addChange(changes, x)
		} else {
			add(x, areas.locateNew, p.tokens)
		}
	}
	for _, p := range c.phrases { // text that the examples print elsewhere is still new in a blank
		if text := c.findFilledBlank(p); text != nil && !isReported[text[0]] {
			add(change{code: doc.HoldNewText, tokens: text}, areas.locateNew, text)
		}
	}
	for _, t := range c.page.tokens {
		if isWarning(t) && c.isNewWord(t) && !isHeld[t] {
			changes = addChange(changes, change{code: doc.HoldNewHeading, tokens: t.cell.tokens})
		}
	}
	for _, t := range filter(c.findChangedConstants(), func(t *token) bool { return !isReported[t] || t.isTick() }) {
		add(change{code: doc.HoldNewText, tokens: t.line().tokens}, areas.locateNew, []*token{t})
	}
	for _, p := range filter(c.examples[0].phrases, c.isGone) {
		add(change{code: doc.HoldMissingText, former: p.words, gaps: p.gaps}, areas.locateMissing, p.words)
	}
	return changes, permitted
}

var (
	warningWords = sync.OnceValue(func() map[string]bool { return squashedWords("cancellations", "local cancellations", "refunds") })
	draftWords   = sync.OnceValue(func() map[string]bool { return squashedWords("drafts") })
)

// isWarning reports whether t may void a document. In running text, "sample" and "test" are ordinary nouns.
func isWarning(t *token) bool {
	const maxNotice = 8 // words
	return warningWords()[t.squashed] ||
		draftWords()[t.squashed] && (t.cell == nil || !t.isLowerCase() || countWords(t.cell.tokens) <= maxNotice)
}

// isNewNumber reports whether t is a number that needs an explanation. OCR makes digits of specks and logos.
func (c *comparison) isNewNumber(t *token) bool {
	return t.isAmount() && !c.valueTexts[t.squashed] && !(t.isScanned() && (t.isIllegible() || value.DigitsOnly(t.text)))
}

// classify returns the hold for the new words of p. Only the review of plain text may be deferred.
func (c *comparison) classify(p *phrase, words []*token) doc.HoldCode {
	isLarge := sizeOf(p.tokens...).exceeds(typeSize{height: c.usualHeight})
	switch kind := p.kindOf(words); {
	case kind == kindCapitals || isLarge || p.altersTitle(words) || slices.ContainsFunc(words, isWarning):
		return doc.HoldNewHeading
	case c.isOnFurtherPage(p.line()):
		return doc.HoldPageCount
	case kind == kindDeduction:
		return doc.HoldChangedAmounts
	}
	return doc.HoldNewText
}

// altersTitle reports whether the new words are a part of the issuer's name or of the title.
func (p *phrase) altersTitle(words []*token) bool {
	return len(words) > 0 && len(words) < len(p.words) && isLetterhead(p.words)
}

// addChange appends next to changes, or merges it with a change in the same gap, unless their areas differ.
func addChange(changes []change, next change) []change {
	i := slices.IndexFunc(changes, func(old change) bool {
		return slices.ContainsFunc(old.gaps, func(name hash) bool { return slices.Contains(next.gaps, name) }) &&
			(old.area == nil || next.area == nil || old.area == next.area) &&
			(next.tokens == nil || next.tokens[0].line().index <= last(old.tokens).line().index+1)
	})
	if i < 0 {
		if count(changes, func(old change) bool { return old.code == next.code }) < maxChanges {
			changes = append(changes, next)
		}
		return changes
	}
	old := &changes[i]
	if len(old.tokens) < maxQuoted {
		old.tokens = slices.Concat(old.tokens, next.tokens)
	}
	if next.area == nil {
		old.area = nil
	}
	if old.former == nil {
		old.former = next.former
	}
	switch {
	case old.code != doc.HoldNewText:
	case next.tokens != nil:
		old.code = next.code
	case isLetterhead(next.former):
		old.code = doc.HoldNewHeading
	default:
		old.code = doc.HoldChangedText
	}
	return changes
}

// isLetterhead reports whether words fill one of a document's first lines, as its issuer and its title do.
func isLetterhead(words []*token) bool {
	const maxLines = 3
	l := words[0].line()
	return l.index < maxLines && len(words) == count(l.tokens, (*token).isText)
}

// findNewOverlay returns the text of a stamp or a watermark with a word that no neighbour has, or "". If most
// neighbours have words of their own there, as in a signature's code, only the words that warn count.
func findNewOverlay(pages []doc.Page, near []*neighbour) string {
	hasOwnWord := func(n *neighbour) bool {
		return slices.ContainsFunc(n.page.overlays, func(key hash) bool {
			return count(near, func(o *neighbour) bool { return slices.Contains(o.page.overlays, key) }) == 1
		})
	}
	varying := count(near, hasOwnWord)
	isAlwaysNew := varying >= minSupport && 2*varying > len(near)
	for _, p := range pages {
		for _, text := range p.Overlays {
			for _, part := range tokenPattern.FindAllString(text, -1) {
				t := newToken(part, byte(monthOf(part)<<monthShift))
				isKnown := slices.ContainsFunc(near, func(n *neighbour) bool {
					return slices.Contains(n.page.overlays, t.key) || n.page.vocabulary[t.key] && !isWarning(&t)
				})
				if t.isWord() && !isKnown && (isWarning(&t) || !isAlwaysNew && !mayBeNoise(p, part) && !opaqueMark.MatchString(text)) {
					return text
				}
			}
		}
	}
	return ""
}

// opaqueMark matches the text of a barcode, or a single word with digits among its letters. A stamp's date follows its letters.
var opaqueMark = regexp.MustCompile(`^(\w{65,}|\w*[A-Za-z]\d+[A-Za-z]+\d\w*)$`)

// mayBeNoise reports whether OCR may have made up a word of an overlay from a logo or a chart.
func mayBeNoise(p doc.Page, word string) bool {
	const minLetters = 4
	holdsWord := func(text string) bool { return strings.Contains(text, word) }
	isScanned := p.Source != doc.FromText
	for _, m := range p.Marks {
		if slices.ContainsFunc(m.Unclear, holdsWord) {
			return true
		}
		isScanned = isScanned || slices.ContainsFunc(m.Clear, holdsWord)
	}
	letters := value.Squash(word)
	isMisread := func(w doc.Word) bool { return strings.Contains(value.Squash(w.Text), letters[1:min(len(letters), 6)]) }
	return isScanned &&
		(!value.HasLetters(word, minLetters) || len(letters) > minLetters && slices.ContainsFunc(p.Words, isMisread))
}
