package symbol

import (
	"image"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Lengths are in pixels of the prepared image.
const (
	cellSide    = 8
	cellLevels  = 4  // the cells double in size for codes with larger modules
	minContrast = 40 // grey levels between the dark and the light modules
	minBlocks   = 3  // of 2×2 dense cells, in the smallest code whose modules are larger than a pixel or two
	minQuiet    = 32 // margin around a dense area, which holds the quiet zone and the sparse parts of a code

	// Edges are measured by measureEdges.
	minFineEdges = 40 // of a code with fewer than minBlocks
	minBarEdges  = 12 // across bars
	minBarRatio  = 5  // of the edges across bars to those along them
	barTiles     = 5  // of two cells each: shorter than the smallest EAN-13

	minWords  = 10 // an image with fewer is searched whole: it may be a photograph of a code
	maxPlaces = 8  // more are searched as one, because each search starts the decoder
)

// cell summarises a square of an image.
type cell struct {
	darkest, lightest, mean uint8
	text                    bool // most of the cell lies in a word
}

// isDense reports whether dark and light are mixed in c about evenly, as in a code and unlike in a rule or a speck.
func (c cell) isDense() bool {
	contrast, dark := int(c.lightest)-int(c.darkest), int(c.lightest)-int(c.mean)
	return !c.text && contrast >= minContrast && 5*dark >= contrast && 5*dark <= 4*contrast
}

// grid is an image divided into square cells, row by row.
type grid struct {
	cells      []cell
	cols, rows int
	side       int // of a cell
}

// searchPlaces returns the parts of gray that may hold a code. The boxes of words are scale times as large as gray.
func searchPlaces(gray *image.Gray, scale int, words []doc.Word) []image.Rectangle {
	words = slices.DeleteFunc(slices.Clone(words), mayBeCode)
	if len(words) < minWords {
		return []image.Rectangle{gray.Rect}
	}
	g := newGrid(gray)
	for _, w := range words {
		g.markText(image.Rect(w.Box[0], w.Box[1], w.Box[2], w.Box[3]), scale)
	}
	if g.hasBars(gray) { // some linear codes can be read only on the whole page
		return []image.Rectangle{gray.Rect}
	}
	var places []image.Rectangle
	for range cellLevels {
		for _, area := range g.denseAreas(gray) {
			places = addPlace(places, area.Inset(-minQuiet-max(area.Dx(), area.Dy())/8).Intersect(gray.Rect))
		}
		g = g.halve()
	}
	if len(places) > maxPlaces {
		for _, p := range places {
			places[0] = places[0].Union(p)
		}
		return places[:1]
	}
	return places
}

// mayBeCode reports whether OCR may have made up w from bars or modules.
func mayBeCode(w doc.Word) bool {
	const minConfidence = 0.8
	return w.Confidence < minConfidence || strings.Trim(w.Text, "Il1i|![]HMNUWm") == "" && w.Box.W() >= 2*w.Box.H()
}

// addPlace adds place to places, merged with all that it overlaps.
func addPlace(places []image.Rectangle, place image.Rectangle) []image.Rectangle {
	for i := slices.IndexFunc(places, place.Overlaps); i >= 0; i = slices.IndexFunc(places, place.Overlaps) {
		place = place.Union(places[i])
		places = slices.Delete(places, i, i+1)
	}
	return append(places, place)
}

// newGrid summarises gray in cells of cellSide.
func newGrid(gray *image.Gray) grid {
	g := grid{cols: gray.Rect.Dx() / cellSide, rows: gray.Rect.Dy() / cellSide, side: cellSide}
	g.cells = make([]cell, g.cols*g.rows)
	for row := range g.rows {
		for col := range g.cols {
			darkest, lightest, sum := 255, 0, 0
			for y := row * cellSide; y < (row+1)*cellSide; y++ {
				pixels := gray.Pix[y*gray.Stride+col*cellSide:][:cellSide]
				for x := y % 2; x < cellSide; x += 2 { // a chequerboard samples every row and column
					v := int(pixels[x])
					darkest, lightest, sum = min(darkest, v), max(lightest, v), sum+v
				}
			}
			g.cells[row*g.cols+col] = cell{darkest: uint8(darkest), lightest: uint8(lightest), mean: uint8(2 * sum / (cellSide * cellSide))}
		}
	}
	return g
}

// markText marks the cells whose centres lie in word, a box in an image that is scale times as large.
func (g grid) markText(word image.Rectangle, scale int) {
	side := g.side * scale
	word = word.Add(image.Pt(side/2, side/2))
	word = image.Rectangle{Min: word.Min.Div(side), Max: word.Max.Div(side)}.Intersect(image.Rect(0, 0, g.cols, g.rows))
	for row := word.Min.Y; row < word.Max.Y; row++ {
		for col := word.Min.X; col < word.Max.X; col++ {
			g.cells[row*g.cols+col].text = true
		}
	}
}

// block returns the 2×2 cells whose top left one has the index i.
func (g grid) block(i int) [4]cell {
	return [4]cell{g.cells[i], g.cells[i+1], g.cells[i+g.cols], g.cells[i+g.cols+1]}
}

// halve returns g with cells of twice the side.
func (g grid) halve() grid {
	out := grid{cols: g.cols / 2, rows: g.rows / 2, side: 2 * g.side}
	out.cells = make([]cell, out.cols*out.rows)
	for i := range out.cells {
		whole, sum := cell{darkest: 255}, 0
		for _, c := range g.block(i/out.cols*2*g.cols + i%out.cols*2) {
			whole.darkest, whole.lightest, whole.text = min(whole.darkest, c.darkest), max(whole.lightest, c.lightest), whole.text || c.text
			sum += int(c.mean)
		}
		whole.mean = uint8(sum / 4)
		out.cells[i] = whole
	}
	return out
}

// denseAreas returns the bounds, in pixels, of each group of nearby blocks of dense cells that may be a code.
func (g grid) denseAreas(gray *image.Gray) (areas []image.Rectangle) {
	const reach = 3 // cells
	dense := make([]bool, len(g.cells))
	for i := range max(0, len(g.cells)-g.cols-1) {
		if g.cells[i].isDense() && (i+1)%g.cols != 0 {
			b := g.block(i)
			dense[i] = b[1].isDense() && b[2].isDense() && b[3].isDense()
		}
	}
	for first := range dense {
		if !dense[first] {
			continue
		}
		dense[first] = false
		var area image.Rectangle
		group := []int{first}
		for n := 0; n < len(group); n++ {
			col, row := group[n]%g.cols, group[n]/g.cols
			area = area.Union(image.Rect(col*g.side, row*g.side, (col+2)*g.side, (row+2)*g.side))
			for y := max(0, row-reach); y <= min(g.rows-1, row+reach); y++ {
				for x := max(0, col-reach); x <= min(g.cols-1, col+reach); x++ {
					if i := y*g.cols + x; dense[i] {
						dense[i], group = false, append(group, i)
					}
				}
			}
		}
		if len(group) >= minBlocks || g.side == cellSide && hasFineModules(gray, area) {
			areas = append(areas, area)
		}
	}
	return areas
}

// hasFineModules reports whether dark and light alternate in area about every second pixel, as in a code of a few cells and
// unlike in a character.
func hasFineModules(gray *image.Gray, area image.Rectangle) bool {
	across, down := measureEdges(gray, area)
	return min(across, down) >= minFineEdges
}

// hasBars reports whether gray, which g summarises, has parallel bars outside its words, upright or sideways.
func (g grid) hasBars(gray *image.Gray) bool {
	for i, c := range g.cells {
		for offset := 0; offset < g.side && c.isDense(); offset += g.side / 2 { // a low code may cover no whole cell
			if at := image.Pt(i%g.cols*g.side+offset, i/g.cols*g.side+offset); startsBars(gray, at, false) || startsBars(gray, at, true) {
				return true
			}
		}
	}
	return false
}

// startsBars reports whether a row of tiles, or a column if isSideways, begins at a point and has edges in only that direction.
func startsBars(gray *image.Gray, at image.Point, isSideways bool) bool {
	size, step := image.Pt(2*cellSide, cellSide), image.Pt(2*cellSide, 0)
	if isSideways {
		size, step = image.Pt(size.Y, size.X), image.Pt(step.Y, step.X)
	}
	for i := range barTiles {
		tile := image.Rectangle{Max: size}.Add(at).Add(step.Mul(i))
		if !tile.In(gray.Rect) {
			return false
		}
		edges, others := measureEdges(gray, tile)
		if isSideways {
			edges, others = others, edges
		}
		if edges < max(minBarEdges, minBarRatio*others) {
			return false
		}
	}
	return true
}

// measureEdges returns the mean difference in grey levels between a pixel of area and its neighbours to the right and below.
func measureEdges(gray *image.Gray, area image.Rectangle) (across, down int) {
	for y := area.Min.Y; y < area.Max.Y-1; y++ {
		row, below := gray.Pix[gray.PixOffset(area.Min.X, y):], gray.Pix[gray.PixOffset(area.Min.X, y+1):]
		for x := range area.Dx() - 1 {
			dx, dy := int(row[x+1])-int(row[x]), int(below[x])-int(row[x])
			across, down = across+max(dx, -dx), down+max(dy, -dy)
		}
	}
	pixels := (area.Dx() - 1) * (area.Dy() - 1)
	return across / pixels, down / pixels
}
