package request

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file joins the rows and list items that several parts returned. Two equal entries are one only if the page
// shows that a part repeated the entry; identical rows that are printed twice stay.

// entry is a table row, as a JSON object, or an item of a list.
type entry struct {
	Value
	from *part // nil: the entry has been joined before
	// leaves holds the entry's scalars by path, in lower case. A path through an array contains "[".
	leaves    map[string]string
	isDropped bool
}

func newEntry(v Value, from *part) *entry {
	e := &entry{Value: v, from: from, leaves: map[string]string{}}
	e.addLeaves("", v.JSON)
	return e
}

func (e *entry) addLeaves(path string, raw json.RawMessage) {
	members, isObject := prompt.Members(raw)
	for _, m := range members {
		e.addLeaves(path+"/"+m.Name, m.Value)
	}
	items, isArray := prompt.Items(raw)
	for i, item := range items {
		e.addLeaves(fmt.Sprint(path, "[", i), item)
	}
	if text := prompt.Text(raw); !isObject && !isArray && text != "" {
		e.leaves[path] = strings.Join(strings.Fields(strings.ToLower(text)), " ")
	}
}

// absorb replaces the value of e with joined, which includes that of other, and drops other.
func (e *entry) absorb(other *entry, joined json.RawMessage) {
	*e = *newEntry(Value{JSON: joined, Printed: e.Printed}, e.from)
	other.isDropped = true
}

// covers reports whether e has every value of other. If isPartial is set, a text of other may be some words of e's.
func (e *entry) covers(other *entry, isPartial bool) bool {
	for path, text := range other.leaves {
		if own := e.leaves[path]; own != text && (!isPartial || !strings.Contains(" "+own+" ", " "+text+" ")) {
			return false
		}
	}
	return len(other.leaves) > 0
}

// unite makes e the fuller of e and other, and drops other. It reports false if neither covers the other.
func (e *entry) unite(other *entry, isPartial bool) bool {
	if e.covers(other, isPartial) {
		e.absorb(other, e.JSON)
	} else if other.covers(e, isPartial) {
		e.absorb(other, other.JSON)
	}
	return other.isDropped
}

// isContinuedBy reports whether next is the same row as e, with further items of a list within that row.
func (e *entry) isContinuedBy(next *entry) bool {
	hasList := false
	for path, text := range next.leaves {
		if own, ok := e.leaves[path]; strings.Contains(path, "[") {
			hasList = true
		} else if ok && own != text {
			return false
		}
	}
	return hasList && e.JSON[0] == '{' && next.JSON[0] == '{' && !maps.Equal(e.leaves, next.leaves)
}

// joinEntries returns the values of entries, which are in the order of their parts, without those that parts repeated.
func joinEntries(entries []*entry) (values []Value) {
	for i, origin := range slices.Backward(findOrigins(entries)) {
		for distance := 1; origin != printedRow && !entries[i].isDropped && distance < len(entries); distance++ {
			for _, k := range []int{i - distance, i + distance} {
				if k >= 0 && k < len(entries) && !entries[k].isDropped && entries[k].from != entries[i].from && entries[k].unite(entries[i], origin == inContext) {
					break
				}
			}
		}
	}
	var kept []*entry
	var previous *part
	for _, e := range filter(entries, func(e *entry) bool { return !e.isDropped }) {
		if len(kept) > 0 && e.from != previous {
			joinAtBoundary(kept[len(kept)-1], e)
		}
		if previous = e.from; !e.isDropped {
			kept = append(kept, e)
		}
	}
	for _, e := range kept {
		values = append(values, e.Value)
	}
	return values
}

// joinAtBoundary drops first, the first entry of a part, if it belongs to last, the entry before it: because one is a
// remnant of the other, or because a list within the row continues.
func joinAtBoundary(last, first *entry) {
	isRemnant := 2*min(len(last.leaves), len(first.leaves)) <= max(len(last.leaves), len(first.leaves))
	if (!isRemnant || !last.unite(first, true)) && last.isContinuedBy(first) {
		last.absorb(first, merge(last.JSON, first.JSON, first.from))
	}
}

