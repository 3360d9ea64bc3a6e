package e2e_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// lifeModel tracks, independently of the node, which files have which pages and which files are under legal hold.
type lifeModel struct {
	*lifeSite
	random *rand.Rand
	ids    []doc.ID            // in the order of their creation
	pages  map[doc.ID][]string // the word on each page
	held   map[doc.ID]bool
}

func TestLifeCycle_RandomEdits(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	onLifeSites(t, func(s *lifeSite) {
		m := &lifeModel{lifeSite: s, random: testenv.Rand(s.t, 14, 2), pages: map[doc.ID][]string{}, held: map[doc.ID]bool{}}
		for range 5 {
			m.addFile()
		}
		for step := range 30 {
			m.act()
			m.checkOutputsAgree(fmt.Sprint("step ", step))
			m.checkHolds()
			if s.t.Failed() {
				return
			}
		}
		if m.hasClock() {
			m.expire()
		}
	})
}

func (m *lifeModel) add(id doc.ID, pages []string) {
	if m.pages[id] == nil {
		m.ids = append(m.ids, id)
	}
	m.pages[id] = pages
}

// addFile uploads a file of an invoice and a note, or an e-mail with an invoice.
func (m *lifeModel) addFile() {
	v, note := m.newInvoice(), m.newWord()
	if m.random.IntN(2) == 0 {
		m.add(m.file(v.page, termsPage+wordLine(note)).ID, []string{v.word, note})
		return
	}
	mail := m.upload("mail.eml", mailWith(note, pdfOfPages(v.page)))
	m.add(mail.ID, []string{v.word})
	m.add(m.processed(mail.Children[0]).ID, []string{v.word})
}

// isCurrent reports whether the values of a file count. It does not use the role, which is under test.
func (m *lifeModel) isCurrent(id doc.ID) bool {
	r := m.processed(id)
	return r.State != doc.StateErased && !r.Replaced && len(r.Children) == 0
}

// act does one random thing. The node may refuse an edit, or roll it back.
func (m *lifeModel) act() {
	current := slices.DeleteFunc(slices.Clone(m.ids), func(id doc.ID) bool { return !m.isCurrent(id) })
	a, b, anyFile := current[m.random.IntN(len(current))], current[m.random.IntN(len(current))], m.ids[m.random.IntN(len(m.ids))]
	switch n := m.random.IntN(10); {
	case n < 3 && a != b:
		anchor, err := m.tryJoin(a, b)
		m.recordEdit(anchor, err, slices.Concat(m.pages[a], m.pages[b]))
	case n < 6 && len(m.pages[a]) > 1:
		var rest []int
		for page := 2; page <= len(m.pages[a]); page++ {
			rest = append(rest, page)
		}
		anchor, err := m.tryCut(a, 0, []int{1}, rest)
		m.recordEdit(anchor, err, m.pages[a][:1], m.pages[a][1:])
	case n < 8:
		anchor, err := m.tryUndo(a)
		m.recordEdit(anchor, err)
	case m.held[anyFile]:
		m.check(m.admin.Release(m.t.Context(), anyFile))
		delete(m.held, anyFile)
	case len(m.held) < 2:
		m.check(m.admin.Hold(m.t.Context(), anyFile, "lawsuit"))
		m.held[anyFile] = true
	default:
		m.addFile()
	}
}

// recordEdit waits for an edit, and notes the pages of the documents that it has made.
func (m *lifeModel) recordEdit(anchor doc.Record, err error, pages ...[]string) {
	if code := doc.CodeOf(err); code == doc.Conflict || code == doc.Invalid {
		return
	}
	m.check(err)
	anchor = m.processed(anchor.ID)
	for i, part := range anchor.Children {
		if m.processed(part); i < len(pages) && !anchor.Result.HasWarning(doc.WarnPageEditFailed) {
			m.add(part, pages[i])
		}
	}
	m.await("each page is in exactly one current document", func() bool {
		owners := map[string]int{}
		for id, words := range m.pages {
			n := 0
			if m.isCurrent(id) {
				n = 1
			}
			for _, word := range words {
				owners[word] += n
			}
		}
		return !slices.ContainsFunc(slices.Collect(maps.Values(owners)), func(n int) bool { return n != 1 })
	})
}

// protectedByHolds returns the held files, the current documents with their pages, and all files with the pages of those.
func (m *lifeModel) protectedByHolds() map[doc.ID]bool {
	sharePages := func(a, b doc.ID) bool {
		return slices.ContainsFunc(m.pages[a], func(word string) bool { return slices.Contains(m.pages[b], word) })
	}
	protected := maps.Clone(m.held)
	for held := range m.held {
		for _, heir := range m.ids {
			if !sharePages(held, heir) || !m.isCurrent(heir) {
				continue
			}
			for _, id := range m.ids {
				protected[id] = protected[id] || sharePages(heir, id)
			}
		}
	}
	return protected
}

func (m *lifeModel) checkHolds() {
	protected := m.protectedByHolds()
	for _, id := range m.ids {
		if m.isProtected(id) != protected[id] {
			m.t.Errorf("%s with the pages %v: protected is %t, want %t; the holds are %v", id, m.pages[id], !protected[id], protected[id], m.held)
		}
	}
}

// expire lets all periods end, first with the legal holds and then without.
func (m *lifeModel) expire() {
	ctx := m.t.Context()
	m.check(m.admin.SetRetention(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Years: 2, Erase: true}, {Type: "*", Years: 1, Erase: true}}}))
	all := len(m.listAll()) // an edit that was rolled back leaves a replaced document, which the model lacks
	if m.sweep(300); len(m.storedIDs()) != all {
		m.t.Errorf("%d of %d files are stored within their periods", len(m.storedIDs()), all)
	}
	protected := m.protectedByHolds()
	m.sweep(4 * 366)
	for _, id := range m.ids {
		if m.isStored(id) != protected[id] {
			m.t.Errorf("%s with the pages %v: stored is %t, want %t", id, m.pages[id], !protected[id], protected[id])
		}
	}
	for id := range m.held {
		m.check(m.admin.Release(ctx, id))
	}
	if m.sweep(4 * 366); len(m.storedIDs()) > 0 {
		m.t.Errorf("%v remain after all periods", m.storedIDs())
	}
}
