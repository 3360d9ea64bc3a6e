package induction

import (
	"cmp"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// This file decides which changes a free area permits, and which area a reviewer is offered for the others.

// areaJudge relates the changes of a document to its areas.
type areaJudge struct {
	*comparison
	free      []areaName
	mayOffer  bool              // no value is astray, so that none can be inside an area unnoticed
	isTooWide map[areaName]bool // caches spansMoreInExample
	own       func() *areaMap
	ofExample []func() *areaMap
	bodySize  func() typeSize
	source    *source
	fonts     map[int]font // caches bodyFont
}

// newAreaJudge returns nil for a built-in type, which has no areas.
func (r *reader) newAreaJudge(c *comparison) *areaJudge {
	if !types.IsCustom(r.docType) {
		return nil
	}
	j := &areaJudge{
		comparison: c, source: r.source, bodySize: sync.OnceValue(c.findBodySize), mayOffer: true,
		isTooWide: map[areaName]bool{}, fonts: map[int]font{},
	}
	for _, f := range r.findings {
		j.mayOffer = j.mayOffer && f.reason != ReasonNotFound && f.reason != ReasonAmbiguous && f.reason != ReasonRows
	}
	for _, id := range r.freeIDs {
		if name, ok := parseAreaName(id); ok {
			j.free = append(j.free, name)
		}
	}
	borders := sync.OnceValue(c.findBorders)
	isBorder := func(p *phrase) bool { return borders()[p.key] && !c.isData(p) }
	j.own = sync.OnceValue(func() *areaMap { return newAreaMap(c.page, c.phrases, r.fieldTexts(), isBorder) })
	for _, e := range c.examples {
		j.ofExample = append(j.ofExample, sync.OnceValue(func() *areaMap {
			return newAreaMap(e.page, e.phrases, e.fieldTexts(r.docType, r.findings), isBorder)
		}))
	}
	return j
}

// findBorders returns the keys of the document's phrases that most examples print, so that one deviating example moves
// no border. A phrase that a page repeats a varying number of times is part of a table, and does not divide it.
func (c *comparison) findBorders() map[hash]bool {
	const maxExtra = 1 // a repetition by chance
	least, most := map[hash]int{}, map[hash]int{}
	for _, w := range append([]wording{c.wording}, c.examples...) {
		onPage, repeats := map[[2]int]int{}, map[hash]int{}
		for _, p := range w.phrases {
			at := [2]int{p.line().page, int(p.key)}
			onPage[at]++
			repeats[p.key] = max(repeats[p.key], onPage[at])
		}
		for key, n := range repeats {
			least[key], most[key] = min(cmp.Or(least[key], n), n), max(most[key], n)
		}
	}
	borders := map[hash]bool{}
	for key := range c.isPrinted {
		borders[key] = 2*c.around.phrases[key] > len(c.examples) && most[key] <= least[key]+maxExtra
	}
	return borders
}

// findBodySize returns the median type size of the document's lines, or that of its smallest value if that is larger.
func (c *comparison) findBodySize() typeSize {
	var heights, widths []int
	var smallest typeSize
	for _, l := range c.page.lines {
		size := sizeOf(l.tokens...)
		heights, widths = append(heights, size.height), append(widths, size.width)
		if c.valueLines[l] && (smallest.height == 0 || size.height < smallest.height) {
			smallest = size
		}
	}
	slices.Sort(heights)
	slices.Sort(widths)
	return smallest.union(typeSize{heights[len(heights)/2], widths[len(widths)/2]})
}

// fieldTexts returns the text of the document's values.
func (r *reader) fieldTexts() (texts []fieldText) {
	for _, spec := range r.docType.Fields {
		f := r.findings[spec.Name]
		for _, v := range append(slices.Concat(f.rows...), f.result) {
			texts = append(texts, fieldText{spec.Name, v.tokens, len(f.lines) > 0})
		}
		for _, l := range f.lines {
			texts = append(texts, fieldText{spec.Name, l.tokens, true})
		}
	}
	return texts
}

// fieldTexts returns the text of the values of n. Of a value that is printed several times, it returns one place.
func (n *neighbour) fieldTexts(t doc.Type, findings map[string]*finding) (texts []fieldText) {
	for _, spec := range t.Fields {
		s, f := n.samples[spec.Name], findings[spec.Name]
		switch {
		case s == nil || s.isAbsent():
		case len(f.lines) > 0 || spec.Type == doc.Table:
			for l := range s.table().isUsed {
				texts = append(texts, fieldText{spec.Name, l.tokens, true})
			}
		case s.isPrinted():
			i := slices.IndexFunc(s.places, func(p *place) bool {
				return len(f.tokens) > 0 && p.start().line().key == f.tokens[0].line().key
			})
			if i < 0 {
				i = slices.IndexFunc(s.places, func(p *place) bool { return slices.Contains(s.answer.Cited, p.start().index) })
			}
			texts = append(texts, fieldText{spec.Name, s.places[max(i, 0)].tokens, false})
		}
	}
	return texts
}

// locateNew returns the area of new text, and reports whether the area is free. It returns nil for text that holds a
// document wherever it stands. j may be nil.
func (j *areaJudge) locateNew(text []*token) (_ *area, isFree bool) {
	if j == nil || text[0].isTick() || j.isStamp(text) || j.isOnFurtherPage(text[0].line()) {
		return nil, false
	}
	return j.locate(j.own(), text)
}

// locateMissing is like locateNew for text of the nearest example that the document lacks.
func (j *areaJudge) locateMissing(text []*token) (_ *area, isFree bool) {
	if j == nil || isLetterhead(text) || sizeOf(text...).exceeds(j.bodySize()) {
		return nil, false
	}
	return j.locate(j.ofExample[0](), text)
}

// locate returns the document's area that holds text in m, and reports whether the area is free.
func (j *areaJudge) locate(m *areaMap, text []*token) (_ *area, isFree bool) {
	if slices.ContainsFunc(text, func(t *token) bool { return m.touchesValue(t.cell, j.ofExample[0]()) }) {
		return nil, false
	}
	find := func(name areaName) *area {
		a, own := m.find(name), j.own().find(name)
		if a == nil || own == nil || !a.contains(text[0]) || !a.contains(last(text)) {
			return nil
		}
		if !m.isTight(a) || !j.own().isTight(own) {
			return nil
		}
		return own
	}
	for _, name := range j.free {
		if a := find(name); a != nil {
			return a, true
		}
	}
	if !j.mayOffer {
		return nil, false
	}
	a := m.areaAt(text[0])
	if a == nil {
		return nil, false
	}
	if _, ok := j.isTooWide[a.areaName]; !ok {
		j.isTooWide[a.areaName] = j.spansMoreInExample(a.areaName)
	}
	if j.isTooWide[a.areaName] {
		return nil, false
	}
	return find(a.areaName), false
}

// spansMoreInExample reports whether the nearest example has a value in the named area, more fixed text than one change
// replaces, or fixed text that the document merely prints differently, as after a misreading or another line break.
func (j *areaJudge) spansMoreInExample(name areaName) bool {
	const maxLines = 3
	a := j.ofExample[0]().find(name)
	if a == nil {
		return false
	}
	lines := map[*line]bool{}
	for _, p := range j.examples[0].phrases {
		if p.isFixed && !j.isData(p) && a.contains(p.tokens[0]) && !j.isPrinted[p.key] {
			if lines[p.line()] = true; !j.isGone(p) {
				return true
			}
		}
	}
	return len(lines) > maxLines || !j.ofExample[0]().isTight(a)
}

// mayState reports whether the text of x, which is in a free area, may state the value of a field that has no place in
// the document: the text has a word of the field's name or options, or an example has the field in that area.
func (j *areaJudge) mayState(spec doc.FieldSpec, x change) bool {
	options, _ := Options(spec)
	var keys []hash
	for _, text := range options {
		keys = append(keys, keysOf(text)...)
	}
	name := keysOf(spec.Name + " " + spec.Title)
	if slices.ContainsFunc(x.tokens, func(t *token) bool {
		return t.isWording() && (slices.Contains(keys, t.key) || slices.Contains(name, t.key) && (len(t.text) > maxSymbol || !t.isLowerCase()))
	}) {
		return true
	}
	for i, e := range j.examples {
		if s := e.samples[spec.Name]; s != nil && !s.isAbsent() {
			m := j.ofExample[i]()
			if a := m.find(x.area.areaName); a != nil && slices.ContainsFunc(a.runs, func(run []*token) bool {
				return m.prints(run[0].line(), fieldBorder(spec.Name))
			}) {
				return true
			}
		}
	}
	return false
}

// describeArea returns the place of a in the document, or nil if a is nil. The box includes the blank space into which
// the text may grow.
func (r *reader) describeArea(a *area) *doc.TextArea {
	if a == nil {
		return nil
	}
	boxOf := func(tokens ...*token) (box doc.Box) {
		for _, t := range tokens {
			box = box.Union(r.boxes[t.index])
		}
		return box
	}
	p := &r.pages[a.page]
	printed := boxOf(filter(r.page.tokens, func(t *token) bool { return t.line().page == a.page })...)
	box := doc.Box{printed[0], 0, max(printed[2], p.Width-printed[0]), max(printed[3], p.Height)}
	if a.upper != nil {
		box[1] = boxOf(a.upper.tokens...)[3]
	}
	if a.lower != nil {
		box[3] = boxOf(a.lower.tokens...)[1]
	}
	if beside := cmp.Or(a.left, a.right); beside != nil {
		box[1], box[3] = boxOf(beside)[1], boxOf(beside)[3]
	}
	if a.left != nil {
		box[0] = boxOf(a.left)[2]
	}
	if a.right != nil {
		box[2] = boxOf(a.right)[0]
	}
	box[2], box[3] = max(box[2], box[0]+1), max(box[3], box[1]+1)
	text := boxOf(slices.Concat(a.runs...)...)
	box = box.Union(text)
	for _, l := range filter([]*line{a.upper, a.lower}, func(l *line) bool { return l != nil && !text.Empty() }) {
		for _, c := range l.cells { // in staggered columns, a border's line may reach into the area's height
			switch b := boxOf(c.tokens...); {
			case 3*(min(b[3], box[3])-max(b[1], box[1])) < b.H():
			case b[0] >= text[2]:
				box[2] = min(box[2], b[0])
			case b[2] <= text[0]:
				box[0] = max(box[0], b[2])
			}
		}
	}
	at := r.transform.ToOriginal(doc.Place{Page: cmp.Or(p.Number, a.page+1), Box: box})
	return &doc.TextArea{ID: a.String(), Page: at.Page, Box: at.Box}
}
