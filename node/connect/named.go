package connect

import (
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/record"
)

// Named makes a Kind of which each system has a name, is set by an S, and follows the document log.
// Calls, page, command, trial, pause and metrics are the same for all such kinds, and one member works
// for all.
type Named[S System] struct {
	Name    string // syslog
	Summary string // of the command
	Texts   fs.FS  // en.json and so on, with the group Name: title, lead, add, none, and one text for each field
	Fields  []Field
	Apart   bool // its systems do not follow the document log
	// Besides is called once when a node starts. get gives the systems that are set and not paused, by name; what it
	// returns are routes that the kind has besides.
	Besides func(site Site, get func() map[string]S) []api.Route
	// Figures are metrics that the kind has besides, and Measure gives them from what a system kept with Task.Keep.
	Figures map[string]string
	Measure func(kept json.RawMessage) map[string]float64
}

// System is the setting of one system, and what is done with it.
type System interface {
	At() string                             // where it is, never with a secret
	Check() error                           // Invalid, when it can never work
	Test(ctx context.Context) error         // once; its error is shown with its cause
	Run(ctx context.Context, t *Task) error // until ctx ends; after an error it begins again
}

// Field is one entry of the form. The command takes the first one as an argument and the others as flags.
type Field struct {
	Name, Example string // Name as the JSON of S has it
	About         string // for the help of the command
	Form          Form
}

// Form is how a field is typed.
type Form string

// The forms. A secret is never shown, and one that is left empty stays.
const (
	Text   Form = "text"
	Secret Form = "secret"
	List   Form = "list"
	File   Form = "file" // the flag names a file that has the text
)

// Setup is a system as the API shows it, without secrets.
type Setup struct {
	Name    string         `json:"name"`
	Setting map[string]any `json:"setting"`
	Paused  bool           `json:"paused,omitempty"`
}

// Trial is what a system made of a test.
type Trial struct {
	Trouble string `json:"trouble,omitempty"` // empty: it works
}

// Kind gives it for the list of kinds.
func (n Named[S]) Kind() Kind {
	figures := map[string]string{"behind": "Changes of documents that it has not been told."}
	maps.Copy(figures, n.Figures)
	return Kind{
		Name: n.Name, Path: n.path(), Files: n.Texts,
		Command: Command{Args: "[add NAME ADDRESS | ls | test | pause | resume | rm NAME]", Summary: n.Summary, Run: n.run},
		Figures: figures,
		Open:    func(s Site) Connection { return &systems[S]{Named: n, site: s, readers: background.New()} },
	}
}

func (n Named[S]) path() string { return Base + "/" + n.Name }

// entry is a system in the shared state.
type entry[S System] struct {
	Setting S               `json:"setting"`
	Paused  bool            `json:"paused,omitempty"`
	Made    time.Time       `json:"made"`
	By      string          `json:"by"`
	From    record.Position `json:"from"`           // end of the log then
	Saved   moment          `json:"saved,omitzero"` // of this setting, when it is not the first
}

// moment is a time, and where the log ended then or earlier.
type moment struct {
	At  time.Time       `json:"at"`
	End record.Position `json:"end"`
}

// saved says since when the setting holds.
func (e entry[S]) saved() moment {
	if e.Saved.At.IsZero() {
		return moment{e.Made, e.From}
	}
	return e.Saved
}

// systems are those of one kind.
type systems[S System] struct {
	Named[S]
	site    Site
	readers *background.Group
}

// Start implements Connection.
func (s *systems[S]) Start() {
	s.readers.Every(time.Second, func(ctx context.Context) { s.site.Each(ctx, s.Name, s.work) })
}

// Stop implements Connection.
func (s *systems[S]) Stop() { s.readers.Stop() }

// live gives the settings that hold now.
func (s *systems[S]) live() map[string]S { return s.Settings(s.site) }

