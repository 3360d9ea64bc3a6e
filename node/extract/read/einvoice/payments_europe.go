package einvoice

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// ksefMeans is the code list of FormaPlatnosci. It has no direct debit.
var ksefMeans = map[payment.Means][]string{payment.Transfer: {"6"}, payment.Cash: {"1"}, payment.Card: {"2"}, payment.Cheque: {"4"}}

// ksefPayment returns the payment parts of a KSeF invoice, and adds its amount due and its payment terms.
func ksefPayment(b *builder, n *markup.Node) (parts []payment.Part) {
	details := n.First("Fa/Platnosc")
	partAt := func(k *markup.Node, amount string) payment.Part {
		if other := query("OpisPlatnosci PlatnoscInna").evaluate(k); other != "" {
			return payment.Part{Means: payment.OtherMeans, Code: "PlatnoscInna: " + other, Amount: amount}
		}
		return codedPart(ksefMeans, k.Str("FormaPlatnosci"), amount, "")
	}
	for _, k := range details.All("ZaplataCzesciowa") {
		parts = append(parts, partAt(k, k.Str("KwotaZaplatyCzesciowej")))
	}
	if details.Str("Zaplacono") == "1" {
		parts = []payment.Part{partAt(details, n.Str("Fa/P_15"))}
	}
	for i := range parts {
		parts[i].IsPaid = true
	}
	open := partAt(details, b.addKSeFAmountDue(n))
	open.Account = query("RachunekBankowyFaktora/NrRB RachunekBankowy/NrRB").evaluate(details)
	switch flag := details.Str("ZnacznikZaplatyCzesciowej"); {
	case flag == "2" || flag != "" && len(parts) == 0: // paid in full, or by an amount that is not stated
		open.Means, open.Code = payment.Advance, "ZnacznikZaplatyCzesciowej: "+flag
	case n.Str("Fa/FP") == "1" && open.Means == payment.Unstated: // issued for a till receipt
		open.Means, open.Code = payment.Advance, "FP"
	}
	if due := b.amount("due_total"); due == nil || due.Sign() != 0 {
		parts = append(parts, open)
	}
	b.addKSeFTerms(n)
	return append(parts, b.ksefThirdParties(n)...)
}

// addKSeFAmountDue adds the amount due that follows from the payments, charges and deductions of a KSeF invoice, unless
// the invoice states one. It returns what the payments leave open, or "" if there are none.
func (b *builder) addKSeFAmountDue(n *markup.Node) (open string) {
	gross, paid := b.amount("gross_total"), b.amount("paid_total")
	others, hasOthers := decimal(query("+Fa/Rozliczenie/Obciazenia/Kwota-Fa/Rozliczenie/Odliczenia/Kwota").evaluate(n))
	if gross == nil || paid == nil && !hasOthers {
		return ""
	}
	rest := add(gross, cmp.Or(others, zero), neg(cmp.Or(paid, zero)))
	if b.find("due_total") == nil && rest.Sign()*gross.Sign() >= 0 { // an excess is left to a reviewer
		b.add("due_total", doc.Money, formatDecimal(rest))
	}
	if paid == nil && rest.Sign()*gross.Sign() >= 0 {
		return ""
	}
	return formatDecimal(rest)
}

// ksefThirdParties returns a part for each third party of a KSeF invoice that pays or receives a share, and adds the
// name of a factor.
func (b *builder) ksefThirdParties(n *markup.Node) (parts []payment.Part) {
	const factor, secondBuyer, payer = "1", "4", "6"
	for _, k := range n.All("Podmiot3") {
		role, name := k.Str("Rola"), k.Str("DaneIdentyfikacyjne/Nazwa")
		switch code := strings.TrimSpace("Podmiot3: " + name); {
		case role == factor:
			if b.find("payee_name") == nil {
				b.addPayee(name)
			}
			if n.Str("Fa/Platnosc/RachunekBankowyFaktora/NrRB") == "" {
				parts = append(parts, payment.Part{Means: payment.OtherPayee, Code: code})
			}
		case k.Str("Udzial") != "":
			parts = append(parts, payment.Part{Means: payment.OtherPayer, Code: code + ", " + k.Str("Udzial") + " %"})
		case role == secondBuyer, role == payer:
			parts = append(parts, payment.Part{Means: payment.OtherPayer, Code: code})
		}
	}
	return parts
}

