package connect

import (
	"cmp"
	"context"
	"encoding/json"
	"io/fs"
	"maps"
	"path"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/outbound"
	"github.com/recto-edge/recto/ui"
)

// Named defines a kind of integration, such as syslog, that can connect to several external systems. The
// administrator gives each system a name and settings of type S. Named provides what all such integrations share:
// the API routes, settings page, CLI command, connection test, pausing and metrics. Unless Open is set, S implements
// System, and the cluster's leader runs the integration for every system and by default feeds it the document log.
type Named[S any] struct {
	Name    string  // such as syslog
	Summary string  // one-line description of the CLI command
	Texts   fs.FS   // en.json etc., with a group Name: title, heading, lead, add and one text per field
	Listing Listing // its place in the settings
	// Fields describes the settings in S, for the form and the CLI command.
	Fields []Field
	// Actions are further subcommands of the CLI command, and changes to the standard ones.
	Actions []Action
	// APIPath and PagePath are the path patterns of one system. The defaults are /api/v1/NAME/:name and
	// /destinations/NAME/:name.
	APIPath, PagePath string
	// Template names a template in Texts that fills the blocks of the standard panel. It may be empty.
	Template string
	// SeparateEdit gives the form that edits a system a route of its own, so that adding is audited as NAME.add.
	SeparateEdit bool
	// NoUnderscores makes the form replace the underscores in a new name.
	NoUnderscores bool
	Stage         Stage
	// Figures holds the help texts of the kind's own metrics.
	Figures map[string]string
	// Open, if set, returns a connection that runs the systems itself. The connection stores them in Entries, and gets
	// its routes from a Router. The members after Open then have no effect.
	Open func(Site) Connection

	Apart bool // true if the external systems do not receive the document log
	// Besides, if set, is called once when a node starts and returns additional routes for the kind. Its argument
	// get returns the configured, unpaused systems by name.
	Besides func(site Site, get func() map[string]S) []api.Route
	// CheckOnNode, if set, validates the settings of the named system against this node and against all unpaused
	// systems of the kind. It is called before settings are saved or tested, and by Task.CheckOnNode.
	CheckOnNode func(site Site, name string, all map[string]S) error
	// TestWithState, if set, replaces System.Test for a kind whose test depends on what it saved with Task.SaveState.
	TestWithState func(ctx context.Context, site Site, system SystemState[S]) error
	// Awaits, if set, makes the kind a Destination. It reports whether a system has yet to receive the revision r.
	// isAcknowledged reports whether the system has passed r to Task.Ack.
	Awaits func(system SystemState[S], r doc.Record, isAcknowledged bool) bool
	// Prepare, if set, completes the settings that are about to be saved. stored is zero for a new system. It lets a
	// default change for new systems only.
	Prepare func(updated, stored S) S
	// Warning, if set, returns what the command prints after it has saved settings that are valid but risky, or "".
	Warning func(S) string
	// ExtendPage, if set, adds content to the kind's page. It is called once, with the systems in order of name.
	ExtendPage func(ctx context.Context, site Site, systems []SystemState[S], view *ui.SectionPage)
	// Measure computes the metrics in Figures from the state that a system saved with Task.SaveState.
	Measure func(state json.RawMessage) map[string]float64
	// LastRuns, if set, returns the latest successful and the latest failed run of a system that works on a
	// schedule, from the state that it saved with Task.SaveState. Either may be nil.
	LastRuns func(system SystemState[S]) (success, failure *ScheduledRun)
	// Preset, if set, returns the settings of a system that the process's environment configures, if there is one.
	Preset func() (S, bool)
}

// SystemState is a configured system with the state that it last saved with Task.SaveState.
type SystemState[S any] struct {
	Name    string
	Setting S
	State   json.RawMessage // nil if the system has saved none
}

// System is the configuration of one external system, with the operations on it.
type System interface {
	DisplayAddress() string                 // display address, never containing a secret
	Check() error                           // returns Invalid if the settings can never work
	Test(ctx context.Context) error         // one connection test; the error is shown to the user
	Run(ctx context.Context, t *Task) error // runs until ctx is done; restarted after an error
}

// asSystem returns the settings of a kind without Named.Open as the System that they must be.
func asSystem(settings any) System { return settings.(System) }

// Setup is the configuration of one external system, such as a syslog server, as the API returns it. Secrets are
// left out.
type Setup struct {
	Name    string         `json:"name"`
	Setting map[string]any `json:"setting"`
	Paused  bool           `json:"paused,omitempty"`

	LastSuccess *ScheduledRun `json:"last_success,omitempty"`
	LastFailure *ScheduledRun `json:"last_failure,omitempty"`
}

// ScheduledRun is the outcome of one run of a system that works on a schedule, such as a backup.
type ScheduledRun struct {
	At    time.Time `json:"at"`
	File  string    `json:"file,omitempty"`
	Bytes int64     `json:"bytes,omitempty"`
	Error string    `json:"error,omitempty"`
}

