package egress

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// The kind and keys that this package uses in State.
const (
	stateKind   = "cloud"
	keySettings = "settings"
	keyStop     = "stop"
	keyRemoved  = "removed"
	keyHead     = "head/" // plus a node ID: the head of that node's egress log
)

// Settings reads and changes the LLM settings and the emergency stop in the replicated state. It is safe for
// concurrent use.
type Settings struct {
	state setting.Store
	known selector.Catalogue
}

// NewSettings returns the Settings stored in s. They do not check what their rules name.
func NewSettings(s setting.Store) Settings { return Settings{state: s} }

// defaultSettings returns the initial settings, in which no provider is configured.
func defaultSettings() doc.LLMSettings {
	return doc.LLMSettings{
		Caps: doc.SpendingLimits{{Per: doc.CapMonth, Micros: 10_000_000}}, Currency: "USD", TeachPerVendor: 2, KeepBodiesDays: 30,
		MaxPages: doc.AllPages,
	}
}

// stored returns the handle for reading and writing the LLM settings in the cluster's replicated state.
func (s Settings) stored() setting.Setting[doc.LLMSettings] {
	return setting.New[doc.LLMSettings](s.state, stateKind, keySettings)
}

// emergencyStop returns the handle for reading and writing the emergency stop in the cluster's replicated state.
// While active, the stop blocks all outbound LLM requests.
func (s Settings) emergencyStop() setting.Setting[doc.EmergencyStop] {
	return setting.New[doc.EmergencyStop](s.state, stateKind, keyStop)
}

// Get returns the current settings, in which the dead rules are marked.
func (s Settings) Get() (doc.LLMSettings, error) {
	stored, version, err := s.stored().Get()
	current := withRevision(stored, version)
	s.markDeadRules(current)
	return current, err
}

// withRevision returns the settings that were stored with the given version. Version 0 means that nothing was ever
// stored, and yields the default settings.
func withRevision(stored doc.LLMSettings, version uint64) doc.LLMSettings {
	if version == 0 {
		return defaultSettings()
	}
	stored.Revision = version
	return stored
}

// Change modifies the LLM settings by calling change on them, stores the result if it is valid, and returns it.
// revision is the revision that the caller last saw; a Conflict error is returned if the settings have changed
// since. A revision of 0 skips that check, and the update is retried on conflicts. The result has the proxy's
// password masked.
func (s Settings) Change(ctx context.Context, revision uint64, change func(*doc.LLMSettings) error) (doc.LLMSettings, error) {
	var current doc.LLMSettings
	err := s.stored().Update(ctx, func(stored doc.LLMSettings, version uint64, decodeErr error) (doc.LLMSettings, error) {
		if decodeErr != nil {
			return stored, decodeErr
		}
		before := withRevision(stored, version)
		current = before
		if revision != 0 && revision != current.Revision {
			return stored, doc.Errorf(doc.Conflict, "the settings have been changed by someone else: reload them and try again")
		}
		current.Providers, current.Policy.Rules, current.Caps = slices.Clone(current.Providers), slices.Clone(current.Policy.Rules), slices.Clone(current.Caps)
		current.Wait, current.Routes = slices.Clone(current.Wait), slices.Clone(current.Routes)
		if err := change(&current); err != nil {
			return stored, err
		}
		for i, r := range current.Policy.Rules { // a level has one stored name
			current.Policy.Rules[i].Allow, current.Policy.Rules[i].IsDead = doc.ParseDisclosure(string(r.Allow)), false
		}
		if err := reconcileModels(before, &current); err != nil {
			return stored, err
		}
		if len(current.Routes) == 0 {
			current.Routes = nil
		}
		return current, cmp.Or(Validate(current), s.checkNewSelectors(ctx, Selectors(before), current))
	})
	if err == nil {
		current, err = s.Get()
	}
	return forClient(current), err
}

// hasModelSettings reports whether s has a model on standby, or a rule or limit for a single model.
func hasModelSettings(s doc.LLMSettings) bool {
	return len(modelsWithRules(s)) > 0 || slices.ContainsFunc(s.Providers, func(p doc.Provider) bool { return p.Standby })
}

