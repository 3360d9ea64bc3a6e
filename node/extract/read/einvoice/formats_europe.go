package einvoice

import "maps"

// plOverpaid is the path of the buyer's credit balance, which KSeF states instead of an amount due.
const plOverpaid = "Fa/Rozliczenie/DoRozliczenia"

// ksef maps the Polish formats FA(2) and FA(3).
var ksef = format{
	name:       "KSeF",
	namespaces: []string{"crd.gov.pl/wzor/2023/06/29/12648", "crd.gov.pl/wzor/2025/06/25/13775"},
	roots:      "Faktura",
	invoices:   "Fa",
	typeCodes: []typeRule{
		{"Fa[RodzajFaktury=KOR|KOR_ZAL|KOR_ROZ]", byDifference},
		{"Fa[RodzajFaktury=ZAL]", "386"},
		{"Fa[RodzajFaktury=VAT|ROZ|UPR][Adnotacje/P_17=1]", "389"},
		{"Fa[RodzajFaktury=VAT|ROZ|UPR]", "380"}, // the total of a final invoice (ROZ) excludes the deposits
	},
	seller: "Podmiot1",
	buyer:  "Podmiot2",
	party: queries{
		"name":   "DaneIdentyfikacyjne/Nazwa",
		"vat_id": "=PL&DaneIdentyfikacyjne/NIP DaneIdentyfikacyjne/KodUE&DaneIdentyfikacyjne/NrVatUE",
		"tax_no": "DaneIdentyfikacyjne/NIP|NrID",
		// The address lines are free text that includes postcode and city.
		"street":  "Adres/AdresL1&Adres/AdresL2",
		"country": "Adres/KodKraju",
		"phone":   "DaneKontaktowe/Telefon",
		"email":   "DaneKontaktowe/Email",
	},
	fields: queries{
		"invoice_number":         "Fa/P_2",
		"invoice_date":           "Fa/P_1",
		"currency":               "Fa/KodWaluty",
		"order_reference":        "Fa/WarunkiTransakcji/Zamowienia/NrZamowienia",
		"preceding_invoice":      "Fa/DaneFaKorygowanej/NrFaKorygowanej",
		"preceding_invoice_date": "Fa/DaneFaKorygowanej/DataWystFaKorygowanej",
		"delivery_date":          "Fa/P_6",
		"period_start":           "Fa/OkresFa/P_6_Od",
		"period_end":             "Fa/OkresFa/P_6_Do",
		"payment_terms":          "Fa/Adnotacje[P_18A=1]/P_18A",
		"iban":                   "Fa/Platnosc/RachunekBankowyFaktora/NrRB Fa/Platnosc/RachunekBankowy/NrRB",
		"bic":                    "Fa/Platnosc/RachunekBankowyFaktora/SWIFT Fa/Platnosc[RachunekBankowyFaktora/NrRB!]/RachunekBankowy/SWIFT",
		"gross_total":            "Fa/P_15",
		"paid_total":             "Fa[Platnosc/Zaplacono=1]/P_15 +Fa/Platnosc/ZaplataCzesciowa/KwotaZaplatyCzesciowej",
		"due_total":              "Fa/Rozliczenie/DoZaplaty +" + plOverpaid + "-" + plOverpaid, // zero if overpaid
		"overpaid_total":         plOverpaid,

		"tax_total_in_tax_currency": "+Fa/P_14_1W|P_14_2W|P_14_3W|P_14_4W",
	},
	payment:      ksefPayment,
	dueDates:     ksefDueDates,
	notes:        []string{"Fa/PrzyczynaKorekty", "Fa/DodatkowyOpis/Klucz|Wartosc", "Stopka/Informacje/StopkaFaktury"},
	taxCurrency:  "PLN",
	roundsTotals: true,
	dueAdjustments: []query{
		"+Fa/Rozliczenie/Obciazenia/Kwota", "-Fa/Rozliczenie/Odliczenia/Kwota", "-Fa/Platnosc/ZaplataCzesciowa/KwotaZaplatyCzesciowej",
		"-Fa[Platnosc/Zaplacono=1]/P_15", "+" + plOverpaid, "-" + plOverpaid,
	},
	taxes: []rowMapping{
		ksefTax("1", "=23", "=S"), ksefTax("2", "=8", "=S"), ksefTax("3", "=5", "=S"),
		ksefTax("4", "", "=S"), // flat rate for taxis
		ksefTax("5", "", "=S"), // another member state's rate, under the One Stop Shop scheme
		ksefTax("6_1", "=0", "=Z"), ksefTax("6_2", "=0", "=K"), ksefTax("6_3", "=0", "=G"), ksefTax("7", "=0", "=E"),
		ksefTax("8", "=0", "=O"), ksefTax("9", "=0", "=AE"), ksefTax("10", "=0", "=AE"),
		ksefTax("11", "=0", "=E"), // margin scheme
	},
	lines: []rowMapping{
		// A correction may list each line before and after the change. The former state is subtracted.
		{"Fa/FaWiersz[StanPrzed=1]", withQueries(ksefLine, queries{"quantity": "-P_8B", "line_total": "-P_11", "gross_line_total": "-P_11A"})},
		{"Fa/FaWiersz[StanPrzed!=1]", ksefLine},
	},
	codes: map[string]map[string]string{
		"tax_rate": {"0 KR": "0", "0 WDT": "0", "0 EX": "0", "zw": "0", "oo": "0", "np": "0", "np I": "0", "np II": "0"},
		// Polish split payment changes no amount: the buyer's bank pays the VAT into the seller's VAT account.
		"payment_terms": {"1": "Mechanizm podzielonej płatności"},
	},
}