// Trial is the result of a connection test.
type Trial struct {
	Trouble string `json:"trouble,omitempty"` // the error message; empty on success
	Cause   string `json:"cause,omitempty"`   // the code of the error, if it has one
}

// Kind returns the Kind that n defines, for registration in the list of kinds.
func (n Named[S]) Kind() Kind {
	k := Kind{Name: n.Name, Path: n.pagePath(), Files: n.Texts, Listing: n.Listing, Command: n.command(), Figures: n.Figures, Stage: n.Stage, Open: n.Open}
	if k.Open == nil {
		asSystem(*new(S)) // a mistake panics at start-up, not when the first system is added
		k.Open = func(s Site) Connection {
			c := &namedConnection[S]{Named: n, site: s, workers: background.New()}
			if n.Awaits != nil {
				return namedDestination[S]{c}
			}
			return c
		}
		k.Figures = map[string]string{"behind": "Items queued for the connection, such as document events that have not been sent."}
		maps.Copy(k.Figures, n.Figures)
	}
	return k
}

// pagePath returns the URL path to which the kind's form is submitted. A GET request is redirected to the kind's panel.
func (n Named[S]) pagePath() string { return path.Dir(n.pagePattern()) }

// pagePattern returns the path pattern below which the forms of one system are submitted.
func (n Named[S]) pagePattern() string { return cmp.Or(n.PagePath, Base+"/"+n.Name+"/:name") }

// apiPattern returns the path pattern of one system in the API.
func (n Named[S]) apiPattern() string { return cmp.Or(n.APIPath, "/api/v1/"+n.Name+"/:name") }

// systemEntry is the configuration of one external system, such as a syslog server, as stored in the cluster's
// shared state.
type systemEntry[S any] struct {
	Setting S    `json:"setting"`
	Paused  bool `json:"paused,omitempty"`
	// Made is when the system was added.
	Made time.Time `json:"made"`
	// By identifies who last saved the settings.
	By    string          `json:"by"`
	From  record.Position `json:"from"`           // end of the log when the system was added
	Saved logTimestamp    `json:"saved,omitzero"` // last change of the settings; zero if never changed
}

// logTimestamp locates a moment in the document log. At is the time, and End is the position that the log had
// reached at or shortly before that time.
type logTimestamp struct {
	At  time.Time       `json:"at"`
	End record.Position `json:"end"`
}

// lastSaved returns when the external system's settings were last saved, and the position that the document log
// had reached then. If the settings were never changed, it returns the values from when the system was added.
func (e systemEntry[S]) lastSaved() logTimestamp {
	if e.Saved.At.IsZero() {
		return logTimestamp{e.Made, e.From}
	}
	return e.Saved
}

// namedConnection runs one kind of integration, such as syslog, on a node. It manages all the external systems
// that are configured for that kind. It implements Connection and Service.
type namedConnection[S any] struct {
	Named[S]
	site    Site
	workers *background.Group
}

// Start runs the configured external systems in the background whenever this node is the leader.
func (s *namedConnection[S]) Start() {
	s.workers.Every(time.Second, func(ctx context.Context) { s.site.RunForEachSystem(ctx, s.Name, s.runSystem) })
	if s.Preset != nil {
		s.workers.Go(s.followPreset)
	}
}

// Stop stops all running systems and waits for them to exit.
func (s *namedConnection[S]) Stop() { s.workers.Stop() }

// activeSettings returns the settings of the configured, unpaused systems by name.
func (s *namedConnection[S]) activeSettings() map[string]S { return s.Settings(s.site) }

// Stored implements Service.
func (s *namedConnection[S]) Stored(_ context.Context, name string) (S, error) {
	e, _, err := s.systems(s.site).Load(name)
	return e.Setting, err
}

// systems returns a handle for the stored configurations of all external systems of this kind, keyed by system
// name. s supplies the cluster's shared state, in which they are stored.
func (n Named[S]) systems(s Site) Entries[systemEntry[S]] {
	return NewEntries[systemEntry[S]](s.State, n.Name)
}

// setSystem adds the external system with the given name, or updates it if it exists. in holds the settings, which
// are validated first; a secret that is left empty keeps its stored value. by identifies the user who makes the
// change.
func (s *namedConnection[S]) setSystem(ctx context.Context, name string, in S, by string) error {
	if err := CheckName(name); err != nil {
		return err
	}
	e, version, err := s.systems(s.site).Load(name)
	if err != nil { // missing or unreadable: create it
		end, err := s.site.Log.End(ctx)
		if err != nil {
			return err
		}
		e = systemEntry[S]{Made: time.Now().UTC(), From: end}
	} else {
		e.Saved = logTimestamp{time.Now().UTC(), e.lastSaved().End}
		endCtx, cancel := context.WithTimeout(ctx, savePeriod)
		defer cancel()
		if end, err := s.site.Log.End(endCtx); err == nil { // settings can be changed while the log is unavailable
			e.Saved.End = end
		}
	}
	stored := e.Setting
	if e.Setting, err = s.withSecrets(in, stored); err != nil {
		return err
	}
	if s.Prepare != nil {
		e.Setting = s.Prepare(e.Setting, stored)
	}
	if err := asSystem(e.Setting).Check(); err != nil {
		return err
	}
	if err := cmp.Or(s.checkOnNode(name, e.Setting), s.checkSelectors(ctx, e.Setting, stored)); err != nil {
		return err
	}
	e.By = by
	return s.systems(s.site).At(name).Put(ctx, e, version)
}

