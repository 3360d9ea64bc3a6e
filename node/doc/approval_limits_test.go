package doc

import "testing"

func TestApprovalLimit(t *testing.T) {
	t.Parallel()
	limits := map[string]string{"EUR": "5000", "CZK": "120000"}
	listed, withDefault := Type{TwoFromByCurrency: limits}, Type{TwoFrom: "8000", TwoFromByCurrency: limits}
	for _, c := range []struct {
		typ            Type
		currency, want string
	}{
		{Type{}, "EUR", ""}, {Type{TwoFrom: "5000"}, "CZK", "5000"}, {Type{TwoFrom: "5000"}, "", "5000"},
		{listed, "CZK", "120000"}, {listed, "eur", "5000"}, {listed, "GBP", "0"}, {listed, "", "0"},
		{withDefault, "CZK", "120000"}, {withDefault, "GBP", "8000"}, {withDefault, "", "5000"},
	} {
		if got := c.typ.ApprovalLimit(c.currency); got != c.want {
			t.Errorf("limits %q, currency %q: got %q, want %q", c.typ.ApprovalLimits(), c.currency, got, c.want)
		}
	}
	if !listed.HasLowerApprovalLimit(withDefault) || withDefault.HasLowerApprovalLimit(listed) || !withDefault.HasLowerApprovalLimit(Type{}) {
		t.Error("a type without a limit for other currencies must be the strictest, and a type without limits the least strict")
	}
	for code, limit := range map[string]string{"eur": "1", "EURO": "1", "EUR": "", "CZK": "-1", "GBP": "5,000"} {
		typ := Type{Name: "bill", OpenKeys: true, TwoFromByCurrency: map[string]string{code: limit}}
		if err := typ.Validate(); CodeOf(err) != Invalid {
			t.Errorf("limit %q for %q: got %v, want an invalid type", limit, code, err)
		}
	}
}
