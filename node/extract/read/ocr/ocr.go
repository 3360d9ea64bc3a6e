// Package ocr reads the words on a page image: it finds lines of text, turns
// the page upright, reads each line and says where every word stands. It owns
// the geometry and the decoding; the neural nets are given to it as ports.
//
// It guarantees that boxes are in pixels of the upright image, that the order
// of words is the reading order, and that memory beyond the image itself stays
// small whatever the image's size. It never keeps or changes an image.
package ocr

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"math"
	"slices"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/read/ocr/handwriting"
	"github.com/recto-edge/recto/node/extract/read/scratch"
)

// Net is a neural net with one input and one output. Run may be called from
// several goroutines at once, and must not keep its input.
type Net interface {
	Run(ctx context.Context, in []float32, shape []int64) (out []float32, outShape []int64, err error)
	// Digest names the exact model: name@sha256:<16 hex digits>.
	Digest() string
}

// inputBuffers holds the inputs of finished runs of a Net.
var inputBuffers scratch.Pool[float32]

// Config says what to read with.
type Config struct {
	Detector   Net    // image 1×3×H×W → map 1×1×H×W of text probabilities
	Recogniser Net    // strip 1×3×32×W → 1×T×N: the posteriors of the characters, class 0 blank, then see splitOutput
	Charset    string // the characters of classes 1, 2, …; the last must be the space
	Spelling   string // which letters follow which how often, as lab/models/spelling.py counts them

	// Han is the output layer for Chinese and Japanese: features 1×T×120 → 1×T×3, the best class, its posterior and
	// that of the space. HanCharset is like Charset for its classes. If Han is nil, such text is not read.
	Han        Net
	HanCharset string

	// Languages are the codes of the languages whose marked letters (ä, ç, ž) are
	// to be expected; see CheckLanguages. None: the letters of each page decide.
	// A marked letter that is clear beyond doubt is always read.
	// Languages in scripts that are not built in are read by External.
	Languages []string

	// External reads the scripts that are not built in. It may be nil.
	External LineRecogniser

	// DetectorSide is the longest side, in pixels, of the image that the
	// detector sees. 0: DefaultDetectorSide. More finds smaller print and takes
	// time with its square.
	DetectorSide int
}

// DefaultDetectorSide suits receipts and letter-size pages alike.
const DefaultDetectorSide = 960

// Engine reads pages. It is safe for concurrent use.
type Engine struct {
	cfg      Config
	charset  []rune
	spelling func() *spelling // read for the first page: a document may need none of it
	digests  []string

	hanCharset func() []rune
}

// New makes an Engine. It panics when a net is missing, the charset does not
// end in a space or a language is not known, and the first page when the spelling
// cannot be read: all are mistakes of the program, not of its input.
func New(cfg Config) *Engine {
	if cfg.Detector == nil || cfg.Recogniser == nil {
		panic("ocr: detector and recogniser are required")
	}
	if r, _ := utf8.DecodeLastRuneInString(cfg.Charset); r != ' ' {
		panic("ocr: charset must end in a space")
	}
	if err := CheckLanguages(cfg.Languages); err != nil {
		panic("ocr: " + err.Error())
	}
	if cfg.DetectorSide <= 0 {
		cfg.DetectorSide = DefaultDetectorSide
	}
	digests := []string{cfg.Detector.Digest(), cfg.Recogniser.Digest(), spellingDigest(cfg.Spelling)}
	if cfg.Han != nil {
		digests = append(digests, cfg.Han.Digest())
	}
	return &Engine{
		cfg: cfg, charset: []rune(cfg.Charset), digests: append(digests, handwriting.Digest()),
		hanCharset: sync.OnceValue(func() []rune { return []rune(cfg.HanCharset) }),
		spelling: sync.OnceValue(func() *spelling {
			usual, err := newSpelling(cfg.Spelling)
			if err != nil {
				panic("ocr: " + err.Error())
			}
			return usual
		}),
	}
}

