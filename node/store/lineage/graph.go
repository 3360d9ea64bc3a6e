package lineage

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// graph holds what has been read about one family of documents. A document either has copies of single pages of other
// documents, or contains whole files, as an e-mail does.
type graph struct {
	records Records

	loaded                map[doc.ID]doc.Record // the zero record if there is no such document
	historyRead, expanded map[doc.ID]bool
	anchors               map[doc.ID][]doc.ID // the files whose edits may have taken a document's pages
	erasedParts           map[doc.ID][]doc.ID // the tombstones that name a document as their parent
	lastPage              map[doc.ID]int      // the highest page number that any record shows
	joined                map[doc.ID]bool     // the documents with pages of several files
	sources, uses         map[doc.PageRef][]doc.PageRef
	files, containers     map[doc.ID]map[doc.ID]bool
}

func newGraph(records Records) *graph {
	return &graph{
		records: records, loaded: map[doc.ID]doc.Record{}, historyRead: map[doc.ID]bool{}, expanded: map[doc.ID]bool{},
		erasedParts: map[doc.ID][]doc.ID{}, anchors: map[doc.ID][]doc.ID{}, lastPage: map[doc.ID]int{}, joined: map[doc.ID]bool{},
		sources: map[doc.PageRef][]doc.PageRef{}, uses: map[doc.PageRef][]doc.PageRef{},
		files: map[doc.ID]map[doc.ID]bool{}, containers: map[doc.ID]map[doc.ID]bool{},
	}
}

func (g *graph) exists(id doc.ID) bool   { return g.loaded[id].ID != "" }
func (g *graph) isErased(id doc.ID) bool { return g.loaded[id].State == doc.StateErased }

// isEmpty reports whether p is a blank page or a separator sheet.
func (g *graph) isEmpty(p doc.PageRef) bool {
	result := g.loaded[p.Document].Result
	if result == nil {
		return false
	}
	role := result.EntryOfPage(p.Page).Role
	return role == doc.PageBlank || role == doc.PageSeparator
}

// addPages records that the pages of the document id are copies of sources.
func (g *graph) addPages(id doc.ID, sources []doc.PageRef) {
	g.lastPage[id] = max(g.lastPage[id], len(sources))
	for i, source := range sources {
		page := doc.PageRef{Document: id, Page: i + 1}
		g.joined[id] = g.joined[id] || source.Document != sources[0].Document
		if source.Document != id && !slices.Contains(g.sources[page], source) {
			g.sources[page], g.uses[source] = append(g.sources[page], source), append(g.uses[source], page)
			g.lastPage[source.Document] = max(g.lastPage[source.Document], source.Page)
		}
	}
}

// addFile records that container holds the whole of file.
func (g *graph) addFile(container, file doc.ID) {
	if g.files[container] == nil {
		g.files[container] = map[doc.ID]bool{}
	}
	if g.containers[file] == nil {
		g.containers[file] = map[doc.ID]bool{}
	}
	g.files[container][file], g.containers[file][container] = true, true
}

// load reads the latest revision of a document.
func (g *graph) load(ctx context.Context, id doc.ID) error {
	if _, ok := g.loaded[id]; ok {
		return nil
	}
	r, err := g.records.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound {
		g.loaded[id] = doc.Record{}
		return nil
	}
	if err != nil {
		return fmt.Errorf("read related document %s: %w", id, err)
	}
	g.loaded[id] = r
	g.addRevision(r)
	if g.isErased(id) && r.Parent != "" {
		g.erasedParts[r.Parent] = append(g.erasedParts[r.Parent], id)
	}
	switch {
	case r.Assembly != nil:
		g.addPages(id, r.Assembly.Sources)
	case r.Parent == "":
	case r.Channel != accessscope.BatchChannel:
		g.addFile(r.Parent, id)
	default:
		return g.findPartPages(ctx, r)
	}
	return nil
}

// findPartPages records the pages of a part that has no Assembly.
func (g *graph) findPartPages(ctx context.Context, part doc.Record) error {
	err := g.loadHistory(ctx, part.Parent)
	if err != nil || g.sources[doc.PageRef{Document: part.ID, Page: 1}] != nil || part.State == doc.StateErased {
		return err
	}
	if pages := pagesByName(part); pages != nil {
		g.addPages(part.ID, pages)
	} else {
		g.addFile(part.Parent, part.ID)
	}
	return nil
}

// partName matches the end of the name that a part gets, as in "scan, pages 3-4.pdf".
var partName = regexp.MustCompile(`, pages? (\d{1,5})(?:-(\d{1,5}))?\.pdf$`)

// pagesByName returns the pages of its batch that the name of a part states. A name has only the first and the last
// page, so the result is nil if the part lacks any page between them.
func pagesByName(part doc.Record) (pages []doc.PageRef) {
	m := partName.FindStringSubmatch(part.Name)
	if m == nil {
		return nil
	}
	first, _ := strconv.Atoi(m[1])
	last, _ := strconv.Atoi(m[2]) // 0 for a single page
	for n := first; n <= max(first, last); n++ {
		pages = append(pages, doc.PageRef{Document: part.Parent, Page: n})
	}
	if part.Result != nil && part.Result.Pages != len(pages) {
		return nil
	}
	return pages
}

