package ui

func exampleTypeLayouts(frame Frame) TypeLayouts {
	return TypeLayouts{
		Frame: frame, Name: "permit", Caption: "Permit", MayDelete: true,
		List: []TypeLayout{{ID: "m994m5m7hd0q96ezyk1nq9ft3n", Name: "permit.pdf", Documents: 4, Reviewed: 2}},
	}
}
