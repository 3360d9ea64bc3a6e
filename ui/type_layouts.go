package ui

// PageTypeLayouts is the page that lists the layouts of a document type.
const PageTypeLayouts = "type_layouts"

// TypeLayouts is the view of PageTypeLayouts.
type TypeLayouts struct {
	Frame
	Name, Caption string
	Error         string
	OfSuppliers   bool // the type's layouts are listed on the pages of suppliers
	MayDelete     bool
	List          []TypeLayout
}

// TypeLayout is a learned layout, with the ID and the file name of its newest document.
type TypeLayout struct {
	ID, Name            string
	Documents, Reviewed int
}