// addRevision records what one revision of a document states about the document's relatives.
func (g *graph) addRevision(r doc.Record) {
	for _, anchor := range []doc.ID{r.Parent, r.ReplacedBy} {
		if anchor != "" && !slices.Contains(g.anchors[r.ID], anchor) {
			g.anchors[r.ID] = append(g.anchors[r.ID], anchor)
		}
	}
	var parts []doc.SplitDocument
	if r.Result != nil {
		g.lastPage[r.ID] = max(g.lastPage[r.ID], r.Result.Pages)
		if r.Result.Split != nil {
			parts = r.Result.Split.Documents
		}
	}
	// A run that failed stores its children beside the result of the run before.
	isPaired := len(parts) == len(r.Children) && (r.State == doc.StateReview || r.State == doc.StateDone)
	for i, child := range r.Children {
		if isPaired {
			g.addPages(child, parts[i].Refs(r.ID))
		} else if len(parts) == 0 && (r.Cut == nil || r.State != doc.StateFailed) {
			g.addFile(r.ID, child)
		}
	}
}

// loadHistory reads all revisions of a document.
func (g *graph) loadHistory(ctx context.Context, id doc.ID) error {
	if err := g.load(ctx, id); err != nil || g.historyRead[id] || !g.exists(id) || g.isErased(id) {
		return err
	}
	g.historyRead[id] = true
	revisions, err := g.records.Revisions(ctx, id)
	if err != nil {
		return fmt.Errorf("read the revisions of related document %s: %w", id, err)
	}
	for _, r := range revisions {
		g.addRevision(r)
	}
	return nil
}

// expand reads every record that links a document to another.
func (g *graph) expand(ctx context.Context, id doc.ID) error {
	if g.expanded[id] {
		return nil
	}
	g.expanded[id] = true
	if err := g.loadHistory(ctx, id); err != nil {
		return err
	}
	for _, anchor := range g.anchors[id] {
		if err := g.loadHistory(ctx, anchor); err != nil {
			return err
		}
	}
	referrers, err := g.records.Referrers(ctx, id)
	if err != nil {
		return fmt.Errorf("find the documents related to %s: %w", id, err)
	}
	for _, referrer := range referrers {
		if err := g.load(ctx, referrer); err != nil {
			return err
		}
	}
	return nil
}

// content returns the pages of a document and of the files nested in it. It calls read for each of those documents. A
// file without known pages or nested files is represented by page 1.
func (g *graph) content(ctx context.Context, id doc.ID, read func(context.Context, doc.ID) error) (pages []doc.PageRef, err error) {
	seen := map[doc.ID]bool{id: true}
	for queue := []doc.ID{id}; len(queue) > 0; queue = queue[1:] {
		id := queue[0]
		if err := read(ctx, id); err != nil {
			return nil, err
		}
		last := g.lastPage[id]
		if len(g.files[id]) == 0 {
			last = max(last, 1)
		} else if g.loaded[id].Join != "" {
			last = 0 // its pages are those of its child
		}
		for n := 1; n <= last; n++ {
			pages = append(pages, doc.PageRef{Document: id, Page: n})
		}
		for file := range g.files[id] {
			if !seen[file] {
				seen[file], queue = true, append(queue, file)
			}
		}
	}
	return pages, nil
}

// copies returns pages together with every copy of them, and expands each document that has one.
func (g *graph) copies(ctx context.Context, pages []doc.PageRef) (map[doc.PageRef]bool, error) {
	for {
		found, before := reachable(pages, g.sources, g.uses), len(g.expanded)
		for p := range found {
			if err := g.expand(ctx, p.Document); err != nil {
				return nil, err
			}
		}
		if len(g.expanded) == before {
			return found, nil
		}
	}
}

// holders returns the documents of pages, and the containers of those documents at any depth.
func (g *graph) holders(ctx context.Context, pages map[doc.PageRef]bool) ([]doc.ID, error) {
	seen := map[doc.ID]bool{}
	for p := range pages {
		seen[p.Document] = true
	}
	ids := slices.Collect(maps.Keys(seen))
	for i := 0; i < len(ids); i++ {
		if err := g.expand(ctx, ids[i]); err != nil {
			return nil, err
		}
		for container := range g.containers[ids[i]] {
			if !seen[container] {
				seen[container], ids = true, append(ids, container)
			}
		}
	}
	return ids, nil
}

// reachable returns the pages from, and all pages to which links lead from them.
func reachable(from []doc.PageRef, links ...map[doc.PageRef][]doc.PageRef) map[doc.PageRef]bool {
	found := map[doc.PageRef]bool{}
	for queue := slices.Clone(from); len(queue) > 0; queue = queue[1:] {
		if p := queue[0]; !found[p] {
			found[p] = true
			for _, next := range links {
				queue = append(queue, next[p]...)
			}
		}
	}
	return found
}
