title: Suppliers and companies

tags:
  suppliers: Supplier master data and its import.
  companies: Your organisation's own companies.

operations:
  GET /api/v1/suppliers: Ordered by name, 50 per page.
  POST /api/v1/suppliers/import: Send a supplier list exported from your ERP system as the request body. Nothing changes until the list is applied by its digest.
  POST /api/v1/suppliers/import/apply: Applies a previewed list, or restores an earlier one.
  DELETE /api/v1/suppliers/fraud-marks/{mark}: The account can be accepted again, and invoices that were withdrawn only because of it finish.
  PUT /api/v1/suppliers/payments: Applies to waiting and later documents. An invoice that finished without payment checks has no amount to pay until it is reprocessed or reopened, and passes them.
  DELETE /api/v1/suppliers/buyers/{buyer}: The next invoice to this buyer waits for review again. Finished invoices are unchanged.
  DELETE /api/v1/suppliers/{supplier}/layouts/{layout}: The reviews of the layout's invoices no longer teach. The invoices are unchanged, and later reviews teach the layout again.
  DELETE /api/v1/suppliers/{supplier}: Also removes the supplier from stored lists.
  POST /api/v1/suppliers/{supplier}/merge: The supplier in the path is merged into the supplier in the body, which remains.

parameters:
  /api/v1/suppliers/{supplier}: ID of the supplier, as in the list of suppliers.
  /api/v1/suppliers/buyers/{buyer}: The property document of the remembered buyer.
  /api/v1/suppliers/fraud-marks/{mark}: ID of the erased document.
  /api/v1/suppliers/{supplier}/layouts/{layout}: ID of the layout, as in the list of the supplier's layouts.

