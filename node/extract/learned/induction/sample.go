package induction

import (
	"runtime"
	"slices"
	"strings"
	"sync"
	"weak"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// neighbour is an example with its values located on its page.
type neighbour struct {
	Example // without its content
	page    *page
	samples map[string]*sample // by field name
	taken   map[*token]bool    // the tokens of the values that are printed as such
}

// hasValueIn reports whether one of tokens is part of a value.
func (n *neighbour) hasValueIn(tokens []*token) bool {
	return slices.ContainsFunc(tokens, func(t *token) bool { return n.taken[t] })
}

// sample is one field of a neighbour.
type sample struct {
	*neighbour
	answer answer
	places []*place
	cues   []cue // of all places
	// table returns the located rows of a table or a list, and leaves the scalars of a table or a structured value.
	table  func() *tableSample
	leaves func() *leafSamples
}

func (s *sample) isAbsent() bool      { return s.answer.Value == "" && len(s.answer.Rows) == 0 }
func (s *sample) isPrinted() bool     { return len(s.places) > 0 }
func (s *sample) isUnexplained() bool { return !s.isAbsent() && !s.isPrinted() }

func (s *sample) isNewerThan(o *sample) bool { return compareAge(&s.Example, &o.Example) > 0 }

// placeAt returns the place that begins with t, or nil.
func (s *sample) placeAt(t *token) *place {
	for _, p := range s.places {
		if p.start() == t {
			return p
		}
	}
	return nil
}

// newNeighbour locates the values of e. It returns nil if e is damaged.
func newNeighbour(e *Example, t doc.Type) *neighbour {
	c, ok := e.unpack()
	if !ok {
		return nil
	}
	n := &neighbour{Example: *e, page: newPage(c.transcript), samples: map[string]*sample{}, taken: map[*token]bool{}}
	n.Content = nil
	specs := slices.Clone(t.Fields) // options come last, because their passages end at other values
	slices.SortStableFunc(specs, func(a, b doc.FieldSpec) int { return bit(hasOptions(a)) - bit(hasOptions(b)) })
	for _, spec := range specs {
		if a, ok := c.Answers[spec.Name]; ok && a.covers(spec) {
			n.samples[spec.Name] = n.newSample(spec, a)
			for _, p := range n.samples[spec.Name].places {
				for _, token := range p.tokens {
					n.taken[token] = n.taken[token] || p.mode != asOption
				}
			}
		}
	}
	return n
}

func (n *neighbour) newSample(spec doc.FieldSpec, a answer) *sample {
	const maxPlaces = 48
	s := &sample{neighbour: n, answer: a}
	s.table = sync.OnceValue(func() *tableSample { return locateTable(spec, s) })
	s.leaves = sync.OnceValue(func() *leafSamples { return locateLeaves(spec, s) })
	if a.Value == "" || spec.Structured {
		return s
	}
	places := s.locate(spec)
	if a.Corrected || a.Pointed {
		places = n.page.replaceEmptyCaptions(spec, a.Value, places)
	}
	// A figure that was confirmed after its field's title equals other figures only by coincidence.
	titled := filter(places, func(p *place) bool { return isNamed(spec, p.start()) })
	isFigure := isNumeric(spec.Type) || spec.Type == doc.Date
	if isFigure && a.Confirmed && slices.ContainsFunc(titled, func(p *place) bool { return slices.Contains(a.Cited, p.start().index) }) {
		places = titled
	}
	for i, p := range places {
		isKept := min(i, len(places)-i) < maxPlaces || slices.Contains(a.Cited, p.start().index)
		if isKept && s.placeAt(p.start()) == nil {
			isClicked := a.Pointed && len(places) > 1 && slices.Contains(a.Cited, p.start().index) // outweighs the others
			s.places = append(s.places, p.describe(spec, s, nil))
			s.cues = append(s.cues, slices.Repeat(n.page.cues().cuesOf(p.start()), 1+2*bit(isClicked))...)
		}
	}
	return s
}

func (s *sample) locate(spec doc.FieldSpec) []*place {
	const maxOptionWords = 4
	var passage []*token
	for _, i := range s.answer.Cited {
		passage = append(passage, s.page.tokens[i])
	}
	if _, isOption := Options(spec); isOption && s.answer.Pointed && len(passage) > 0 {
		return s.locatePointed(spec, passage)
	}
	want := s.answer.Value
	places := s.page.locateBoxes(spec, want, passage)
	if places == nil && (!hasOptions(spec) || spec.Repeated) {
		places = s.bestPlaces(s.page.locate(spec, want))
		if places == nil || value.HasDigit(want) {
			places = append(places, s.page.monthPlaces(want)...)
		}
	}
	mayBeCalculated := value.HasDigit(want) && slices.ContainsFunc(passage, (*token).isNumber) || spec.Type == doc.Date
	mayLookUp := hasOptions(spec) ||
		!mayBeCalculated && !s.answer.Corrected && len(strings.Fields(want)) <= maxOptionWords
	if places == nil && mayLookUp && !spec.Repeated {
		return s.page.locateOption(spec, want, passage, func(t *token) bool { return s.taken[t] })
	}
	return places
}

// neighbourCache holds the neighbours that were used last. An entry ends with its example, so that the text of an
// erased document does not stay in memory.
type neighbourCache struct {
	mu      sync.Mutex
	entries []cachedNeighbour // least recently used first
}

type cachedNeighbour struct {
	example   weak.Pointer[Example]
	fields    hash
	neighbour *neighbour
	cleanup   runtime.Cleanup
}

// maxCachedTokens limits the cache. BenchmarkRead reports its size.
const maxCachedTokens = 80_000

var cache neighbourCache

// digestFields returns a digest of all that locating a value depends on.
func digestFields(specs []doc.FieldSpec) (h hash) {
	for _, s := range specs {
		h = h.mix(hashOf(s.Name), hashOf(s.Title), hashOf(string(s.Type)), digestFields(s.Columns))
		h = h.with(bit(s.Repeated), bit(s.Structured), bit(hasOptions(s)))
	}
	return h
}

// get returns the neighbour for e, or nil if e is damaged.
func (c *neighbourCache) get(e *Example, t doc.Type) *neighbour {
	key, fields := weak.Make(e), digestFields(t.Fields)
	if n := c.find(key, fields); n != nil {
		return n
	}
	n := newNeighbour(e, t)
	if n != nil {
		c.add(cachedNeighbour{key, fields, n, runtime.AddCleanup(e, c.remove, key)})
	}
	return n
}

func (c *neighbourCache) find(key weak.Pointer[Example], fields hash) *neighbour {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, entry := range slices.Backward(c.entries) {
		if entry.example == key && entry.fields == fields {
			c.entries = append(slices.Delete(c.entries, i, i+1), entry)
			return entry.neighbour
		}
	}
	return nil
}

func (c *neighbourCache) add(entry cachedNeighbour) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries = append(c.entries, entry)
	tokens, evicted := 0, 0
	for _, old := range slices.Backward(c.entries) {
		if tokens += len(old.neighbour.page.tokens); tokens > maxCachedTokens {
			old.cleanup.Stop()
			evicted++
		}
	}
	c.entries = slices.Delete(c.entries, 0, evicted)
}

func (c *neighbourCache) remove(key weak.Pointer[Example]) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries = slices.DeleteFunc(c.entries, func(entry cachedNeighbour) bool { return entry.example == key })
}