// merge returns the JSON value a with the members and items of b, which part from returned. Of two scalars, it keeps
// the first that is not null, false or empty.
func merge(a, b json.RawMessage, from *part) json.RawMessage {
	members, isObject := prompt.Members(a)
	if others, ok := prompt.Members(b); ok && isObject {
		for _, m := range others {
			if i := slices.IndexFunc(members, func(own prompt.Member) bool { return own.Name == m.Name }); i >= 0 {
				members[i].Value = merge(members[i].Value, m.Value, from)
			} else {
				members = append(members, m)
			}
		}
		return prompt.Object(members)
	}
	items, isArray := prompt.Items(a)
	if others, ok := prompt.Items(b); ok && isArray {
		var entries []*entry
		for _, item := range items {
			entries = append(entries, newEntry(Value{JSON: item}, nil))
		}
		for _, item := range others {
			entries = append(entries, newEntry(Value{JSON: item}, from))
		}
		items = items[:0]
		for _, v := range joinEntries(entries) {
			items = append(items, v.JSON)
		}
		return prompt.Marshal(items)
	}
	if text := prompt.Text(a); (text == "" || text == "false") && prompt.Text(b) != "" {
		return b
	}
	return a
}

// origin is where a part found an entry, judging by the lines that share the most words with the entry.
type origin int

const (
	printedRow origin = iota // on a line of its own in the part, or unknown
	inContext                // at least partly in the context, which belongs to another part
	mentioned                // in running text, which may mention the same thing in several parts
)

// findOrigins returns the origin of each entry.
func findOrigins(entries []*entry) []origin {
	origins := make([]origin, len(entries))
	var p *part
	var own, context []map[string]bool
	var seen map[string]int // equal entries of p so far
	for i, e := range entries {
		if e.from == nil {
			continue
		}
		if e.from != p {
			p, seen = e.from, map[string]int{}
			own, context = wordSets(p.lines), wordSets(slices.Concat(p.before, p.after))
		}
		text := strings.Join(slices.Collect(maps.Values(e.leaves)), " ")
		words := slices.Sorted(maps.Keys(toWords(text)))
		inPart, outside := bestMatch(words, own), bestMatch(words, context)
		row := p.lines[inPart.line].row
		seen[string(e.JSON)]++
		switch isPrintedInBoth := slices.Equal(inPart.words, outside.words) && seen[string(e.JSON)] <= inPart.count; {
		case len(outside.words) >= max(1, len(inPart.words)) && !isPrintedInBoth:
			origins[i] = inContext
		case len(inPart.words) == 0:
			if !value.HasDigit(text) && loadOf(p.lines).images == 0 { // in the model's own words
				origins[i] = mentioned
			}
		case len(row.Cells) > 1 || isTableRow(row):
		case !value.HasDigit(text) || len(own[inPart.line]) > 2*len(inPart.words)+proseWords:
			origins[i] = mentioned
		}
	}
	return origins
}

// proseWords is the number of words, beyond twice those of an entry, from which the entry's line is running text.
const proseWords = 4

// match describes the lines that contain the most words of an entry.
type match struct {
	words []string
	line  int // the index of the first such line
	count int
}

func bestMatch(words []string, lines []map[string]bool) (best match) {
	for i, set := range lines {
		switch found := filter(words, func(w string) bool { return set[w] }); {
		case len(found) > len(best.words):
			best = match{found, i, 1}
		case len(found) == len(best.words):
			best.count++
		}
	}
	return best
}

func wordSets(lines []line) (sets []map[string]bool) {
	for _, l := range lines {
		sets = append(sets, toWords(l.row.Text))
	}
	return sets
}

// toWords returns the words of text in a form in which 1.250,50 equals 1250.5.
func toWords(text string) map[string]bool {
	words := map[string]bool{}
	for _, w := range strings.Fields(text) {
		if w = value.Squash(w); strings.Trim(w, "0123456789") == "" {
			w = strings.Trim(w, "0")
		}
		if w != "" {
			words[w] = true
		}
	}
	return words
}
