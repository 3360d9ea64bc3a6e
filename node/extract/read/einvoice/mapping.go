package einvoice

import "github.com/recto-edge/recto/node/doc"

// fieldMapping describes where a field is found in the XML of an e-invoice.
type fieldMapping struct {
	name string
	kind doc.FieldType
	// cii and ubl are the field's XML paths in the CII and UBL formats. Each may hold several paths separated by
	// spaces; the first with a value is used. An attribute name follows "@".
	cii, ubl string
}

// joinSeparators lists the fields whose values from all paths are joined, with the separator for each.
var joinSeparators = map[string]string{"notes": "\n", "note": "\n", "payment_terms": "\n", "street": ", ", "contact": ", "}

// Path fragments. The CII D16B name comes before the bar and the ZUGFeRD 1 name after it.
const (
	head       = "ExchangedDocument|HeaderExchangedDocument/"
	trade      = "SupplyChainTradeTransaction|SpecifiedSupplyChainTradeTransaction/"
	agreement  = trade + "ApplicableHeaderTradeAgreement|ApplicableSupplyChainTradeAgreement/"
	delivery   = trade + "ApplicableHeaderTradeDelivery|ApplicableSupplyChainTradeDelivery/"
	settlement = trade + "ApplicableHeaderTradeSettlement|ApplicableSupplyChainTradeSettlement/"
	means      = settlement + "SpecifiedTradeSettlementPaymentMeans/"
	terms      = settlement + "SpecifiedTradePaymentTerms/"
	sum        = settlement + "SpecifiedTradeSettlementHeaderMonetarySummation|SpecifiedTradeSettlementMonetarySummation/"
	id         = "/IssuerAssignedID|ID"
	rate       = "/RateApplicablePercent|ApplicablePercent"
	day        = "/DateTimeString|DateString|DateTime"

	before    = "BillingReference/InvoiceDocumentReference|CreditNoteDocumentReference/"
	account   = "PaymentMeans/PayeeFinancialAccount/"
	ublTotals = "LegalMonetaryTotal|RequestedMonetaryTotal/"
)

var (
	seller      = fieldMapping{"seller", "", agreement + "SellerTradeParty", "AccountingSupplierParty/Party"}
	buyer       = fieldMapping{"buyer", "", agreement + "BuyerTradeParty", "AccountingCustomerParty/Party"}
	currency    = fieldMapping{"currency", doc.Currency, settlement + "InvoiceCurrencyCode", "DocumentCurrencyCode"}
	taxTotal    = fieldMapping{"tax_total", doc.Money, sum + "TaxTotalAmount", "TaxTotal/TaxAmount"}
	taxCurrency = fieldMapping{"tax_currency", doc.Currency, settlement + "TaxCurrencyCode", "TaxCurrencyCode"}
	payee       = fieldMapping{"iban", doc.IBAN, means + "PayeePartyCreditorFinancialAccount/IBANID", account + "ID"}
	payer       = fieldMapping{"debited_iban", doc.IBAN, means + "PayerPartyDebtorFinancialAccount/IBANID", "PaymentMeans/PaymentMandate/PayerFinancialAccount/ID"}
)

var headerFields = []fieldMapping{
	{"invoice_number", doc.Identifier, head + "ID", "ID"},
	{"type_code", doc.Identifier, head + "TypeCode", "InvoiceTypeCode|CreditNoteTypeCode"},
	{"invoice_date", doc.Date, head + "IssueDateTime" + day, "IssueDate"},
}

var partyFields = []fieldMapping{
	{"name", doc.Name, "Name", "PartyLegalEntity/RegistrationName PartyName/Name"},
	{"trading_name", doc.Name, "SpecifiedLegalOrganization/TradingBusinessName", "PartyName/Name"},
	{"register_id", doc.Identifier, "SpecifiedLegalOrganization/ID", "PartyLegalEntity/CompanyID"},
	{"street", doc.Text, "PostalTradeAddress/LineOne PostalTradeAddress/LineTwo PostalTradeAddress/LineThree",
		"PostalAddress/StreetName PostalAddress/AdditionalStreetName PostalAddress/AddressLine/Line"},
	{"postcode", doc.Text, "PostalTradeAddress/PostcodeCode", "PostalAddress/PostalZone"},
	{"city", doc.Text, "PostalTradeAddress/CityName", "PostalAddress/CityName"},
	{"state", doc.Text, "PostalTradeAddress/CountrySubDivisionName", "PostalAddress/CountrySubentity PostalAddress/CountrySubentityCode"},
	{"country", doc.Country, "PostalTradeAddress/CountryID", "PostalAddress/Country/IdentificationCode"},
	{"contact", doc.Name, "DefinedTradeContact/PersonName DefinedTradeContact/DepartmentName", "Contact/Name"},
	{"phone", doc.Phone, "DefinedTradeContact/TelephoneUniversalCommunication/CompleteNumber", "Contact/Telephone"},
	{"email", doc.Email, "DefinedTradeContact/EmailURIUniversalCommunication/URIID|CompleteNumber", "Contact/ElectronicMail"},
	{"endpoint", doc.Text, "URIUniversalCommunication/URIID", "EndpointID"},
}

