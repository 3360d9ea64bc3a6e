package types

import "testing"

func TestNameOf_TransliteratesLatinLetters(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]string{
		"BOLETIM DE CLASSIFICAÇÃO": "boletim_de_classificacao",
		"Größe":                    "groesse",
		"Pru\u0308fer":             "pruefer",
		"Ilość, łącznie":           "ilosc_lacznie",
		"Beløb på år":              "belob_pa_ar",
		"İşlem adı":                "islem_adi",
		"Main-d'œuvre":             "main_d_oeuvre",
		"結果":                       "",
	} {
		if got := NameOf(title); got != want {
			t.Errorf("NameOf(%q) = %q, want %q", title, got, want)
		}
	}
}
