package einvoice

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
	seller: "Emisor",
	buyer:  "Receptor",
	party:  queries{"name": "@Nombre", "tax_no": "@Rfc", "postcode": "@DomicilioFiscalReceptor"},
	fields: queries{
		"invoice_number":    "@Folio Complemento/TimbreFiscalDigital@UUID",
		"invoice_series":    "@Serie",
		"fiscal_id":         "Complemento/TimbreFiscalDigital@UUID",
		"invoice_date":      "@Fecha",
		"currency":          "@Moneda",
		"preceding_invoice": "CfdiRelacionados/CfdiRelacionado@UUID",
		"payment_terms":     "@CondicionesDePago",
		"net_total":         "+@SubTotal-@Descuento",
		"tax_total":         "Impuestos@TotalImpuestosTrasladados =0",
		"withholding_total": "+Impuestos@TotalImpuestosRetenidos+Complemento/ImpuestosLocales@TotaldeRetenciones",
		"gross_total":       "@Total",
	},
	grossAdjustments: []query{
		"-Impuestos@TotalImpuestosRetenidos", "-Complemento/ImpuestosLocales@TotaldeRetenciones", "+Complemento/ImpuestosLocales@TotaldeTraslados",
	},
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
	brInvoice = "infNFe/"
	brTotals  = brInvoice + "total/ICMSTot"
	brAddress = "enderEmit|enderDest/"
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
		{brInvoice + "ide[finNFe=3|4|5]", "finNFe: ajuste, devolução, crédito"},
		{brInvoice + "ide[tpNF=0]", "tpNF: entrada"},
		{"protNFe/infProt[cStat!=100|150]", "cStat: não autorizada"},
	},
	testIf: brInvoice + "ide[tpAmb=2]",
	seller: brInvoice + "emit",
	buyer:  brInvoice + "dest",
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
		"due_date":           brInvoice + "cobr/dup/dVenc",
		"allowance_total":    brTotals + "/vDesc",
		"charge_total":       "+" + brTotals + "/vFrete|vSeg|vOutro",
		"net_total":          "+" + brTotals + "/vProd|vFrete|vSeg|vOutro-" + brTotals + "/vDesc+" + brInvoice + "total/ISSQNtot/vServ",
		"tax_total":          "+" + brTotals + "/vST|vFCPST|vII|vIPI|vIPIDevol =0",
		"included_tax_total": brTotals + "/vICMS",
		"withholding_total":  "+" + brInvoice + "total/retTrib/vRetPIS|vRetCOFINS|vRetCSLL|vIRRF|vRetPrev",
		"gross_total":        brTotals + "/vNF",
		"notes":              brInvoice + "infAdic/infCpl",
	},
	// Exempted ICMS may be deducted. On imports, the taxes that prices otherwise include are added, and the
	// import duty may already be in the prices.
	grossAdjustments: []query{
		"-" + brTotals + "/vICMSDeson", brTotals + "/vICMS", "+" + brTotals + "/vPIS|vCOFINS", brTotals + "/vICMSMonoReten", "-" + brTotals + "/vII",
	},
	taxes: []rowMapping{nfeTax("vST"), nfeTax("vFCPST"), nfeTax("vII"), nfeTax("vIPI"), nfeTax("vIPIDevol")},
	lines: []rowMapping{{brInvoice + "det", queries{
		"pos": "@nItem", "article_no": "prod/cProd", "description": "prod/xProd", "quantity": "prod/qCom", "unit": "prod/uCom",
		"unit_price": "prod/vUnCom", "allowances": "prod/vDesc", "line_total": "+prod/vProd-prod/vDesc",
	}}},
	codes: map[string]map[string]string{"country": {"1058": "BR"}},
}

// nfeTax maps the total in element, such as vIPI, to a tax row unless the total is zero.
func nfeTax(element string) rowMapping {
	return rowMapping{brTotals + "[" + element + "][" + element + "!=0|0.00]", queries{"amount": query(element), "tax_type": query("=" + element[1:])}}
}
