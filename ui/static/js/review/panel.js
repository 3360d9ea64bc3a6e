// panelOf returns the panel with a document's values and buttons. Searching only the panel skips the table editors and
// the boxes on the pages, which hold thousands of elements if a table is long.
export const panelOf = (desk) => [...desk.children].find((child) => child.matches('.desk-panel'));
