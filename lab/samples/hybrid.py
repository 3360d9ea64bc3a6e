"""Writes an invoice as Factur-X (ZUGFeRD 2): a PDF/A-3 file with XML of the profile EN 16931."""

import io
import struct
from datetime import date
from typing import Any
from xml.dom import minidom

from einvoices import EXEMPTION, Invoice, Item, Party, pages
from PIL import ImageCms
from pypdf import PdfWriter, generic
from sheet import text_pdf

STANDARD = "urn:un:unece:uncefact:data:standard"
FACTUR_X = "urn:factur-x:pdfa:CrossIndustryDocument:invoice:1p0#"
FILE_NAME = "factur-x.xml"


def elements(prefix: str, /, **children: object) -> str:
    """Return an XML element for each argument that is not empty. Values are not escaped."""
    return "".join(f"<{prefix}:{k}>{v}</{prefix}:{k}>" for k, v in children.items() if v != "")


def ram(**children: object) -> str:
    """Return elements of the namespace that holds most of an invoice."""
    return elements("ram", **children)


def date_xml(day: date) -> str:
    """Return the content of a date element."""
    return f'<udt:DateTimeString format="102">{day:%Y%m%d}</udt:DateTimeString>'


def party_xml(p: Party) -> str:
    """Return the content of a seller's or buyer's element."""
    return ram(
        Name=p.name,
        PostalTradeAddress=ram(PostcodeCode=p.postcode, LineOne=p.street, CityName=p.city, CountryID="DE"),
        SpecifiedTaxRegistration=p.vat_id and f'<ram:ID schemeID="VA">{p.vat_id}</ram:ID>',
    )


def rate_xml(rate: int) -> str:
    """Return the category and rate of a tax. A rate of 0 is an exemption."""
    return ram(CategoryCode="S" if rate else "E", RateApplicablePercent=rate)


def item_xml(number: int, item: Item) -> str:
    """Return the element of a line item."""
    return ram(IncludedSupplyChainTradeLineItem=ram(
        AssociatedDocumentLineDocument=ram(LineID=number),
        SpecifiedTradeProduct=ram(Name=item.name),
        SpecifiedLineTradeAgreement=ram(NetPriceProductTradePrice=ram(ChargeAmount=item.price)),
        SpecifiedLineTradeDelivery=f'<ram:BilledQuantity unitCode="{item.unit}">{item.quantity}</ram:BilledQuantity>',
        SpecifiedLineTradeSettlement=ram(
            ApplicableTradeTax=ram(TypeCode="VAT") + rate_xml(item.rate),
            SpecifiedTradeSettlementLineMonetarySummation=ram(LineTotalAmount=item.total),
        ),
    ))


def settlement_xml(inv: Invoice) -> str:
    """Return the payment details, taxes and totals."""
    means = ram(TypeCode=58, PayeePartyCreditorFinancialAccount=ram(IBANID=inv.iban.replace(" ", "")))
    xml = ram(PaymentReference=inv.number, InvoiceCurrencyCode="EUR", SpecifiedTradeSettlementPaymentMeans=means)
    for rate, basis, amount in inv.taxes:
        tax = ram(CalculatedAmount=amount, TypeCode="VAT", ExemptionReason="" if rate else EXEMPTION, BasisAmount=basis)
        xml += ram(ApplicableTradeTax=tax + rate_xml(rate))
    return xml + ram(
        SpecifiedTradePaymentTerms=ram(Description=inv.terms, DueDateDateTime=date_xml(inv.due)),
        SpecifiedTradeSettlementHeaderMonetarySummation=ram(LineTotalAmount=inv.net, TaxBasisTotalAmount=inv.net)
        + f'<ram:TaxTotalAmount currencyID="EUR">{inv.gross - inv.net}</ram:TaxTotalAmount>'
        + ram(GrandTotalAmount=inv.gross, DuePayableAmount=inv.gross),
    )


