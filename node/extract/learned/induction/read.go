package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// confidence orders the values for review. No acceptance depends on it.
const confidence = 0.8

// reader holds the state of one call of Read.
type reader struct {
	*source
	page     *page
	docType  doc.Type
	near     []*neighbour // nearest first
	findings map[string]*finding
	freeIDs  []string // of the areas in which text may vary
}

// FreeAreas returns the IDs of the areas that a person has declared free in the layout of an example. It may be nil.
type FreeAreas func(nearest *Example) []string

// Read reads the document id of type t by the most similar examples, which are ordered oldest first. The document's own
// example is left out. Read is safe for concurrent use, and fastest if it receives the same pointers each time.
func Read(examples []*Example, t doc.Type, id doc.ID, words doc.Reading, free FreeAreas) Reading {
	if len(examples) == 0 || isTooLong(t, words) {
		return Reading{Doubts: []Doubt{{Reason: ReasonUnknownLayout}}}
	}
	return read(examples, t, id, transcribe(words), free)
}

func read(examples []*Example, t doc.Type, id doc.ID, from *source, free FreeAreas) Reading {
	r := &reader{source: from, page: newPage(from.transcript), docType: t, findings: map[string]*finding{}}
	r.page.source = from
	out := Reading{Values: map[string]Value{}, reader: r}
	chosen := nearest(examples, id, r.page.fingerprint)
	loaded := loadNeighbours(chosen, t)
	for _, e := range chosen {
		if n := loaded[e]; n != nil {
			r.near, out.Neighbours = append(r.near, n), append(out.Neighbours, e.ID)
			out.Examples += bit(!e.Partial)
		}
	}
	if len(r.near) == 0 {
		return Reading{Doubts: []Doubt{{Reason: ReasonUnknownLayout}}}
	}
	if free != nil {
		r.freeIDs = free(chosen[0])
	}
	out.Newest = slices.MaxFunc(chosen, compareAge).ID
	out.Layout = examples[founder(examples, slices.Index(examples, chosen[0]))].ID
	for _, spec := range t.Fields {
		r.findings[spec.Name] = new(readReviewed(r.page, spec, r.samplesOf(spec.Name)))
		r.upholdCorrection(spec.Name)
		f := r.findings[spec.Name]
		f.doubtIf(!f.isKnown && !hasOptions(spec) && r.hasLargerWord(f.tokens), ReasonContext)
		f.doubtIf(mayBeDisplaced(spec, f, r.samplesOf(spec.Name)), ReasonAmbiguous)
		r.quoteOtherUnit(f)
	}
	general := r.checkOtherText()
	for _, spec := range t.Fields {
		out.Values[spec.Name] = r.newValue(spec, r.findings[spec.Name])
		out.Doubts = append(out.Doubts, out.Values[spec.Name].Doubts...)
	}
	out.Doubts = append(out.Doubts, general...)
	return out
}

// loadNeighbours returns the intact neighbours for examples. Of long documents it loads only the newest, to bound memory.
func loadNeighbours(examples []*Example, t doc.Type) map[*Example]*neighbour {
	loaded, tokens := map[*Example]*neighbour{}, 0
	for _, e := range slices.Backward(slices.SortedFunc(slices.Values(examples), compareAge)) {
		if tokens > maxNeighbours*maxWordsWithRows && len(loaded) >= minSupport {
			break
		}
		if n := cache.get(e, t); n != nil {
			loaded[e], tokens = n, tokens+len(n.page.tokens)
		}
	}
	return loaded
}

// PageCountWordings returns the wordings of the texts that state the right number of pages in most of the examples that
// were used. They let the check of page numbers recognise a layout in any language.
func (r Reading) PageCountWordings() (wordings []string) {
	if r.reader == nil {
		return nil
	}
	examples := map[string]int{}
	for _, n := range r.reader.near {
		isSeen := map[string]bool{}
		for _, l := range n.page.lines {
			for _, c := range l.cells {
				if len(c.tokens) < 3 || !c.tokens[len(c.tokens)-1].isNumber() {
					continue
				}
				if count, wording := pagenumber.ParseCount(textOf(c.tokens)); count > 0 && count == n.Pages && !isSeen[wording] {
					isSeen[wording] = true
					if examples[wording]++; examples[wording] == len(r.reader.near)/2+1 {
						wordings = append(wordings, wording)
					}
				}
			}
		}
	}
	return wordings
}