schemas:
  suppliers.LayoutList:
    description: The layouts learned from a supplier's invoices.
    properties:
      layouts: The layouts, most recently confirmed first.
  suppliers.Layout:
    description: A layout learned from confirmed invoices. Only invoices within your access scope are counted.
    properties:
      id: ID of the layout's most recently confirmed invoice. The ID of any of its invoices identifies the layout.
      number: Number of that invoice.
      confirmed_at: When that invoice was confirmed.
      documents: Number of confirmed invoices in the layout.
  suppliers.BuyerList:
    description: The buyers that reviewers have accepted for later invoices.
    properties:
      buyers: The buyers, most recently accepted first.
  doc.RememberedBuyer:
    description: A buyer that is none of your companies, but whose invoices do not wait for review as other_company.
    properties:
      document: ID of the latest invoice on which a reviewer accepted the buyer. It identifies the entry.
      name: Name of the buyer on that invoice.
      vat_id: VAT number of the buyer on that invoice.
      company: Name of your company for which the buyer counts in DATEV exports. Absent if the company is unknown.
      supplier: ID of the supplier for whose invoices the answer holds. Absent if it holds for all suppliers.
      supplier_name: Name of the supplier on that invoice.
      by: Who accepted the buyer.
      at: When the buyer was accepted.
  masterdata.Identity:
    description: The names, numbers and contact details of a company.
    properties:
      name: Legal name.
      also_called: Other names, such as brands, branches, former names and short forms.
      vat_ids: VAT numbers with their country prefixes. A number of a country without a known VAT format is moved to numbers.
      numbers: Company register and tax numbers.
      domains: Web and email domains. An address at a public email provider is given in full.
      phones: Telephone numbers. The first is the one to call.
      street: Street and house number.
      postcode: Postcode.
      town: Town or city.
      country: ISO 3166 alpha-2 country code.
      currency: ISO 4217 code of the currency in which the company invoices.
      dates: "Order of ambiguous dates such as 02/03: day-first or month-first. Default: that of the country."
  suppliers.FraudMarkList:
    description: The erased documents whose bank accounts are still refused as fraud.
    properties:
      marks: The marks, most recently erased first.
  doc.FraudMark:
    description: An erased document that was rejected as fraud. Only keyed hashes of its bank account remain.
    properties:
      document: ID of the erased document.
      erased_at: Time of the erasure.
  doc.ErasedHashes:
    description: Opaque keyed hashes by which later documents are compared with an erased one.
    properties:
      invoice: Hashes of the values that identify an invoice which may have been paid.
      account: Hashes of the bank account that was rejected as fraud.
  doc.AccountVerification:
    description: The open question about the bank account of a document.
    properties:
      supplier: Name of the supplier.
      account: The account in question.
      country: Country of the account, if the known accounts are all in other countries.
      known: The accounts on file, of the supplier or of the one that it resembles. Empty unless you may see all invoices.
      phone: Telephone number to call, from your supplier list and never from the document.
      expired: The account is on file, but no longer valid.
      others: Further new accounts on the document. The answer applies to them too.
      unexplained: The account is a new number among the payment details, and need not be a bank account.
      missing: The account was on earlier invoices, and is not on this one.
      rejected_with: ID of a document that was rejected as fraud because of the account.
      first: The account is the supplier's first. An approval of the document confirms it.
      resembles: The known supplier whose name resembles that of the new one.
  doc.SimilarSupplier:
    description: A known supplier that a new one resembles. Empty unless you may see all invoices.
    properties:
      id: ID of the supplier.
      name: Name of the supplier.
      vat_id: VAT number of the supplier.
  doc.PaymentSettings:
    description: Whether your organisation pays invoices from Recto's results.
    properties:
      pays: "If false, no payment question holds a document, no result has an amount to pay, and accounting exports are refused. Default: true."
  suppliers.PaymentChoice:
    description: The new payment setting.
    properties:
      pays: Whether your organisation pays invoices from Recto's results. Required.
  doc.Wording:
    description: Whether anybody has read the free text of an invoice, any word of which may change what is to be paid.
    properties:
      status: "unread, read, or none for an e-invoice that states its payment method and has neither pages nor text to read."
      read_by: "Who has read the wording: person, model or earlier_invoice."
      cause: "Why the invoice needs or needed a reader: settled_otherwise, method_assumed, first_invoice, new_words, new_marks or not_compared."
      lines: The lines that no earlier invoice accounts for. They remain after they were read, except those of the email.
      marks: The stamps, drawings and strokes that no earlier invoice accounts for. They remain after they were read.
      email_lines: Number of such lines in the covering email. They are among the lines only in API responses, while the wording is unread, and if the email is in your access scope.
      more_lines: Number of further lines and marks that are not listed.
      method: Payment method of the earlier invoices with which the wording was compared.
      templates: The earlier invoices on which the other lines were read, named as in models.
  doc.WordingMark:
    description: Something on a page that needs a reader, and that Recto has not read as words.
    properties:
      kind: "graphic (an image, a drawing, an annotation, or unread ink on a scan), stroke (struck-out words) or script (words in a script that was not read)."
      page: Page number, starting at 1.
      box: Position on the page, if it is known.
      place: Position in thousandths of the page's width, by which the mark is compared.
      pattern: Opaque data by which the mark is compared.
  doc.WordingLine:
    description: A line of text that needs a reader.
    properties:
      text: Text of the line.
      source: "Where the line stands: page, note (of an e-invoice) or email."
      page: Page number, starting at 1.
      box: Position on the page.
      words: The unread words of the line, in lower case and without accents.
  masterdata.Company:
    description: One of your organisation's own companies.
    properties:
      accounts: The company's own IBANs, which are never taken as the account to pay.
  masterdata.Supplier:
    description: A company that sends invoices.
    properties:
      number: Supplier number in your ERP system. Empty for a supplier learned from documents.
      accounts: The supplier's bank accounts.
      days_to_pay: Payment term in days.
      expense_account: Ledger account for the supplier's invoices, which export templates can show. Omit it in an update to keep the current value.
      blocked: If true, the supplier's invoices wait for review. Omit it in an update to keep the current setting.
  masterdata.Account:
    description: A supplier's bank account.
    properties:
      number: IBAN, or the account number in countries without IBANs.
      from: "Where the account came from: list, person or paper (a document)."
      trusted: True if an imported list or a person confirmed the account. Appearing on invoices does not make an account trusted.
      shared: True if other suppliers use the same account, such as that of a factoring company.
      former: True if the account is no longer valid and no end date is known.
      valid_until: Last day on which the account is valid (YYYY-MM-DD).
      confirmed_in_review: True if a reviewer confirmed the account. This overrides an expiry.
  suppliers.Entered:
    description: A supplier's master data, as entered.
  suppliers.Detail:
    description: A supplier's master data, with its ID and source documents.
    properties:
      id: Supplier ID.
      papers: IDs of the documents from which the data was learned.
  suppliers.Site:
    description: Your organisation's own companies.
    properties:
      companies: The companies, which incoming invoices name as the buyer.
  suppliers.Using:
    description: The supplier list to apply.
    properties:
      digest: Digest of the list, from the import preview or from the list of suppliers.
      name: File name to display.
  suppliers.SameAs:
    description: The supplier to merge into.
    properties:
      id: ID of the supplier that remains.
  doc.SupplierPage:
    description: One page of the list of suppliers.
    properties:
      suppliers: The suppliers on this page.
      next: Cursor of the following page. Empty on the last page.
      matched: Number of suppliers that match the search.
      total: Number of all suppliers.
      unproven: Number of suppliers with an untrusted bank account.
      lists: Imported lists, newest first.
      conflicts: Finished invoices that contradict the supplier data. Only on the first page.
  doc.SupplierSummary:
    description: A supplier as a row of the list.
    properties:
      id: Supplier ID.
      number: Supplier number in your ERP system. Empty for a supplier learned from documents.
      name: Legal name.
      also_called: Other names.
      vat_ids: VAT numbers.
      country: ISO 3166 alpha-2 country code.
      accounts: Bank accounts on file.
      learned: True if the supplier is known only from finished invoices.
      blocked: True if the supplier's invoices wait for review.
  doc.KnownAccount:
    description: A bank account on file for a supplier.
    properties:
      account: IBAN or account number.
      trusted: True if an imported list or a person confirmed the account.
      expired: True if the account is no longer valid.
  doc.SupplierConflicts:
    description: Finished invoices that contradict the supplier list.
    properties:
      total: Number of such invoices.
      invoices: "At most 500 of them: account conflicts first, then the most recently received."
  doc.SupplierConflict:
    description: A finished invoice that the supplier list would have held for review.
    properties:
      document: Document ID.
      number: Invoice number.
      issued_on: Invoice date (YYYY-MM-DD).
      supplier: Name of the supplier.
      reason: One of new_account, expired_account and blocked_supplier.
      account: Bank account on the invoice.
  doc.SupplierList:
    description: An imported supplier list.
    properties:
      digest: Digest that identifies the list.
      name: File name.
      at: Time of the import.
      by: Who imported the list.
      count: Number of suppliers in the list.
      used: True if this list is in use.
  doc.SupplierImport:
    description: What applying a supplier list would change.
    properties:
      digest: Digest with which the list is applied.
      name: File name.
      rows: Number of rows in the file.
      count: Number of suppliers in the list.
      new: Number of new suppliers.
      changed: Number of known suppliers whose data differs.
      missing: Number of known suppliers that the list lacks. They are kept.
      accounts: Known suppliers whose bank accounts differ.
      columns: How the columns were mapped to supplier fields.
      first: The first suppliers of the list.
      left: Number of skipped rows, by reason.
      notes: Skipped or suspicious data.
      used: True if the list is in use.
      conflicts: Finished invoices that would contradict the supplier data.
      choices: Supplier fields that more than one column could hold. To choose, repeat the request with number_column or name_column.
      statuses: The 200 most frequent statuses. To state a meaning, repeat the request with status.
      more_statuses: Number of further statuses.
      unblocked: Every supplier whose block the list lifts.
      encoding: Character encoding of a text file. Absent for UTF-8, unless it was chosen. To choose another, repeat the request with encoding.
  doc.ListEncoding:
    description: The character encoding in which a supplier list was read.
    properties:
      name: Name of the encoding, such as windows-1252.
      guessed: Whether the encoding was guessed, so that characters outside ASCII may be wrong.
      examples: The first names, or else other cells, that have characters outside ASCII.
  doc.SupplierStatus:
    description: A distinct value in a column that states, or may state, whether a supplier is blocked.
    properties:
      key: The heading, a colon and the value.
      heading: Column heading, or the column's number if it has none.
      value: The value, which may be empty.
      count: Number of rows with this value.
      meaning: One of active (lifts a block), blocked, ignored (changes nothing) and unknown (blocks until the meaning is stated).
      chosen: True if a user has stated the meaning, for this list or an earlier one.
  doc.UnblockedSupplier:
    description: A supplier whose block a list lifts.
    properties:
      id: Supplier ID.
      number: Supplier number.
      name: Name of the supplier.
  doc.ColumnChoice:
    description: The columns of a supplier list that could hold one supplier field.
    properties:
      field: Either number or name.
      options: The columns.
      chosen: True if the request selected the column. Otherwise the used option is a guess.
  doc.ColumnOption:
    description: A column that could hold a supplier field.
    properties:
      column: Column number, counted from 1.
      heading: Column heading.
      example: The first value in the column.
      used: True if the preview takes the field from this column.
  doc.ImportNote:
    description: A row or value of a supplier list that was skipped or looks wrong.
    properties:
      sheet: Name of the worksheet.
      line: Line number in the file or worksheet.
      value: The value concerned.
      reason: One of account, vat, country, currency, error, grouped, cut-short, twice, too-long, date, date-order, encoding, struck, status, unused-flag, which-number, which-name, customer, ours, total, hidden, no-name and shifted.
      row: True if the whole row was skipped.
  doc.AccountChange:
    description: A supplier whose bank accounts differ in a new list.
    properties:
      supplier: Name of the supplier.
      before: Accounts on file.
      now: Accounts in the new list.
  doc.ImportedColumn:
    description: A column of an imported supplier list.
    properties:
      heading: Column heading.
      field: Supplier field to which the column is mapped. Empty if the column is ignored.
      example: A value from the column.
