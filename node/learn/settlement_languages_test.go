package learn

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

func TestSettlementIsFoundInEveryLanguage(t *testing.T) {
	for language, w := range map[string]struct{ label, card, cash, onDelivery, paid string }{
		"ar":      {"طريقة الدفع", "بطاقة ائتمان", "نقداً", "الدفع عند الاستلام", "مدفوعة"},
		"bg":      {"Начин на плащане", "С карта", "В брой", "Наложен платеж", "ПЛАТЕНО"},
		"cs":      {"Forma úhrady", "Platební kartou", "Hotově", "Dobírka", "UHRAZENO"},
		"da":      {"Betalingsmetode", "Dankort", "Kontant", "Efterkrav", "BETALT"},
		"de":      {"Zahlungsart", "Kreditkarte", "Barzahlung", "Nachnahme", "BEZAHLT"},
		"el":      {"Τρόπος πληρωμής", "Πιστωτική κάρτα", "ΜΕΤΡΗΤΑ", "Αντικαταβολή", "ΕΞΟΦΛΗΘΗΚΕ"},
		"en":      {"Payment method", "Credit card", "Cash", "Cash on delivery", "PAID"},
		"es":      {"Forma de pago", "Tarjeta de crédito", "Efectivo", "Contrareembolso", "PAGADO"},
		"et":      {"Makseviis", "Kaardimakse", "Sularaha", "Lunamaks", "MAKSTUD"},
		"fi":      {"Maksutapa", "Korttimaksu", "Käteinen", "Postiennakko", "MAKSETTU"},
		"fr":      {"Mode de règlement", "Carte bancaire", "Espèces", "Contre-remboursement", "ACQUITTÉE"},
		"he":      {"אמצעי תשלום", "כרטיס אשראי", "מזומן", "תשלום במסירה", "שולם"},
		"hr":      {"Način plaćanja", "Kartica", "Gotovina", "Pouzećem", "PLAĆENO"},
		"hu":      {"Fizetési mód", "Bankkártya", "Készpénz", "Utánvét", "FIZETVE"},
		"id":      {"Metode pembayaran", "Kartu kredit", "Tunai", "Bayar di tempat", "LUNAS"},
		"it":      {"Modalità di pagamento", "Carta di credito", "Contanti", "Contrassegno", "PAGATO"},
		"ja":      {"お支払方法", "クレジットカード", "現金", "代金引換", "支払済"},
		"ko":      {"결제수단", "신용카드", "현금", "대금상환", "결제완료"},
		"lt":      {"Mokėjimo būdas", "Banko kortele", "Grynaisiais", "Apmokėjimas pristatymo metu", "APMOKĖTA"},
		"lv":      {"Apmaksas veids", "Maksājumu karte", "Skaidrā naudā", "Pēcmaksa", "APMAKSĀTS"},
		"ms":      {"Kaedah pembayaran", "Kad kredit", "Tunai", "Bayar semasa penghantaran", "TELAH DIBAYAR"},
		"nl":      {"Betaalwijze", "Creditcard", "Contant", "Onder rembours", "BETAALD"},
		"no":      {"Betalingsmåte", "Kort", "Kontant", "Postoppkrav", "BETALT"},
		"pl":      {"Sposób płatności", "Karta płatnicza", "Gotówka", "Za pobraniem", "ZAPŁACONO"},
		"pt":      {"Forma de pagamento", "Cartão de crédito", "Numerário", "Envio à cobrança", "PAGO"},
		"ro":      {"Modalitate de plată", "Card bancar", "Numerar", "Plata ramburs", "ACHITAT"},
		"ru":      {"Способ оплаты", "Банковской картой", "Наличными", "Наложенный платеж", "ОПЛАЧЕНО"},
		"sk":      {"Spôsob úhrady", "Platobnou kartou", "V hotovosti", "Dobierka", "UHRADENÉ"},
		"sl":      {"Način plačila", "Kartica", "Gotovina", "Po povzetju", "PLAČANO"},
		"sr":      {"Начин плаћања", "Платна картица", "Готовина", "Поузећем", "ПЛАЋЕНО"},
		"sv":      {"Betalningssätt", "Kort", "Kontant", "Postförskott", "BETALD"},
		"th":      {"วิธีการชำระเงิน", "บัตรเครดิต", "เงินสด", "เก็บเงินปลายทาง", "ชำระแล้ว"},
		"tr":      {"Ödeme Şekli", "Kredi Kartı", "Nakit", "Kapıda Ödeme", "ÖDENDİ"},
		"uk":      {"Спосіб оплати", "Карткою", "Готівка", "Накладений платіж", "СПЛАЧЕНО"},
		"vi":      {"Hình thức thanh toán", "Thẻ tín dụng", "Tiền mặt", "Thanh toán khi nhận hàng", "ĐÃ THANH TOÁN"},
		"zh-Hans": {"支付方式", "银行卡", "现金", "货到付款", "已付款"},
		"zh-Hant": {"付款方式", "信用卡", "現金", "貨到付款", "已付清"},
	} {
		notes := []string{w.paid, "DHL " + w.onDelivery}
		for _, method := range []string{w.card, w.cash, w.onDelivery} {
			notes = append(notes, w.label+": "+method, w.label+"     "+method)
		}
		for _, note := range notes {
			if language == "ar" || language == "he" { // the fixture places words from left to right
				words := strings.Split(note, " ")
				slices.Reverse(words)
				note = strings.Join(words, " ")
			}
			res, _ := readInvoiceWithNote(t, &lesson.Memory{}, "Corngarth Fittings Ltd", 3, note)
			isSettled := note == w.paid && res.Payment.Method == doc.PayNothing
			if !isSettled && !slices.ContainsFunc(res.Holds, payment.IsSettlementQuestion) {
				t.Errorf("%s: %q raises no question: %+v", language, note, res.Payment)
			}
		}
	}
}

func TestDeliveryTermsAreNoSignOfPayment(t *testing.T) {
	read := func(note string) doc.Result {
		res, _ := readInvoiceWithNote(t, &lesson.Memory{}, "Corngarth Fittings Ltd", 3, note)
		return res
	}
	for _, note := range []string{
		"Carriage paid", "CARRIAGE PAID", "Postage paid", "Duty paid", "DDP Delivered Duty Paid", "Delivery: carriage paid",
		"Delivery     carriage paid", "CPT Carriage paid to Derby", "Carriage paid. Duty paid.", "Carriage paid. Terms 30 days net.",
		"Port payé", "Livraison : en port payé", "Lieferung frachtfrei", "Porto bezahlt", "Port betaald", "Portes pagados", "Porto pagato",
	} {
		if res := read(note); slices.ContainsFunc(res.Holds, payment.IsSettlementQuestion) || res.Payment.Method != doc.PayByTransfer || res.Payment.Amount != "300.00" {
			t.Errorf("%q: got %+v with the holds %v", note, res.Payment, res.Holds)
		}
	}
	for _, note := range []string{
		"Paid. Carriage paid", "Carriage paid. Paid.", "Carriage paid     PAID", "PAID\n\nCarriage paid", "Goods and carriage paid",
		"Goods, carriage paid", "Goods and\ncarriage paid", "Carriage paid by card", "Carriage paid in full", "Carriage paid. Do not pay.",
		"Carriage paid     Credit card", "Carriage paid     £300.00", "Payment status: carriage paid", "Freight paid",
		"Port payé. Facture acquittée.", "Marchandise et port payé",
	} {
		if res := read(note); !slices.ContainsFunc(res.Holds, payment.IsSettlementQuestion) {
			t.Errorf("%q raises no question: %+v", note, res.Payment)
		}
	}
}
