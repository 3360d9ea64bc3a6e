title: Export templates

operations:
  GET /api/v1/export/templates: Built-in templates first. Every document type has a default template, and one for each of its tables.
  POST /api/v1/export/templates: Use the template with the parameter template of GET /api/v1/export, or in an export batch.
  POST /api/v1/export/templates/preview: Returns the first rows that a template, which need not be stored, produces from the newest matching documents.
  PUT /api/v1/export/templates/{template}: Built-in templates cannot be changed. Existing batches keep their files.
  DELETE /api/v1/export/templates/{template}: Existing batches keep their files and export marks.
  GET /api/v1/export/sources: A column can also use metadata.KEY, where KEY is a key of the upload's metadata.
  GET /api/v1/export/omissions: Takes the same parameters as GET /api/v1/export with a template.

schemas:
  accounting.ExportTemplate:
    description: The columns, rows and formats of a CSV or Excel file of one document type.
    properties:
      id: ID of the template. Ignored in requests.
      built_in: True if the template is part of Recto and cannot be changed. Ignored in requests.
      name: Name of the template, unique regardless of case.
      type: Document type.
      format: "File format: $TEMPLATE_FORMATS."
      rows: "What a row stands for: document (default), table, or for invoices bill_lines or tax_rates, whose amounts add up to the invoice's total."
      table: Name of the table field, if rows is table. A document whose table is empty gets one row.
      columns: The columns, in order.
      date_format: "A pattern of DD, D, MM, M, YYYY and YY, such as DD.MM.YYYY. Default: YYYY-MM-DD in CSV, the reader's locale in Excel."
      number_format: "CSV only. One of `1234.56` (default), `1234,56`, `1,234.56`, `1.234,56`, `1 234,56` and `1'234.56`."
      separator: CSV only. A comma (default), semicolon, tab or vertical bar.
      bom: CSV only. If true, the file begins with a UTF-8 byte order mark.
      no_headings: CSV only. If true, the file has no row of headings.
      tax_codes: Values of the source line.tax_code by tax rate, or by AE, K or other. If there are any, an invoice with another rate is left out.
      no_credit_notes: If true, credit notes and documents with a negative total are left out.
      max_rows: Maximum number of rows, without the headings. Documents that do not fit are left out.
      destination: The system that imports the file. Batches with the same destination share their export marks; those without share the marks of their format.
      notes: A text that is shown to users who download a file.
  accounting.TemplateColumn:
    description: A column of an export template. It shows the first of source, fallback and value that is not empty.
    properties:
      heading: "Heading of the column. Default: the title of the source."
      source: Name of a source, such as field.invoice_number. Omit it for a constant.
      fallback: Name of the source to use if the first is empty.
      value: Constant text, or the text to use if the sources are empty.
      required: If true, a document without a value is left out.
      unique: If true, a document without a value, or with the value of another document in the file, is left out.
      max_length: A document whose value has more characters is left out. Zero means no limit.
  accounting.TemplateSource:
    description: A value that a column can show.
    properties:
      name: Name to use in a column.
      title: Default heading.
  accounting.TemplatePreview:
    description: The first rows of a file.
    properties:
      headings: Heading of each column.
      rows: Rows, as formatted text.
      documents: IDs of the documents that the preview shows.
      omitted: The first documents that are left out.
  accounting.TemplateReport:
    description: The documents that an export with a template contains and leaves out.
    properties:
      included: Number of documents in the file.
      omitted_count: Number of documents that are left out.
      unreviewed_count: Number of omitted documents that wait for review, and that `unreviewed=true` would add.
      manual_count: Number of omitted bills that `bills=manual` would export.
      exported_count: Number of invoices that are left out because an export batch contains them. They are not among the omitted ones.
      settled_count: Number of omitted bills that `bills=settled` would export.
      omitted: The first 1000 documents that are left out.
