package reader_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// scriptLines are lines of the files in testdata/scripts, by the start of their names.
var scriptLines = map[string][]string{
	"ar": {
		`شركة غيمة الوادي للورق`,
		`رقم الفاتورة: INV-0412`,
		`تاريخ الفاتورة: 2026/03/17`,
		`الإجمالي (شامل الضريبة) 5,092.20 ر.س`,
		`ضريبة القيمة المضافة (15%)`,
		`حبر طابعة HP Laser 410 أسود`,
		`السلام للإعلان والأثاث`,
	},
	"he": {
		`עפרוני כחול נייר בע"מ`,
		`מספר חשבונית: 20412`,
		`רחוב הדולב 14, חיפה`,
		`סה"כ (כולל מע"מ) 5,225.04 ש"ח`,
		`מע"מ 18%`,
		`טונר HP Laser 410 שחור`,
		`לתשלום עד ה-16/04/2026`,
	},
	"ru": {
		`Счёт № 412 от 17 марта 2026`,
		`ООО «Синяя птица»`,
		`Итого: 1 873,80 ₽`,
		`Τιμολόγιο ΤΔΑ-0412 Σύνολο 12,00 €`,
		`Total ₹ 1,200.00 ₪5.00 ₺7 – “ok”`,
		`Hóa đơn giá trị gia tăng`,
	},
	"th": {
		`บริษัท เมฆครามการกระดาษ จำกัด`,
		`ใบกำกับภาษี เลขที่: IV69-0412`,
		`ถนนริมน้ำ อำเภอเมือง ผู้ซื้อ ที่ต่ำ`,
		`จำนวนเงินรวมทั้งสิ้น 47,379.60 บาท`,
	},
	"cjk": {"杭州青岚纸品有限公司", "請求書番号：2026-0412", "주식회사 푸른솔지류"},
}

func TestTextLayersInOtherScripts(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for _, name := range []string{
		"ar-chromium", "ar-dompdf", "ar-fpdf2", "he-fpdf", "he-weasy", "ru-dompdf", "ru-fpdf", "th-chromium", "th-fpdf2", "cjk-unembedded",
	} {
		file, err := os.ReadFile("testdata/scripts/" + name + ".pdf")
		if err != nil {
			t.Fatal(err)
		}
		page, _ := firstPageOf(t, r, file)
		var lines []string
		for i, w := range page.Words {
			if i > 0 && w.Line == page.Words[i-1].Line {
				lines[len(lines)-1] += " " + w.Text
			} else {
				lines = append(lines, w.Text)
			}
		}
		script, _, _ := strings.Cut(name, "-")
		for _, want := range scriptLines[script] {
			if page.Source != doc.FromText || !slices.Contains(lines, want) {
				t.Errorf("%s: no line %q among %q, from %s", name, want, lines, page.Source)
			}
		}
		hidden := slices.ContainsFunc(page.WarningDetails, doc.NewWarning(doc.WarnHiddenText, 3).Equal)
		if script == "cjk" && (!hidden || len(lines) != len(scriptLines[script])) {
			t.Errorf("%s: hidden text was not ignored: %q, warnings %q", name, lines, page.Warnings)
		}
	}
}
