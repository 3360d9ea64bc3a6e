"""Generate e-invoices, and containers."""

import email.message
import zipfile
import zlib
from pathlib import Path

from .content import GOODS, add_up, format_cents, invent_items

UBL = "urn:oasis:names:specification:ubl:schema:xsd:"
VAT_PERCENT = 19
VAT = f"<cbc:ID>S</cbc:ID><cbc:Percent>{VAT_PERCENT}</cbc:Percent><cac:TaxScheme><cbc:ID>VAT</cbc:ID></cac:TaxScheme>"
SUPPLIERS = [f"{first.title()}werk {second.title()} GmbH" for second in GOODS[:4] for first in GOODS]
MEMBER_MEGABYTES = 10


def _amount(tag: str, cents: int) -> str:
    return f'<cbc:{tag} currencyID="EUR">{format_cents(cents)}</cbc:{tag}>'


def _vat_number(index: int) -> str:
    digits, product = str(81_000_000 + index * 137), 10
    for digit in digits:  # ISO 7064, MOD 11,10
        product = 2 * ((int(digit) + product) % 10 or 10) % 11
    return f"DE{digits}{(11 - product) % 10}"


def _iban(index: int) -> str:
    account = f"52050353{1_000_000 + index:010}"
    return f"DE{98 - int(account + '131400') % 97:02}{account}"  # 1314 stands for DE


def _party(tag: str, name: str, index: int) -> str:
    return (
        f"<cac:{tag}><cac:Party><cac:PostalAddress><cbc:StreetName>Uferweg {index + 1}</cbc:StreetName><cbc:CityName>Kassel</cbc:CityName>"
        "<cbc:PostalZone>34117</cbc:PostalZone><cac:Country><cbc:IdentificationCode>DE</cbc:IdentificationCode></cac:Country></cac:PostalAddress>"
        f"<cac:PartyTaxScheme><cbc:CompanyID>{_vat_number(index)}</cbc:CompanyID><cac:TaxScheme><cbc:ID>VAT</cbc:ID></cac:TaxScheme></cac:PartyTaxScheme>"
        f"<cac:PartyLegalEntity><cbc:RegistrationName>{name}</cbc:RegistrationName></cac:PartyLegalEntity></cac:Party></cac:{tag}>"
    )


def _ubl(seed: int, rows: int = 3) -> str:
    items, supplier = invent_items(rows, seed), seed % len(SUPPLIERS)
    net, tax, gross = add_up(items, VAT_PERCENT)
    lines = "".join(
        f'<cac:InvoiceLine><cbc:ID>{number}</cbc:ID><cbc:InvoicedQuantity unitCode="C62">{item.quantity}</cbc:InvoicedQuantity>'
        f"{_amount('LineExtensionAmount', item.amount)}<cac:Item><cbc:Name>{item.name}</cbc:Name><cac:ClassifiedTaxCategory>{VAT}"
        f"</cac:ClassifiedTaxCategory></cac:Item><cac:Price>{_amount('PriceAmount', item.price)}</cac:Price></cac:InvoiceLine>"
        for number, item in enumerate(items, 1)
    )
    return (
        f'<?xml version="1.0" encoding="UTF-8"?><Invoice xmlns="{UBL}Invoice-2" xmlns:cac="{UBL}CommonAggregateComponents-2" '
        f'xmlns:cbc="{UBL}CommonBasicComponents-2"><cbc:CustomizationID>urn:cen.eu:en16931:2017</cbc:CustomizationID><cbc:ID>R-{seed:06}</cbc:ID>'
        f"<cbc:IssueDate>2026-{seed % 12 + 1:02}-{seed % 28 + 1:02}</cbc:IssueDate><cbc:DueDate>2027-01-31</cbc:DueDate>"
        "<cbc:InvoiceTypeCode>380</cbc:InvoiceTypeCode><cbc:DocumentCurrencyCode>EUR</cbc:DocumentCurrencyCode>"
        f"{_party('AccountingSupplierParty', SUPPLIERS[supplier], supplier)}{_party('AccountingCustomerParty', 'Hafenfink GmbH', len(SUPPLIERS))}"
        "<cac:PaymentMeans><cbc:PaymentMeansCode>58</cbc:PaymentMeansCode>"
        f"<cac:PayeeFinancialAccount><cbc:ID>{_iban(supplier)}</cbc:ID></cac:PayeeFinancialAccount></cac:PaymentMeans>"
        f"<cac:TaxTotal>{_amount('TaxAmount', tax)}<cac:TaxSubtotal>{_amount('TaxableAmount', net)}{_amount('TaxAmount', tax)}"
        f"<cac:TaxCategory>{VAT}</cac:TaxCategory></cac:TaxSubtotal></cac:TaxTotal><cac:LegalMonetaryTotal>{_amount('LineExtensionAmount', net)}"
        f"{_amount('TaxExclusiveAmount', net)}{_amount('TaxInclusiveAmount', gross)}{_amount('PayableAmount', gross)}</cac:LegalMonetaryTotal>"
        f"{lines}</Invoice>"
    )


def invoice(seed: int, rows: int = 3) -> Path:
    """Write an invoice in UBL. Its number is R- and the seed in six digits."""
    path = Path(f"invoice-{seed}-{rows}.xml")
    path.write_text(_ubl(seed, rows))
    return path


def zip_file(count: int, first_seed: int = 0) -> Path:
    """Write a ZIP file of invoices."""
    path = Path(f"invoices-{first_seed}-{count}.zip")
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for seed in range(first_seed, first_seed + count):
            archive.writestr(f"{seed}.xml", _ubl(seed))
    return path


def mail(count: int) -> Path:
    """Write an e-mail with invoices as attachments."""
    path, message = Path(f"invoices-{count}.eml"), email.message.EmailMessage()
    message["From"], message["To"], message["Subject"] = "sales@kilnmere.example", "post@harrowfinch.example", "Documents"
    message.set_content("Please see the attachments.")
    for seed in range(count):
        message.add_attachment(_ubl(seed).encode(), "application", "xml", filename=f"{seed}.xml")
    path.write_bytes(message.as_bytes())
    return path


def oversized_zip(megabytes: int) -> Path:
    """Write a valid ZIP file that unpacks to so many megabytes. Its members are equal, and are compressed only once."""
    path, text = Path(f"oversized-{megabytes}.zip"), b"Ten bytes\n" * (MEMBER_MEGABYTES * 100_000)
    packed, checksum = zlib.compress(text, wbits=-zlib.MAX_WBITS), zlib.crc32(text)
    with path.open("wb") as file, zipfile.ZipFile(file, "w") as archive:
        for number in range(megabytes // MEMBER_MEGABYTES):
            member = zipfile.ZipInfo(f"{number}.txt")
            member.compress_type, member.CRC, member.header_offset = zipfile.ZIP_DEFLATED, checksum, file.tell()
            member.file_size, member.compress_size = len(text), len(packed)
            file.write(member.FileHeader() + packed)
            archive.filelist.append(member)
        archive.start_dir = file.tell()
    return path
