package handwriting

import (
	"slices"
	"strings"
	"testing"
)

func word(text string, score float64) Word {
	return Word{Text: text, Score: score, Steps: 1 + 5*len([]rune(text))/2, Gap: 0.3}
}

func TestWeightsAreComplete(t *testing.T) {
	t.Parallel()
	if n := len(strings.Fields(weightsText)); n != Features+1 {
		t.Fatalf("weights.txt has %d numbers, want %d", n, Features+1)
	}
	if got := Score(make([]float32, Features)); got != loadWeights()[Features] {
		t.Errorf("the score without features is %v, want the bias", got)
	}
}

func TestClassify(t *testing.T) {
	t.Parallel()
	printed := func(score float64) []Word { return slices.Repeat([]Word{word("printed", score)}, 30) }
	filledIn := append(printed(-7), word("Jahnaer", 11), word("Hauptstraße", 9))
	struck := word("718", -1)
	struck.Struck = true
	for _, c := range []struct {
		name       string
		line, rest []Word
		want       []string
	}{
		{"label and entry", []Word{word("Street:", -4), word("Am", -1), word("alten", 8), word("Hof", 6)}, printed(-7), []string{"Am", "alten", "Hof"}},
		{"weak word within an entry", []Word{word("Gross", 9), word("an", -4), word("Elbe", 7)}, printed(-7), []string{"Gross", "an", "Elbe"}},
		{"odd word within print", []Word{word("Fish", -6), word("&", 3), word("Chips", -6)}, printed(-7), nil},
		{"unclear number on a printed page", []Word{word("103", 0)}, printed(-7), nil},
		{"unclear number on a form", []Word{word("103", 0)}, filledIn, []string{"103"}},
		{"clean print", []Word{word("Amount", 2)}, printed(-7), []string{"Amount"}},
		{"poor print", []Word{word("Amount", 2)}, printed(-3), nil},
		{"correction", []Word{struck, word("570", 0)}, printed(-7), []string{"570"}},
		{"addition to a number", []Word{word("718", -14), word("570", 0.5)}, printed(-7), []string{"570"}},
		{"another script", []Word{word("ありがとう", 9), word("Smith", 9)}, printed(-7), []string{"Smith"}},
	} {
		var got []string
		for i, isWritten := range Classify([][]Word{c.line, c.rest, nil})[0] {
			if isWritten {
				got = append(got, c.line[i].Text)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %q are handwritten, want %q", c.name, got, c.want)
		}
	}
}

func TestChooseSplit(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name        string
		left, right Word
		gap         float64
		struck      bool
		want        bool
	}{
		{"written beside a number", word("718", -12), word("570", 2), 0.15, false, true},
		{"written before a number", word("570", 4), word("718", -9), 0.15, false, true},
		{"written after a label", word("Date:", -9), word("12/7", 4), 0, false, true},
		{"struck number", word("718-", -5), word("570", 0), 0, true, true},
		{"tick on a printed number", word("12", -8), word("345", 4), 0.08, false, false},
		{"tick on decimals", word("10.", -8), word("71", 4), 0.15, false, false},
		{"uneven print", word("21", 1), word("003", -4), 0.15, false, false},
		{"letters", word("SUL", -4), word("TAN", 8), 0.3, false, false},
	} {
		even := Split{Right: Word{Gap: 0.08}}
		splits := []Split{even, {c.left, c.right}, even}
		splits[1].Right.Gap = c.gap
		if got := ChooseSplit(splits, func(_ int, left bool) bool { return c.struck && left }); (got == 1) != c.want || !c.want && got >= 0 {
			t.Errorf("%s: got split %d", c.name, got)
		}
	}
}
