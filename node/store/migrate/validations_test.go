package migrate

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestValidations(t *testing.T) {
	t.Parallel()
	store := settingtest.New()
	store.Seed("model-validated", "a", []byte(`{"model":"m/prompt@12","approved":true,"answers":[{"t":"receipt"},{"t":"receipt"},{"t":"invoice"}]}`))
	store.Seed("model-validated", "b", []byte(`{"model":"m/prompt@12","answers":[{"t":"receipt"}]}`))
	samplesOf := Validations(store, func(_, model string) ([]trust.Sample, doc.Targets) {
		return map[string][]trust.Sample{"m/prompt@12": {{Right: true}}}[model], doc.Targets{}
	})
	for query, want := range map[[2]string]int{{"receipt", "m"}: 3, {"invoice", "m"}: 2, {"receipt", "other"}: 0} {
		if got, _ := samplesOf(query[0], query[1]); len(got) != want {
			t.Errorf("%v: got %d samples, want %d", query, len(got), want)
		}
	}
}