var ksefLine = queries{
	"pos": "NrWierszaFa", "article_no": "Indeks", "description": "P_7", "quantity": "P_8B", "unit": "P_8A", "unit_price": "P_9A",
	"gross_unit_price": "P_9B", "unit_discount": "P_10", "tax_rate": "P_12", "line_total": "P_11", "gross_line_total": "P_11A",
}

// ksefTax maps the tax row whose net amount is P_13_suffix and whose tax is P_14_suffix.
func ksefTax(suffix string, rate, category query) rowMapping {
	return rowMapping{"Fa[P_13_" + suffix + "]", queries{
		"rate": rate, "basis": query("P_13_" + suffix), "amount": query("P_14_" + suffix + " =0"), "category": category,
	}}
}

// withQueries returns a copy of base in which the entries of overrides are set.
func withQueries(base, overrides queries) queries {
	out := maps.Clone(base)
	maps.Copy(out, overrides)
	return out
}

// Path fragments of FatturaPA.
const (
	itGeneral  = "FatturaElettronicaBody/DatiGenerali/"
	itDocument = itGeneral + "DatiGeneraliDocumento"
	itSummary  = "FatturaElettronicaBody/DatiBeniServizi/DatiRiepilogo"
	itPayment  = "FatturaElettronicaBody/DatiPagamento/DettaglioPagamento/"
	itWithheld = itDocument + "/DatiRitenuta/ImportoRitenuta"
	itStamp    = itDocument + "/DatiBollo/ImportoBollo"
	// A pension fund contribution may be in the tax summary although the seller bears it, as with ENASARCO (TC07).
	itAgentFund = itDocument + "/DatiCassaPrevidenziale[TipoCassa=TC07]/ImportoContributoCassa"
	itOtherFund = itDocument + "/DatiCassaPrevidenziale[TipoCassa!=TC07][Natura]/ImportoContributoCassa"
	itSplitVAT  = itSummary + "[EsigibilitaIVA=S]/Imposta" // split payment: the buyer pays the VAT to the state
)

