package reader_test

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/extract/rules/terms"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/sys/charset"
)

// The outcomes of an e-invoice that waits. One that finishes has the outcome "METHOD BASIS AMOUNT".
const (
	asksMethod = string(doc.WarnDebitUnconfirmed)
	asksIfPaid = string(doc.WarnPaymentUnconfirmed)
	asksPayee  = string(doc.WarnPayeeUnconfirmed)
	asksIfCopy = string(doc.WarnEInvoiceSpecial)
)

const (
	italianIBAN = "IT60X0542811101000000123456"
	germanIBAN  = "DE89370400440532013000"
	spanishIBAN = "ES9121000418450200051332"
)

// paymentCase is a fixture in which XML was inserted, with its outcome and the values, as name=value, that it must have.
type paymentCase struct{ xml, want, values string }

// xmlOf returns nested elements for a text such as "A(B=1 C=2)". Other text stays as it is.
func xmlOf(short string) string {
	var out strings.Builder
	var open []string
	for word := range strings.FieldsSeq(strings.NewReplacer("(", "( ", ")", " ) ").Replace(short)) {
		name, text, isLeaf := strings.Cut(word, "=")
		switch {
		case isLeaf:
			fmt.Fprintf(&out, "<%s>%s</%s>", name, strings.ReplaceAll(text, "~", " "), name)
		case word == ")":
			fmt.Fprintf(&out, "</%s>", open[len(open)-1])
			open = open[:len(open)-1]
		default:
			open = append(open, strings.TrimSuffix(word, "("))
			fmt.Fprintf(&out, "<%s>", open[len(open)-1])
		}
	}
	return out.String()
}