// errModelSettingsOmitted refuses a change that lacks the list of routes and all settings for single models. Its client
// may have dropped the members that it does not know, which turns a consent for one model into a consent for all.
var errModelSettingsOmitted = doc.Errorf(doc.Invalid, "the change omits the settings for single models: upgrade the client, or include the member routes")

// forClient returns s without the password of its proxy. See errModelSettingsOmitted for the empty list of routes.
func forClient(s doc.LLMSettings) doc.LLMSettings {
	if s.Routes == nil && hasModelSettings(s) {
		s.Routes = []doc.ModelRoute{}
	}
	s.Proxy = outbound.MaskURL(s.Proxy)
	return s
}

// Stop activates the emergency stop, which blocks outbound LLM requests on all nodes until Resume is called. by
// names the user who activated it.
func (g *Gate) Stop(ctx context.Context, by string) error {
	return g.settings.emergencyStop().Overwrite(ctx, doc.EmergencyStop{By: by, At: time.Now().UTC()})
}

// Resume lifts the emergency stop.
func (g *Gate) Resume(ctx context.Context) error {
	return g.settings.emergencyStop().Delete(ctx)
}

// Stopped returns the active emergency stop, or nil if there is none.
func (s Settings) Stopped() *doc.EmergencyStop {
	out, version, err := s.emergencyStop().Get()
	if version == 0 {
		return nil
	}
	if err != nil {
		out.By = "somebody" // an unreadable record still counts as a stop
	}
	return &out
}

// Set replaces the settings with s. It returns a Conflict error unless s.Revision is the current revision. A proxy
// as Status returns it keeps its password. If s.Routes is nil, the routes stay.
func (g *Gate) Set(ctx context.Context, s doc.LLMSettings) (doc.LLMSettings, error) {
	if before, _ := g.settings.Get(); len(before.Providers) > 0 && len(s.Providers) == 0 {
		// This comes first, so that no document finishes in between. It has no effect while a model remains.
		if err := g.settings.removal().Overwrite(ctx, true); err != nil {
			return before, err
		}
	}
	isEncrypted := g.mayEncryptProxy(s.Proxy)
	if isEncrypted {
		var err error
		if s.Proxy, err = g.encryptProxy(ctx, s.Proxy); err != nil {
			return doc.LLMSettings{}, err
		}
	}
	saved, err := g.settings.Change(ctx, s.Revision, func(current *doc.LLMSettings) error {
		if isEncrypted {
			current.Proxy = s.Proxy // so that it is not taken for an edited or the former URL
		}
		if s.Revision == 0 && current.Revision != 0 {
			return doc.Errorf(doc.Conflict, "settings already exist: edit the current settings and include their revision")
		}
		proxy, err := outbound.UnmaskURL(s.Proxy, current.Proxy, outbound.MaskURL)
		next := s
		next.Proxy = proxy
		if next.Routes == nil {
			if len(next.Providers) > 0 && hasModelSettings(*current) && !hasModelSettings(next) {
				return errModelSettingsOmitted
			}
			next.Routes = current.Routes
		}
		*current = next
		return err
	})
	if err == nil {
		err = g.deleteOtherProxies(ctx, saved.Proxy)
	}
	return saved, err
}

// removal returns the entry that records the removal of the last model.
func (s Settings) removal() setting.Setting[bool] {
	return setting.New[bool](s.state, stateKind, keyRemoved)
}

// AwaitsReplacement reports, for settings without a model, whether one has been removed since GoWithoutModel.
func (s Settings) AwaitsReplacement() bool {
	isRemoved, _ := s.removal().Lookup()
	return isRemoved
}

// GoWithoutModel records that no replacement of a removed model is expected.
func (s Settings) GoWithoutModel(ctx context.Context) error {
	if !s.AwaitsReplacement() {
		return nil
	}
	return s.removal().Delete(ctx)
}