// fatturaPA maps the ordinary Italian invoice, versions 1.0 to 1.2.
var fatturaPA = format{
	name:       "FatturaPA",
	namespaces: []string{"ivaservizi.agenziaentrate.gov.it/docs/xsd/fatture", "www.fatturapa.gov.it/sdi/"},
	roots:      "FatturaElettronica",
	invoices:   "FatturaElettronicaBody",
	lot:        "FatturaElettronicaBody",
	typeCodes: []typeRule{
		{itDocument + "[TipoDocumento=TD04]", "381"},
		{itDocument + "[TipoDocumento=TD05]", "383"},
		{itDocument + "[TipoDocumento=TD02|TD03]", "386"},
		{itDocument + "[TipoDocumento=TD01|TD06|TD24|TD25|TD26]", "380"},
		{itDocument + "[TipoDocumento]", "389"}, // issued by the buyer, mostly to declare VAT on another invoice
	},
	reviewIf: []reviewRule{
		specialIf(itDocument+"[TipoDocumento!=TD01|TD02|TD03|TD04|TD05|TD06|TD24|TD25|TD26]", "TipoDocumento: autofattura, integrazione"),
	},
	seller: "FatturaElettronicaHeader/CedentePrestatore",
	buyer:  "FatturaElettronicaHeader/CessionarioCommittente",
	party: queries{
		"name":     "DatiAnagrafici/Anagrafica/Denominazione DatiAnagrafici/Anagrafica/Nome&DatiAnagrafici/Anagrafica/Cognome",
		"vat_id":   "DatiAnagrafici/IdFiscaleIVA/IdPaese&DatiAnagrafici/IdFiscaleIVA/IdCodice",
		"tax_no":   "DatiAnagrafici/CodiceFiscale",
		"street":   "Sede/Indirizzo&Sede/NumeroCivico",
		"postcode": "Sede/CAP",
		"city":     "Sede/Comune",
		"country":  "Sede/Nazione",
		"phone":    "Contatti/Telefono",
		"email":    "Contatti/Email",
	},
	fields: queries{
		"invoice_number":         itDocument + "/Numero",
		"invoice_date":           itDocument + "/Data",
		"currency":               itDocument + "/Divisa",
		"order_reference":        itGeneral + "DatiOrdineAcquisto/IdDocumento",
		"preceding_invoice":      itGeneral + "DatiFattureCollegate/IdDocumento",
		"preceding_invoice_date": itGeneral + "DatiFattureCollegate/Data",
		"payment_reference":      itPayment + "CodicePagamento",
		"iban":                   itPayment + "IBAN",
		"bic":                    itPayment + "BIC",
		"withholding_total":      "+" + itWithheld,
		"split_payment_total":    "+" + itSplitVAT,
		"stamp_duty":             itStamp,
		"gross_total":            itDocument + "/ImportoTotaleDocumento +" + itSummary + "/ImponibileImporto|Imposta",
		"due_total":              "+" + itPayment + "ImportoPagamento",
		"cash_discount_amount":   "+" + itPayment + "ScontoPagamentoAnticipato",
		"cash_discount_date":     itPayment + "DataLimitePagamentoAnticipato",
	},
	payment:  fatturaPAPayment,
	dueDates: fatturaPADueDates,
	notes:    []string{itDocument + "/Causale"},
	withheld: []query{"+" + itWithheld, "+" + itSplitVAT},
	grossAdjustments: []query{
		itStamp, itDocument + "/Arrotondamento", "+" + itSummary + "/Arrotondamento",
		"-" + itDocument + "/ScontoMaggiorazione[Tipo=SC]/Importo+" + itDocument + "/ScontoMaggiorazione[Tipo=MG]/Importo",
		"-" + itAgentFund, "-" + itOtherFund,
	},
	grossPercent:   "-" + itDocument + "/ScontoMaggiorazione[Tipo=SC]/Percentuale+" + itDocument + "/ScontoMaggiorazione[Tipo=MG]/Percentuale",
	roundsTotals:   true,
	dueAdjustments: []query{itStamp, itDocument + "/Arrotondamento", "-" + itAgentFund},
	taxes: []rowMapping{{itSummary, queries{
		"rate": "AliquotaIVA", "basis": "ImponibileImporto", "amount": "Imposta", "category": "Natura =S", "exemption_reason": "RiferimentoNormativo",
	}}},
	lines: []rowMapping{{"FatturaElettronicaBody/DatiBeniServizi/DettaglioLinee", queries{
		"pos": "NumeroLinea", "article_no": "CodiceArticolo/CodiceValore", "description": "Descrizione", "quantity": "Quantita",
		"note": "*AltriDatiGestionali/RiferimentoTesto",
		"unit": "UnitaMisura", "unit_price": "PrezzoUnitario", "tax_rate": "AliquotaIVA", "line_total": "PrezzoTotale",
		"discount_percent": "ScontoMaggiorazione[Tipo=SC]/Percentuale -ScontoMaggiorazione[Tipo=MG]/Percentuale",
		"unit_discount":    "+ScontoMaggiorazione[Tipo=SC]/Importo-ScontoMaggiorazione[Tipo=MG]/Importo",
	}}},
	attachments: []attachmentMapping{{path: "FatturaElettronicaBody/Allegati", name: "NomeAttachment", format: "FormatoAttachment", data: "Attachment"}},
	codes: map[string]map[string]string{"category": {
		"N1": "O", "N2": "O", "N2.1": "O", "N2.2": "O", "N3": "Z", "N3.1": "G", "N3.2": "K", "N3.3": "G", "N3.4": "G", "N3.5": "Z",
		"N3.6": "Z", "N4": "E", "N5": "E", "N6": "AE", "N6.1": "AE", "N6.2": "AE", "N6.3": "AE", "N6.4": "AE", "N6.5": "AE",
		"N6.6": "AE", "N6.7": "AE", "N6.8": "AE", "N6.9": "AE", "N7": "O",
	}},
}