// addKSeFTerms adds the payment terms of a KSeF invoice, its split payment and its cash discount.
func (b *builder) addKSeFTerms(n *markup.Node) {
	b.addLines("payment_terms", ksefTerms(n)...)
	if n.Str("Fa/Adnotacje/P_18A") == "1" {
		b.add(payment.FieldSplitPayment, doc.YesNo, "yes")
	}
	discount := n.First("Fa/Platnosc/Skonto")
	size := discount.Str("WysokoscSkonta")
	if condition := discount.Str("WarunkiSkonta"); size != "" {
		b.addLines("payment_terms", strings.TrimSpace("Skonto "+size+" "+condition))
	}
	if percent, ok := strings.CutSuffix(size, "%"); ok {
		if _, isNumber := decimal(percent); isNumber {
			b.add("cash_discount_percent", doc.Percent, percent)
		}
	} else if amount, ok := value.Canonical(doc.Money, size, value.Hints{Currency: b.currency}); ok {
		b.add("cash_discount_amount", doc.Money, amount)
	}
}

// ksefTerms returns the descriptions of the due dates of a KSeF invoice. FA(3) divides each into a number, a unit and an
// event.
func ksefTerms(n *markup.Node) (texts []string) {
	for _, k := range n.All("Fa/Platnosc/TerminPlatnosci/TerminOpis") {
		if event := k.Str("ZdarzeniePoczatkowe"); event != "" {
			texts = append(texts, k.Str("Ilosc")+" "+k.Str("Jednostka")+" "+event)
		} else {
			texts = append(texts, k.Value())
		}
	}
	return texts
}

var termInDays = locale.NewPattern(`(?i)^(\d{1,3}) ?{term days}((?: .*)?)$`)

// ksefDueDates returns the due dates of a KSeF invoice, or else those that follow from their descriptions.
func ksefDueDates(n *markup.Node) []string {
	dates := selectValues(n, "Fa/Platnosc/TerminPlatnosci/Termin")
	if len(dates) > 0 {
		return dates
	}
	for _, text := range ksefTerms(n) {
		m := termInDays.FindStringSubmatch(text)
		if m == nil {
			return nil
		}
		starts := map[payment.TermStart]string{payment.FromInvoice: n.Str("Fa/P_1"), payment.FromDelivery: n.Str("Fa/P_6")}
		date := addDays(starts[payment.NameTermStart(m[2])], m[1])
		if date == "" {
			return nil
		}
		dates = append(dates, date)
	}
	return dates
}

// fatturaPAMeans is the code list of ModalitaPagamento.
var fatturaPAMeans = map[payment.Means][]string{
	payment.Transfer: {"MP05"}, payment.DirectDebit: {"MP09", "MP10", "MP11", "MP16", "MP17", "MP19", "MP20", "MP21"},
	payment.Cash: {"MP01", "MP04"}, payment.Cheque: {"MP02", "MP03"}, payment.Card: {"MP08"}, payment.SetOff: {"MP22"},
}

// fatturaPAPayment returns the payment parts of a FatturaPA invoice, and adds its payee.
func fatturaPAPayment(b *builder, n *markup.Node) (parts []payment.Part) {
	for _, group := range n.All("FatturaElettronicaBody/DatiPagamento") {
		for _, k := range group.All("DettaglioPagamento") {
			p := codedPart(fatturaPAMeans, k.Str("ModalitaPagamento"), k.Str("ImportoPagamento"), k.Str("IBAN"))
			if group.Str("CondizioniPagamento") == "TP03" {
				p.Means, p.Code = payment.Advance, "TP03 "+p.Code
			}
			parts = append(parts, p)
		}
	}
	b.addPayee(query(itPayment + "Beneficiario").evaluate(n))
	return parts
}