// Digests names the models that read, for the result and the cache key.
func (e *Engine) Digests() []string {
	return slices.Clone(e.digests)
}

// Read gives the words on img in reading order and the degrees clockwise (0,
// 90, 180, 270) by which the page must be turned to be upright. Boxes are in
// pixels of the upright image, whose upper left corner is 0,0 (see Upright).
// A page without text gives no words and no error.
func (e *Engine) Read(ctx context.Context, img image.Image) (words []doc.Word, rotation int, err error) {
	page, err := e.ReadPage(ctx, img)
	return page.Words, page.Rotation, cmp.Or(err, page.Failure())
}

// Page is the result of reading an image. Read describes Words and Rotation.
type Page struct {
	Words    []doc.Word
	Rotation int
	Warnings []doc.Warning // about text in a script that could not be read, which Words lacks
	Skew     *float64      // see doc.Page.Skew
	// Letters holds the centres of the confidently read letters and digits that begin or end a word.
	Letters []image.Point
	// ShowThrough holds the places of the lines that are printed on the other side of the sheet, which Words lacks.
	ShowThrough []doc.Box
	// Discarded holds the places of illegible handwriting and of words in a script that could not be read.
	Discarded []doc.Box
}

// ErrIncomplete is wrapped by the error about a LineRecogniser that failed, so that lines are missing.
var ErrIncomplete = errors.New("ocr: lines are missing")

// Failure returns an error if the LineRecogniser failed on p. Another attempt may succeed, so p must not be cached.
func (p Page) Failure() error {
	for _, w := range p.Warnings {
		if w.Code == doc.WarnRecogniserFailed {
			return fmt.Errorf("%w: %s", ErrIncomplete, w.Params["reason"])
		}
	}
	return nil
}

// ReadPage is like Read, but reports the text that it could not read, and a failed LineRecogniser, as warnings.
func (e *Engine) ReadPage(ctx context.Context, img image.Image) (Page, error) {
	return e.readImage(ctx, raster{img: img}, (*page).upright)
}

// ReadRegion is like Read for a small part of a page of about 200 dpi. It detects lines at down to half the resolution,
// which is still more than Read uses for a whole page. If upright is true, ReadRegion does not try other orientations,
// and returns no words if the text is sideways. Otherwise img is a possible stamp; see uprightStamp.
func (e *Engine) ReadRegion(ctx context.Context, img image.Image, upright bool) ([]doc.Word, error) {
	orient := (*page).uprightStamp
	if upright {
		orient = (*page).dropSideways
	}
	region, err := e.readImage(ctx, raster{img: img, coarse: true}, orient)
	return region.Words, cmp.Or(err, region.Failure())
}

// readImage detects the lines of r, calls orient to turn the page upright, and recognises the lines.
func (e *Engine) readImage(ctx context.Context, r raster, orient func(*page, context.Context) error) (Page, error) {
	if r.img == nil || r.img.Bounds().Empty() {
		return Page{}, errors.New("ocr: image is empty")
	}
	p := &page{e: e, r: r}
	if err := p.find(ctx); err != nil {
		return Page{}, err
	}
	if err := orient(p, ctx); err != nil {
		return Page{}, err
	}
	lines, err := p.read(ctx)
	if err != nil {
		return Page{}, err
	}
	latin := legibleLines(lines) // these share their words with lines
	e.spelling().proofread(latin)
	settle(latin, e.cfg.Languages)
	out := Page{Rotation: p.r.turn}
	for _, q := range p.showThrough {
		out.ShowThrough = append(out.ShowThrough, q.box())
	}
	found := p.locateWriting(lines)
	if out.Warnings, err = p.readScripts(ctx, lines); err != nil {
		return Page{}, err
	}
	w, h := p.r.size()
	lines = legibleLines(lines)
	markPen(p.r, lines)
	angle, isMeasured := measureSkew(lines)
	if slope := math.Tan(angle); isMeasured {
		out.Skew = &slope
	}
	for i, row := range rows(lines, angle) {
		for _, l := range row {
			for _, x := range l.words {
				out.Words = append(out.Words, doc.Word{
					Text: x.text, Box: l.box(x, w, h), Confidence: x.conf, Line: i,
					Handwritten: x.handwritten, Struck: x.struck, Weakest: roundWeakest(x.findWeakest()),
				})
				out.Letters = l.appendClearEnds(out.Letters, x)
			}
		}
	}
	out.Discarded = dropRead(found, out.Words)
	direction.Order(out.Words)
	return out, nil
}

