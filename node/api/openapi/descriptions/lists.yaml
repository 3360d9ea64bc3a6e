title: Reference lists

tags:
  lists: Your own tables, which the rules of document types look up by key.

operations:
  GET /api/v1/lists: Ordered by name.
  PUT /api/v1/lists/{list}: Send a CSV file, a workbook or an HTML table as the request body. It replaces the list whole or not at all, and waiting documents are checked again. A file that lacks more than a fifth of the list's keys is refused with 409, unless force is set.
  DELETE /api/v1/lists/{list}: Deletes the entries from the store. A list that rules use is refused with 409, unless force is set.
  GET /api/v1/documents/{id}/nearest-entries: Up to five entries for each unknown key of a waiting document, from the lists within your access scope. To choose one, send its key as a correction.

parameters:
  /api/v1/lists/{list}: Name of the list, as rules spell it.

schemas:
  reflist.Infos:
    description: The reference lists.
    properties:
      lists: The lists, ordered by name.
  reflist.Info:
    description: A reference list, without its entries.
    properties:
      name: Name of the list, as rules spell it.
      columns: Names of the columns, as rules spell them.
      types: How rules read each column. Only the responses about one list have it.
      key: Name of the key column.
      count: Number of entries.
      file: Name of the imported file.
      imported_at: When the list was imported.
      imported_by: The user or API key that imported the list.
      visible_to: A reviewer with a restricted access scope is offered entries if the scope has one of these document types. If there are none, used_by applies.
      used_by: The document types whose rules use the list.
  reflist.ColumnType:
    description: How rules read a column. A rule can also compare any cell as text.
    properties:
      column: Name of the column.
      type: One of text, number, percent, date and yes_no.
      notation: One of decimal-point, decimal-comma, day-first and month-first, or ambiguous if the cells do not show it. It is absent if it does not matter.
  reflist.UnreadableCells:
    description: The cells of a column that are not empty, but have no value of its type.
    properties:
      count: Number of such cells.
      lines: Line numbers of the first of them.
  reflist.Access:
    description: The access scopes that see a reference list, besides the unrestricted ones.
    properties:
      visible_to: Names of document types. If there are none, the types whose rules use the list apply.
  reflist.Entries:
    description: A range of the entries of a reference list.
    properties:
      list: The list.
      rows: The entries in the order of the file, each with a text for every column.
  reflist.Import:
    description: The result of an import, or of its dry run.
    properties:
      list: The imported list.
      headings: The heading of each column, as in the file.
      first: The first entries.
      replaces: Number of entries in the former list of this name.
      removes: Number of keys of that list that the file lacks.
      needs_force: Whether those are more than a fifth, so that the import needs force.
      unreadable: The cells that rules cannot read, by column.
      heading_line: Line number of the headings, if rows above them were left out.
      sheet: Name of the sheet that was read.
      other_sheets: Further sheets, which were not read.
      encoding: The character encoding of a text file, unless it is UTF-8 by default. Only a dry run accepts a guess.
      skipped: Number of rows that were left out because they are hidden, are struck out or state totals.
      skipped_lines: Line numbers of the first of those rows.
  reflist.Suggestions:
    description: The entries that are nearest to a document's unknown keys.
    properties:
      suggestions: One item for each field and list.
  reflist.Suggestion:
    description: The entries of one list that are nearest to the value of one field.
    properties:
      field: Name of the field whose value is an unknown key.
      list: Name of the list.
      columns: The key column, then the columns that the rules of the document's type read.
      rows: The entries, nearest first.