func (s *systems[S]) get(name string) (e entry[S], version uint64, err error) {
	raw, version, ok := s.site.State.Get(s.Name, name)
	if !ok {
		return e, 0, doc.Errorf(doc.NotFound, "there is no %s %q: recto %s ls shows them", s.Name, name, s.Name)
	}
	if err = json.Unmarshal(raw, &e); err != nil {
		err = doc.Errorf(doc.Unavailable, "its setting cannot be read on this member: add it again")
	}
	return e, version, err
}

func (s *systems[S]) put(ctx context.Context, name string, e entry[S], version uint64) error {
	raw, err := json.Marshal(e)
	if err != nil {
		return fmt.Errorf("keep %s %s: %w", s.Name, name, err)
	}
	return s.site.State.Put(ctx, s.Name, name, raw, version)
}

var nameForm = regexp.MustCompile(`^[a-z0-9][a-z0-9_-]{0,62}$`)

// set adds a system, or changes it.
func (s *systems[S]) set(ctx context.Context, name string, in S, by string) error {
	if !nameForm.MatchString(name) {
		return doc.Errorf(doc.Invalid, "name %q: use lower-case letters, digits, - and _", name)
	}
	e, version, err := s.get(name)
	if err != nil { // there is none, or none that can be read here
		end, err := s.site.Log.End(ctx)
		if err != nil {
			return err
		}
		e = entry[S]{Made: time.Now().UTC(), From: end}
	} else {
		e.Saved = moment{time.Now().UTC(), e.saved().End}
		ask, cancel := context.WithTimeout(ctx, savePeriod)
		defer cancel()
		if end, err := s.site.Log.End(ask); err == nil { // a setting can be changed without the log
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
	return s.put(ctx, name, e, version)
}

func (s *systems[S]) remove(ctx context.Context, name string) error {
	if _, _, there := s.site.State.Get(s.Name, name); !there {
		_, _, err := s.get(name)
		return err
	}
	if err := s.site.State.Delete(ctx, s.Name, name); err != nil {
		return err
	}
	return s.site.State.Delete(ctx, s.Name+progressSuffix, name)
}

func (s *systems[S]) pause(ctx context.Context, name string, paused bool) error {
	e, version, err := s.get(name)
	if err != nil {
		return err
	}
	e.Paused = paused
	return s.put(ctx, name, e, version)
}

// test tries a system. That it does not work is an answer and no error.
func (s *systems[S]) test(ctx context.Context, name string) (Trial, error) {
	e, _, err := s.get(name)
	if err != nil {
		return Trial{}, err
	}
	if err := e.Setting.Test(ctx); err != nil {
		return Trial{Trouble: err.Error()}, nil
	}
	return Trial{}, nil
}

// Settings gives those that are set and not paused, by name.
func (n Named[S]) Settings(s Site) map[string]S {
	out := map[string]S{}
	for name, raw := range s.State.List(n.Name) {
		var e entry[S]
		if json.Unmarshal(raw, &e) == nil && !e.Paused { // Now says that one cannot be read
			out[name] = e.Setting
		}
	}
	return out
}

func (s *systems[S]) list() ([]Setup, error) {
	out := []Setup{}
	all := s.site.State.List(s.Name)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		e, _, err := s.get(name)
		if err != nil {
			out = append(out, Setup{Name: name, Setting: map[string]any{}})
			continue
		}
		setting, err := object(e.Setting)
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

// withSecrets gives a setting with the secrets of before where it has none.
func (n Named[S]) withSecrets(now, before S) (out S, err error) {
	setting, err := object(now)
	if err != nil {
		return now, err
	}
	old, err := object(before)
	if err != nil {
		return now, err
	}
	for _, f := range n.Fields {
		if secret, there := old[f.Name]; f.Form == Secret && there && (setting[f.Name] == nil || setting[f.Name] == "") {
			setting[f.Name] = secret
		}
	}
	return n.setting(setting)
}

// setting makes an S of its fields.
func (n Named[S]) setting(fields map[string]any) (out S, err error) {
	raw, err := json.Marshal(fields)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	return out, err
}

// object gives a setting as its JSON has it.
func object(v any) (map[string]any, error) {
	out := map[string]any{}
	raw, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(raw, &out)
	}
	return out, err
}
