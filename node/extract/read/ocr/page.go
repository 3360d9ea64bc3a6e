package ocr

import (
	"context"
	"slices"
	"sort"
	"unicode"
)

// page is one page while it is read.
type page struct {
	e     *Engine
	r     raster
	quads []quad
	done  map[int]line // lines read while looking for the orientation, by index of quad

	showThrough []quad // see dropShowThrough
}

const (
	sure   = 0.85 // lines read the right way up have a mean posterior above this
	poor   = 0.5  // below this a line is not text: a logo, a stamp, a stroke
	probes = 5    // lines tried to tell up from down
)

func (p *page) find(ctx context.Context) (err error) {
	p.quads, err = p.e.detectLines(ctx, p.r)
	p.done = map[int]line{}
	return err
}

// upright finds out which side is up and turns the page. On a page that is
// upright already it costs nothing: the lines it tries have to be read anyway.
func (p *page) upright(ctx context.Context) error {
	if err := p.turnLevel(ctx); err != nil {
		return err
	}
	return p.turnUp(ctx)
}

// turnUp turns a level page by 180 degrees if its own text is upside down.
func (p *page) turnUp(ctx context.Context) error {
	sample := p.sample()
	up, err := p.try(ctx, sample, false)
	if err != nil {
		return err
	}
	p.keep(sample, up)
	if isClearlyUpright(up) {
		return nil
	}
	if len(p.showThrough) == 0 {
		if err := p.dropShowThrough(ctx, sample, up); err != nil {
			return err
		}
		if len(p.showThrough) > 0 {
			return p.turnUp(ctx)
		}
	}
	return p.turnIfUpsideDown(ctx, sample, up)
}

// uprightStamp is like upright for the image of a possible stamp. Most such images show a signature, a logo or noise,
// so it discards specks, and compares both directions only if the longest line is legible upside down.
func (p *page) uprightStamp(ctx context.Context) error {
	const minConfidence = 0.6
	if err := p.turnLevel(ctx); err != nil {
		return err
	}
	p.quads = slices.DeleteFunc(p.quads, quad.isSpeck)
	sample := p.sample()
	up, err := p.try(ctx, sample, false)
	if err != nil {
		return err
	}
	p.keep(sample, up)
	if isClearlyUpright(up) {
		return nil
	}
	longest := slices.MaxFunc(sample, func(i, j int) int { return p.done[i].alphanumerics() - p.done[j].alphanumerics() })
	if _, foreign := scriptDirection(up); !foreign {
		if p.done[longest].alphanumerics() == 0 {
			return nil
		}
		down, err := p.try(ctx, []int{longest}, true)
		if _, foreign := scriptDirection(down); err != nil || !foreign && mean(down) < max(minConfidence, p.done[longest].conf) {
			return err
		}
	}
	return p.turnIfUpsideDown(ctx, sample, up)
}

// isSpeck reports whether q, on the image of a possible stamp, is too small to be legible or too short to be a word.
func (q quad) isSpeck() bool {
	const minHeight, minAspect = 12, 1.25 // with the margins; the print is then 7 pixels high
	q = q.along(false)
	return q.h < minHeight || q.w < minAspect*q.h
}

// alphanumerics returns the number of letters and digits in l.
func (l line) alphanumerics() (n int) {
	for _, w := range l.words {
		for _, c := range w.chars {
			if unicode.IsLetter(c.r) || unicode.IsDigit(c.r) {
				n++
			}
		}
	}
	return n
}

// turnLevel turns the page by 90 degrees if its text runs up or down.
func (p *page) turnLevel(ctx context.Context) error {
	lies, err := p.e.isLongPageSideways(ctx, p.r)
	if err != nil {
		return err
	}
	if lies || sideways(p.quads) {
		p.r.turn = 90
		return p.find(ctx)
	}
	return nil
}

// isClearlyUpright reports whether lines need not be tried upside down.
func isClearlyUpright(lines []line) bool {
	_, foreign := scriptDirection(lines)
	return mean(lines) >= sure && !foreign || len(lines) == 0
}

