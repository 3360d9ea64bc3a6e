package ocr

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/ocr/alphabet"
)

// spacedWords returns the words of text as the built-in recogniser would, with evenly spaced characters.
func spacedWords(text string, conf float64) (words []word) {
	x := 0.0
	for _, field := range strings.Fields(text) {
		w := word{text: field, conf: conf, x0: x}
		for _, r := range field {
			w.chars, x = append(w.chars, char{letter: letter{r: r, p: conf}, x: x + 9}), x+18
		}
		w.x1, x = x, x+10
		words = append(words, w)
	}
	return words
}

func TestChooseWords(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		script       alphabet.Script
		own          string
		ownConf      float64
		external     string
		externalConf float64
		want         string
		disputed     bool
	}{
		{alphabet.Hebrew, "4,428.00", 1, "0", 0.88, "4,428.00", false},
		{alphabet.Hebrew, "N", 0.95, "₪", 0.77, "₪", false},
		{alphabet.Hebrew, ",14", 0.99, "14,", 0.93, "14,", false},
		{alphabet.Hebrew, "17/03/2026", 1, "17/08/2026", 0.9, "17/03/2026", true},
		{alphabet.Hebrew, "0179", 0.61, "צילום", 0.92, "צילום", false},
		{alphabet.Arabic, "INV-0412", 0.96, "0412-/١ل!", 0, "INV-0412", false},
		{alphabet.Arabic, "664.20", 0.99, "", 0, "664.20", false},
		{alphabet.Arabic, "gil", 0.5, "", 0, "", false},
		{alphabet.Greek, "1.107,00 €", 1, "1.107,00ε", 0.76, "1.107,00 €", false},
		{alphabet.Greek, "24%", 1, "2406", 0.86, "24%", false},
		{alphabet.Greek, "INVOICE", 1, "ΙΝΝΟΙΟΕ", 0.91, "INVOICE", false},
		{alphabet.Greek, "TAA-0412", 0.98, "ΤΔΑ-Ο0412", 0.9, "ΤΔΑ-0412", false},
		{alphabet.Cyrillic, "Homep:", 0.99, "Номер:", 0.93, "Номер:", false},
		{alphabet.Cyrillic, "000", 0.99, "ООО", 0.95, "ООО", false},
		{alphabet.Cyrillic, "1 328,40", 1, "1328,40", 0.92, "1 328,40", false},
		{alphabet.Cyrillic, "15000", 0.9, "150000", 0.97, "15000", true},
		{alphabet.Hangul, "12,800%", 0.97, "12,800원", 0.4, "12,800원", false},
		{alphabet.Hangul, "12,800%", 0.97, "12,300원", 0.9, "12,800원", true},
		{alphabet.Thai, "IV69-0412", 0.97, "โป69-0412", 0.91, "IV69-0412", false},
		{alphabet.Vietnamese, "Giy", 1, "Giấy", 0.96, "Giấy", false},
	} {
		var texts []string
		words := chooseWords(c.script, spacedWords(c.own, c.ownConf), word{text: c.external, conf: c.externalConf})
		for _, w := range words {
			texts = append(texts, w.text)
		}
		conf := joinWords(words).conf
		if got := strings.Join(texts, " "); got != c.want || got != "" && conf <= disputedConfidence != c.disputed {
			t.Errorf("%q and %q: got %q with confidence %.2f, want %q, disputed %t", c.own, c.external, got, conf, c.want, c.disputed)
		}
	}
}

func TestSplitJoinedNumbers(t *testing.T) {
	t.Parallel()
	for other, want := range map[string]int{"00472703": 3, "5100191160": 3, "0047270": 2, "004727035100": 2, "20190614": 2} {
		lines := []*line{{words: spacedWords("No 004727035100191160", 1)}, {words: spacedWords(other, 1)}}
		if splitJoinedNumbers(lines); len(lines[0].words) != want || want == 3 && lines[0].words[1].text != "00472703" {
			t.Errorf("beside %s: got %+v", other, lines[0].words)
		}
	}
}
