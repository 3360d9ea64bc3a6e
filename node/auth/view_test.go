package auth

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestViews(t *testing.T) {
	t.Parallel()
	a, ctx := New(Config{}, settingtest.New()), t.Context()
	for _, v := range []View{{"to pay", "type=invoice"}, {" Müller  Dach ", "vendor=m%C3%BCller"}, {"to pay", "type=invoice&state=done"}} {
		if err := a.SaveView(ctx, "anna", v); err != nil {
			t.Fatal(err)
		}
	}
	if got := fmt.Sprint(a.Views("anna")); got != "[{Müller Dach vendor=m%C3%BCller} {to pay type=invoice&state=done}]" {
		t.Errorf("kept %s", got)
	}
	if got := a.Views("ben"); len(got) != 0 {
		t.Errorf("ben has anna's: %v", got)
	}
	for _, v := range []View{{"", "type=invoice"}, {strings.Repeat("x", 61), ""}, {"long", strings.Repeat("x", 1001)}} {
		if err := a.SaveView(ctx, "anna", v); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%.20q is kept: %v", v.Name, err)
		}
	}
	if err := a.DeleteView(ctx, "anna", "to pay"); err != nil || len(a.Views("anna")) != 1 {
		t.Errorf("%v: left are %v", err, a.Views("anna"))
	}
}