func (r *reader) samplesOf(field string) (samples []*sample) {
	for _, n := range r.near {
		if s := n.samples[field]; s != nil {
			samples = append(samples, s)
		}
	}
	return samples
}

// checkOtherText returns the doubts about the whole document. Nobody has approved the text of a partial or disputed example.
func (r *reader) checkOtherText() (doubts []Doubt) {
	whole := filter(r.near, func(n *neighbour) bool { return !n.Partial && !n.Disputed })
	if len(whole) == 0 {
		return []Doubt{{Reason: ReasonFewExamples}}
	}
	c := r.newComparison(whole)
	areas := r.newAreaJudge(c)
	changes, permitted := c.findChanges(areas, r.findMentions(c))
	if len(whole) < minConfirmed { // one example does not show what varies
		doubts = []Doubt{{Reason: ReasonFewExamples}}
	} else {
		doubts = r.describeChanges(c, changes)
	}
	r.checkAssumedValues(c, func(spec doc.FieldSpec) []change {
		return append(filter(permitted, func(x change) bool { return areas.mayState(spec, x) }), changes...)
	})
	if text := findNewOverlay(r.pages, whole); text != "" {
		doubts = append(doubts, Doubt{Reason: ReasonNewText, Change: doc.HoldNewMark, Text: text})
	}
	return doubts
}

// checkAssumedValues doubts the values without a place that a change, a limit or a new row may contradict.
func (r *reader) checkAssumedValues(c *comparison, changesFor func(doc.FieldSpec) []change) {
	for _, spec := range r.docType.Fields {
		f := r.findings[spec.Name]
		if !f.isAssumed || !f.isPlausible() {
			continue
		}
		needsNumber := isNumeric(spec.Type) || spec.Type == doc.Date
		if slices.ContainsFunc(changesFor(spec), func(x change) bool {
			return f.hasValue() || slices.ContainsFunc(x.tokens, func(t *token) bool { return t.isNumber() || !needsNumber })
		}) {
			f.reason = ReasonNewText
		}
		if slices.ContainsFunc(r.samplesOf(spec.Name), (*sample).isPrinted) {
			continue
		}
		if hasOptions(spec) && f.value != "" || spec.Type == doc.Table && !f.hasValue() {
			f.checkLimits(spec, r.page.lines, nil)
		}
		if mayBeRow := !f.hasValue() || spec.Type == doc.YesNo; mayBeRow && f.isPlausible() {
			if l := r.findNewRow(spec, c); l != nil {
				f.reason, f.quoted = ReasonNewText, l.tokens
			}
		}
	}
}

// findNewRow returns a table's row that may state a field which no example prints, or nil. The row has a new word that
// is part of the field's name, or has a new name in a table whose rows recur.
func (r *reader) findNewRow(absent doc.FieldSpec, c *comparison) *line {
	name := keysOf(absent.Name + " " + absent.Title)
	for _, spec := range r.docType.Fields {
		table := r.findings[spec.Name]
		if len(table.lines) == 0 {
			continue
		}
		var heads tally[hash]
		for _, s := range table.supporters {
			for _, row := range s.table().rows {
				heads.add(row.main.head, 1)
			}
		}
		for _, l := range table.lines {
			if slices.ContainsFunc(l.tokens, func(t *token) bool {
				return c.isNewWord(t) && (slices.Contains(name, t.key) || heads.rejects(l.head) && !c.isMisread(t))
			}) {
				return l
			}
		}
	}
	return nil
}