var bodyFields = []fieldMapping{
	{"payee_name", doc.Name, settlement + "PayeeTradeParty/Name", "PayeeParty/PartyName/Name PayeeParty/PartyLegalEntity/RegistrationName"},
	{"buyer_reference", doc.Text, agreement + "BuyerReference", "BuyerReference"},
	{"order_reference", doc.Text, agreement + "BuyerOrderReferencedDocument" + id, "OrderReference/ID"},
	{"seller_order_reference", doc.Text, agreement + "SellerOrderReferencedDocument" + id, "OrderReference/SalesOrderID"},
	{"contract_reference", doc.Text, agreement + "ContractReferencedDocument" + id, "ContractDocumentReference/ID"},
	{"preceding_invoice", doc.Identifier, settlement + "InvoiceReferencedDocument" + id, before + "ID"},
	{"preceding_invoice_date", doc.Date, settlement + "InvoiceReferencedDocument/FormattedIssueDateTime|IssueDateTime" + day, before + "IssueDate"},
	{"delivery_note", doc.Text, delivery + "DeliveryNoteReferencedDocument" + id, "DespatchDocumentReference/ID"},
	{"delivery_date", doc.Date, delivery + "ActualDeliverySupplyChainEvent/OccurrenceDateTime" + day, "Delivery/ActualDeliveryDate"},
	{"period_start", doc.Date, settlement + "BillingSpecifiedPeriod/StartDateTime" + day, "InvoicePeriod/StartDate"},
	{"period_end", doc.Date, settlement + "BillingSpecifiedPeriod/EndDateTime" + day, "InvoicePeriod/EndDate"},
	currency,
	{"payment_reference", doc.Text, settlement + "PaymentReference", "PaymentMeans/PaymentID"},
	{"payment_means_code", doc.Identifier, means + "TypeCode", "PaymentMeans/PaymentMeansCode"},
	{"payment_means_text", doc.Text, means + "Information", "PaymentMeans/PaymentMeansCode@name PaymentMeans/InstructionNote"},
	{"account_number", doc.Text, means + "PayeePartyCreditorFinancialAccount/ProprietaryID", account + "ID"},
	{"account_name", doc.Name, means + "PayeePartyCreditorFinancialAccount/AccountName", account + "Name"},
	{"bic", doc.Identifier, means + "PayeeSpecifiedCreditorFinancialInstitution/BICID",
		account + "FinancialInstitutionBranch/ID " + account + "FinancialInstitutionBranch/FinancialInstitution/ID"},
	{"creditor_id", doc.Identifier, settlement + "CreditorReferenceID", ""},
	{"mandate_id", doc.Text, terms + "DirectDebitMandateID", "PaymentMeans/PaymentMandate/ID"},
	{"payment_terms", doc.Text, terms + "Description", "PaymentTerms/Note"},
	{"line_total", doc.Money, sum + "LineTotalAmount", ublTotals + "LineExtensionAmount"},
	{"allowance_total", doc.Money, sum + "AllowanceTotalAmount", ublTotals + "AllowanceTotalAmount"},
	{"charge_total", doc.Money, sum + "ChargeTotalAmount", ublTotals + "ChargeTotalAmount"},
	{"net_total", doc.Money, sum + "TaxBasisTotalAmount", ublTotals + "TaxExclusiveAmount"},
	taxTotal,
	{"gross_total", doc.Money, sum + "GrandTotalAmount", ublTotals + "TaxInclusiveAmount"},
	{"prepaid_total", doc.Money, sum + "TotalPrepaidAmount", ublTotals + "PrepaidAmount"},
	{"rounding", doc.Money, sum + "RoundingAmount", ublTotals + "PayableRoundingAmount"},
	{"due_total", doc.Money, sum + "DuePayableAmount", ublTotals + "PayableAmount"},
	{"notes", doc.Text, head + "IncludedNote/Content", "Note"},
}

