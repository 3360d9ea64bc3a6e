package ui

// ModelStep states why one language model was asked about a document, and what became of its answer.
type ModelStep struct {
	Number          int
	Provider, Model string
	// Reason and Outcome complete the message keys "model_step.reason_" and "model_step.outcome_".
	Reason, Outcome string
	Cause           string   // of a failed step, as in ModelStatus
	Fields          []string // titles of the fields that Reason concerns
}

// WentFurther reports whether more than the first model of the route was asked.
func (d DocumentInfo) WentFurther() bool {
	return len(d.Steps) > 1 || len(d.Steps) == 1 && d.Steps[0].Reason != "first"
}

// ModelReading is what one model has read where models differ.
type ModelReading struct {
	Model    string  // empty for Recto's own readers
	Cells    []Field // the value, or the cells of a row; none if the model read nothing
	Place    string  // JSON with the page and the box of a value; empty if it has no place
	Crop     *Crop
	Document string // the ID of the document, for the crop's image
}

// Value returns the canonical value of r, which is no row.
func (r ModelReading) Value() string {
	if len(r.Cells) == 0 {
		return ""
	}
	return r.Cells[0].Value
}

// TableDifference is a cell or a row of a table on which two models differ.
type TableDifference struct {
	Key  string // links the difference to its boxes
	Kind string // value, surplus or row: see review.DifferenceKind
	// Row is the index of the row in the whole table. A row that the table lacks belongs before that row.
	Row          int
	Title        string // of the column; empty for a whole row
	Shown, Other ModelReading
	Content      string // JSON: the value and the place of each cell of Other, by column
}

// Number returns the position of the row, counted from 1.
func (d TableDifference) Number() int { return d.Row + 1 }
