package ui

// exampleTypePage has the sections of all tabs.
func exampleTypePage(frame Frame) TypePage {
	column := GridColumn{Name: "total", Title: "Total", Kind: "money"}
	cell := GridValue{Column: column, Values: []GridText{{"1.50", "EUR"}}, Place: "1 2 3 4 5", Doubt: "grid.held"}
	table := GridValue{Column: column, Table: &GridTable{Columns: []GridColumn{column}, Rows: [][]GridValue{{cell}}, Total: 300}}
	grid := Grid{Columns: []GridColumn{column, column}, Rows: []GridRow{
		{ID: "a", Name: "a.pdf", Revision: 2, CanApprove: true, Cells: []GridValue{cell, table}},
		{ID: "b", Name: "b.pdf", Revision: 2, State: "failed", Notes: []string{"The file is damaged."}},
	}}
	return TypePage{
		Restore: &TypeRestore{Digest: "3", StoredLimits: "500 EUR", Losses: []FieldLoss{
			{Path: "carrier", Title: "Carrier", IsRemoved: true, Documents: 2, Candidates: []Link{{ID: "haulier", Name: "Haulier"}}},
		}},
		Frame: frame, Error: "no", Tab: TabFields, Tabs: []string{TabDocuments, TabFields, TabLayouts, TabSettings, TabAPI},
		Type: Type{
			Name: "receipt", Caption: "Receipt", Revision: "sha256:abc", Checks: []string{"a=b"}, Keywords: []string{"cash"},
			Fields: []Spec{{Name: "total", Title: "Total", Kind: "money", Required: true, Repeated: true, Labels: []string{"total"}, Avoid: []string{"subtotal"}, Pattern: "x", Columns: []Spec{{Name: "c", Kind: "text"}}}},
		},
		Usage:     &ModelUsage{Days: 30, Documents: 50, WithoutModel: 44, Saved: "1.10 USD", Price: "0.025 USD"},
		Documents: &TypeDocuments{Grid: grid, Waiting: 1, Previous: "?", Next: "?cursor=50"},
		Changes:   new(exampleTypeChanges(frame)), Layouts: new(exampleTypeLayouts(frame)),
		Targets: new(exampleTargets(frame)), Models: new(exampleModels(frame)), Use: new(NewTypeUse(frame, "", "receipt")),
	}
}