// tableMapping maps a table of an invoice to the XML paths of its rows and cells.
type tableMapping struct {
	name     string
	cii, ubl string // paths of the rows
	cells    []fieldMapping
}

const (
	lineNet    = "SpecifiedLineTradeAgreement|SpecifiedSupplyChainTradeAgreement/NetPriceProductTradePrice/"
	lineSettle = "SpecifiedLineTradeSettlement|SpecifiedSupplyChainTradeSettlement/"
	lineSum    = lineSettle + "SpecifiedTradeSettlementLineMonetarySummation|SpecifiedTradeSettlementMonetarySummation/"
	lineAbout  = "AssociatedDocumentLineDocument/"
	billed     = "SpecifiedLineTradeDelivery|SpecifiedSupplyChainTradeDelivery/BilledQuantity"
)

var tableMappings = []tableMapping{
	{"taxes", settlement + "ApplicableTradeTax", "TaxTotal/TaxSubtotal", []fieldMapping{
		{"rate", doc.Percent, rate[1:], "TaxCategory/Percent"},
		{"basis", doc.Money, "BasisAmount", "TaxableAmount"},
		{"amount", doc.Money, "CalculatedAmount", "TaxAmount"},
		{"category", doc.Identifier, "CategoryCode", "TaxCategory/ID"},
		{"exemption_reason", doc.Text, "ExemptionReason", "TaxCategory/TaxExemptionReason"},
	}},
	{"allowances_charges", settlement + "SpecifiedTradeAllowanceCharge|SpecifiedLogisticsServiceCharge", "AllowanceCharge", []fieldMapping{
		{"kind", doc.Text, "", ""}, // see rowKind
		{"amount", doc.Money, "ActualAmount|AppliedAmount", "Amount"},
		{"percent", doc.Percent, "CalculationPercent", "MultiplierFactorNumeric"},
		{"basis", doc.Money, "BasisAmount", "BaseAmount"},
		{"reason", doc.Text, "Reason|ReasonCode|Description", "AllowanceChargeReason|AllowanceChargeReasonCode"},
		{"tax_rate", doc.Percent, "CategoryTradeTax|AppliedTradeTax" + rate, "TaxCategory/Percent"},
	}},
	{"line_items", trade + "IncludedSupplyChainTradeLineItem", "InvoiceLine|CreditNoteLine", []fieldMapping{
		{"pos", doc.Text, lineAbout + "LineID", "ID"},
		{"kind", doc.Text, lineAbout + "LineStatusReasonCode", ""},
		{"parent", doc.Text, lineAbout + "ParentLineID", ""},
		{"article_no", doc.Text, "SpecifiedTradeProduct/SellerAssignedID", "Item/SellersItemIdentification/ID"},
		{"gtin", doc.Identifier, "SpecifiedTradeProduct/GlobalID", "Item/StandardItemIdentification/ID"},
		{"description", doc.Text, "SpecifiedTradeProduct/Name SpecifiedTradeProduct/Description", "Item/Name Item/Description"},
		{"quantity", doc.Number, billed, "InvoicedQuantity|CreditedQuantity"},
		{"unit", doc.Text, billed + "@unitCode", "InvoicedQuantity|CreditedQuantity@unitCode"},
		{"unit_price", doc.Number, lineNet + "ChargeAmount", "Price/PriceAmount"},
		{"price_quantity", doc.Number, lineNet + "BasisQuantity", "Price/BaseQuantity"},
		{"tax_rate", doc.Percent, lineSettle + "ApplicableTradeTax" + rate, "Item/ClassifiedTaxCategory/Percent"},
		{"line_total", doc.Money, lineSum + "LineTotalAmount", "LineExtensionAmount"},
		{"allowances", doc.Money, lineSettle + "SpecifiedTradeAllowanceCharge", "AllowanceCharge"}, // see sumAllowancesOrCharges
		{"charges", doc.Money, lineSettle + "SpecifiedTradeAllowanceCharge", "AllowanceCharge"},
		{"note", doc.Text, lineAbout + "IncludedNote/Content", "Note"},
	}},
}
