package migrate

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/trust"
	"github.com/recto-edge/recto/node/store/setting"
)

// Up to 0.10.0, reviews and approved evaluations could validate a model, which then confirmed values of that type. Such a
// model keeps that right. No new samples are recorded.

// validationKind is the kind of the settings that hold the samples of approved evaluations, by provider.
const validationKind = "model-validated"

// validatedSuffix ends the name under which those releases recorded the values of a model.
const validatedSuffix = "/prompt@12"

// ReviewSamples returns the reviewed values of a model for a document type, and the accuracy targets of that type.
type ReviewSamples func(typeName, model string) ([]trust.Sample, doc.Targets)

// validation is the setting of the kind validationKind.
type validation struct {
	Model    string `json:"model"`
	Approved bool   `json:"approved"`
	Answers  []struct {
		Type string `json:"t"`
		trust.Sample
	} `json:"answers"`

	version uint64 // of the setting
}

// Validations returns a function that lists the samples that validate a model, which is named as in doc.Provider.Model:
// those of reviews, and those of the evaluations in store. The function is safe for concurrent use.
func Validations(store setting.Store, reviews ReviewSamples) ReviewSamples {
	var mu sync.Mutex
	group, cache := setting.NewGroup[validation](store, validationKind), map[string]validation{}
	return func(typeName, model string) ([]trust.Sample, doc.Targets) {
		samples, targets := reviews(typeName, model+validatedSuffix)
		samples = slices.Clip(samples)
		mu.Lock()
		defer mu.Unlock()
		for _, provider := range group.Keys("") {
			v := cache[provider]
			if version := group.At(provider).Version(); v.version != version {
				v, _ = group.At(provider).Lookup()
				v.version = version
				cache[provider] = v
			}
			for _, a := range v.Answers {
				if v.Approved && v.Model == model+validatedSuffix && a.Type == typeName {
					samples = append(samples, a.Sample)
				}
			}
		}
		return samples, targets
	}
}
