package ui

import "time"

func examplePeople(frame Frame) UserList {
	roles := []Option{{Value: "admin", Selected: true}, {Value: "station"}}
	return UserList{
		Frame: frame, Roles: roles, Error: "no", Demands: []Option{{Value: ""}, {Value: "admins", Selected: true}, {Value: "all"}}, Link: &PasswordLink{User: "carla", URL: "/welcome?token=x", Expires: time.Now()},
		List: []UserRow{{Name: "anna", Role: "admin", Roles: roles, Self: true, SeenAt: time.Now()}, {Name: "carla", Role: "station", Invited: true}, {Name: "stan", Role: "reader", From: "ldap:house", Second: true, Sees: 2}},
	}
}

func exampleSees(frame Frame) ScopeForm {
	return ScopeForm{Frame: frame, Name: "carla", Action: "/people/carla/sees", Back: "/people", Error: "no", ScopeChoices: ScopeChoices{Types: []Option{{Value: "contract", Text: "Contract", Selected: true}}, Sources: []Option{{Value: "key:k7", Text: "Copier"}}}}
}

func exampleKeys(frame Frame) Keys {
	return Keys{
		Frame: frame, Roles: []Option{{Value: "operator"}}, Periods: []Option{{Value: "0"}, {Value: "30"}, {Value: "90"}, {Value: "365"}}, Error: "no",
		New:  &Secret{Name: "copier", Role: "operator", Secret: "rk_1_2", Origin: "//recto.example"},
		List: []Key{{ID: "1", Name: "copier", Role: "station", By: "anna"}, {ID: "2", Name: "old", Role: "reader", Old: true, Until: time.Now(), Sees: 1}, {ID: "3", Name: "soon", Role: "reader", Soon: true, Until: time.Now(), UsedAt: time.Now()}},
	}
}

func exampleTypeChanges(frame Frame) TypeChanges {
	return TypeChanges{Frame: frame, Name: "receipt", List: []TypeChange{
		{Digest: "1", By: "anna", At: time.Now(), Removed: true},
		{Digest: "2", By: "anna", At: time.Now(), Current: true, What: []Difference{{"added", []string{"Total", "Date"}}, {"changed", []string{"a"}}, {"removed", []string{"a"}}, {"needed", nil}, {"checks", nil}, {"words", nil}}},
		{Digest: "3", Shipped: true},
	}}
}

func exampleTargets(frame Frame) Targets {
	return Targets{Frame: frame, Name: "receipt", Documents: 9, Done: true, Own: []FieldTarget{{"total", "1"}}, Steps: []TargetStep{
		{Value: "0.9", Wrong: "100", Looks: "3", Through: 5, Known: true, Measured: "1", Holds: true}, {Value: "0.99", Wrong: "10", Missing: 3, Current: true}, {Value: "0.999", Wrong: "1"},
	}, Mode: "afterwards", Preview: &ReviewModes{Documents: 9, Deferred: 50, MaxDeferred: 50, Modes: []ReviewMode{
		{Mode: "all", Waiting: 9}, {Mode: "uncertain", Waiting: 8, Through: 1}, {Mode: "afterwards", Waiting: 2, Through: 1, Deferred: 6},
	}}}
}

func exampleModels(frame Frame) Models {
	return Models{Frame: frame, Name: "receipt", Back: "shipped", Reviewed: 9, Waiting: 1, State: "training", Done: 1, Of: 3, Warning: "odd", Error: "no", List: []Model{
		{Digest: "fields-receipt@sha256:0123456789abcdef", State: "live", MadeAt: time.Now(), Documents: 9, Vendors: 3, Compared: 9, Right: 8, Before: 7, By: "anna"},
		{Digest: "rules", State: "previous", Use: "shipped", Shipped: true, Why: "came with Recto"},
	}}
}
