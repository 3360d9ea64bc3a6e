package read

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// sharedAtOnce is how many pages a helper is given at once: enough that asking
// costs little, few enough that the last ones are not waited for long.
const sharedAtOnce = 4

// pool hands out the pages of one document, 1 for the first, to those who read them. A page that a
// helper holds is handed out here again when nothing else is left: who is first
// wins, and a late answer changes nothing.
type pool struct {
	mu    sync.Mutex
	pages []doc.Page
	state []pageState
	done  int
}

type pageState int

const (
	pageWaits pageState = iota
	pageAway            // with a helper
	pageHere            // being read here
	pageDone
)

func newPool(n int) *pool {
	return &pool{pages: make([]doc.Page, n), state: make([]pageState, n)}
}

// share gives up to n waiting pages to a helper, from the end: those at the
// front are read here meanwhile.
func (p *pool) share(n int) []int {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []int
	for i := len(p.state) - 1; i >= 0 && len(out) < n; i-- {
		if p.state[i] == pageWaits {
			p.state[i] = pageAway
			out = append(out, i+1)
		}
	}
	return out
}

// take gives a page to read here, or 0: the first one in one of some states, which are tried in their order.
func (p *pool) take(states ...pageState) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, want := range states {
		if i := slices.Index(p.state, want); i >= 0 {
			p.state[i] = pageHere
			return i + 1
		}
	}
	return 0
}

// put keeps a page that was read and says how many are done; 0 when it was there.
func (p *pool) put(n int, page doc.Page) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	i := n - 1
	if i < 0 || i >= len(p.state) || p.state[i] == pageDone {
		return 0
	}
	p.pages[i], p.state[i] = page, pageDone
	p.done++
	return p.done
}

// back puts pages that a helper did not read where they can be taken again.
func (p *pool) back(pages []int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, n := range pages {
		if p.state[n-1] == pageAway {
			p.state[n-1] = pageWaits
		}
	}
}

// readPages reads every page; several at once when in.Parallel says so, and some
// elsewhere when there are helpers.
func (r *Reader) readPages(ctx context.Context, in Input, f *decode.File, sw *stopwatch.Stopwatch, out *doc.Reading) error {
	in.batch = f.NumPages > 1 && !in.Whole
	pages := newPool(f.NumPages)
	reading := &pageReader{r: r, in: in, f: f, sw: sw, pool: pages}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var helpers sync.WaitGroup
	if in.Share != nil {
		for _, h := range in.Share(f.NumPages) {
			helpers.Go(func() { reading.help(ctx, h) })
		}
	}
	g, gctx := errgroup.WithContext(ctx)
	reading.spread = func() { reading.useSpare(gctx, g) }
	for range min(max(1, in.Parallel), max(1, f.NumPages)) {
		g.Go(func() error { return reading.run(gctx) })
	}
	err := g.Wait()
	stop() // whoever still holds a page that was read here meanwhile
	helpers.Wait()
	if err != nil {
		return err
	}
	out.Pages = pages.pages
	if f.NumPages > 0 && reading.failed == f.NumPages {
		return reading.first // nothing was read at all: an error, not an empty result
	}
	return nil
}

// pageReader reads the pages of one file.
type pageReader struct {
	r    *Reader
	in   Input
	f    *decode.File
	sw   *stopwatch.Stopwatch
	pool *pool

	spread func() // has workers without work read pages too

	mu      sync.Mutex // a File gives one page at a time
	hasText bool       // see Input.hasText
	failed  int
	first   error
}

// run reads pages here until none is left that waits or is away: a page that is being read here is never given back.
func (p *pageReader) run(ctx context.Context) error {
	for ctx.Err() == nil {
		n := p.pool.take(pageWaits, pageAway)
		if n == 0 {
			return nil
		}
		p.spread()
		if err := p.read(ctx, n); err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}

// useSpare has each worker that has nothing else to do read one page, and asks again
// then.
func (p *pageReader) useSpare(ctx context.Context, g *errgroup.Group) {
	for p.in.Spare != nil {
		done, ok := p.in.Spare()
		if !ok {
			return
		}
		n := p.pool.take(pageWaits)
		if n == 0 {
			done()
			return
		}
		g.Go(func() error {
			err := p.read(ctx, n)
			done()
			if err == nil {
				p.useSpare(ctx, g)
			}
			return err
		})
	}
}

// read reads page n, 1 for the first, and keeps it. Only the end of ctx is an error.
func (p *pageReader) read(ctx context.Context, n int) error {
	page, err := p.one(ctx, n)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if err != nil {
		page = p.fail(n, err)
	}
	p.keep(n, page)
	return nil
}

// one reads page n, 1 for the first.
func (p *pageReader) one(ctx context.Context, n int) (doc.Page, error) {
	p.mu.Lock()
	stop := p.sw.Stage("decode")
	page, err := p.f.Page(ctx, n)
	stop()
	p.hasText = p.hasText || err == nil && (page.TextOK || len(page.Overprint) > 0)
	in := p.in
	in.hasText = p.hasText
	p.mu.Unlock()
	if err != nil {
		return doc.Page{}, err
	}
	read := p.r.readPage
	if p.f.Kind == decode.KindTIFF && p.f.NumPages > 1 {
		read = p.r.readAsExtracted
	}
	out, err := read(ctx, in, page, &p.mu, p.sw)
	out.GuessedEncoding = p.f.GuessedEncoding
	return out, err
}

// fail notes a page that cannot be read: it costs the page and not the document.
func (p *pageReader) fail(n int, err error) doc.Page {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failed++
	p.first = cmp.Or(p.first, err)
	page := doc.Page{Number: n, Words: []doc.Word{}}
	if warnIfIncomplete(&page, err) != nil {
		page.AddWarnings(doc.NewWarning(doc.WarnPageUnreadable, errorMessage(err)))
	}
	return page
}

func (p *pageReader) keep(n int, page doc.Page) {
	if done := p.pool.put(n, page); done > 0 {
		p.in.step("pages", done, p.f.NumPages)
	}
}

// help has pages read elsewhere until none waits, or the helper fails.
func (p *pageReader) help(ctx context.Context, h Helper) {
	for ctx.Err() == nil {
		held := p.pool.share(sharedAtOnce)
		if len(held) == 0 {
			return
		}
		got, err := h(ctx, slices.Clone(held))
		for _, page := range got {
			p.keep(page.Number, page)
		}
		p.pool.back(held)
		if err != nil {
			return
		}
	}
}

// Pages reads the pages with the given numbers, and leaves out those that cannot be read.
func (r *Reader) Pages(ctx context.Context, in Input, numbers []int) ([]doc.Page, error) {
	sw := stopwatch.New()
	f, err := r.Open(ctx, in)
	if err != nil {
		return nil, err
	}
	in.batch = f.NumPages > 1 && !in.Whole
	p := &pageReader{r: r, in: in, f: f, sw: sw}
	var out []doc.Page
	for _, n := range numbers {
		if n < 1 || n > f.NumPages {
			return out, errors.Join(doc.Errorf(doc.Invalid, "the file has no page %d", n), f.Close())
		}
		page, err := p.one(ctx, n)
		if ctx.Err() != nil {
			return out, errors.Join(context.Cause(ctx), f.Close())
		}
		if err == nil {
			out = append(out, page)
		}
	}
	return out, f.Close()
}

// errorMessage returns the user-facing message of a doc.Error, or the text of any other error.
func errorMessage(err error) string {
	if e, ok := errors.AsType[*doc.Error](err); ok {
		return e.Message
	}
	return err.Error()
}
