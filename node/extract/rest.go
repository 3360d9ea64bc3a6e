package extract

import (
	"cmp"
	"context"
	"fmt"
	"image"
	"math"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/image/draw"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
)

const (
	specimens   = 3   // doubtful words that are looked at before a text is given up
	leastAround = 40  // pixels of paper that a word needs around it to be found
	sureEnough  = 0.6 // a word beside the text counts from this confidence on
)

// besideText looks at the picture of a page whose text is good: for what is written
// beside the text, and whether the text is true where that is in doubt. When it is not,
// believe is false, and the picture is all there is to read.
func (r *Reader) besideText(ctx context.Context, in Input, img image.Image, page *decode.Page, out *doc.Page, sw *stopwatch) (believe bool, err error) {
	if (len(page.Rest) == 0 || in.exact) && len(page.Doubts) == 0 {
		return true, nil
	}
	defer sw.stage("ocr")()
	wrong, err := r.contradicted(ctx, img, page)
	if err != nil {
		return true, fmt.Errorf("compare the text of page %d: %w", page.Number, err)
	}
	if wrong {
		out.Warnings = append(out.Warnings, "the text in the file says something else than the page shows; the page was read")
		return false, nil
	}
	if in.exact {
		return true, nil
	}
	if err := r.readRest(ctx, img, page, out); err != nil {
		return true, fmt.Errorf("read beside the text of page %d: %w", page.Number, err)
	}
	return true, nil
}

// contradicted says whether the picture shows other digits than the text of the page,
// where that was in doubt. A word that cannot be read proves nothing.
func (r *Reader) contradicted(ctx context.Context, img image.Image, page *decode.Page) (bool, error) {
	for _, b := range page.Doubts[:min(len(page.Doubts), specimens)] {
		margin := max(2*b.H(), leastAround) // so little that the lines beside it cost nothing
		words, err := r.piece(ctx, img, around(b, 2*margin, margin), 1)
		if err != nil {
			return false, err
		}
		said, shown := said(page.Words, b), said(words, b)
		if shown != "" && said != shown && strings.ContainsFunc(shown, unicode.IsDigit) {
			return true, nil
		}
	}
	return false, nil
}

// said gives the digits and the signs between them of the words that touch a place.
func said(words []doc.Word, at doc.Box) string {
	reach := at.H() / 2
	var b strings.Builder
	for _, w := range words {
		if w.Box[0] > at[2]+reach || w.Box[2] < at[0]-reach || (w.Box[1]+w.Box[3])/2 < at[1]-reach/2 || (w.Box[1]+w.Box[3])/2 > at[3]+reach/2 {
			continue
		}
		for _, c := range w.Text {
			if unicode.IsDigit(c) || c == ',' || c == '.' {
				b.WriteRune(c)
			}
		}
	}
	return strings.Trim(b.String(), ".,")
}

// piece reads a part of an upright picture, enlarged so many times. Its words have their places on the whole.
func (r *Reader) piece(ctx context.Context, img image.Image, at image.Rectangle, times int) ([]doc.Word, error) {
	from := at.Add(img.Bounds().Min).Intersect(img.Bounds())
	if from.Dx() < 8 || from.Dy() < 8 {
		return nil, nil
	}
	part := image.NewRGBA(image.Rectangle{Max: from.Size().Mul(times)})
	if times == 1 {
		draw.Draw(part, part.Rect, img, from.Min, draw.Src)
	} else {
		draw.CatmullRom.Scale(part, part.Rect, img, from, draw.Src, nil)
	}
	words, turned, err := r.cfg.OCR.Read(ctx, part)
	if err != nil || turned != 0 { // so little text does not tell which side is up
		return nil, err
	}
	for i := range words {
		words[i].Box = placed(words[i].Box, times, from.Min.Sub(img.Bounds().Min))
	}
	return words, nil
}

// readRest adds what is written on the page beside its text.
func (r *Reader) readRest(ctx context.Context, img image.Image, page *decode.Page, out *doc.Page) error {
	var found []doc.Word
	for _, b := range page.Rest {
		words, err := r.piece(ctx, img, around(b, 8, 8), 1)
		if err != nil {
			return err
		}
		for _, w := range words {
			if w.Confidence >= sureEnough && !slices.ContainsFunc(page.Words, func(t doc.Word) bool { return covers(t.Box, w.Box) }) {
				found = append(found, w)
			}
		}
	}
	if len(found) > 0 {
		out.Words = inLines(page.Words, found)
	}
	return nil
}

// covers says whether a word of the text stands where another one was read.
func covers(text, read doc.Box) bool {
	w := min(text[2], read[2]) - max(text[0], read[0])
	h := min(text[3], read[3]) - max(text[1], read[1])
	return w > 0 && h > 0 && 3*w*h > min(text.W()*text.H(), read.W()*read.H())
}

// inLines puts words that were found beside others into their lines.
func inLines(words, found []doc.Word) []doc.Word {
	type row struct{ middle, high float64 }
	type inRow struct {
		w    doc.Word
		line row
	}
	rows := map[int]row{}
	count := map[int]float64{}
	for _, w := range words {
		r, n := rows[w.Line], count[w.Line]
		r.middle = (r.middle*n + float64(w.Box[1]+w.Box[3])/2) / (n + 1)
		r.high = max(r.high, float64(w.Box.H()))
		rows[w.Line], count[w.Line] = r, n+1
	}
	all := make([]inRow, 0, len(words)+len(found))
	for _, w := range words {
		all = append(all, inRow{w, rows[w.Line]})
	}
	for _, w := range found {
		own := row{float64(w.Box[1]+w.Box[3]) / 2, float64(w.Box.H())}
		near := own
		for _, r := range rows {
			if away := math.Abs(r.middle - own.middle); away < sameRow*min(max(r.high, own.high), 2*own.high) && (near == own || away < math.Abs(near.middle-own.middle)) {
				near = r
			}
		}
		if near == own { // a line of its own, which further words may join
			rows[-len(rows)-1] = own
		}
		all = append(all, inRow{w, near})
	}
	slices.SortStableFunc(all, func(a, b inRow) int {
		return cmp.Or(cmp.Compare(a.line.middle, b.line.middle), cmp.Compare(a.w.Box[0], b.w.Box[0]))
	})
	out := make([]doc.Word, len(all))
	line := 0
	for i, p := range all {
		if i > 0 && p.line.middle != all[i-1].line.middle {
			line++
		}
		p.w.Line = line
		out[i] = p.w
	}
	return out
}

// sameRow is the share of a height by which the middles of words on one row differ at most: from a half on, they are nearer to the next.
const sameRow = 0.4
