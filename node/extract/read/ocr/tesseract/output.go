package tesseract

import (
	"fmt"
	"image"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/read/ocr"
)

// The columns of Tesseract's table that are used, and the levels of its rows.
const (
	columnLevel, columnLeft, columnWidth, columnConfidence, columnText = 0, 6, 8, 10, 11

	levelPage, levelWord = "1", "5"
)

// minPunctuation is the confidence below which a word that consists of punctuation is a speck.
const minPunctuation = 0.5

// spelling replaces what Tesseract writes differently from text layers.
var spelling = strings.NewReplacer(
	"\u200e", "", "\u200f", "", // direction marks
	"\u00b5", "\u03bc", // the micro sign for the Greek letter
	"\u0e4d\u0e32", "\u0e33", // the two parts of Thai sara am
	"\u0e4d\u0e48\u0e32", "\u0e48\u0e33", "\u0e4d\u0e49\u0e32", "\u0e49\u0e33", // the same around a tone mark
	"\u0e49\u0e49\u0e32", "\u0e49\u0e33", // the same, with the circle read as a second tone mark
	"\u0313", "", "\u0314", "", // the breathings of ancient Greek, which Tesseract sees in noise
)

// parseOutput returns the words of each of images from Tesseract's table. If fragmented is true, the plain text of each
// page follows its rows, and rows that the text does not separate are joined.
func parseOutput(out string, images []*image.Gray, fragmented bool) ([]ocr.ExternalLine, error) {
	var lines []ocr.ExternalLine
	var texts []string
	for row := range strings.Lines(out) {
		cells := strings.Split(strings.Trim(row, "\f\n"), "\t")
		switch last := len(lines) - 1; {
		case len(cells) > columnText && cells[columnLevel] == levelPage:
			lines, texts = append(lines, ocr.ExternalLine{}), append(texts, "")
		case last < 0: // the heading
		case len(cells) <= columnText:
			texts[last] += row
		case cells[columnLevel] == levelWord && strings.TrimSpace(cells[columnText]) != "":
			w, err := parseWord(cells)
			if err != nil {
				return nil, err
			}
			lines[last].Words = append(lines[last].Words, w)
		}
	}
	if len(lines) != len(images) {
		return nil, fmt.Errorf("tesseract returned %d of %d lines", len(lines), len(images))
	}
	for i := range lines {
		if fragmented {
			lines[i].Words = joinFragments(lines[i].Words, texts[i])
		}
		lines[i].Words = tidyWords(lines[i].Words, images[i].Rect.Dx())
	}
	return lines, nil
}

// parseWord returns the word in a row of the table, at its position in the image without the margin.
func parseWord(cells []string) (ocr.ExternalWord, error) {
	var numbers [3]float64
	for i, column := range []int{columnLeft, columnWidth, columnConfidence} {
		var err error
		if numbers[i], err = strconv.ParseFloat(cells[column], 64); err != nil {
			return ocr.ExternalWord{}, fmt.Errorf("tesseract returned an invalid number in column %d", column+1)
		}
	}
	left := int(numbers[0]) - margin
	return ocr.ExternalWord{Text: strings.TrimSpace(cells[columnText]), X0: left, X1: left + int(numbers[1]), Confidence: numbers[2] / 100}, nil
}

// joinFragments joins the fragments that follow each other in text without a space. A word has the lowest confidence of
// its fragments.
func joinFragments(fragments []ocr.ExternalWord, text string) []ocr.ExternalWord {
	var words []ocr.ExternalWord
	for _, f := range fragments {
		before, after, found := strings.Cut(text, f.Text)
		if found {
			text = after
		}
		if !found || before != "" || len(words) == 0 {
			words = append(words, f)
			continue
		}
		w := &words[len(words)-1]
		w.Text, w.X1, w.Confidence = w.Text+f.Text, max(w.X1, f.X1), min(w.Confidence, f.Confidence)
	}
	return words
}

// tidyWords normalises the text of words, limits them to an image of the given width, and drops specks and the rules of tables.
func tidyWords(words []ocr.ExternalWord, width int) []ocr.ExternalWord {
	var out []ocr.ExternalWord
	for _, w := range words {
		w.Text = strings.Trim(norm.NFC.String(spelling.Replace(norm.NFD.String(strings.ToValidUTF8(w.Text, "")))), "| ")
		w.X0, w.X1, w.Confidence = max(0, w.X0), min(width, w.X1), max(0, min(1, w.Confidence))
		isSpeck := w.Confidence < minPunctuation && strings.TrimFunc(w.Text, unicode.IsPunct) == ""
		if w.Text != "" && w.X0 < w.X1 && !isSpeck {
			out = append(out, w)
		}
	}
	return out
}
