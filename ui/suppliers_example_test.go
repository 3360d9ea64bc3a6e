package ui

import "time"

func exampleSuppliers(frame Frame) Suppliers {
	accounts := []KnownAccount{{Groups: []string{"DE07", "0001"}, Trusted: true}, {Groups: []string{"NL91"}}, {Groups: []string{"DE29"}, Trusted: true, Expired: true, ValidUntil: "2024-12-31"}}
	conflicts := &Conflicts{Total: 3, More: 2, Invoices: []Conflict{{ID: "x", Number: "RE-17", Issued: "2026-03-11", Supplier: "Anker KG", Reason: "new_account", Account: "PL12"}}}
	row := SupplierRow{ID: "a", Number: "70005", Name: "Van der Heul Transport B.V.", Also: "VDH", VAT: "NL1", Learned: true, Blocked: true, Accounts: accounts}
	return Suppliers{
		Frame: frame, Edit: true, Error: "no", Fresh: Party{At: -1}, Text: "heul", List: []SupplierRow{row}, Total: 412, Matched: 1, Unproven: 2, Next: "50",
		Lists:     []ImportedList{{Digest: "x", Name: "a.csv", By: "anna", At: time.Now(), Count: 400, Used: true}, {Digest: "y", Name: "b.csv", At: time.Now()}},
		Conflicts: conflicts,
		Import: &ListImport{
			Conflicts: conflicts, Unused: []string{"Notiz"}, Unblocked: []SupplierRow{row}, MoreStatuses: 2, Shown: []string{"Status:=ignored"},
			Statuses: []ListStatus{{Key: "Status:", Heading: "Status", Meaning: "ignored", Count: 1}, {Key: "Status:I", Heading: "Status", Value: "I", Meaning: "unknown", Count: 2}},
			Digest:   "x", Name: "a.csv", Rows: 9, Count: 6, New: 3, Changed: 2, Missing: 1, Left: 2, Accounts: []ChangedAccount{{"Anker KG", "DE07", "PL12"}},
			Columns: []ComparisonRow{{Own: "Konto", Title: "number", Other: "70005"}, {Own: "Notiz"}}, First: []SupplierRow{row}, Doubts: true,
			Notes: []ImportNote{{Line: 2, Value: "DE05", Reason: "account"}, {Sheet: "Vendors", Line: 7, Value: "Café Möwe", Reason: "customer", Row: true}},
		},
	}
}

func exampleSupplier(frame Frame) Supplier {
	return Supplier{Frame: frame, ID: "a", Edit: true, Error: "no", Party: Party{Name: "Van der Heul", DaysToPay: 30, Blocked: true}, Known: exampleSuppliers(frame).List[0].Accounts, Papers: []Link{{ID: "x", Name: "a.pdf"}},
		Layouts: []SupplierLayout{{ID: "x", Number: "A-1", Documents: 2}, {ID: "y", Documents: 1}}}
}

func exampleBefore() *DuplicateCheck {
	return &DuplicateCheck{Missing: true, Paper: "reminder", Others: []DuplicateCandidate{{ID: "y", Name: "a.pdf", Headline: "Brise", ReceivedAt: time.Now(), Facts: []ComparisonRow{{Title: "seller", Own: "a", Other: "a", Same: true}, {Title: "number"}, {Title: "day"}, {Title: "sum", Own: "1", Other: "2"}}}}}
}

func exampleAccount() *UnexpectedAccount {
	return &UnexpectedAccount{Supplier: "Anker KG", Printed: []string{"PL12", "3456"}, Country: "PL", Known: exampleSuppliers(Frame{}).List[0].Accounts, Phone: "+49 40 1", Others: []string{"PL34"}}
}
