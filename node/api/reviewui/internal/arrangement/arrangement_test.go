package arrangement

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// file returns a document with one word for each page: its printed number, such as 2 or 2/3, or "-" for a page without a
// number, "blank" or "separator".
func file(id doc.ID, pages string) doc.Record {
	result := &doc.Result{}
	for _, word := range strings.Fields(pages) {
		result.Pages++
		entry := doc.PageEntry{Page: result.Pages, Role: doc.PageContent}
		if word == "blank" || word == "separator" {
			entry.Role = doc.PageRole(word)
		}
		printed, of, _ := strings.Cut(word, "/")
		entry.Printed, _ = strconv.Atoi(printed)
		entry.Of, _ = strconv.Atoi(of)
		result.PageAccount = append(result.PageAccount, entry)
	}
	return doc.Record{Arrival: doc.Arrival{ID: id}, Result: result}
}

func ref(id doc.ID, page int) doc.PageRef { return doc.PageRef{Document: id, Page: page} }

// expect compares l with a list such as "a1 (a2) | b1", in which a2 is dropped and b1 begins a document.
func expect(t *testing.T, l List, want string) {
	t.Helper()
	var words []string
	for i, p := range l {
		word := fmt.Sprint(p.Ref.Document, p.Ref.Page)
		if p.Dropped {
			word = "(" + word + ")"
		}
		if p.Begins && i > 0 {
			word = "| " + word
		}
		words = append(words, word)
	}
	if got := strings.Join(words, " "); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestCurrent_ShowsDroppedPagesWhereTheyWere(t *testing.T) {
	t.Parallel()
	a, b := file("a", "blank - - separator -"), file("b", "- -")
	a.Cut = &doc.Cut{Documents: []doc.SplitDocument{{Pages: []int{3, 2, 2}, From: []doc.ID{"a", "b", "a"}}, {Pages: []int{5}, Type: "receipt"}}}
	l := Current(a).WithAllPagesOf(a).WithAllPagesOf(b)
	expect(t, l, "(a1) | a3 (a4) (b1) b2 a2 | a5")
	documents, omit := l.Edit(a)
	if got, want := fmt.Sprint(documents, omit), "[{[3 2 2]  1 [a b a]} {[5] receipt 1 []}] [{a 1} {a 4} {b 1}]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestList_AppendAndReplace(t *testing.T) {
	t.Parallel()
	l, rescan := PagesOf(file("a", "- - - -")), PagesOf(file("b", "-"))
	l[2].Begins = true
	expect(t, l.Append(rescan, ref("a", 1)), "a1 a2 b1 | a3 a4")
	expect(t, l.Append(rescan, doc.PageRef{}), "a1 a2 | a3 a4 b1")
	expect(t, l.Append(List{{Ref: ref("a", 3)}}, ref("a", 1)), "a1 a2 a3 | a4")
	replaced := l.Replace(ref("a", 3), rescan)
	expect(t, replaced, "a1 a2 | (a3) b1 a4")
	if documents, _ := replaced.Edit(file("a", "- - - -")); len(documents) != 2 {
		t.Errorf("the boundary at a dropped page was lost: %v", documents)
	}
}

func TestJoins_SeparatorsSeparate(t *testing.T) {
	t.Parallel()
	fronts, backs := file("a", "- separator -"), file("b", "blank blank blank")
	want := map[string]string{"a": "a1 b1 (a2) b2 | a3 b3", "b": "b1 a1 b2 (a2) b3 | a3"}
	for _, stored := range [][]doc.SplitDocument{nil, {{Pages: []int{1}}, {Pages: []int{3}}}} {
		fronts.Result.Split = &doc.Split{Documents: stored}
		joins := Current(fronts).WithAllPagesOf(fronts).Append(PagesOf(backs), doc.PageRef{}).Joins("a", "b")
		for first, pages := range want {
			i := slices.IndexFunc(joins, func(j Join) bool { return j.First == doc.ID(first) && j.Order == doc.JoinInterleave })
			expect(t, joins[i].Pages, pages)
		}
	}
}

func TestPrintedJoin(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ a, b, want string }{
		{"1 3 5", "6 4 2", "a1 b3 a2 b2 a3 b1"},
		{"2 4", "1 3", "b1 a1 b2 a2"},
		{"3/3", "1/3 2/3", "b1 b2 a1"},
		{"2/2", "1/2", "b1 a1"},
		{"- 3", "4 2", "a1 b2 a2 b1"},
		{"1 2", "- -", ""},         // the backs could be in either order
		{"1/2 1/2", "2/2 2/2", ""}, // and so could these
		{"- -", "- -", ""},
		{"1 2 3", "2", ""},
	} {
		join, _ := PrintedJoin(append(PagesOf(file("a", c.a)), PagesOf(file("b", c.b))...).Joins("a", "b"))
		t.Run(c.a+" and "+c.b, func(t *testing.T) { expect(t, join.Pages, c.want) })
	}
}

func TestList_SortByPrintedNumber(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		pages, want string
		unclear     int
	}{
		{"3 1 2", "a2 a3 a1", 0},
		{"blank 2 blank 1 separator", "a1 a4 (a5) a2 a3", 0},
		{"3 - 2", "a2 a3 a1", 0},
		{"2 - 1", "a1 a2 a3", 1},
		{"2 1 2", "a1 a2 a3", 1},
	} {
		sorted, unclear := PagesOf(file("a", c.pages)).SortByPrintedNumber()
		if expect(t, sorted, c.want); unclear != c.unclear {
			t.Errorf("%s: %d unclear documents, want %d", c.pages, unclear, c.unclear)
		}
	}
	two := PagesOf(file("a", "2 1 2 1"))
	two[2].Begins = true
	sorted, _ := two.SortByPrintedNumber()
	expect(t, sorted, "a2 a1 | a4 a3")
}
