package einvoice

import (
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// cfdi maps the Mexican format, versions 3.3 and 4.0.
var cfdi = format{
	name:       "CFDI",
	namespaces: []string{"www.sat.gob.mx/"},
	roots:      "Comprobante",
	// The other types are payment receipts (P), payslips (N) and transport documents (T).
	typeCodes: []typeRule{
		{"[@TipoDeComprobante=E]", "381"},
		{"[@TipoDeComprobante=I]/CfdiRelacionados[@TipoRelacion=04]", "384"},
		{"[@TipoDeComprobante=I]/CfdiRelacionados[@TipoRelacion=02]", "383"},
		{"[@TipoDeComprobante=I]", "380"},
	},
	reviewIf: []reviewRule{
		testIf("Complemento/TimbreFiscalDigital[@RfcProvCertif=SPR190613I52]"), // the provider in the stamps of test systems
		unauthorisedIf("[Complemento/TimbreFiscalDigital@UUID!]", "TimbreFiscalDigital: sin timbrar"),
	},
	seller: "Emisor",
	buyer:  "Receptor",
	party:  queries{"name": "@Nombre", "tax_no": "@Rfc", "postcode": "@DomicilioFiscalReceptor"},
	fields: queries{
		"invoice_number":    "@Folio Complemento/TimbreFiscalDigital@UUID",
		"invoice_series":    "@Serie",
		"fiscal_id":         "Complemento/TimbreFiscalDigital@UUID",
		"invoice_date":      "@Fecha",
		"currency":          "@Moneda",
		"exchange_rate":     "[@Moneda!=MXN|XXX]@TipoCambio",
		"preceding_invoice": "CfdiRelacionados/CfdiRelacionado@UUID",
		"payment_terms":     "@CondicionesDePago",
		"payment_schedule":  "@MetodoPago",
		"net_total":         "+@SubTotal-@Descuento",
		"tax_total":         "Impuestos@TotalImpuestosTrasladados =0",
		"withholding_total": "+Impuestos@TotalImpuestosRetenidos+Complemento/ImpuestosLocales@TotaldeRetenciones",
		"gross_total":       "@Total",
	},
	payment:          cfdiPayment,
	withheld:         []query{"Impuestos@TotalImpuestosRetenidos", "+Complemento/ImpuestosLocales@TotaldeRetenciones"},
	grossAdjustments: []query{"+Complemento/ImpuestosLocales@TotaldeTraslados"},
	taxes: []rowMapping{{"Impuestos/Traslados/Traslado", queries{
		"rate": "[@TipoFactor=Tasa]@TasaOCuota", "basis": "@Base", "amount": "@Importe =0", "tax_type": "@Impuesto",
	}}},
	lines: []rowMapping{{"Conceptos/Concepto", queries{
		"article_no": "@NoIdentificacion", "description": "@Descripcion", "quantity": "@Cantidad", "unit": "@ClaveUnidad",
		"unit_price": "@ValorUnitario", "allowances": "@Descuento", "line_total": "+@Importe-@Descuento",
		"tax_rate": "Impuestos/Traslados/Traslado[@Impuesto=002]@TasaOCuota",
	}}},
	codes:         map[string]map[string]string{"tax_type": {"002": "IVA", "003": "IEPS"}},
	fractionRates: true,
}

// Path fragments of NF-e.
const (
	brInvoice     = "infNFe/"
	brTotals      = brInvoice + "total/ICMSTot"
	brReformTotal = brInvoice + "total/vNFTot" // includes IBS, CBS and IS
	brAddress     = "enderEmit|enderDest/"
)

// nfe maps the Brazilian format, version 4.0. Prices include ICMS, so tax_total holds only the taxes that
// are added to the prices, and ICMS is included_tax_total.
var nfe = format{
	name:       "NF-e",
	namespaces: []string{"www.portalfiscal.inf.br/"},
	roots:      "NFe|nfeProc|enviNFe",
	wrapper:    "NFe",
	invoices:   "infNFe",
	lot:        "NFe",
	typeCodes: []typeRule{
		{brInvoice + "ide[finNFe=4|5]", "381"},
		{brInvoice + "ide[finNFe=2|6]", "383"},
		{brInvoice + "ide", "380"},
	},
	reviewIf: []reviewRule{
		specialIf(brInvoice+"ide[finNFe=3|4|5]", "finNFe: ajuste, devolução, crédito"),
		specialIf(brInvoice+"ide[tpNF=0]", "tpNF: entrada"),
		testIf("infNFe|protNFe/ide|infProt[tpAmb=2]"),
		unauthorisedIf("[protNFe/infProt/cStat!]", "protNFe: sem protocolo de autorização"),
		// 120 is authorised with an alert, and 150 after the deadline.
		specialIf("protNFe/infProt[cStat][cStat!=100|120|150]", "cStat: não autorizada"),
	},
	variant: withReformTaxes,
	seller:  brInvoice + "emit",
	buyer:   brInvoice + "dest",
	party: queries{
		"name": "xNome", "tax_no": "CNPJ|CPF|idEstrangeiro", "street": brAddress + "xLgr&" + brAddress + "nro", "postcode": brAddress + "CEP",
		"city": brAddress + "xMun", "country": "enderEmit|enderDest[cPais=1058]/cPais", "phone": brAddress + "fone", "email": "email",
	},
	fields: queries{
		"invoice_number":     brInvoice + "ide/nNF",
		"invoice_series":     brInvoice + "ide/serie",
		"fiscal_id":          "infNFe@Id",
		"invoice_date":       brInvoice + "ide/dhEmi|dEmi",
		"currency":           "=BRL",
		"order_reference":    brInvoice + "compra/xPed",
		"preceding_invoice":  brInvoice + "ide/NFref/refNFe",
		"allowance_total":    brTotals + "/vDesc",
		"charge_total":       "+" + brTotals + "/vFrete|vSeg|vOutro",
		"net_total":          "+" + brTotals + "/vProd|vFrete|vSeg|vOutro-" + brTotals + "/vDesc+" + brInvoice + "total/ISSQNtot/vServ",
		"tax_total":          "+" + brTotals + "/vST|vFCPST|vII|vIPI|vIPIDevol =0",
		"included_tax_total": brTotals + "/vICMS",
		"withholding_total":  "+" + brInvoice + "total/retTrib/vRetPIS|vRetCOFINS|vRetCSLL|vIRRF|vRetPrev",
		"gross_total":        brTotals + "/vNF",
	},
	payment:  nfePayment,
	dueDates: datesAt(brInvoice + "cobr/dup/dVenc"),
	notes:    []string{brInvoice + "infAdic/infCpl", brInvoice + "infAdic/obsCont/xTexto", brInvoice + "pag/detPag/xPag"},
	// Exempted ICMS may be deducted. On imports, the taxes that prices otherwise include are added, and the
	// import duty may already be in the prices.
	grossAdjustments: []query{
		"-" + brTotals + "/vICMSDeson", brTotals + "/vICMS", "+" + brTotals + "/vPIS|vCOFINS", brTotals + "/vICMSMonoReten", "-" + brTotals + "/vII",
	},
	taxes: []rowMapping{nfeTax("vST"), nfeTax("vFCPST"), nfeTax("vII"), nfeTax("vIPI"), nfeTax("vIPIDevol")},
	lines: []rowMapping{{brInvoice + "det", queries{
		"pos": "@nItem", "article_no": "prod/cProd", "description": "prod/xProd", "quantity": "prod/qCom", "unit": "prod/uCom",
		"note":       "infAdProd",
		"unit_price": "prod/vUnCom", "allowances": "prod/vDesc", "line_total": "+prod/vProd-prod/vDesc",
	}}},
	codes: map[string]map[string]string{"country": {"1058": "BR"}},
}

// reformTaxes are the taxes of Brazil's consumption tax reform, with their totals relative to the element total.
var reformTaxes = []struct {
	name   string
	amount query
}{
	{"IBS", "+IBSCBSTot/gIBS/vIBS+IBSCBSTot/gMono/vIBSMono|vIBSMonoReten"},
	{"CBS", "+IBSCBSTot/gCBS/vCBS+IBSCBSTot/gMono/vCBSMono|vCBSMonoReten"},
	{"IS", "+ISTot/vIS"},
}

// reformStart is the first date on which IBS, CBS and IS are charged. Before, they are stated only for information.
const reformStart = "2027-01-01"

// maxTrialShare bounds the share of the total that IBS and CBS reach at the trial rates of 2026, which add up to 1 %.
var maxTrialShare = big.NewRat(2, 100)

// withReformTaxes returns the NF-e mapping f with IBS, CBS and IS in the taxes and the total if the invoice n charges
// them, and otherwise f. If the stated total then lacks these taxes, the sum check fails.
func withReformTaxes(f *format, n *markup.Node) *format {
	if !chargesReformTaxes(f, n) {
		return f
	}
	out, tax := *f, new(big.Rat)
	out.taxes = slices.Clone(f.taxes)
	for _, t := range reformTaxes {
		if amount, ok := decimal(t.amount.evaluate(n.First(brInvoice + "total"))); ok && amount.Sign() != 0 {
			tax.Add(tax, amount)
			out.taxes = append(out.taxes, rowMapping{brInvoice + "total", queries{"amount": t.amount, "tax_type": query("=" + t.name)}})
		}
	}
	out.fields = withQueries(f.fields, queries{"gross_total": brReformTotal + " " + f.fields["gross_total"]})
	if other, ok := decimal(f.fields["tax_total"].evaluate(n)); ok {
		out.fields["tax_total"] = query("=" + formatDecimal(tax.Add(tax, other)))
	}
	return &out
}

// chargesReformTaxes reports whether the buyer of the NF-e n pays IBS, CBS and IS. Some issuers add the trial amounts
// of 2026 to vNFTot although nobody pays them, so before 2027 only a larger difference from vNF counts.
func chargesReformTaxes(f *format, n *markup.Node) bool {
	if issued, ok := isoDate(f.fields["invoice_date"].evaluate(n)); ok && issued >= reformStart {
		return true
	}
	with, okWith := decimal(n.Str(brReformTotal))
	without, okWithout := decimal(n.Str(brTotals + "/vNF"))
	return okWith && okWithout && add(with, neg(without)).Cmp(add(mul(without, maxTrialShare), twoCents)) > 0
}

// nfeTax maps the total in element, such as vIPI, to a tax row unless the total is zero.
func nfeTax(element string) rowMapping {
	return rowMapping{brTotals + "[" + element + "][" + element + "!=0|0.00]", queries{"amount": query(element), "tax_type": query("=" + element[1:])}}
}
