package llm

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// What is typed after policy and caps replaces the rule of the same selection, and nothing
// after the sign drops it.
func TestCloud_RulesAndCapsAsTyped(t *testing.T) {
	t.Parallel()
	now := doc.LLMSettings{Caps: doc.SpendingLimits{{Per: doc.CapMonth, Micros: 10_000_000}}}
	if err := setEgressRules(&now, "", []string{"invoice=redacted-excerpt", "all.iban=never", "@folder=never", "invoice=redacted-crops", "receipt=redacted-excerpt", "receipt="}); err != nil {
		t.Fatal(err)
	}
	want := []doc.EgressRule{{Field: "iban", Allow: doc.CloudNever}, {Source: "folder", Allow: doc.CloudNever}, {Type: "invoice", Allow: doc.CloudCrop}}
	if !slices.Equal(now.Policy.Rules, want) {
		t.Errorf("rules %+v", now.Policy.Rules)
	}
	for _, stored := range []string{"text", "crop", "masked", "page", "image"} {
		if err := setEgressRules(&now, "", []string{"invoice=" + stored}); err == nil {
			t.Errorf("the stored value %q is accepted as a level", stored)
		}
	}
	if err := setSpendingLimits(&now, "", []string{"month=5", "day.receipt=0,50", "day@folder=2", "day@folder="}); err != nil {
		t.Fatal(err)
	}
	if caps := (doc.SpendingLimits{{Per: doc.CapMonth, Micros: 5_000_000}, {Per: doc.CapDay, Type: "receipt", Micros: 500_000}}); !slices.Equal(now.Caps, caps) {
		t.Errorf("caps %+v", now.Caps)
	}
	for _, bad := range []string{"month=much", "month", "month=-1", "month=NaN"} {
		if err := setSpendingLimits(&now, "", []string{bad}); err == nil {
			t.Errorf("%q is taken", bad)
		}
	}
}

func TestDeferralRuleNamesOneSource(t *testing.T) {
	t.Parallel()
	for selector, want := range map[string]doc.DeferralRule{
		"all:batch":                 {Priority: doc.Batch},
		"invoice@folder:batch":      {Type: "invoice", Source: "folder", Priority: doc.Batch},
		"all@bucket:acme":           {Source: "bucket:acme"},
		"all@folder:/srv/a.b:batch": {Source: "folder:/srv/a.b", Priority: doc.Batch},
	} {
		var settings doc.LLMSettings
		want.From, want.Due = "20:00", "07:00"
		if err := setDeferralRules(&settings, "", []string{selector + "=20:00-07:00"}); err != nil || settings.Wait[0] != want {
			t.Errorf("%s: got %+v, %v", selector, settings.Wait, err)
		}
	}
}
