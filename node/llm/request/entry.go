package request

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file joins the rows and list items that several parts returned. Two equal entries are one only if the page
// shows that a part repeated the entry, or if one table reprints another. Equal rows of one table stay.

// entry is a table row, as a JSON object, or an item of a list.
type entry struct {
	Value
	from *part // nil: the entry has been joined before
	// leaves holds the entry's scalars by path, in lower case. A path through an array contains "[".
	leaves    map[string]string
	isDropped bool

	origin    origin
	source    line // the row that prints the entry, if any
	isReprint bool // dropped because another table or sentence prints it too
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
	e.JSON, e.leaves = joined, map[string]string{}
	e.addLeaves("", joined)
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

// hasFigure reports whether e is a record with a number, such as a payment, which a document may list twice.
func (e *entry) hasFigure() bool {
	for _, text := range e.leaves {
		if _, err := strconv.ParseFloat(text, 64); err == nil {
			return len(e.leaves) > 1
		}
	}
	return false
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
	locateEntries(entries)
	for i, e := range slices.Backward(entries) {
		origin := e.origin
		for distance := 1; origin != printedRow && !entries[i].isDropped && distance < len(entries); distance++ {
			for _, k := range []int{i - distance, i + distance} {
				if k >= 0 && k < len(entries) && !entries[k].isDropped && entries[k].from != entries[i].from && entries[k].unite(entries[i], origin == inContext) {
					e.isReprint = origin == mentioned && e.source.row != nil && e.hasFigure()
					break
				}
			}
		}
	}
	dropReprinted(entries)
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
