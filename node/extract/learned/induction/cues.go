package induction

import (
	"cmp"
	"slices"
)

// A cue names one token of a document by its surroundings. Tokens with equal surroundings are numbered from the top,
// beginning with 0, and from the bottom, beginning with -1.
type cue struct {
	digest  hash
	ordinal int32
}

const (
	digestsPerToken = 22
	maxOrdinal      = 6
	// columnStep and lineStep are the sizes of the grid to which positions are rounded.
	columnStep, lineStep = 20, 15
)

// cueIndex holds the cues of all tokens of a page that can begin a value.
type cueIndex struct {
	tokens  []*token
	digests [][digestsPerToken]hash // by token
	sorted  []uint64                // a digest in the upper half, and its token's index in the lower
}

// surroundings is what precedes and follows a token.
type surroundings struct {
	before     [3]hash // nearest first
	after      [2]hash
	label      [2]hash // the last words in the line
	sinceLabel int     // tokens since those words
	prefix     hash    // the line up to the token
	wordsAbove hash
	code       hash // see codeOf
	echo       hash // see findEchoes
	inCell     int  // tokens before it in the cell
}

func indexCues(p *page) *cueIndex {
	x := &cueIndex{tokens: p.tokens, digests: make([][digestsPerToken]hash, len(p.tokens))}
	upcoming, wordsAbove := filter(p.tokens, (*token).isText), map[*cell]hash{}
	x.sorted = make([]uint64, 0, digestsPerToken*len(upcoming))
	var s surroundings
	echoes := findEchoes(p)
	for _, t := range p.tokens {
		if t == t.line().tokens[0] {
			s = surroundings{before: s.before}
		}
		if c := t.cell; t == c.tokens[0] {
			if c.above != nil {
				wordsAbove[c] = cmp.Or(c.above.words, wordsAbove[c.above])
			}
			s.wordsAbove, s.code, s.inCell = wordsAbove[c], codeOf(t), 0
		}
		if t.kind == sign {
			continue
		}
		upcoming, s.after = upcoming[bit(t.isText()):], [2]hash{}
		for i, next := range firstN(upcoming, len(s.after)) {
			s.after[i] = next.key
		}
		s.echo = echoes[t]
		x.digests[t.index] = s.describe(t)
		for _, digest := range x.digests[t.index] {
			if digest != 0 {
				x.sorted = append(x.sorted, uint64(digest)<<32|uint64(t.index))
			}
		}
		s.advance(t)
	}
	slices.Sort(x.sorted)
	return x
}

// findEchoes returns the words that begin a cell and recur within a reference, as "Nordholm" does in "2026_nordholm",
// each with a digest of what precedes it in the first such reference. The reference identifies a word that has no fixed place.
func findEchoes(p *page) map[*token]hash {
	const contextTokens = 6
	echoes := map[*token]hash{}
	isInReference := func(t *token) bool {
		before := t.before()
		n := len(before)
		return t.isWord() && t.isAttached() && n > 1 && before[n-1].isAttached() && before[n-2].isNumber()
	}
	for _, same := range p.byText {
		if i := slices.IndexFunc(same, isInReference); i >= 0 {
			before := same[i].before()
			for _, t := range filter(same, func(t *token) bool { return t == t.cell.first() }) {
				echoes[t] = keyOf(before[max(0, len(before)-contextTokens):])
			}
		}
	}
	return echoes
}

// advance moves past t. Tick boxes are not part of the surroundings, because a logo may be mistaken for one.
func (s *surroundings) advance(t *token) {
	if t.isTick() {
		return
	}
	s.before, s.prefix = [3]hash{t.key, s.before[0], s.before[1]}, s.prefix.mix(t.key)
	s.inCell++
	if s.sinceLabel++; t.isWord() {
		s.label, s.sinceLabel = [2]hash{t.key, s.label[0]}, 0
	}
}

func (s *surroundings) describe(t *token) [digestsPerToken]hash {
	c, l, left, right := t.cell, t.line(), t.left/columnStep, t.right/columnStep
	var above, below hash
	if c.above != nil {
		above = c.above.key
	}
	if c.below != nil {
		below = c.below.key
	}
	heading := cmp.Or(c.Heading, s.wordsAbove)
	// A code may begin with a letter or a digit, so the strongest cues hold for either.
	either := hash(bit(t.isText()))
	digests := [digestsPerToken]hash{
		// What precedes the token.
		t.kind.mix(s.before[0]), t.kind.mix(s.before[:2]...), t.kind.mix(s.before[:]...),
		either.mix(s.label[:]...).with(s.sinceLabel), either.mix(s.prefix), either.mix(s.before[0]).with(left),
		// What follows it.
		t.kind.mix(s.after[:]...), t.key.mix(s.before[0], s.after[0]),
		// Its row and column.
		either.mix(l.head).with(c.index, s.inCell), t.kind.mix(l.head).with(right),
		t.kind.mix(l.head, s.wordsAbove).with(s.inCell), either.mix(l.head, heading).with(s.inCell),
		t.kind.mix(l.cells[0].key, heading).with(s.inCell), t.kind.mix(heading).with(int(c.RowKind), s.inCell),
		t.kind.mix(l.head, heading, s.code).with(s.inCell),
		// The cells and lines above and below.
		either.mix(above).with(s.inCell), t.kind.mix(s.wordsAbove).with(s.inCell, left), t.kind.mix(below).with(s.inCell),
		t.kind.mix(l.text.headOf(l.index-1)).with(c.index, s.inCell),
		t.kind.mix(l.text.headOf(l.index+1)).with(c.index, s.inCell),
		// Its position.
		t.kind.with(left, l.y/lineStep),
	}
	for i := range digests {
		digests[i] = digests[i].with(i)
	}
	digests[digestsPerToken-1] = s.echo
	return digests
}

// labelCues returns the cues that name t by the words before it, from the top and from the bottom.
func (x *cueIndex) labelCues(t *token) []cue {
	const byLabel = 3 // see describe
	return []cue{{x.digests[t.index][byLabel], 0}, {x.digests[t.index][byLabel], -1}}
}

// position returns the index in x.sorted at which the given entry is or would be.
func (x *cueIndex) position(digest hash, token uint32) int {
	i, _ := slices.BinarySearch(x.sorted, uint64(digest)<<32|uint64(token))
	return i
}

const afterAllTokens = ^uint32(0)

// cuesOf returns the cues that name t.
func (x *cueIndex) cuesOf(t *token) (cues []cue) {
	for _, digest := range x.digests[t.index] {
		at := x.position(digest, uint32(t.index))
		for _, ordinal := range []int{at - x.position(digest, 0), at - x.position(digest, afterAllTokens)} {
			if digest != 0 && -maxOrdinal <= ordinal && ordinal < maxOrdinal {
				cues = append(cues, cue{digest, int32(ordinal)})
			}
		}
	}
	return cues
}

// follow returns the token that each cue names, or nil.
func (x *cueIndex) follow(cues []cue) []*token {
	targets := make([]*token, len(cues))
	for k, c := range cues {
		i := x.position(c.digest, afterAllTokens*uint32(bit(c.ordinal < 0))) + int(c.ordinal)
		if i >= 0 && i < len(x.sorted) && hash(x.sorted[i]>>32) == c.digest {
			targets[k] = x.tokens[uint32(x.sorted[i])]
		}
	}
	return targets
}
