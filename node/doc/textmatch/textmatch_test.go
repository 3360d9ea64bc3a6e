package textmatch

import "testing"

func TestEqual(t *testing.T) {
	for _, pair := range [][2]string{
		{"004711", "\u200e004711"}, {"004711", "00 47\u00a011"}, {"004711", "００４７１１"}, {"004711", "٠٠٤٧١١"}, {"Meier", "Mei\u00ader\ufeff"},
		{"P-4711", "p–4711"}, {"P-4711", "P\u20114711"}, {"P-4711", "P−4711"},
		{"O'Connell", "O’CONNELL"}, {"O'Connell", "O´Connell"}, {"O'Connell", "O`Connell"}, {`"Adler"`, "„Adler“"},
		{"Weiß", "WEISS"}, {"Weiß", "WEIẞ"}, {"René", "RENE\u0301"}, {"Işık Yıldız", "IŞIK YILDIZ"}, {"İnci", "inci"}, {"Νίκος", "ΝΙΚΟΣ"},
	} {
		if !Equal(pair[0], pair[1]) || Key(Key(pair[1])) != Key(pair[0]) {
			t.Errorf("%q and %q have the keys %q and %q", pair[0], pair[1], Key(pair[0]), Key(pair[1]))
		}
	}
	for _, pair := range [][2]string{
		{"004711", "4711"}, {"P-4711", "P4711"}, {"Müller", "Muller"}, {"AA-", "AA+"}, {"1.5", "15"}, {"Żak", "Zak"}, {"バス", "パス"}, {"कि", "की"},
	} {
		if Equal(pair[0], pair[1]) {
			t.Errorf("%q and %q are equal", pair[0], pair[1])
		}
	}
}
