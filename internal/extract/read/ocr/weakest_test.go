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
