package llmtest

import "unicode"

// Tokens estimates how many LLM tokens text has. It counts one token per five consecutive letters, one per three
// digits and one per other character. White space is free. The estimate is rough, and mainly good for comparing
// the sizes of different prompts.
func Tokens(text string) int {
	n, letters, digits := 0, 0, 0
	end := func() {
		n += (letters+4)/5 + (digits+2)/3
		letters, digits = 0, 0
	}
	for _, r := range text {
		switch {
		case unicode.IsLetter(r):
			if digits > 0 {
				end()
			}
			letters++
		case unicode.IsDigit(r):
			if letters > 0 {
				end()
			}
			digits++
		default:
			end()
			if !unicode.IsSpace(r) {
				n++
			}
		}
	}
	end()
	return n
}

// ImageTokens returns the tokens that GPT-4o counts for a high-detail image: 85, plus 170 for each 512-pixel tile
// after the image is scaled to fit 2048 by 2048 and its short side to at most 768.
func ImageTokens(width, height int) int {
	if width <= 0 || height <= 0 {
		return 85
	}
	w, h := float64(width), float64(height)
	if long := max(w, h); long > 2048 {
		w, h = w*2048/long, h*2048/long
	}
	if short := min(w, h); short > 768 {
		w, h = w*768/short, h*768/short
	}
	tiles := func(x float64) int { return (int(x+0.5) + 511) / 512 }
	return 85 + 170*tiles(w)*tiles(h)
}