// turnIfUpsideDown reads the lines of sample, which were read as up, the other way round, and turns the page if they are better.
func (p *page) turnIfUpsideDown(ctx context.Context, sample []int, up []line) error {
	down, err := p.try(ctx, sample, true)
	if err != nil || !isUpsideDown(up, down) {
		return err
	}
	p.turnAround()
	for i, l := range down {
		l.quad = p.quads[sample[i]].along(false)
		down[i] = l
	}
	p.keep(sample, down)
	return nil
}

// turnAround turns the page and its lines by 180 degrees.
func (p *page) turnAround() {
	w, h := p.r.size()
	p.r.turn = (p.r.turn + 180) % 360
	for i, q := range p.quads {
		p.quads[i] = q.turned180(w, h)
	}
	for i, q := range p.showThrough {
		p.showThrough[i] = q.turned180(w, h)
	}
}

// isUpsideDown reports whether a page is upside down, given the same lines as they stand and turned around. The
// confidence in Latin letters says nothing about lines in other scripts, so the script head decides on those.
func isUpsideDown(up, down []line) bool {
	asIs, foreign := scriptDirection(up)
	turned, foreignTurned := scriptDirection(down)
	if foreign || foreignTurned {
		return turned > asIs && turned >= 0 // a script that the head was not trained on looks upside down either way
	}
	return mean(up) < sure && mean(down) > mean(up)
}

// scriptDirection returns by how many steps upright text in other scripts than Latin outweighs upside-down text on
// lines, and whether such text is a considerable part of them.
func scriptDirection(lines []line) (balance int, foreign bool) {
	const minShare = 0.2
	upright, inverted, all := 0, 0, 0
	for _, l := range lines {
		_, n := l.script()
		upright, inverted, all = upright+n, inverted+l.head.count(upsideDown, certain), all+len(l.head)
	}
	return upright - inverted, upright+inverted >= minStraySteps && float64(upright+inverted) >= minShare*float64(all)
}

// dropSideways discards all lines if most of the text runs up or down.
func (p *page) dropSideways(context.Context) error {
	if sideways(p.quads) {
		p.quads = nil
	}
	return nil
}

// sideways says whether most of the text runs up or down.
func sideways(quads []quad) bool {
	var tall, wide float64
	for _, q := range quads {
		switch {
		case q.h >= 1.5*q.w:
			tall += q.w * q.h
		case q.w >= 1.5*q.h:
			wide += q.w * q.h
		}
	}
	return tall > wide
}

// sample picks the lines that tell most: longer than a word, not too long to
// be quick, and clearly found.
func (p *page) sample() []int {
	var at []int
	for i, q := range p.quads {
		if !q.tall() && (len(p.showThrough) == 0 || !p.isPale(q)) { // a pale line may be illegible show-through
			at = append(at, i)
		}
	}
	worth := func(i int) float64 {
		q := p.quads[i]
		long := q.w / q.h
		if long > 12 {
			long = 24 - long
		}
		return long * q.score
	}
	sort.SliceStable(at, func(i, j int) bool { return worth(at[i]) > worth(at[j]) })
	return at[:min(probes, len(at))]
}

func (p *page) try(ctx context.Context, sample []int, flipped bool) ([]line, error) {
	out := make([]line, len(sample))
	for k, i := range sample {
		l, err := p.e.readLine(ctx, p.r, p.quads[i].along(flipped))
		if err != nil {
			return nil, err
		}
		out[k] = l
	}
	return out, nil
}

func (p *page) keep(sample []int, lines []line) {
	for k, i := range sample {
		p.done[i] = lines[k]
	}
}

// mean is the mean confidence, every character counting the same.
func mean(lines []line) float64 {
	var sum float64
	n := 0
	for _, l := range lines {
		sum += l.conf * float64(l.n)
		n += l.n
	}
	return sum / float64(max(1, n))
}

// read reads all lines that were not read yet. It also returns the illegible lines, which may be in another script.
func (p *page) read(ctx context.Context) ([]line, error) {
	var out []line
	height := usualHeight(p.quads)
	for i, q := range p.quads {
		l, isRead := p.done[i]
		found, err := []line{l}, error(nil)
		switch {
		case isRead:
		case q.w < 2*height && (q.tall() || q.h > 1.5*height):
			found, err = p.readNarrow(ctx, q, height)
		default:
			found[0], err = p.readEitherWay(ctx, q)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	return out, nil
}
