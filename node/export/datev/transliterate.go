package datev

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// latinSpellings maps lower-case characters that have no Unicode decomposition to their spelling in Windows-1252.
var latinSpellings = parseSpellings(
	"ł=l đ=d ħ=h ı=i ŧ=t ŋ=n ə=e ß=ss ‐=- ‒=- −=- ⁄=/ " +
		"α=a β=v γ=g δ=d ε=e ζ=z η=i θ=th ι=i κ=k λ=l μ=m ν=n ξ=x ο=o π=p ρ=r σ=s ς=s τ=t υ=y φ=f χ=ch ψ=ps ω=o " +
		"а=a б=b в=v г=g ґ=g д=d ђ=dj е=e є=ye ж=zh з=z ѕ=dz и=i і=i ј=j к=k л=l љ=lj м=m н=n њ=nj о=o п=p р=r с=s т=t ћ=c у=u " +
		"ф=f х=kh ц=ts ч=ch џ=dz ш=sh щ=shch ъ=a ы=y ь= э=e ю=yu я=ya")

// parseSpellings parses space-separated pairs such as "ł=l".
func parseSpellings(pairs string) map[rune]string {
	out := map[rune]string{}
	for _, pair := range strings.Fields(pairs) {
		from, to, _ := strings.Cut(pair, "=")
		out[[]rune(from)[0]] = to
	}
	return out
}

// transliterate replaces the Latin, Greek and Cyrillic letters that Windows-1252 lacks with their nearest spelling
// in it: "Żuraw Łódź" becomes "Zuraw Lódz". Other scripts are unchanged.
func transliterate(s string) string {
	var out strings.Builder
	for _, r := range norm.NFC.String(s) {
		if r <= unicode.MaxLatin1 || slices.Contains(windows1252High, r) {
			out.WriteRune(r)
			continue
		}
		for _, base := range norm.NFKD.String(string(r)) {
			spelling, known := latinSpellings[unicode.ToLower(base)]
			switch {
			case unicode.In(base, unicode.Mn, unicode.Cf): // accents and invisible characters
			case !known:
				out.WriteRune(base)
			case unicode.IsUpper(base) && spelling != "":
				out.WriteString(strings.ToUpper(spelling[:1]) + spelling[1:])
			default:
				out.WriteString(spelling)
			}
		}
	}
	return out.String()
}
