package doc

// LineItemStatus states whether the line items of an invoice are complete, and otherwise why not. Clients must treat a
// status that they do not know as incomplete.
type LineItemStatus string

// The statuses of an invoice's line items.
const (
	// LineItemsComplete means that the rows add up to a total and account for every word of the printed table, or that
	// they come from a reviewer or from e-invoice data.
	LineItemsComplete LineItemStatus = "complete"
	// LineItemsMissing means that no rows were found.
	LineItemsMissing LineItemStatus = "missing"
	// LineItemsUnbalanced means that no total confirms the sum of the rows.
	LineItemsUnbalanced LineItemStatus = "unbalanced"
	// LineItemsPartial means that the rows add up, but lack a part of the printed table.
	LineItemsPartial LineItemStatus = "partial"
)

// IsIncomplete reports whether the line items were checked and are not complete.
func (s LineItemStatus) IsIncomplete() bool { return s != "" && s != LineItemsComplete }