// fatturaPADueDates returns the due date of each payment of a FatturaPA invoice that states a date or a number of days.
func fatturaPADueDates(n *markup.Node) (dates []string) {
	issued := n.Str(itDocument + "/Data")
	for _, k := range n.All(strings.TrimSuffix(itPayment, "/")) {
		from := cmp.Or(k.Str("DataRiferimentoTerminiPagamento"), issued)
		if date := cmp.Or(k.Str("DataScadenzaPagamento"), addDays(from, k.Str("GiorniTerminiPagamento"))); date != "" {
			dates = append(dates, date)
		}
	}
	return dates
}

// facturaeMeans is the code list of PaymentMeans.
var facturaeMeans = map[payment.Means][]string{
	payment.Transfer: {"04"}, payment.DirectDebit: {"02"}, payment.Cash: {"01", "18"}, payment.Cheque: {"11", "16", "17"},
	payment.Card: {"19"}, payment.SetOff: {"14"},
}

// facturaePayment returns the payment parts of a Facturae invoice. A factor's accounts replace those of the seller. Its
// amounts are left out, because they cover all invoices of the file.
func facturaePayment(_ *builder, n *markup.Node) (parts []payment.Part) {
	const receipt = "03"
	partAt := func(k *markup.Node) payment.Part {
		p := codedPart(facturaeMeans, k.Str("PaymentMeans"), k.Str("InstallmentAmount"), k.Str("AccountToBeCredited/IBAN|AccountNumber"))
		if p.Code == receipt && k.Str("AccountToBeDebited/IBAN|AccountNumber") != "" {
			p.Means = payment.DirectDebit
		}
		return p
	}
	for _, k := range n.All(strings.TrimSuffix(esFactorPayment, "/")) {
		p := partAt(k)
		p.Amount = ""
		parts = append(parts, p)
	}
	isAssigned := slices.ContainsFunc(parts, func(p payment.Part) bool { return p.Account != "" })
	for _, k := range n.All(strings.TrimSuffix(esPayment, "/")) {
		p := partAt(k)
		if isAssigned {
			p.Account = ""
		}
		parts = append(parts, p)
	}
	return parts
}

// ebInterfaceMeans lists the elements of PaymentMethod.
var ebInterfaceMeans = map[payment.Means][]string{
	payment.Transfer: {"UniversalBankTransaction"}, payment.DirectDebit: {"DirectDebit", "SEPADirectDebit"},
	payment.NoPayment: {"NoPayment"}, payment.Card: {"PaymentCard"},
}

// ebInterfacePayment returns the payment parts of an ebInterface invoice, and adds its payee.
func ebInterfacePayment(b *builder, n *markup.Node) (parts []payment.Part) {
	for _, method := range n.All("PaymentMethod") {
		details := method.Kids
		if kind := method.Attr("type"); kind != "" { // version 4.0 names the method in xsi:type
			renamed := *method
			renamed.Name = strings.TrimSuffix(kind[strings.Index(kind, ":")+1:], "Type")
			details = []*markup.Node{&renamed}
		}
		for _, k := range details {
			if k.Name == "Comment" || k.Name == "Extension" {
				continue
			}
			p := codedPart(ebInterfaceMeans, k.Name, "", k.Str("BeneficiaryAccount/IBAN"))
			if isTrue(k.Attr("ConsolidatorPayable")) {
				p.Means, p.Code = payment.OtherMeans, "ConsolidatorPayable"
			}
			parts = append(parts, p)
		}
	}
	b.addPayee(query(atAccount + "BankAccountOwner PaymentMethod/BeneficiaryAccount/BankAccountOwner").evaluate(n))
	return parts
}
