package search

import "testing"

func TestOtherScripts(t *testing.T) {
	text := IndexText([]byte("ΤΙΜΟΛΟΓΙΟ ΠΩΛΗΣΗΣ ใบกำกับภาษีเลขที่ ปู رقم الفاتورة ٤٥٢١ مُؤَسَّسَة שָׁלוֹם ＡＢＣ１２３ ｶﾞｽ料金 전자세금계산서 किताब НХ-410"))
	for query, want := range map[string]bool{
		"πώλησης": true, "กำกับภาษี": true, "เลขที่": true, "ปู": true, "ปี": false, "فاتورة": true, `"رقم الفاتورة"`: true, "4521": true, "٤٥٢١": true,
		"مؤسسه": true, "שלום": true, "abc123": true, "ガス": true, "カス": false, "세금계산서": true, "किताब": true, "कुतुब": false,
		"HX-410": true, "НХ-410": true,
	} {
		if got := Parse(query).MatchesPages(text); got != want {
			t.Errorf("%s: got %v, want %v", query, got, want)
		}
	}
}
