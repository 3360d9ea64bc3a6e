package ocr

import "testing"

func TestFindWeakest(t *testing.T) {
	t.Parallel()
	printed := word{chars: []char{{letter: letter{r: '1', p: 0.99}}, {letter: letter{r: ',', p: 0.5}}, {letter: letter{r: '5', p: 0.9}}}}
	printed.spell()
	written, disputed, confirmed := printed, printed, printed
	written.handwritten, disputed.conf, confirmed.conf = true, disputedConfidence, 0.95
	for name, c := range map[string]struct {
		w    word
		want float64
	}{
		"print":             {printed, 0.9},
		"handwriting":       {written, 0.5},
		"disputed":          {disputed, disputedConfidence},
		"confirmed":         {confirmed, 0.95},
		"read by Tesseract": {word{text: "Счёт", conf: 0.7}, 0.7},
		"merged":            {word{text: "15", conf: 0.9, mergedWeakest: 0.82}, 0.82},
	} {
		if got := c.w.findWeakest(); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	if got := roundWeakest(1e-9); got == 0 {
		t.Error("a very weak character counts as not measured")
	}
}

func TestFindWeakest_ConsidersTheContextOfPrint(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		text      string
		at        int  // the index of the weak character
		rival     rune // which has the rest of its probability
		isCounted bool
	}{
		{"Bill#:536988", 2, '1', false},
		{"No.:1220615", 8, '8', true},
		{"IO:30", 0, '1', true},
		{"Total:", 1, 'a', true},
		{"A1B:30", 0, '4', true},
		{"JI20018", 3, 'O', false},
		{"81100", 4, 'O', false},
		{"81100", 4, '8', true},
		{"P0123", 1, 'O', true},
		{"120Z", 2, 'O', true},
	} {
		var w word
		for _, r := range c.text {
			w.chars = append(w.chars, char{letter: letter{r: r, p: 1}})
		}
		w.chars[c.at].p, w.chars[c.at].others = 0.5, []letter{{r: c.rival, p: 0.5}}
		w.spell()
		if got := w.findWeakest(); (got < 1) != c.isCounted {
			t.Errorf("%+v: got %v", c, got)
		}
		if w.handwritten = true; w.findWeakest() != 0.5 {
			t.Errorf("%+v: got %v for handwriting", c, w.findWeakest())
		}
	}
}
