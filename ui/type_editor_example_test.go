package ui

func exampleTypeEdit(frame Frame) TypeEdit {
	kinds := []string{"text", "table", "group", "choice", "json"}
	remarks := []PreviewRemark{{Fields: []string{"Total", "Items"}, Code: "missing", Message: "no"}}
	losses := []FieldLoss{
		{Path: "sum", Title: "Sum", IsRemoved: true, Documents: 2, Approved: 1, Candidates: []Link{{ID: "total", Name: "Total"}}},
		{Path: "items.year", Title: "Year", Documents: 1},
	}
	return TypeEdit{
		Frame: frame, Error: "no", Name: "receipt", Caption: "Receipt", StoredVersion: "1", ConflictingVersion: "2",
		IsSaved: true, FirstExample: "x", Reprocessed: 2, OnRequest: true, LearnsFromModel: true, TypeKind: "invoice",
		DraftedBy: "m", DraftWasRedacted: true, Documents: []ExampleDocument{{ID: "x", Name: "a.pdf", IsExample: true}},
		Update: TypeUpdate{Documents: 3, Approved: 1, Requests: 2, Cost: "0.01 USD", Losses: losses},
		Losses: losses,
		Rows: []FieldRow{
			{Name: "Total", Field: "total", Property: "total", Kinds: kinds, Value: &FoundValue{MissedClick: "1.00"}},
			{Name: "Items", Kind: "table", Kinds: kinds, Value: &FoundValue{Rows: 2}, Children: []FieldRow{
				{Name: "Year", IsColumn: true, Value: &FoundValue{Texts: []string{"2027"}, More: 1, Status: "guessed"}},
			}},
		},
		Preview: &TypePreview{
			JSON: "{}", PageCount: 2, Pages: []PreviewPage{{Number: 1, Boxes: []PreviewBox{{Value: "items.year"}}}},
			Problems: remarks, Doubts: remarks, Model: "read", ModelName: "m", IsRedacted: true, Requests: 1, Cost: "0.01 USD",
		},
	}
}