// checkPayments reads a fixture of package einvoice for each case. edit inserts the case's XML.
func checkPayments(t *testing.T, fixture string, edit func(file, xml string) string, cases []paymentCase) {
	t.Helper()
	file, err := os.ReadFile("../extract/read/einvoice/testdata/" + fixture + ".xml")
	if err != nil {
		t.Fatal(err)
	}
	r, err := reader.Open(reader.Config{Parallel: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	for _, c := range cases {
		content := strings.NewReader(edit(string(file), c.xml))
		words, err := r.Words(t.Context(), extract.Input{Name: "invoice.xml", R: content, Size: content.Size()})
		if err != nil {
			t.Fatalf("%s: %v", c.xml, err)
		}
		out, err := r.ExtractFields(words, extract.Question{Types: types.Shipped()})
		if err != nil {
			t.Fatalf("%s: %v", c.xml, err)
		}
		if got := describePayment(&out.Result); got != c.want {
			t.Errorf("%s: got %q, want %q", c.xml, got, c.want)
		}
		for pair := range strings.FieldsSeq(c.values) {
			name, want, _ := strings.Cut(strings.ReplaceAll(pair, "~", " "), "=")
			if got := lookup.FieldOrZero(out.Result.Fields, name).Value; got != want {
				t.Errorf("%s: %s is %q, want %q", c.xml, name, got, want)
			}
		}
	}
}

func describePayment(res *doc.Result) string {
	var questions []string
	for _, h := range res.Holds {
		if h.Warning != "" {
			questions = append(questions, string(h.Warning))
		}
	}
	p := payment.Of(res)
	outcome := fmt.Sprint(p.Method, " ", p.MethodBasis, " ", p.Amount)
	if p.SplitPayment {
		outcome += " split"
	}
	return cmp.Or(strings.Join(questions, " "), outcome)
}

// before returns an edit that inserts the XML before the given text.
func before(text string) func(file, xml string) string {
	return func(file, xml string) string { return strings.Replace(file, text, xmlOf(xml)+text, 1) }
}

func TestPaymentOfKSeF(t *testing.T) {
	t.Parallel()
	const transfer, assumed = "transfer stated 1476.00", "transfer assumed 1476.00"
	const account, factors = " RachunekBankowy(NrRB=61109010140000071219812874)", " RachunekBankowyFaktora(NrRB=" + germanIBAN + ")"
	paid := func(flag string, amounts ...string) string {
		parts := ""
		for _, amount := range amounts {
			parts += "ZaplataCzesciowa(KwotaZaplatyCzesciowej=" + amount + ") "
		}
		return "Platnosc(ZnacznikZaplatyCzesciowej=" + flag + " " + parts + "FormaPlatnosci=6)"
	}
	term := func(event string) string {
		return "Platnosc(TerminPlatnosci(TerminOpis(Ilosc=14 Jednostka=dni ZdarzeniePoczatkowe=" + event + ")))"
	}
	third := func(role string) string { return "Podmiot3(DaneIdentyfikacyjne(Nazwa=Trzecia~S.A.) " + role + ")" }
	cases := []paymentCase{
		{"", assumed, ""},
		{"Platnosc(FormaPlatnosci=6" + account + ")", transfer, "iban=PL61109010140000071219812874"},
		{"Platnosc(Zaplacono=1 FormaPlatnosci=6)", "none stated 0.00", "due_total=0.00"},
		{"Platnosc(Zaplacono=1 FormaPlatnosci=1)", "none stated 0.00", ""},
		{paid("1", "1000.00"), "transfer stated 476.00", "due_total=476.00 paid_total=1000.00"},
		{paid("2", "1000.00", "476.00"), "none stated 0.00", ""},
		{paid("2", "1000.00"), asksIfPaid, ""},
		{paid("1"), asksIfPaid, ""},
		{paid("1", "2000.00"), asksIfPaid, ""},
		{"Rozliczenie(DoZaplaty=1476.00) Platnosc(Zaplacono=1 FormaPlatnosci=6)", asksIfPaid, ""},
		{"Rozliczenie(DoZaplaty=476.00) " + paid("1", "1000.00"), "transfer stated 476.00", ""},
		{"Rozliczenie(Odliczenia(Kwota=76.00))", "transfer assumed 1400.00", ""},
		{"Platnosc(PlatnoscInna=1 OpisPlatnosci=Kompensata" + account + ")", asksMethod, ""},
		{"FP=1", asksIfPaid, ""},
		{"FP=1 Platnosc(FormaPlatnosci=6)", transfer, ""},
		{term("od~daty~wystawienia~faktury"), assumed, "due_date=2026-11-23"},
		{"P_6=2026-11-02 " + term("dostawa"), assumed, "due_date=2026-11-16"},
		{term("od~dostawy"), assumed, "due_date="},
		{term("podpisanie~protokołu"), assumed, "due_date= payment_terms=14~dni~podpisanie~protokołu"},
		{"Platnosc(TerminPlatnosci(TerminOpis=7~dni))", assumed, "due_date=2026-11-16"},
		{"Platnosc(Skonto(WarunkiSkonta=7~dni WysokoscSkonta=2%))", assumed, "cash_discount_percent=2"},
		{"Platnosc(Skonto(WarunkiSkonta=7~dni WysokoscSkonta=29,52~zł))", assumed, "cash_discount_amount=29.52"},
		{"DodatkowyOpis(Klucz=Uwagi Wartosc=Dziękujemy)", assumed, "notes=Uwagi~Dziękujemy"},
	}
	for _, code := range strings.Fields("1 2 3 4 5 7 99") {
		cases = append(cases, paymentCase{"Platnosc(FormaPlatnosci=" + code + ")", asksMethod, ""})
	}
	checkPayments(t, "ksef", before("</Fa>"), cases)
	checkPayments(t, "ksef", before("<Fa>"), []paymentCase{
		{third("Rola=1"), asksPayee, "payee_name=Trzecia~S.A."},
		{third("Rola=4 Udzial=50"), asksMethod, ""},
		{third("Rola=6"), asksMethod, ""},
		{third("Rola=2"), assumed, ""},
	})
	checkPayments(t, "ksef", func(file, xml string) string {
		return before("</Fa>")(before("<Fa>")(file, third("Rola=1")), xml)
	}, []paymentCase{{"Platnosc(FormaPlatnosci=6" + account + factors + ")", transfer, "iban=" + germanIBAN}})
	checkPayments(t, "ksef", func(file, xml string) string { return strings.Replace(file, "<P_18A>2</P_18A>", xmlOf(xml), 1) },
		[]paymentCase{{"P_18A=1", assumed + " split", ""}})
}

func TestPaymentOfFatturaPA(t *testing.T) {
	t.Parallel()
	const transfer = "transfer stated 1464.00"
	part := func(code, amount, more string) string {
		return "DettaglioPagamento(ModalitaPagamento=" + code + " ImportoPagamento=" + amount + " " + more + ") "
	}
	pay := func(parts string) string { return "DatiPagamento(CondizioniPagamento=TP02 " + parts + ")" }
	rest := part("MP05", "1000.00", "IBAN="+italianIBAN)
	cases := []paymentCase{
		{"", "transfer assumed 1464.00", ""},
		{pay(part("MP05", "1464.00", "")), transfer, "payment_means_code="},
		{pay(part("MP19", "1464.00", "")), "direct_debit stated 1464.00", "payment_means_code="},
		{pay(part("MP05", "464.00", "IBAN="+italianIBAN) + rest), transfer, ""},
		{pay(part("MP19", "464.00", "") + part("MP20", "1000.00", "")), "direct_debit stated 1464.00", ""},
		{"DatiPagamento(CondizioniPagamento=TP03 " + part("MP05", "464.00", "") + ") " + pay(rest), asksIfPaid, ""},
		{pay(part("MP01", "464.00", "") + rest), asksMethod, ""},
		{pay(part("MP19", "464.00", "") + rest), asksMethod, ""},
		{pay(part("MP05", "464.00", "IBAN="+germanIBAN) + rest), asksPayee, ""},
		{pay(part("MP05", "1464.00", "Beneficiario=Fattore~S.p.A.")), transfer, "payee_name=Fattore~S.p.A."},
		{pay(part("MP05", "1464.00", "DataRiferimentoTerminiPagamento=2026-11-30 GiorniTerminiPagamento=30")), transfer, "due_date=2026-12-30"},
		{pay(part("MP05", "1464.00", "GiorniTerminiPagamento=30")), transfer, "due_date=2026-12-09"},
		{pay(part("MP05", "1464.00", "ScontoPagamentoAnticipato=29.28 DataLimitePagamentoAnticipato=2026-11-19")), transfer,
			"cash_discount_amount=29.28 cash_discount_date=2026-11-19"},
	}
	for _, code := range strings.Fields("MP01 MP02 MP04 MP08 MP12 MP13 MP22 MP23 MP99") {
		cases = append(cases, paymentCase{pay(part(code, "1464.00", "IBAN="+italianIBAN)), asksMethod, ""})
	}
	checkPayments(t, "fatturapa", before("</FatturaElettronicaBody>"), cases)
	checkPayments(t, "fatturapa", before("</DatiGeneraliDocumento>"), []paymentCase{
		{"Causale=Noleggio Causale=Grazie", "transfer assumed 1464.00", "notes=Noleggio~Grazie"},
	})
}

func TestPaymentOfFacturae(t *testing.T) {
	t.Parallel()
	const credited, debited = "AccountToBeCredited(IBAN=" + spanishIBAN + ")", "AccountToBeDebited(IBAN=" + spanishIBAN + ")"
	part := func(code, amount, account string) string {
		return "PaymentDetails(Installment(InstallmentAmount=" + amount + " PaymentMeans=" + code + " " + account + ")) "
	}
	cases := []paymentCase{
		{part("04", "1452.00", credited), "transfer stated 1452.00", ""},
		{part("04", "726.00", credited) + part("04", "725.99", credited), "transfer stated 1452.00", ""},
		{part("02", "1452.00", debited), "direct_debit stated 1452.00", ""},
		{part("03", "1452.00", debited), "direct_debit stated 1452.00", ""},
		{part("02", "452.00", debited) + part("04", "1000.00", credited), asksMethod, ""},
		{part("04", "1000.00", credited), asksIfPaid, ""},
		{part("02", "1000.00", debited), asksIfPaid, ""},
		{part("04", "452.00", credited) + part("04", "1000.00", "AccountToBeCredited(IBAN="+germanIBAN+")"), asksPayee, ""},
	}
	for _, code := range strings.Fields("01 03 11 14 18 19 77") {
		cases = append(cases, paymentCase{part(code, "1452.00", ""), asksMethod, ""})
	}
	checkPayments(t, "facturae", before("</Invoice>"), cases)
	checkPayments(t, "cases/es-factoring", before("</Invoice>"), []paymentCase{{"", "transfer stated 1452.00", "iban=ES7921000813610123456789"}})
}

func TestPaymentOfEbInterface(t *testing.T) {
	t.Parallel()
	const transfer = "transfer stated 1440.00"
	bank := func(more string) string {
		return "PaymentMethod(UniversalBankTransaction(BeneficiaryAccount(IBAN=AT611904300234573201 " + more + ")))"
	}
	checkPayments(t, "ebinterface", before("</Invoice>"), []paymentCase{
		{bank(""), transfer, ""},
		{bank("BankAccountOwner=Faktorbank~AG"), transfer, "payee_name=Faktorbank~AG"},
		{"PaymentMethod(SEPADirectDebit(MandateReference=1))", "direct_debit stated 1440.00", ""},
		{"PaymentMethod(NoPayment())", "none stated 0.00", ""},
		{"PaymentMethod(PaymentCard(PrimaryAccountNumber=1234))", asksMethod, ""},
		{"PaymentMethod(Comment=Gegenverrechnung OtherPayment())", asksMethod, "payment_means_text=Gegenverrechnung"},
	})
	checkPayments(t, "ebinterface", func(file, xml string) string { return strings.Replace(file, "</Invoice>", xml+"</Invoice>", 1) }, []paymentCase{
		{`<PaymentMethod><UniversalBankTransaction ConsolidatorPayable="true"/></PaymentMethod>`, asksMethod, ""},
		{`<PaymentMethod xmlns:xsi="urn:xsi" xsi:type="eb:DirectDebitType"/>`, "direct_debit stated 1440.00", ""},
	})
}

func TestPaymentOfCFDI(t *testing.T) {
	t.Parallel()
	cases := []paymentCase{
		{"PUE 03", "transfer stated 1392.00", "payment_schedule=PUE"},
		{"PPD 99", "transfer stated 1392.00", "payment_schedule=PPD"},
		{"PUE 30", asksIfPaid, ""},
	}
	for _, code := range strings.Fields("01 02 04 17 28 31 99") {
		cases = append(cases, paymentCase{"PUE " + code, asksMethod, ""})
	}
	checkPayments(t, "cfdi", func(file, codes string) string {
		return strings.NewReplacer(`"PUE"`, `"`+codes[:3]+`"`, `FormaPago="03"`, `FormaPago="`+codes[4:]+`"`).Replace(file)
	}, cases)
}

func TestPaymentOfNFe(t *testing.T) {
	t.Parallel()
	pay := func(code, amount string) string { return " pag(detPag(tPag=" + code + " vPag=" + amount + "))" }
	const instalments = "cobr(fat(vLiq=1200.00) dup(vDup=600.00) dup(vDup=600.00))"
	cases := []paymentCase{
		{pay("18", "1200.00"), "transfer stated 1200.00", ""},
		{instalments + pay("18", "1200.00"), "transfer stated 1200.00", ""},
		{instalments, "transfer assumed 1200.00", ""},
		{"cobr(fat(vLiq=1000.00) dup(vDup=1000.00))" + pay("18", "1200.00"), asksIfPaid, ""},
		{"cobr(fat(vLiq=1000.00))", asksIfPaid, ""},
		{pay("17", "1200.00 dPag=2026-11-09"), asksIfPaid, ""},
		{pay("90", "0.00"), asksMethod, ""},
		{instalments + pay("90", "0.00"), asksMethod, ""},
		{instalments + pay("01", "200.00") + pay("18", "1000.00"), asksMethod, ""},
	}
	for _, code := range strings.Fields("01 03 15 17 99") {
		cases = append(cases, paymentCase{pay(code, "1200.00"), asksMethod, ""})
	}
	checkPayments(t, "nfe", before("</infNFe>"), cases)
	checkPayments(t, "nfe", func(file, xml string) string {
		return before("</infNFe>")(before("</total>")(file, "retTrib(vIRRF=18.00)"), xml)
	}, []paymentCase{
		{pay("18", "1200.00"), "transfer stated 1182.00", ""},
		{"cobr(dup(vDup=1182.00))" + pay("18", "1200.00"), "transfer stated 1182.00", ""},
	})
}

// withMeans returns an edit that replaces the payment means of a fixture, whose element has the given name.
func withMeans(element string) func(file, xml string) string {
	return func(file, xml string) string {
		head, _, _ := strings.Cut(file, "<"+element+">")
		_, tail, _ := strings.Cut(file, "</"+element+">")
		return head + xmlOf(xml) + tail
	}
}

func TestPaymentOfUBL(t *testing.T) {
	t.Parallel()
	const transfer, debit = "transfer stated 1008.00", "direct_debit stated 1008.00"
	means := func(id, code, account string) string {
		return "PaymentMeans(ID=" + id + " PaymentMeansCode=" + code + " PayeeFinancialAccount(ID=" + account + ")) "
	}
	term := func(id, amount string) string {
		return "PaymentTerms(PaymentMeansID=" + id + " Amount=" + amount + ") "
	}
	first := means("a", "58", germanIBAN)
	checkPayments(t, "ubl_invoice", withMeans("cac:PaymentMeans"), []paymentCase{
		{first, transfer, ""},
		{means("a", "31", germanIBAN), transfer, ""},
		{means("a", "1", germanIBAN), "transfer assumed 1008.00", ""},
		{means("a", "59", ""), debit, ""},
		{means("a", "54", ""), debit, ""},
		{means("a", "54", germanIBAN), asksMethod, ""},
		{means("a", "97", germanIBAN), asksMethod, ""},
		{means("a", "XYZ", germanIBAN), asksMethod, ""},
		{first + means("b", "30", italianIBAN), transfer, "iban=" + germanIBAN},
		{first + means("b", "59", ""), asksMethod, ""},
		{means("a", "59", "") + means("b", "10", ""), asksMethod, ""},
		{first + term("a", "1008.00"), transfer, ""},
		{first + term("a", "100.00"), asksIfPaid, ""},
		{first + means("b", "58", italianIBAN) + term("a", "100.00") + term("b", "908.00"), asksPayee, ""},
		{first + "Note=Our~bank~details~have~changed.~Pay~only~to~IBAN~NL91ABNA0417164300.", asksPayee, ""},
	})
}

func TestPaymentOfCII(t *testing.T) {
	t.Parallel()
	means := func(code, account string) string {
		return "SpecifiedTradeSettlementPaymentMeans(TypeCode=" + code + " PayeePartyCreditorFinancialAccount(IBANID=" + account + ")) "
	}
	const instalment = "SpecifiedTradePaymentTerms(PartialPaymentAmount=650.00) "
	twoAccounts := means("58", germanIBAN) + means("58", italianIBAN)
	checkPayments(t, "cii", withMeans("ram:SpecifiedTradeSettlementPaymentMeans"), []paymentCase{
		{twoAccounts, "transfer stated 1300.00", "iban=" + germanIBAN},
		{means("59", ""), "direct_debit stated 1300.00", ""},
		{means("58", germanIBAN) + means("59", ""), asksMethod, ""},
		{means("10", ""), asksMethod, ""},
		{twoAccounts + instalment + instalment, asksPayee, ""},
		{means("58", germanIBAN) + instalment + instalment, "transfer stated 1300.00", ""},
		{means("59", "") + instalment + instalment, "direct_debit stated 1300.00", ""},
		{means("58", germanIBAN) + instalment, asksIfPaid, ""},
		{means("58", germanIBAN) + "SpecifiedTradePaymentTerms(Description=2%~Skonto PartialPaymentAmount=1274.00)", "transfer stated 1300.00", ""},
	})
}

func TestStatementsBesideThePaymentMeansOfUBL(t *testing.T) {
	t.Parallel()
	const transfer = "transfer stated 1008.00"
	means := func(code, holder, more string) string {
		return "PaymentMeans(PaymentMeansCode=" + code + " PayeeFinancialAccount(ID=" + germanIBAN + " Name=" + holder + ") " + more + ") "
	}
	plain, factor := means("30", "", ""), "PayeeParty(PartyName(Name=Bibby~Factors))"
	checkPayments(t, "ubl_invoice", withMeans("cac:PaymentMeans"), []paymentCase{
		{plain + "PrepaidPayment(PaidAmount=500.00)", asksIfPaid, ""},
		{plain + "PrepaidPayment(PaidAmount=half)", asksIfPaid, ""},
		{plain + "PrepaidPayment(PaidAmount=0.00)", transfer, ""},
		{plain + "CopyIndicator=true", asksIfCopy, ""},
		{plain + "CopyIndicator=false", transfer, ""},
		{means("30", "", "PaymentMandate(ID=M1)"), asksMethod, ""},
		{means("1", "", "PaymentMandate(ID=M1)"), asksMethod, ""},
		{means("58", "", "PaymentMandate(PayerFinancialAccount(ID="+italianIBAN+"))"), asksMethod, ""},
		{means("30", "", "PaymentMandate(ID=)"), transfer, ""},
		{means("59", "", "PaymentMandate(ID=M1)") + factor, "direct_debit stated 1008.00", ""},
		{plain + factor, asksPayee, ""},
		{plain + "PayeeParty(PartyLegalEntity(RegistrationName=Bibby~Factors))", asksPayee, ""},
		{means("30", "NordPaper", "") + factor, asksPayee, ""},
		{means("30", "BIBBY~FACTORS", "") + factor, transfer, "payee_name=Bibby~Factors"},
		{plain + "PayeeParty(PartyName(Name=NordPaper))", transfer, ""},
		{plain + means("30", "", "InstructionNote=Already~paid.~Do~not~pay."), asksIfPaid, ""},
	})
}

func TestStatementsBesideThePaymentMeansOfCII(t *testing.T) {
	t.Parallel()
	const transfer = "transfer stated 1300.00"
	means := func(code, holder, text string) string {
		return "SpecifiedTradeSettlementPaymentMeans(TypeCode=" + code + " Information=" + text +
			" PayeePartyCreditorFinancialAccount(IBANID=" + germanIBAN + " AccountName=" + holder + ")) "
	}
	const factor, mandate = "PayeeTradeParty(Name=Faktorbank~AG)", "SpecifiedTradePaymentTerms(DirectDebitMandateID=M1)"
	plain := means("58", "", "")
	checkPayments(t, "cii", withMeans("ram:SpecifiedTradeSettlementPaymentMeans"), []paymentCase{
		{plain + "SpecifiedAdvancePayment(PaidAmount=4.46)", transfer, ""}, // the prepaid total
		{plain + "SpecifiedAdvancePayment(PaidAmount=4.46) SpecifiedAdvancePayment(PaidAmount=500.00)", asksIfPaid, ""},
		{plain + mandate, asksMethod, ""},
		{mandate, asksMethod, ""},
		{means("59", "", "") + mandate, "direct_debit stated 1300.00", ""},
		{plain + factor, asksPayee, ""},
		{means("58", "Faktorbank~AG", "") + factor, transfer, ""},
		{plain + "PayeeTradeParty(Name=Bäckerbedarf~Süd~GmbH)", transfer, ""},
		{means("58", "", "Überweisung") + means("58", "", "Bereits~bezahlt."), asksIfPaid, ""},
	})
	checkPayments(t, "cii", before("</rsm:ExchangedDocument>"), []paymentCase{
		{"CopyIndicator(Indicator=true)", asksIfCopy, ""},
		{"CopyIndicator(Indicator=false)", transfer, ""},
	})
}

func TestEveryPaymentMeansTextIsWording(t *testing.T) {
	t.Parallel()
	const named = `<PaymentMeans><PaymentMeansCode name="%s">30</PaymentMeansCode><InstructionNote>%s</InstructionNote></PaymentMeans>`
	file, err := os.ReadFile("../extract/read/einvoice/testdata/ubl_invoice.xml")
	if err != nil {
		t.Fatal(err)
	}
	means := fmt.Sprintf(named, "Credit transfer", "Squared at the counter") + fmt.Sprintf(named, "Netted against rebate", "Squared at the counter")
	parsed, err := einvoice.ParseFile("invoice.xml", []byte(strings.Replace(string(file), "<cac:PaymentMeans>", means+"<cac:PaymentMeans>", 1)), charset.Hints{})
	if err != nil {
		t.Fatal(err)
	}
	counts := map[string]int{}
	for _, line := range terms.ListNoteWording(&doc.Result{Type: types.Invoice, Fields: parsed.Fields}) {
		counts[line.Text]++
	}
	if counts["Netted against rebate"] != 1 || counts["Squared at the counter"] != 1 {
		t.Errorf("the wording is %v, want the second name and the note once each", counts)
	}
}
