// Package keep says how long documents stay: times by type, and holds.
//
// It guarantees that nobody erases a document before its time or under a hold, whatever their role, and that what goes
// by itself could be seen for a month before. It erases nothing on its own: the record of documents does.
package keep

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// State is what all members agree on.
type State interface {
	Get(kind, key string) (value []byte, version uint64, ok bool)
	List(kind string) map[string][]byte
	Put(ctx context.Context, kind, key string, value []byte, expect uint64) error
	Delete(ctx context.Context, kind, key string) error
}

// What is kept there.
const (
	kindKeeping = "keeping"
	keyRules    = "rules"
	kindHold    = "hold"    // by document
	kindErasing = "erasing" // by document: who asked first, where two have to
)

// Documents is the way to documents.
type Documents interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	List(ctx context.Context, q doc.Query) (doc.List, error)
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
	Erase(ctx context.Context, id doc.ID, by string) (doc.Record, error)
}

// Config says whose documents they are.
type Config struct {
	State     State
	Documents Documents
	// OnDuty says whether this member does now what one does for all.
	OnDuty func(context.Context) (duty context.Context, done func(), yes bool)
	// Tell writes down that a document was erased by itself.
	Tell   func(context.Context, doc.Deed) error
	Logger *slog.Logger
}

// Keeper keeps documents. Its methods may be called from any goroutine.
type Keeper struct {
	cfg   Config
	group *background.Group
}

const period = time.Hour // after which those are looked for that go by themselves

// Open makes a keeper; until Close it has documents erased whose time was over a month ago, where a rule says so.
func Open(cfg Config) *Keeper {
	k := &Keeper{cfg: cfg, group: background.New()}
	k.group.Every(period, func(ctx context.Context) { k.sweep(ctx, time.Now()) })
	return k
}

// Close ends that.
func (k *Keeper) Close() { k.group.Stop() }

// all is the type of the rule for documents whose type has none.
const all = "*"

// Rules gives what is set.
func (k *Keeper) Rules() (doc.Keeping, error) {
	s, _, err := k.rules()
	return s.Keeping, err
}

// stored is what is set, and since when.
type stored struct {
	doc.Keeping
	// Since says by type when a rule that erases began to cover more documents: these, too, can be seen for a month.
	Since map[string]time.Time `json:"since,omitempty"`
}

func (k *Keeper) rules() (s stored, version uint64, err error) {
	raw, version, ok := k.cfg.State.Get(kindKeeping, keyRules)
	if ok {
		if err := json.Unmarshal(raw, &s); err != nil {
			return s, version, fmt.Errorf("read how long documents stay: %w", err)
		}
	}
	return s, version, nil
}

// Limits of a legal hold in characters: one reason, and all reasons of a document.
const (
	maxHoldReason  = 1000
	maxHoldReasons = 10_000
)

// mostYears bounds a time: longer than anybody asks for.
const mostYears = 100

// Set says how long documents stay. Errors: Invalid, Conflict (somebody was faster), Unavailable.
func (k *Keeper) Set(ctx context.Context, s doc.Keeping) error { return k.set(ctx, s, time.Now()) }

func (k *Keeper) set(ctx context.Context, s doc.Keeping, now time.Time) error {
	seen := map[string]bool{}
	for _, r := range s.Rules {
		if r.Type == "" || seen[r.Type] {
			return doc.Errorf(doc.Invalid, "each type has one time: %q has none or several", r.Type)
		}
		if r.Years < 0 || r.Years > mostYears || r.Erase && r.Years == 0 {
			return doc.Errorf(doc.Invalid, "%s: use a number of years from 1 to %d", r.Type, mostYears)
		}
		seen[r.Type] = true
	}
	slices.SortFunc(s.Rules, func(a, b doc.KeepRule) int { return strings.Compare(a.Type, b.Type) })
	old, version, err := k.rules()
	if err != nil {
		return err
	}
	next := stored{Keeping: s, Since: map[string]time.Time{}}
	dropped := slices.ContainsFunc(old.Rules, func(r doc.KeepRule) bool { return !seen[r.Type] }) // its documents are others now
	for _, r := range s.Rules {
		if !r.Erase {
			continue
		}
		was, _ := ruleOf(old.Keeping, r.Type)
		if next.Since[r.Type] = old.Since[was.Type]; !was.Erase || r.Years < was.Years || r.Type == all && dropped {
			next.Since[r.Type] = now.UTC()
		}
	}
	return k.put(ctx, kindKeeping, keyRules, next, version)
}