func (r *reader) newValue(spec doc.FieldSpec, f *finding) Value {
	v := Value{State: Verified, IsCorrected: f.isCorrected}
	v.WasCorrected = slices.ContainsFunc(r.samplesOf(spec.Name), func(s *sample) bool { return s.answer.Corrected })
	if f.reason != "" {
		v.State, v.Doubts = Proposed, []Doubt{r.describeFinding(spec.Name, f)}
	}
	switch {
	case f.reason == ReasonNotPrinted:
		return Value{State: Unlearnable, Doubts: v.Doubts}
	case !f.hasValue() && !f.isAssumed:
		return Value{State: Unread, Doubts: v.Doubts}
	case !f.hasValue():
		v.Empty = slices.ContainsFunc(f.supporters, func(s *sample) bool { return s.answer.Empty })
	case spec.Type == doc.Table:
		v.Fields = []doc.Field{r.newTable(spec, f)}
	case len(f.rows) > 0:
		for _, item := range f.rows {
			v.Fields = append(v.Fields, r.newField(spec, item[0]))
		}
	case spec.Repeated:
		item := f.result
		for item.value = range strings.SplitSeq(f.value, itemBreak) {
			v.Fields = append(v.Fields, r.newField(spec, item))
		}
	default:
		v.Fields = []doc.Field{r.newField(spec, f.result)}
	}
	witnesses := filter(f.supporters, func(s *sample) bool { return s.answer.Confirmed })
	slices.SortFunc(witnesses, func(a, b *sample) int { return compareAge(&b.Example, &a.Example) })
	if f.isUnconfirmed {
		witnesses = firstN(witnesses, minConfirmed-1)
	}
	for _, s := range witnesses {
		v.Witnesses = append(v.Witnesses, s.ID)
	}
	return v
}

func (r *reader) newTable(spec doc.FieldSpec, f *finding) doc.Field {
	table := doc.Field{Name: spec.Name, Type: doc.Table, Confidence: confidence}
	table.Method, table.Model = accept.MethodTemplate, Reader
	var all []*token
	for _, row := range f.rows {
		var cells []doc.Field
		for k, column := range spec.Columns {
			statesEmpty := func(s *sample) bool { return s.answer.EmptyCells[column.Name] != "" }
			if row[k].value != "" {
				cells, all = append(cells, r.newField(column, row[k])), append(all, row[k].tokens...)
			} else if i := slices.IndexFunc(f.supporters, statesEmpty); i >= 0 { // only a model's empty string is delivered
				source := f.supporters[i].answer.EmptyCells[column.Name]
				cells = append(cells, doc.Field{Name: column.Name, Type: column.Type, Source: source, Method: table.Method})
			}
		}
		table.Rows = append(table.Rows, cells)
	}
	r.setPlace(&table, all)
	return table
}

// newField returns a value with its place and the evidence of the page.
func (r *reader) newField(spec doc.FieldSpec, v result) doc.Field {
	f := doc.Field{
		Name: spec.Name, Type: spec.Type, Value: v.value, Confidence: confidence,
		Method: accept.MethodTemplate, Model: Reader,
	}
	shown := v.tokens
	if len(shown) > 1 && shown[0].isTick() {
		shown = nil
		for _, box := range tickedIn(v.tokens) {
			shown = append(append(shown, box), captionOf(box)...)
		}
	} else if len(shown) == 1 && strings.HasPrefix(v.value, "-") {
		shown = slices.Concat(withLeadingSigns(shown), filter(firstN(shown[0].rest()[1:], 1), func(t *token) bool {
			return isDash(t) || t.text == ")"
		}))
	}
	f.Raw = textOf(shown)
	if r.setPlace(&f, shown); v.isDerived || f.Box == nil {
		accept.Record(&f, accept.Inferred)
	} else {
		accept.Check(&f, accept.FoundOnPage, true)
	}
	return f
}

// setPlace sets the page, box and source of f to those of the tokens on the first token's page.
func (r *reader) setPlace(f *doc.Field, tokens []*token) {
	if f.Source = layout.SourceOf(r.pages[0]); len(tokens) == 0 {
		return
	}
	at := r.placeOf(tokens[0])
	for _, t := range tokens {
		if own := r.placeOf(t); own.Page == at.Page {
			at.Box = at.Box.Union(own.Box)
		}
	}
	f.Page, f.Box = at.Page, &at.Box
	f.Source = layout.SourceAt(r.pages[tokens[0].line().page], r.boxes[tokens[0].index])
}
