//go:build bench

package handwriting

import (
	"crypto/sha1"
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/floors"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/reader/ocrcache"
)

// The benchmark reads only files that were not used to train the layer or to choose its thresholds.

func TestMain(m *testing.M) {
	ocrcache.Enable()
	m.Run()
}

// label is a line of a set's labels.jsonl.
type label struct{ File, Boxes, Vendor string }

// counts holds figures by name.
type counts map[string]int

func (c counts) add(figure string, applies bool) {
	if c[figure] += 0; applies {
		c[figure]++
	}
}

// addPrint counts a word that is printed.
func (c counts) addPrint(w doc.Word) {
	c.add("printed", true)
	c.add("printed-flagged", w.Handwritten)
	c.add("numbers", strings.ContainsAny(w.Text, "0123456789"))
	c.add("numbers-struck", w.Struck)
}

// measure calls count with the page of each file in folder for which isHeldOut is true, and prints the figures.
func measure(t *testing.T, folder string, isHeldOut func(index int, l label) bool, count func(counts, label, doc.Page)) {
	raw, err := os.ReadFile(filepath.Join(folder, "labels.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	files, err := reader.Open(reader.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer files.Close()
	c := counts{}
	for i, line := range slices.Collect(strings.Lines(string(raw))) {
		var l label
		if err := json.Unmarshal([]byte(line), &l); err != nil {
			t.Fatal(err)
		}
		if l.File == "" || !isHeldOut(i, l) {
			continue
		}
		words, err := files.FileWords(t.Context(), extract.Input{Whole: true}, filepath.Join(folder, l.File))
		if err != nil {
			t.Fatalf("%s: %v", l.File, err)
		}
		c.add("pages", true)
		count(c, l, words.Reading.Pages[0])
	}
	for _, figure := range slices.Sorted(maps.Keys(c)) {
		floors.Print(c[figure], "handwriting/%s/%s", filepath.Base(folder), figure)
	}
}

// TestReceipts counts the words that the transcripts confirm, which leave out most handwritten notes.
func TestReceipts(t *testing.T) {
	folder := testenv.Data(t, "sroie")
	measure(t, folder, func(_ int, l label) bool { // as in lab/models/truth.py
		sum := sha1.Sum([]byte(l.Vendor))
		fold := new(big.Int).Mod(new(big.Int).SetBytes(sum[:]), big.NewInt(5)).Int64()
		return fold == 0 || fold == 3
	}, func(c counts, l label, p doc.Page) {
		transcript, err := os.ReadFile(filepath.Join(folder, l.Boxes))
		if err != nil {
			t.Fatal(err)
		}
		for _, w := range p.Words {
			if isInTranscript(string(transcript), w) {
				c.addPrint(w)
			}
		}
	})
}

// isInTranscript reports whether a line of a SROIE transcript has the text of w at its place.
func isInTranscript(transcript string, w doc.Word) bool {
	for line := range strings.Lines(strings.ToUpper(transcript)) {
		var b doc.Box
		var unused int
		if parts := strings.SplitN(line, ",", 9); len(parts) == 9 && strings.Contains(parts[8], strings.ToUpper(w.Text)) {
			if _, err := fmt.Sscanf(line, "%d,%d,%d,%d,%d,%d", &b[0], &b[1], &unused, &unused, &b[2], &b[3]); err == nil && b.Overlaps(w.Box) {
				return true
			}
		}
	}
	return false
}

// TestNoisyForms counts all words as print, because FUNSD does not mark its signatures and handwritten entries.
func TestNoisyForms(t *testing.T) {
	measure(t, testenv.Data(t, "funsd"), func(i int, _ label) bool { return i%2 == 1 }, func(c counts, _ label, p doc.Page) {
		for _, w := range p.Words {
			c.addPrint(w)
		}
	})
}

// entries are the places of the four entries on the forms.
var entries = []doc.Box{{280, 240, 1165, 355}, {280, 365, 1165, 470}, {280, 480, 1165, 585}, {280, 595, 1165, 700}}

func TestFilledInForms(t *testing.T) {
	measure(t, testenv.Data(t, "handwriting", "forms"), func(i int, _ label) bool { return i >= 15 }, func(c counts, _ label, p doc.Page) {
		for _, w := range p.Words {
			if slices.ContainsFunc(entries, w.Box.Overlaps) {
				c.add("written", true)
				c.add("written-flagged", w.Handwritten)
			} else {
				c.addPrint(w)
			}
		}
		for _, entry := range entries {
			isRead := slices.ContainsFunc(p.Words, func(w doc.Word) bool { return entry.Overlaps(w.Box) })
			c.add("unread", !isRead)
			c.add("unread-with-ink", !isRead && slices.ContainsFunc(p.Ink, entry.Overlaps))
		}
	})
}

func TestTypedForms(t *testing.T) {
	measure(t, testenv.Data(t, "handwriting", "printed"), func(int, label) bool { return true }, func(c counts, _ label, p doc.Page) {
		c["ink"] += len(p.Ink)
		for _, w := range p.Words {
			c.addPrint(w)
		}
	})
}
