package migrate

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

const llmKind = "cloud"

// separateValidation moves the samples of an approved evaluation to an entry of their own, which outlives the
// evaluation. Up to 0.10.0, such samples could validate a model.
func separateValidation(provider string, value []byte, lookup settingLookup) []settingChange {
	evaluation := parseSetting(value)
	if !settingMember[bool](evaluation, "approved") || len(settingMember[[]json.RawMessage](evaluation, "answers")) == 0 {
		return nil
	}
	validation := encodeSetting(settingObject{"model": evaluation["model"], "approved": evaluation["approved"], "answers": evaluation["answers"]})
	delete(evaluation, "answers")
	changes := []settingChange{{validationKind, provider, validation}, {"model-trial", provider, encodeSetting(evaluation)}}
	if bytes.Equal(lookup(validationKind, provider), validation) { // the migration was interrupted
		return changes[1:]
	}
	return changes
}

// enableRestrictedModels enables the models that 0.15.0 stores as disabled and lists as "restricted", so that nodes of
// 0.14.0, which ignore routes, would send them nothing.
func enableRestrictedModels(key string, value []byte, _ settingLookup) []settingChange {
	if key != "settings" || !bytes.Contains(value, []byte(`"restricted"`)) {
		return nil
	}
	settings := parseSetting(value)
	restricted, providers := settingMember[[]string](settings, "restricted"), settingMember[[]settingObject](settings, "providers")
	if len(restricted) == 0 || len(providers) == 0 {
		return nil
	}
	for _, p := range providers {
		if p != nil && slices.Contains(restricted, settingMember[string](p, "name")) {
			p["on"] = encodeSetting(true)
		}
	}
	settings["providers"] = encodeSetting(providers)
	delete(settings, "restricted")
	return []settingChange{{llmKind, key, encodeSetting(settings)}}
}

// SettingsView returns store with the LLM settings converted whenever they are read, because a node of 0.15.0 writes
// their old form again during a rolling upgrade.
func SettingsView(store setting.Store) setting.Store { return settingsView{store} }

type settingsView struct{ setting.Store }

// Get implements setting.Store.
func (v settingsView) Get(kind, key string) ([]byte, uint64, bool) {
	value, version, ok := v.Store.Get(kind, key)
	if kind == llmKind {
		if changes := enableRestrictedModels(key, value, nil); changes != nil {
			value = changes[0].value
		}
	}
	return value, version, ok
}

// ResumeModelRequest returns r as a revision that awaits its model, and true, if a release up to 0.12.0 has left r
// waiting for an administrator's retry, without a job. Appending that revision migrates the queue. That needs the
// document log and a working model, so it is no numbered migration.
func ResumeModelRequest(r doc.Record) (doc.Record, bool) {
	if r.State != doc.StateReview || r.Review != nil || r.Result == nil || r.Result.Unanswered == "" || r.Result.Pending != "" {
		return r, false
	}
	r.Result = new(*r.Result)
	r.Result.Pending = r.Result.Unanswered
	return r, true
}
