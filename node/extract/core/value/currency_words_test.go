package value

import "testing"

// Some codes are words as well, or parts of names.
func TestFindCurrencies_WordsAreNone(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"KEDAI BUKU SDN BHD":             "",
		"MAYBANK BHD 123456-X":           "",
		"Total BHD 5.300":                "BHD",
		"5,300 BHD":                      "BHD",
		"Amount (BHD)":                   "BHD",
		"GEL PEN 0.5 BLUE, TRY IT TODAY": "",
		"Total KWD 1.250":                "KWD",
		"HAIR GEL 4.50, TOP 12.99":       "",
		"12.50 KGS":                      "", // kilograms
		"DISCOUNT ALL 10.00":             "",
		"MODEL KES 2":                    "",
		"Total (KES)":                    "KES",
		"Total: UGX 12,500":              "UGX",
		"TOTAL KSh 1,250.00":             "KES",
		"Jumla 1,250.00 Kshs":            "KES",
	} {
		got := ""
		for _, c := range FindCurrencies(line, Hints{}) {
			got += c.Value
		}
		if got != want {
			t.Errorf("%s: %q, want %q", line, got, want)
		}
	}
}
