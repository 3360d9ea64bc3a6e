package audit

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Place is how far another system has the journal.
type Place struct {
	Since time.Time         `json:"since"` // older deeds are not given
	Told  map[string]uint64 `json:"told"`  // number of the last entry that was given, by member
}

// Feed gives the journal to another system, from a place on, each member's entries in their order.
type Feed struct {
	j     *Journal
	place Place
	seen  map[string]time.Time // objects that were read, and the day that they are of
	ahead map[string][]line    // entries that were read before the one in front of them
}

// Follow begins behind a place; the zero one is now.
func (j *Journal) Follow(p Place) *Feed {
	if p.Since.IsZero() {
		p.Since = time.Now().UTC()
	}
	told := map[string]uint64{}
	for member, n := range p.Told {
		told[member] = n
	}
	return &Feed{j: j, place: Place{p.Since, told}, seen: map[string]time.Time{}, ahead: map[string][]line{}}
}

const (
	mostWait = 5 * time.Minute // for an entry behind which there are others
	longest  = 24 * time.Hour  // that something takes which is written down with the day that it began on
)

// Next returns the new events and the place after them. An intent is among them if its outcome is not.
func (f *Feed) Next(ctx context.Context) ([]doc.Deed, Place, error) {
	now := time.Now().UTC()
	days, err := f.j.days(ctx)
	if err != nil {
		return nil, f.place, err
	}
	first := f.place.Since.Add(-longest).Format(time.DateOnly)
	for _, day := range days {
		at, err := time.Parse(time.DateOnly, day)
		if err != nil || day < first {
			continue
		}
		if err := f.read(ctx, at); err != nil {
			return nil, f.place, err
		}
	}
	var out []doc.Deed
	for member, lines := range f.ahead {
		slices.SortFunc(lines, func(a, b line) int { return cmp.Compare(a.Number, b.Number) })
		for len(lines) > 0 {
			l, told := lines[0], f.place.Told[member]
			if told > 0 && l.Number > told+1 && now.Sub(l.At) < mostWait {
				break // the one before comes in a moment
			}
			if lines = lines[1:]; l.Number > told {
				f.place.Told[member] = l.Number
				out = append(out, l.Deeds...)
			}
		}
		f.ahead[member] = lines
	}
	f.forget(now)
	out = dropCompletedIntents(out)
	slices.SortStableFunc(out, func(a, b doc.Deed) int { return a.At.Compare(b.At) })
	told := map[string]uint64{}
	for member, n := range f.place.Told {
		told[member] = n
	}
	return out, Place{f.place.Since, told}, nil
}

// forget moves the beginning on: what is older has been given.
func (f *Feed) forget(now time.Time) {
	for _, lines := range f.ahead {
		if len(lines) > 0 {
			return
		}
	}
	f.place.Since = now.Add(-mostWait)
	for key, day := range f.seen {
		if day.Add(3 * longest).Before(now) {
			delete(f.seen, key)
		}
	}
}

func (f *Feed) read(ctx context.Context, day time.Time) error {
	keys, err := f.j.keys(ctx, day, "")
	if err != nil {
		return err
	}
	for _, key := range keys {
		if _, known := f.seen[key]; known {
			continue
		}
		lines, err := f.j.object(ctx, key)
		if doc.CodeOf(err) == doc.NotFound {
			continue // brought together with others: read as that the next time
		}
		if err != nil {
			return err
		}
		f.seen[key] = day
		for _, l := range lines {
			if l.Number > f.place.Told[l.Member] && (f.place.Told[l.Member] > 0 || !l.At.Before(f.place.Since)) {
				f.ahead[l.Member] = append(f.ahead[l.Member], l)
			}
		}
	}
	return nil
}
