package connect

import (
	"context"
	"encoding/json"
	"io/fs"
	"maps"
	"regexp"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Named defines a kind of connection, such as syslog, of which the administrator can configure several named
// instances (systems), each with settings of type S. It provides the API routes, page, command, connection test,
// pausing and metrics that all such kinds share. The leader runs all systems, which by default follow the document
// log.
type Named[S System] struct {
	Name    string // such as syslog
	Summary string // of the command
	Texts   fs.FS  // en.json etc., with a group Name: title, lead, add, none and one text per field
	Fields  []Field
	Apart   bool // its systems do not follow the document log
	// Besides, if set, is called once when a node starts and returns additional routes for the kind. Its argument
	// get returns the configured, unpaused systems by name.
	Besides func(site Site, get func() map[string]S) []api.Route
	// Figures holds the help texts of the kind's additional metrics. Measure computes them from the state that a
	// system saved with Task.SaveState.
	Figures map[string]string
	Measure func(state json.RawMessage) map[string]float64
}

// System is the configuration of one external system, with the operations on it.
type System interface {
	At() string                             // display address, never containing a secret
	Check() error                           // returns Invalid if the settings can never work
	Test(ctx context.Context) error         // one connection test; the error is shown to the user
	Run(ctx context.Context, t *Task) error // runs until ctx is done; restarted after an error
}

// Field describes one setting in the form and the command of a Named kind. The command takes the first field as an
// argument and the others as flags.
type Field struct {
	Name, Example string // Name is the JSON key in S
	About         string // help text for the command
	Form          InputType
}

// InputType is how the value of a Field is entered.
type InputType string

// The input types. A secret is never displayed, and leaving it empty keeps the stored value.
const (
	Text   InputType = "text"
	Secret InputType = "secret"
	List   InputType = "list"
	File   InputType = "file" // the flag names a file that contains the value
)

// Setup is the configuration of a system as the API returns it, without secrets.
type Setup struct {
	Name    string         `json:"name"`
	Setting map[string]any `json:"setting"`
	Paused  bool           `json:"paused,omitempty"`
}

// Trial is the result of a connection test.
type Trial struct {
	Trouble string `json:"trouble,omitempty"` // the error message; empty on success
}

// Kind returns the Kind that n defines, for registration in the list of kinds.
func (n Named[S]) Kind() Kind {
	figures := map[string]string{"behind": "Items queued for the connection, such as document events that have not been sent."}
	maps.Copy(figures, n.Figures)
	return Kind{
		Name: n.Name, Path: n.pagePath(), Files: n.Texts,
		Command: n.command(),
		Figures: figures,
		Open:    func(s Site) Connection { return &namedConnection[S]{Named: n, site: s, workers: background.New()} },
	}
}

// pagePath returns the URL path of the kind's settings page.
func (n Named[S]) pagePath() string { return Base + "/" + n.Name }

// systemEntry is the stored configuration of one system in the shared state.
type systemEntry[S System] struct {
	Setting S               `json:"setting"`
	Paused  bool            `json:"paused,omitempty"`
	Made    time.Time       `json:"made"`
	By      string          `json:"by"`
	From    record.Position `json:"from"`           // end of the log when the system was added
	Saved   logTimestamp    `json:"saved,omitzero"` // last change of the settings; zero if never changed
}

// logTimestamp is a time together with the end of the document log at or before that time.
type logTimestamp struct {
	At  time.Time       `json:"at"`
	End record.Position `json:"end"`
}

// lastSaved returns the time and log position at which the current settings were saved.
func (e systemEntry[S]) lastSaved() logTimestamp {
	if e.Saved.At.IsZero() {
		return logTimestamp{e.Made, e.From}
	}
	return e.Saved
}

// namedConnection implements Connection for a kind of connection that is defined with Named, and manages all its
// configured external systems.
type namedConnection[S System] struct {
	Named[S]
	site    Site
	workers *background.Group
}

// Start runs the configured external systems in the background whenever this node is the leader.
func (s *namedConnection[S]) Start() {
	s.workers.Every(time.Second, func(ctx context.Context) { s.site.RunForEachSystem(ctx, s.Name, s.runSystem) })
}

// Stop stops all running systems and waits for them to exit.
func (s *namedConnection[S]) Stop() { s.workers.Stop() }

// activeSettings returns the settings of the configured, unpaused systems by name.
func (s *namedConnection[S]) activeSettings() map[string]S { return s.Settings(s.site) }

// loadEntry returns the stored entry of the named system and its version. Errors: NotFound, Unavailable if it
// cannot be decoded.
func (s *namedConnection[S]) loadEntry(name string) (e systemEntry[S], version uint64, err error) {
	e, version, err = s.systems(s.site).At(name).Get()
	if version == 0 {
		return e, 0, doc.Errorf(doc.NotFound, "there is no %s %q: recto %s ls shows them", s.Name, name, s.Name)
	}
	if err != nil {
		err = doc.Errorf(doc.Unavailable, "its settings cannot be read on this node: add it again")
	}
	return e, version, err
}

// systems returns the stored entries of the kind's systems, by name.
func (n Named[S]) systems(s Site) setting.Group[systemEntry[S]] {
	return setting.NewGroup[systemEntry[S]](s.State, n.Name)
}

var systemNamePattern = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)

// setSystem validates the settings and adds or updates the named system. Secrets that are left empty keep their
// stored values.
func (s *namedConnection[S]) setSystem(ctx context.Context, name string, in S, by string) error {
	if !systemNamePattern.MatchString(name) {
		return doc.Errorf(doc.Invalid, "name %q: use lower-case letters, digits, - and _", name)
	}
	e, version, err := s.loadEntry(name)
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
	if e.Setting, err = s.withSecrets(in, e.Setting); err != nil {
		return err
	}
	if err := e.Setting.Check(); err != nil {
		return err
	}
	e.By = by
	return s.systems(s.site).At(name).Put(ctx, e, version)
}

// removeSystem deletes the named system and its saved progress. Errors: NotFound.
func (s *namedConnection[S]) removeSystem(ctx context.Context, name string) error {
	if !s.systems(s.site).At(name).Exists() {
		_, _, err := s.loadEntry(name)
		return err
	}
	if err := s.systems(s.site).At(name).Delete(ctx); err != nil {
		return err
	}
	return s.site.checkpointOf(s.Name, name).Delete(ctx)
}

// setPaused pauses or resumes the named system.
func (s *namedConnection[S]) setPaused(ctx context.Context, name string, paused bool) error {
	e, version, err := s.loadEntry(name)
	if err != nil {
		return err
	}
	e.Paused = paused
	return s.systems(s.site).At(name).Put(ctx, e, version)
}

// testSystem runs the connection test of the named system. A failed test is reported in the result, not as an
// error.
func (s *namedConnection[S]) testSystem(ctx context.Context, name string) (Trial, error) {
	e, _, err := s.loadEntry(name)
	if err != nil {
		return Trial{}, err
	}
	if err := e.Setting.Test(ctx); err != nil {
		return Trial{Trouble: err.Error()}, nil
	}
	return Trial{}, nil
}

// Settings returns the settings of the kind's configured, unpaused systems by name.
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
		setting, err := toJSONMap(e.Setting)
		if err != nil {
			return nil, err
		}
		for _, f := range s.Fields {
			if f.Form == Secret {
				delete(setting, f.Name)
			}
		}
		out = append(out, Setup{Name: name, Setting: setting, Paused: e.Paused})
	}
	return out, nil
}

// withSecrets returns the updated settings with each empty secret filled in from the stored settings.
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