func (k *Keeper) put(ctx context.Context, kind, key string, v any, version uint64) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return k.cfg.State.Put(ctx, kind, key, raw, version)
}

//go:embed countries.json
var countries []byte

// Countries gives the times that the law of each country asks for, by type.
func Countries() (map[string][]doc.KeepRule, error) {
	var years map[string]map[string]int
	if err := json.Unmarshal(countries, &years); err != nil {
		return nil, fmt.Errorf("read the times of countries: %w", err)
	}
	out := map[string][]doc.KeepRule{}
	for country, types := range years {
		for _, t := range slices.Sorted(maps.Keys(types)) {
			out[country] = append(out[country], doc.KeepRule{Type: t, Years: types[t]})
		}
	}
	return out, nil
}

func ruleOf(s doc.Keeping, typ string) (doc.KeepRule, bool) {
	for _, t := range []string{typ, all} {
		if i := slices.IndexFunc(s.Rules, func(r doc.KeepRule) bool { return r.Type == t }); i >= 0 {
			return s.Rules[i], true
		}
	}
	return doc.KeepRule{}, false
}

// until is the day from which a document may go that arrived at some time.
func until(r doc.KeepRule, at time.Time) time.Time {
	return time.Date(at.UTC().Year()+1+r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// May says whether somebody may erase a document now: nil, or a Conflict that says why not.
func (k *Keeper) May(ctx context.Context, r doc.Record, by string) error {
	return k.may(ctx, r, by, time.Now())
}

// CheckHold returns a Conflict if a document is under legal hold, and otherwise nil.
func (k *Keeper) CheckHold(id doc.ID) error {
	if h, ok := k.hold(id); ok {
		return doc.Errorf(doc.Conflict, "%s is on hold: %s", id, h.Reason)
	}
	return nil
}

// checkProtection returns a Conflict if a document is under legal hold or within a retention period. It also reports
// whether erasing the document needs two people.
func (k *Keeper) checkProtection(ctx context.Context, r doc.Record, now time.Time) (two bool, err error) {
	if err := k.CheckHold(r.ID); err != nil {
		return false, err
	}
	s, _, err := k.rules()
	if err != nil {
		return false, err
	}
	if last, kept := keptUntil(s.Keeping, r, now); kept {
		return false, doc.Errorf(doc.Conflict, "%s must be kept until %s", r.ID, last)
	}
	doubt, err := k.earlier(ctx, s.Keeping, r, now)
	return s.Two || doubt, err
}

func (k *Keeper) may(ctx context.Context, r doc.Record, by string, now time.Time) error {
	if r.State == doc.StateErased {
		return nil
	}
	two, err := k.checkProtection(ctx, r, now)
	if err != nil || by == self || !two {
		return err
	}
	return k.second(ctx, r.ID, by, now)
}

// keptUntil says whether the time of a revision's type still runs, and its last day.
func keptUntil(s doc.Keeping, r doc.Record, now time.Time) (last string, kept bool) {
	rule, _ := ruleOf(s, r.Kind())
	end := until(rule, r.ReceivedAt)
	return end.AddDate(0, 0, -1).Format(time.DateOnly), rule.Years > 0 && now.Before(end)
}

// earlier keeps another type from ending a document's time. Once it was done as a type, other programs may have booked it,
// and that time holds. A type that it had only before may have been misread: doubt says that one person's word is not enough.
func (k *Keeper) earlier(ctx context.Context, s doc.Keeping, r doc.Record, now time.Time) (doubt bool, err error) {
	if len(s.Rules) == 0 {
		return false, nil
	}
	revisions, err := k.cfg.Documents.Revisions(ctx, r.ID)
	if err != nil {
		return false, err
	}
	for _, was := range revisions {
		last, kept := keptUntil(s, was, now)
		if !kept || was.Kind() == "" {
			continue
		}
		if was.State == doc.StateDone {
			return false, doc.Errorf(doc.Conflict, "%s was done as %s, and so must be kept until %s", r.ID, was.Kind(), last)
		}
		doubt = true
	}
	return doubt, nil
}

// asked is a wish to erase a document, until a second person has it, too.
type asked struct {
	By string    `json:"by"`
	At time.Time `json:"at"`
}

const wishes = 30 * 24 * time.Hour // after which a wish is forgotten

// proven leaves out whom a program names behind its key: that is its own word, so that one key is one person.
func proven(by string) string {
	who, _, _ := strings.Cut(by, "/")
	return who
}

func (k *Keeper) second(ctx context.Context, id doc.ID, by string, now time.Time) error {
	raw, version, ok := k.cfg.State.Get(kindErasing, string(id))
	var first asked
	if ok && json.Unmarshal(raw, &first) == nil && now.Sub(first.At) < wishes && proven(first.By) != proven(by) {
		return k.cfg.State.Delete(ctx, kindErasing, string(id))
	}
	if err := k.put(ctx, kindErasing, string(id), asked{By: by, At: now.UTC()}, version); err != nil {
		return err
	}
	return doc.Errorf(doc.Conflict, "noted: %s is erased when a second person erases it, too", id)
}

// Waiting gives the erasures that wait for a second person, the latest first.
func (k *Keeper) Waiting(ctx context.Context) []doc.Erasing {
	out := []doc.Erasing{}
	for id, raw := range k.cfg.State.List(kindErasing) {
		var first asked
		if json.Unmarshal(raw, &first) != nil || time.Since(first.At) >= wishes {
			continue
		}
		if r, err := k.cfg.Documents.Get(ctx, doc.ID(id)); err == nil && r.State != doc.StateErased {
			out = append(out, doc.Erasing{Document: r.ID, Name: r.Name, By: first.By, At: first.At})
		}
	}
	slices.SortFunc(out, func(a, b doc.Erasing) int { return b.At.Compare(a.At) })
	return out
}

func (k *Keeper) hold(id doc.ID) (h doc.Hold, ok bool) {
	raw, _, ok := k.cfg.State.Get(kindHold, string(id))
	if ok && json.Unmarshal(raw, &h) != nil {
		h.Reason = "?" // it holds all the same
	}
	return h, ok
}

// Hold keeps a document until Release. Errors: Invalid, NotFound.
func (k *Keeper) Hold(ctx context.Context, id doc.ID, reason, by string) error {
	if reason = strings.TrimSpace(reason); reason == "" {
		return doc.Errorf(doc.Invalid, "say why: somebody will want to know in ten years")
	}
	if utf8.RuneCountInString(reason) > maxHoldReason {
		return doc.Errorf(doc.Invalid, "the reason is longer than %d characters: shorten it", maxHoldReason)
	}
	if r, err := k.cfg.Documents.Get(ctx, id); err != nil || r.State == doc.StateErased {
		return cmp.Or(err, error(doc.Errorf(doc.NotFound, "there is no document %s", id)))
	}
	_, version, _ := k.cfg.State.Get(kindHold, string(id))
	h, held := k.hold(id)
	switch {
	case !held:
		h = doc.Hold{Document: id, Reason: reason, By: by, At: time.Now().UTC()}
	case !strings.Contains("; "+h.Reason+"; ", "; "+reason+"; "): // who ends it has to know of both
		if h.Reason += "; " + reason; utf8.RuneCountInString(h.Reason) > maxHoldReasons {
			return doc.Errorf(doc.Invalid, "the document stays on hold, but the reason was not added: its reasons would exceed %d characters", maxHoldReasons)
		}
	}
	return k.put(ctx, kindHold, string(id), h, version)
}

// Release ends a hold.
func (k *Keeper) Release(ctx context.Context, id doc.ID) error {
	if _, ok := k.hold(id); !ok {
		return doc.Errorf(doc.NotFound, "%s is not on hold", id)
	}
	return k.cfg.State.Delete(ctx, kindHold, string(id))
}

// Holds gives those that are on hold, the latest first.
func (k *Keeper) Holds(ctx context.Context) []doc.Hold {
	out := []doc.Hold{}
	for id := range k.cfg.State.List(kindHold) {
		if sight.Of(ctx).Limited() {
			if _, err := k.cfg.Documents.Get(ctx, doc.ID(id)); err != nil {
				continue
			}
		}
		h, _ := k.hold(doc.ID(id))
		h.Document = doc.ID(id)
		out = append(out, h)
	}
	slices.SortFunc(out, func(a, b doc.Hold) int { return b.At.Compare(a.At) })
	return out
}