// Path fragments of Facturae.
const (
	esInvoice = "Invoices/Invoice/"
	esHeader  = esInvoice + "InvoiceHeader"
	esIssue   = esInvoice + "InvoiceIssueData/"
	esTotals  = esInvoice + "InvoiceTotals/"
	esPayment = esInvoice + "PaymentDetails/Installment/"
	// An invoice that is assigned to a factor is paid into the factor's account.
	esFactoring     = "FileHeader/FactoringAssignmentData"
	esFactorPayment = esFactoring + "/PaymentDetails/Installment/"
	esNotAssigned   = "[" + esFactorPayment + "AccountToBeCredited/IBAN|AccountNumber!]/"
	esAddress       = "LegalEntity|Individual/AddressInSpain|OverseasAddress/"
)

// facturae maps the Spanish format, versions 3.0 to 3.2.2.
var facturae = format{
	name:       "Facturae",
	namespaces: []string{"www.facturae.es/", "www.facturae.gob.es/"},
	roots:      "Facturae",
	invoices:   "Invoices/Invoice",
	lot:        "Invoices/Invoice",
	typeCodes: []typeRule{
		{esHeader + "/Corrective[CorrectionMethod=01]", "384"}, // restates the whole invoice
		{esHeader + "/Corrective[CorrectionMethod=03]", "381"}, // volume discount
		{esHeader + "[InvoiceClass=OR|CR]", byDifference},
		{esHeader + "[InvoiceDocumentType=AF]", "389"},
		{esHeader, "380"},
	},
	reviewIf: []reviewRule{
		specialIf(esHeader+"[InvoiceClass=CO|CR|CC]", "InvoiceClass: copia"),
		specialIf(esFactoring+"[PaymentDetails/Installment/AccountToBeCredited/IBAN!]", "FactoringAssignmentData: cesión sin IBAN"),
	},
	seller: "Parties/SellerParty",
	buyer:  "Parties/BuyerParty",
	party: queries{
		"name":     "LegalEntity/CorporateName Individual/Name&Individual/FirstSurname&Individual/SecondSurname",
		"vat_id":   "=ES&TaxIdentification[ResidenceTypeCode=R]/TaxIdentificationNumber TaxIdentification[ResidenceTypeCode=U]/TaxIdentificationNumber",
		"tax_no":   "TaxIdentification/TaxIdentificationNumber",
		"street":   esAddress + "Address",
		"postcode": esAddress + "PostCode",
		"city":     esAddress + "Town|PostCodeAndTown",
		"country":  esAddress + "CountryCode",
		"phone":    "LegalEntity|Individual/ContactDetails/Telephone",
		"email":    "LegalEntity|Individual/ContactDetails/ElectronicMail",
	},
	fields: queries{
		"invoice_number":         esHeader + "/InvoiceNumber",
		"invoice_series":         esHeader + "/InvoiceSeriesCode",
		"invoice_date":           esIssue + "IssueDate",
		"currency":               esIssue + "InvoiceCurrencyCode",
		"order_reference":        esIssue + "ReceiverTransactionReference",
		"preceding_invoice":      esHeader + "/Corrective/InvoiceNumber",
		"preceding_invoice_date": esHeader + "/Corrective/InvoiceIssueDate",
		"delivery_date":          esIssue + "OperationDate",
		"period_start":           esIssue + "InvoicingPeriod/StartDate",
		"period_end":             esIssue + "InvoicingPeriod/EndDate",
		"payee_name":             esFactoring + "/Assignee/LegalEntity/CorporateName",
		"payment_reference":      esFactorPayment + "PaymentReconciliationReference " + esPayment + "PaymentReconciliationReference",
		"iban":                   esFactorPayment + "AccountToBeCredited/IBAN|AccountNumber " + esPayment + "AccountToBeCredited/IBAN|AccountNumber",
		"bic":                    esFactorPayment + "AccountToBeCredited/BIC " + esNotAssigned + esPayment + "AccountToBeCredited/BIC",
		"line_total":             esTotals + "TotalGrossAmount",
		"allowance_total":        esTotals + "TotalGeneralDiscounts",
		"charge_total":           esTotals + "TotalGeneralSurcharges",
		"net_total":              esTotals + "TotalGrossAmountBeforeTaxes",
		"tax_total":              esTotals + "TotalTaxOutputs",
		"withholding_total":      esTotals + "TotalTaxesWithheld",
		"gross_total":            esTotals + "InvoiceTotal",
		"prepaid_total":          esTotals + "TotalPaymentsOnAccount",
		"due_total":              esTotals + "TotalExecutableAmount",
		"payment_terms":          esPayment + "CollectionAdditionalInformation",
	},
	roundsTotals: true,
	payment:      facturaePayment,
	dueDates:     datesAt(esPayment+"InstallmentDueDate", esFactorPayment+"InstallmentDueDate"),
	notes:        []string{esInvoice + "AdditionalData/InvoiceAdditionalInformation", esInvoice + "LegalLiterals/LegalReference"},
	withheld:     []query{esTotals + "TotalTaxesWithheld"},
	dueAdjustments: []query{
		"-" + esTotals + "Subsidies/Subsidy/SubsidyAmount", "-" + esTotals + "AmountsWithheld/WithholdingAmount",
		"-" + esTotals + "PaymentInKind/PaymentInKindAmount", esTotals + "TotalReimbursableExpenses", esTotals + "TotalFinancialExpenses",
	},
	taxes: []rowMapping{
		{esInvoice + "TaxesOutputs/Tax", queries{"rate": "TaxRate", "basis": "TaxableBase/TotalAmount", "amount": "TaxAmount/TotalAmount", "tax_type": "TaxTypeCode"}},
		{esInvoice + "TaxesOutputs/Tax[EquivalenceSurchargeAmount/TotalAmount]", queries{
			"rate": "EquivalenceSurcharge", "amount": "EquivalenceSurchargeAmount/TotalAmount", "tax_type": "=RE",
		}},
	},
	lines: []rowMapping{{esInvoice + "Items/InvoiceLine", queries{
		"pos": "SequenceNumber", "article_no": "ArticleCode", "description": "ItemDescription", "quantity": "Quantity",
		"note":       "AdditionalLineItemInformation",
		"unit_price": "UnitPriceWithoutTax", "tax_rate": "TaxesOutputs/Tax/TaxRate", "line_total": "GrossAmount",
		"allowances": "+DiscountsAndRebates/Discount/DiscountAmount", "charges": "+Charges/Charge/ChargeAmount",
	}}},
	attachments: []attachmentMapping{{
		path: esInvoice + "AdditionalData/RelatedDocuments/Attachment", name: "AttachmentDescription", format: "AttachmentFormat",
		data: "AttachmentData", plainText: "[AttachmentEncoding=NONE]",
	}},
	codes: map[string]map[string]string{"tax_type": {"01": "IVA", "02": "IPSI", "03": "IGIC"}},
}