def invoice_xml(inv: Invoice) -> bytes:
    """Return the invoice as a Cross Industry Invoice."""
    parties = ram(SellerTradeParty=party_xml(inv.seller), BuyerTradeParty=party_xml(inv.buyer))
    delivery = ram(ActualDeliverySupplyChainEvent=ram(OccurrenceDateTime=date_xml(inv.delivered)))
    body = elements(
        "rsm",
        ExchangedDocumentContext=ram(GuidelineSpecifiedDocumentContextParameter=ram(ID="urn:cen.eu:en16931:2017")),
        ExchangedDocument=ram(ID=inv.number, TypeCode=380, IssueDateTime=date_xml(inv.issued)),
        SupplyChainTradeTransaction="".join(item_xml(n, item) for n, item in enumerate(inv.items, 1)) + ram(
            ApplicableHeaderTradeAgreement=parties,
            ApplicableHeaderTradeDelivery=delivery,
            ApplicableHeaderTradeSettlement=settlement_xml(inv),
        ),
    )
    return minidom.parseString(f"""<rsm:CrossIndustryInvoice xmlns:rsm="{STANDARD}:CrossIndustryInvoice:100"
        xmlns:ram="{STANDARD}:ReusableAggregateBusinessInformationEntity:100"
        xmlns:udt="{STANDARD}:UnqualifiedDataType:100">{body}</rsm:CrossIndustryInvoice>""",
    ).toprettyxml(encoding="UTF-8")


def metadata() -> bytes:
    """Return the XMP packet that declares PDF/A-3b and Factur-X."""
    values = {"DocumentType": "INVOICE", "DocumentFileName": FILE_NAME, "Version": "1.0"}
    values["ConformanceLevel"] = "EN 16931"
    resource = '<rdf:li rdf:parseType="Resource">{}</rdf:li>'.format
    properties = elements("rdf", Seq="".join(
        resource(elements("pdfaProperty", name=n, valueType="Text", category="external", description=n)) for n in values
    ))
    schema = elements("pdfaSchema", schema="Factur-X", namespaceURI=FACTUR_X, prefix="fx", property=properties)
    pdfa = "http://www.aiim.org/pdfa/ns"
    return f"""<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:fx="{FACTUR_X}" xmlns:pdfaid="{pdfa}/id/"
 xmlns:pdfaExtension="{pdfa}/extension/" xmlns:pdfaSchema="{pdfa}/schema#" xmlns:pdfaProperty="{pdfa}/property#">
{elements("pdfaid", part=3, conformance="B")}{elements("fx", **values)}
{elements("pdfaExtension", schemas=elements("rdf", Bag=resource(schema)))}
</rdf:Description></rdf:RDF></x:xmpmeta><?xpacket end="w"?>""".encode()


def pdf_object(value: Any) -> Any:
    """Convert a Python value to a PDF object. A string that starts with a slash is a name."""
    match value:
        case dict():
            return generic.DictionaryObject({generic.NameObject("/" + k): pdf_object(v) for k, v in value.items()})
        case list():
            return generic.ArrayObject(map(pdf_object, value))
        case str():
            return generic.NameObject(value) if value.startswith("/") else generic.TextStringObject(value)
        case int():
            return generic.NumberObject(value)
    return value


def pdf(inv: Invoice) -> bytes:
    """Return the printed invoice with its XML attached."""
    writer = PdfWriter(clone_from=io.BytesIO(text_pdf(pages(inv))))
    writer.pdf_header, writer.metadata = "%PDF-1.7", None

    def add_stream(data: bytes, **entries: object) -> Any:
        stream = generic.DecodedStreamObject()
        stream.set_data(data)
        stream.update(pdf_object(entries))
        return writer._add_object(stream)

    profile = bytearray(ImageCms.ImageCmsProfile(ImageCms.createProfile("sRGB")).tobytes())
    profile[24:36] = struct.pack(">6H", 2025, 1, 1, 0, 0, 0)  # A fixed creation time keeps the file reproducible.
    modified = {"ModDate": f"D:{inv.issued:%Y%m%d}120000Z"}
    xml = add_stream(invoice_xml(inv), Type="/EmbeddedFile", Subtype="/text/xml", Params=modified)
    attachment = writer._add_object(pdf_object({
        "Type": "/Filespec", "F": FILE_NAME, "UF": FILE_NAME, "AFRelationship": "/Alternative",
        "EF": {"F": xml, "UF": xml},
    }))
    writer.root_object.update(pdf_object({
        "AF": [attachment],
        "Names": {"EmbeddedFiles": {"Names": [FILE_NAME, attachment]}},
        "Metadata": add_stream(metadata(), Type="/Metadata", Subtype="/XML"),
        "OutputIntents": [{
            "Type": "/OutputIntent", "S": "/GTS_PDFA1", "OutputConditionIdentifier": "sRGB",
            "DestOutputProfile": add_stream(bytes(profile), N=3),
        }],
    }))
    out = io.BytesIO()
    writer.write(out)
    return out.getvalue()
