package doc

import "slices"

// PageRole states what a page is to its document. Clients must treat a role that they do not know as content.
type PageRole string

// The roles of a page.
const (
	PageContent   PageRole = "content"
	PageBlank     PageRole = "blank"
	PageSeparator PageRole = "separator"
	PageBack      PageRole = "back" // the back of a sheet, with at most a stamp, a note or show-through
)

// PageEntry is the entry of one page in [Result.PageAccount].
type PageEntry struct {
	Page int      `json:"page"` // the page's position in the file, from 1
	Role PageRole `json:"role"`
	// Printed is the page number that the page shows, and Of the page count beside it. Each is 0 if it is not printed.
	Printed int `json:"printed,omitempty"`
	Of      int `json:"of,omitempty"`
}

// EntryOfPage returns the entry of a page in the page account. A page without an entry counts as content,
// unless it is a separator sheet.
func (r Result) EntryOfPage(page int) PageEntry {
	if i, ok := slices.BinarySearchFunc(r.PageAccount, page, func(e PageEntry, n int) int { return e.Page - n }); ok {
		return r.PageAccount[i]
	}
	if r.Split != nil && slices.Contains(r.Split.Sheets, page) {
		return PageEntry{Page: page, Role: PageSeparator}
	}
	return PageEntry{Page: page, Role: PageContent}
}
