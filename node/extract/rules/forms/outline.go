package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

const maxTitleLength = 100 // bytes

// Outline returns the heading of a document of unknown type, or "", and its likely pairs in reading order.
func Outline(reading doc.Reading) (heading string, pairs []Pair) {
	reading, _ = layout.Deskew(reading)
	found := analyse(layout.Arrange(attachColons(reading)), nil)
	heading = found.guessHeading()
	found.repairListsBesideText()
	return heading, found.likelyPairs()
}

// attachColons returns a copy of reading in which each colon that stands apart is appended to the label before it.
// Forms often align their colons in a column, where a colon would be taken for the label's value.
func attachColons(reading doc.Reading) doc.Reading {
	reading.Pages = slices.Clone(reading.Pages)
	for n, page := range reading.Pages {
		words := slices.Clone(page.Words)
		for i, colon := range page.Words {
			if colon.Text != ":" {
				continue
			}
			if last := wordBefore(page.Words, colon.Box); last >= 0 && strings.TrimRight(words[last].Text, "0123456789:") == words[last].Text {
				words[last].Text += ":"
				words[i].Text = ""
			}
		}
		reading.Pages[n].Words = slices.DeleteFunc(words, func(w doc.Word) bool { return w.Text == "" })
	}
	return reading
}

// wordBefore returns the index of the nearest word to the left of box on the same line, or -1.
func wordBefore(words []doc.Word, box doc.Box) int {
	nearest, middle := -1, (box[1]+box[3])/2
	for i, w := range words {
		if w.Box[2] <= box[0] && w.Box[1] <= middle && middle <= w.Box[3] && (nearest < 0 || w.Box[2] > words[nearest].Box[2]) {
			nearest = i
		}
	}
	return nearest
}