// Path fragments of ebInterface.
const (
	atAccount     = "PaymentMethod/UniversalBankTransaction/BeneficiaryAccount/"
	atDiscount    = "PaymentConditions/Discount[1]/"
	atAdjustments = "ReductionAndSurchargeListLineItemDetails/"
)

// ebInterface maps the Austrian format, versions 4.0 to 6.1.
var ebInterface = format{
	name:       "ebInterface",
	namespaces: []string{"www.ebinterface.at/schema/4p", "www.ebinterface.at/schema/5p", "www.ebinterface.at/schema/6p"},
	roots:      "Invoice",
	typeCodes: []typeRule{
		{"[@DocumentType=CreditMemo|SubsequentCredit]", "381"},
		{"CancelledOriginalDocument", "384"},
		{"[@DocumentType=SubsequentDebit]", "383"},
		{"[@DocumentType=InvoiceForAdvancePayment]", "386"},
		{"[@DocumentType=InvoiceForPartialDelivery]", "326"},
		{"[@DocumentType=SelfBilling]", "389"},
		{"[@DocumentType=Invoice|FinalSettlement]", "380"},
	},
	reviewIf: []reviewRule{specialIf("[@IsDuplicate=true|1]", "IsDuplicate")},
	seller:   "Biller",
	buyer:    "InvoiceRecipient",
	party: queries{
		"name": "Address/Name", "vat_id": "VATIdentificationNumber", "street": "Address/Street", "postcode": "Address/ZIP",
		"city": "Address/Town", "country": "Address/Country@CountryCode", "phone": "Address|Contact/Phone", "email": "Address|Contact/Email",
	},
	fields: queries{
		"invoice_number":         "InvoiceNumber",
		"invoice_date":           "InvoiceDate",
		"currency":               "@InvoiceCurrency",
		"order_reference":        "InvoiceRecipient/OrderReference/OrderID",
		"preceding_invoice":      "CancelledOriginalDocument/InvoiceNumber RelatedDocument/InvoiceNumber",
		"preceding_invoice_date": "CancelledOriginalDocument/InvoiceDate RelatedDocument/InvoiceDate",
		"delivery_date":          "Delivery/Date",
		"period_start":           "Delivery/Period/FromDate",
		"period_end":             "Delivery/Period/ToDate",
		"cash_discount_date":     atDiscount + "PaymentDate",
		"cash_discount_percent":  atDiscount + "Percentage",
		"cash_discount_amount":   atDiscount + "Amount",
		"payment_reference":      "PaymentMethod/UniversalBankTransaction/PaymentReference PaymentMethod/PaymentReference",
		"payment_terms":          "PaymentConditions/Comment",
		"iban":                   atAccount + "IBAN PaymentMethod/BeneficiaryAccount/IBAN",
		"bic":                    atAccount + "BIC PaymentMethod/BeneficiaryAccount/BIC",
		"gross_total":            "TotalGrossAmount",
		"prepaid_total":          "PrepaidAmount",
		"rounding":               "RoundingAmount",
		"due_total":              "PayableAmount",
		"payment_means_text":     "PaymentMethod/Comment",
	},
	payment:          ebInterfacePayment,
	dueDates:         datesAt("PaymentConditions/DueDate"),
	notes:            []string{"Comment", "Details/HeaderDescription|FooterDescription"},
	grossAdjustments: []query{"+Tax/OtherTax/TaxAmount|Amount"},
	dueAdjustments:   []query{"+Details/BelowTheLineItem/LineItemAmount"},
	taxes: []rowMapping{
		{"Tax/TaxItem", queries{"rate": "TaxPercent", "basis": "TaxableAmount", "amount": "TaxAmount", "category": "TaxPercent@TaxCategoryCode"}},
		{"Tax/VAT/VATItem|Item", queries{"rate": "VATRate|TaxRate =0", "basis": "TaxedAmount", "amount": "Amount", "exemption_reason": "TaxExemption"}},
	},
	lines: []rowMapping{{"Details/ItemList/ListLineItem", queries{
		"pos": "PositionNumber", "article_no": "ArticleNumber", "description": "Description", "quantity": "Quantity", "unit": "Quantity@Unit",
		"note":       "*AdditionalInformation",
		"unit_price": "UnitPrice", "price_quantity": "UnitPrice[@BaseQuantity!=1]@BaseQuantity", "tax_rate": "TaxItem/TaxPercent VATRate|TaxRate",
		"line_total": "LineItemAmount", "allowances": "+" + atAdjustments + "ReductionListLineItem/Amount",
		"charges": "+" + atAdjustments + "SurchargeListLineItem|OtherVATableTaxListLineItem/Amount|TaxAmount",
	}}},
	codes: map[string]map[string]string{"vat_id": {"ATU00000000": "", "00000000": ""}}, // placeholders for "none"
}
