package value

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDatesInOtherCalendarsAndScripts(t *testing.T) {
	for _, c := range []struct{ text, country, want string }{
		{"17/03/2569", "", "2026-03-17"}, {"17/03/69", "TH", "2026-03-17"}, {"17/03/26", "TH", "2026-03-17"}, {"17 Mar 69", "TH", "2026-03-17"},
		{"๑๗ มีนาคม พ.ศ. ๒๕๖๙", "", "2026-03-17"}, {"17 มี.ค. 69", "", "2026-03-17"}, {"17 ม.ค. 2569", "", "2026-01-17"}, {"17 March 2569", "", "2026-03-17"},
		{"R8.3.17", "", "2026-03-17"}, {"令和８年３月１７日", "", "2026-03-17"}, {"令和元年5月1日", "", "2019-05-01"}, {"H31/4/30", "", "2019-04-30"},
		{"115/03/17", "", "2026-03-17"}, {"民國115年3月17日", "", "2026-03-17"}, {"8年3月17日", "JP", ""},
		{"2026년 3월 17일", "", "2026-03-17"}, {"2026 03 17", "KR", "2026-03-17"}, {"2026 03 17", "", ""},
		{"17 tháng 03 năm 2026", "", "2026-03-17"}, {"17 tháng (month) 3 năm (year) 2026", "", "2026-03-17"},
		{"١٧/٠٣/٢٠٢٦", "", "2026-03-17"}, {"۲۰۲۶/۰۳/۱۷", "", "2026-03-17"}, {"17 كانون الثاني 2026", "", "2026-01-17"},
		{"17 במרץ 2026", "", "2026-03-17"}, {"«17» марта 2026", "", "2026-03-17"}, {"17 ΜΑΡΤΙΟΥ 2026", "", "2026-03-17"},
		{"1447/09/28", "", ""}, {"28/09/1447", "", ""}, {"28/09/47 هـ", "", ""}, {"28 رمضان 1447", "", ""},
	} {
		if got, _ := Canonical(doc.Date, c.text, Hints{Calendar: c.country}); got != c.want {
			t.Errorf("%s in %q: got %q, want %q", c.text, c.country, got, c.want)
		}
	}
	for text, country := range map[string]string{"08.03.17": "JP", "R08.03.17": ""} {
		if got, _ := Parse(doc.Date, text, Hints{Calendar: country}); got.Doubts&Qualified == 0 {
			t.Errorf("%s in %q: got %+v, want an unclear calendar", text, country, got)
		}
	}
}

func TestEqualInOtherScripts(t *testing.T) {
	for _, c := range []struct {
		ft   doc.FieldType
		a, b string
		want bool
	}{
		{doc.Money, "٩٬٢٧٣٫٦٠", "9273.60", true}, {doc.Money, "१,२३४.५०", "1234.50", true}, {doc.Money, "￥１，２８０", "1280.00", true},
		{doc.Identifier, "INV-٠٤٨٦", "INV-0486", true}, {doc.Identifier, "ΤΔΑ-0412", "TAA-0412", false},
		{doc.Name, "株式会社　青嵐", "株式会社青嵐", true}, {doc.Name, "ｶﾞｽ", "ガス", true}, {doc.Name, "カス", "ガス", false},
		{doc.Name, "ปู", "ปี", false}, {doc.Name, "Ήλιος", "ΗΛΙΟΣ", true}, {doc.Name, "مُحَمَّد", "محمد", true},
	} {
		if Equal(c.ft, c.a, c.b) != c.want || c.ft == doc.Name && (Squash(c.a) == Squash(c.b)) != c.want {
			t.Errorf("%s and %s: want equal to be %v", c.a, c.b, c.want)
		}
	}
	if got := Tidy("จำกัด"); got != "จำกัด" {
		t.Errorf("Tidy returns %+q", got)
	}
	if got := Distance("株式会社", "株式商社", 2); got != 1 {
		t.Errorf("Distance returns %d, want 1", got)
	}
}
