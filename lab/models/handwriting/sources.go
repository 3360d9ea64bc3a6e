package main

import (
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/image/font/opentype"

	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// name is a handwritten name of DHSD.
type name struct {
	text string
	ink  *image.Alpha
}

// loadNames returns the tiles that labels.tsv in folder lists.
func loadNames(folder string) (names []name, err error) {
	const tileWidth, tileHeight = 256, 64
	labels, err := os.ReadFile(filepath.Join(folder, "labels.tsv"))
	if err != nil {
		return nil, err
	}
	sheets := map[string]*image.Gray{}
	for _, row := range strings.Split(strings.TrimSpace(string(labels)), "\n")[1:] {
		var sheet string
		var x, y int
		columns := strings.Split(row, "\t")
		if _, err := fmt.Sscan(row, &sheet, &x, &y); err != nil || len(columns) < 4 {
			return nil, fmt.Errorf("labels.tsv has the invalid row %q", row)
		}
		if sheets[sheet] == nil {
			if sheets[sheet], err = loadSheet(filepath.Join(folder, sheet)); err != nil {
				return nil, err
			}
		}
		if ink := extractInk(sheets[sheet], image.Rect(x, y, x+tileWidth, y+tileHeight)); ink != nil {
			names = append(names, name{columns[3], ink})
		}
	}
	if len(names) == 0 {
		return nil, errors.New("labels.tsv lists no legible name")
	}
	return names, nil
}

func loadSheet(path string) (*image.Gray, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	img, err := jpeg.Decode(f)
	if err != nil {
		return nil, fmt.Errorf("decode %s: %w", path, err)
	}
	return grey.Of(img), nil
}

// extractInk returns the writing in a tile of sheet at full contrast, without the edges of its cell. It returns nil if the
// tile is almost blank.
func extractInk(sheet *image.Gray, tile image.Rectangle) *image.Alpha {
	const minContrast, minHeight = 40, 12
	var levels []uint8
	for y := tile.Min.Y; y < tile.Max.Y; y++ {
		for x := tile.Min.X; x < tile.Max.X; x++ {
			levels = append(levels, sheet.GrayAt(x, y).Y)
		}
	}
	ink := &image.Alpha{Pix: slices.Clone(levels), Stride: tile.Dx(), Rect: image.Rectangle{Max: tile.Size()}}
	slices.Sort(levels)
	darkest, paper := int(levels[len(levels)/200]), int(levels[len(levels)/2])-6
	if paper-darkest < minContrast {
		return nil
	}
	for row := range slices.Chunk(ink.Pix, ink.Stride) {
		covered := 0
		for x, v := range row {
			if row[x] = uint8(max(0, min(255, 255*(paper-int(v))/(paper-darkest)))); row[x] > inkLevel {
				covered++
			}
		}
		if 3*covered > 2*len(row) {
			clear(row)
		}
	}
	if ink = trim(ink); ink.Rect.Dy() < minHeight {
		return nil
	}
	return ink
}

// unsuitableFonts matches the files of symbols, calligraphy and outlined letters.
var unsuitableFonts = regexp.MustCompile(`Z003|D050|Symbol|OCRB[EFLX]`)

// loadFonts returns the fonts below folder, in the order of their paths.
func loadFonts(folder string) (fonts []*opentype.Font, err error) {
	err = filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		isFont := filepath.Ext(path) == ".ttf" || filepath.Ext(path) == ".otf"
		if err != nil || !isFont || !entry.Type().IsRegular() || unsuitableFonts.MatchString(entry.Name()) {
			return err
		}
		raw, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		f, err := opentype.Parse(raw)
		if err != nil {
			return fmt.Errorf("parse %s: %w", path, err)
		}
		fonts = append(fonts, f)
		return nil
	})
	if err == nil && len(fonts) == 0 {
		err = fmt.Errorf("%s has no fonts", folder)
	}
	return fonts, err
}
