package office

import (
	"regexp"
	"strings"
)

// Symbol fonts display other characters than those that the file stores: the letter m in the font Symbol is µ.

// unknownSymbol stands for a character of a symbol font whose meaning is not known.
const unknownSymbol = '⯑'

// symbolArea is the block of private use characters to which Office programs move the codes of a symbol font.
const symbolArea = 0xf000

// symbolFonts holds the characters of each symbol font by their code.
var symbolFonts = map[string]map[rune]rune{
	"symbol": codeTable(map[rune]string{
		0x21: "!∀#∃%&∋()*+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλµνοπθρστυϖωξψζ{|}~",
		0xa0: "€ϒ′≤/∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√·¬∧∨⇔⇐⇑⇒⇓◊⟨®©™∑",
		0xf1: "⟩∫",
	}),
	"wingdings": codeTable(map[rune]string{
		0x21: "✏✂✁", 0x28: "☎✆✉✉", 0x36: "⌛⌨", 0x3a: "💻", 0x3f: "✍", 0x45: "☜☞☝☟", 0x4a: "☺😐☹",
		0x6c: "●○■☐☐☐☐⬧⧫◆❖⬥☒", 0x80: "⓪①②③④⑤⑥⑦⑧⑨⑩⓿❶❷❸❹❺❻❼❽❾❿", 0x9e: "·•▪○○○◉◎○▪☐", 0xab: "★",
		0xd8: "➢", 0xdf: "←→↑↓↖↗↙↘←→↑↓", 0xef: "⇦⇨⇧⇩", 0xfb: "✗✓☒☑",
	}),
	"wingdings 2":  codeTable(map[rune]string{0x27: "☎", 0x2a: "☐", 0x36: "🖨🖨", 0x4f: "✗✓☒☑☒☒", 0x95: "•••●○", 0xa2: "■☐"}),
	"wingdings 3":  codeTable(map[rune]string{0x21: "←→↑↓", 0x70: "▲▼△▽◀▶◁▷", 0x7d: "▸"}),
	"webdings":     codeTable(map[rune]string{0x33: "◀▶▲▼", 0x61: "✓", 0x63: "☐", 0x72: "✗", 0xc8: "📱☎🖨"}),
	"zapfdingbats": codeTable(map[rune]string{0x25: "☎", 0x33: "✓✔✕✖✗✘", 0x6c: "●○■☐☐☐☐"}),
}

// codeTable returns characters by their code, given runs of characters by the code of their first.
func codeTable(runs map[rune]string) map[rune]rune {
	table := map[rune]rune{}
	for code, run := range runs {
		for _, r := range run {
			table[code] = r
			code++
		}
	}
	return table
}

// mapSymbols returns the characters that text displays in the named font.
func mapSymbols(text, font string) string {
	table := symbolFonts[strings.ToLower(strings.Trim(font, `"' `))]
	return strings.Map(func(r rune) rune {
		if r&^0xff == symbolArea {
			r -= symbolArea
		} else if table == nil || r > 0xff || r == '\u00a0' {
			return r
		}
		if r <= ' ' {
			return r
		}
		if displayed, ok := table[r]; ok {
			return displayed
		}
		return unknownSymbol
	}, text)
}

// symbolAtNumber matches an unknown symbol that may be a sign or a unit. Elsewhere, such symbols are ornaments.
var symbolAtNumber = regexp.MustCompile(`\d ?` + string(unknownSymbol) + `\S|\d` + string(unknownSymbol) + `|` +
	string(unknownSymbol) + `\d`)

func hasUnknownSymbol(blocks []Block) (found bool) {
	walkText(blocks, func(text string) {
		found = found || strings.ContainsRune(text, unknownSymbol) && symbolAtNumber.MatchString(text)
	})
	return found
}