// box is where word x of l stands on the page of w×h pixels.
func (l line) box(x word, w, h int) doc.Box {
	down := l.quad.h / stripHeight
	x0, y0, x1, y1 := l.quad.bounds(x.x0*l.unit, x.y0*down, x.x1*l.unit, x.y1*down)
	return doc.Box{
		max(0, int(math.Floor(x0))), max(0, int(math.Floor(y0))),
		min(w, int(math.Ceil(x1))), min(h, int(math.Ceil(y1))),
	}
}

// readLine reads one line with the Latin output layer, q being as read.
func (e *Engine) readLine(ctx context.Context, r raster, q quad) (line, error) {
	got, err := e.look(ctx, r, q)
	if err != nil {
		return line{}, err
	}
	defer stripBuffers.Put(got.strip.data)
	l := line{quad: q, n: len(got.chars), unit: q.w / float64(got.strip.w), stretch: got.stretch, head: got.head, features: got.features}
	l.words, l.conf = spell(got.strip, got.chars)
	l.separateHandwriting(r, got.strip)
	l.baseline = got.strip.findBaseline()
	return l, nil
}

// recognition is the recogniser's result for one strip.
type recognition struct {
	strip    strip
	stretch  float64
	chars    []char
	head     steps
	features []float32
}

// look recognises the line q, and stretches it for a second attempt if it is crowded.
func (e *Engine) look(ctx context.Context, r raster, q quad) (recognition, error) {
	got, err := e.recognise(ctx, r, q, 1)
	if err != nil || !crowded(got.chars, len(got.head)) {
		return got, err
	}
	return e.recognise(ctx, r, q, airy)
}

// recognise runs the recogniser on the line q, stretched along the text.
func (e *Engine) recognise(ctx context.Context, r raster, q quad, stretch float64) (recognition, error) {
	if err := ctx.Err(); err != nil {
		return recognition{}, err
	}
	s, classes := cut(r, q, stretch), len(e.charset)+1
	in := s.snug()
	defer inputBuffers.Put(in)
	out, shape, err := e.cfg.Recogniser.Run(ctx, in, []int64{1, 3, netHeight, int64(s.w)})
	if err != nil {
		return recognition{}, fmt.Errorf("recognise line: %w", err)
	}
	if len(shape) != 3 || int(shape[2]) != classes+headWidth() || int(shape[1]*shape[2]) != len(out) || shape[1] == 0 {
		return recognition{}, fmt.Errorf("recognise line: the network returned shape %v, but the charset has %d characters", shape, len(e.charset))
	}
	posteriors, features, head := splitOutput(out, classes)
	chars := decode(posteriors, classes, e.charset, float64(s.w)/float64(len(head)))
	return recognition{strip: s, stretch: stretch, chars: chars, head: head, features: features}, nil
}

const (
	dense = 0.42 // characters a step of the net
	airy  = 1.5  // by how much a crowded line is drawn out
)

// crowded says that digits may have been lost: between equal characters the net
// needs a step of its own, for which there is no room in "00000000" of small
// print. Such lines, one or two in a hundred, are worth a second look.
func crowded(chars []char, steps int) bool {
	if float64(len(chars)) <= dense*float64(steps) {
		return false
	}
	for i := 2; i < len(chars); i++ {
		if unicode.IsDigit(chars[i].r) && chars[i].r == chars[i-1].r && chars[i].r == chars[i-2].r {
			return true
		}
	}
	return false
}