// checkOnNode calls Named.CheckOnNode, if the kind has one, for the named system with the given settings.
func (s *namedConnection[S]) checkOnNode(name string, settings S) error {
	if s.CheckOnNode == nil {
		return nil
	}
	all := s.activeSettings()
	all[name] = settings
	return s.CheckOnNode(s.site, name, all)
}

// Remove implements Service.
func (s *namedConnection[S]) Remove(ctx context.Context, name string) error {
	return s.systems(s.site).Remove(ctx, name)
}

// Pause implements Service.
func (s *namedConnection[S]) Pause(ctx context.Context, name string, paused bool) error {
	return s.systems(s.site).Change(ctx, name, func(e *systemEntry[S]) { e.Paused = paused })
}

// testSystem runs the connection test of the named system. A failed test is reported in the result, not as an
// error. A successful test ends the delay after refused credentials.
func (s *namedConnection[S]) testSystem(ctx context.Context, name string) (Trial, error) {
	e, _, err := s.systems(s.site).Load(name)
	if err != nil {
		return Trial{}, err
	}
	if err = s.checkOnNode(name, e.Setting); err == nil && s.TestWithState != nil {
		err = s.TestWithState(ctx, s.site, SystemState[S]{name, e.Setting, s.site.loadCheckpoint(s.Name, name, e.Made, e.From).Note})
	} else if err == nil {
		err = asSystem(e.Setting).Test(ctx)
	}
	if err != nil {
		return Trial{Trouble: err.Error(), Cause: CauseCode(err)}, nil
	}
	return Trial{}, s.site.clearRefusal(ctx, s.Name, name)
}

// Settings returns the settings of all external systems of this kind that are not paused, keyed by system name. s
// supplies the cluster's shared state, in which they are stored.
func (n Named[S]) Settings(s Site) map[string]S {
	out := map[string]S{}
	for _, e := range n.systems(s).List("") {
		if e.Err == nil && !e.Value.Paused { // Now reports unreadable entries
			out[e.Key] = e.Value.Setting
		}
	}
	return out
}

// listSystems returns the configuration of all systems, sorted by name, without secrets.
func (s *namedConnection[S]) listSystems() ([]Setup, error) {
	out := []Setup{}
	for _, entry := range s.systems(s.site).List("") {
		name, e := entry.Key, entry.Value
		if entry.Err != nil {
			out = append(out, Setup{Name: name, Setting: map[string]any{}})
			continue
		}
		setting, err := s.withoutSecrets(e.Setting)
		if err != nil {
			return nil, err
		}
		setup := Setup{Name: name, Setting: setting, Paused: e.Paused}
		if s.LastRuns != nil {
			state := s.site.loadCheckpoint(s.Name, name, e.Made, e.From).Note
			setup.LastSuccess, setup.LastFailure = s.LastRuns(SystemState[S]{Name: name, Setting: e.Setting, State: state})
		}
		out = append(out, setup)
	}
	return out, nil
}

// withoutSecrets returns the JSON fields of settings, without the secrets and with masked URLs.
func (n Named[S]) withoutSecrets(settings S) (map[string]any, error) {
	fields, err := toJSONMap(settings)
	for _, f := range n.Fields {
		if text, ok := fields[f.Name].(string); ok && f.Form == Text {
			fields[f.Name] = f.maskText(text)
		} else if f.Form == Secret {
			delete(fields, f.Name)
		}
	}
	return fields, err
}

// withSecrets returns the updated settings with each empty secret and masked URL filled in from the stored settings.
func (n Named[S]) withSecrets(updated, stored S) (out S, err error) {
	setting, err := toJSONMap(updated)
	if err != nil {
		return updated, err
	}
	old, err := toJSONMap(stored)
	if err != nil {
		return updated, err
	}
	for _, f := range n.Fields {
		if secret, exists := old[f.Name]; f.Form == Secret && exists && (setting[f.Name] == nil || setting[f.Name] == "") {
			setting[f.Name] = secret
		}
		if text, ok := setting[f.Name].(string); ok && f.Form == Text {
			storedText, _ := old[f.Name].(string)
			if setting[f.Name], err = outbound.UnmaskURL(text, storedText, f.maskText); err != nil {
				return updated, err
			}
		}
	}
	return n.settingsFromMap(setting)
}

// settingsFromMap converts a map of JSON fields to an S.
func (n Named[S]) settingsFromMap(fields map[string]any) (out S, err error) {
	raw, err := json.Marshal(fields)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	return out, err
}

// toJSONMap converts v to a map of its JSON fields.
func toJSONMap(v any) (map[string]any, error) {
	out := map[string]any{}
	raw, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	return out, err
}
