package audit

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/doc"
)

// maxObject bounds an object of deeds in bytes: the deeds of a day of one member.
const maxObject = 256 << 20

// Read gives the deeds that q asks for, the latest first, and says whether there are more.
func (j *Journal) Read(ctx context.Context, q doc.DeedQuery) (deeds []doc.Deed, more bool, err error) {
	for d, err := range j.All(ctx, q) {
		if err != nil {
			return nil, false, err
		}
		if len(deeds) == q.Limit {
			return deeds, true, nil
		}
		deeds = append(deeds, d)
	}
	return deeds, false, nil
}

// All is Read without a limit: it holds one day at a time. An error ends it.
func (j *Journal) All(ctx context.Context, q doc.DeedQuery) iter.Seq2[doc.Deed, error] {
	return func(yield func(doc.Deed, error) bool) {
		days, err := j.days(ctx)
		if err != nil {
			yield(doc.Deed{}, err)
			return
		}
		for _, day := range slices.Backward(days) {
			at, err := time.Parse(time.DateOnly, day)
			if err != nil || at.Add(24*time.Hour).Before(q.From) || !q.To.IsZero() && !at.Before(q.To) {
				continue
			}
			all, err := j.day(ctx, at)
			if err != nil {
				yield(doc.Deed{}, err)
				return
			}
			for _, d := range slices.Backward(all) {
				if q.Matches(d) && !yield(d, nil) {
					return
				}
			}
		}
	}
}

// days names the days of which there are deeds, oldest first.
func (j *Journal) days(ctx context.Context) ([]string, error) {
	var out []string
	for after := ""; ; {
		next := ""
		err := j.cfg.Store.List(ctx, prefix, after, func(i blob.Info) error {
			next, _, _ = strings.Cut(strings.TrimPrefix(i.Key, prefix), "/")
			return blob.Stop
		})
		if err != nil {
			return nil, fmt.Errorf("read who did what: %w", err)
		}
		if next == "" {
			return out, nil
		}
		out = append(out, next)
		after = prefix + next + "/z" // behind all of that day: their names begin with digits
	}
}

// day gives the deeds of a day, oldest first, of all members. What stands in two objects, because one was not removed
// yet, is given once.
func (j *Journal) day(ctx context.Context, at time.Time) ([]doc.Deed, error) {
	lines, err := j.lines(ctx, at, "")
	if err != nil {
		return nil, err
	}
	var out []doc.Deed
	for _, l := range lines {
		out = append(out, l.Deeds...)
	}
	slices.SortStableFunc(out, func(a, b doc.Deed) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.By, b.By)) })
	return slices.Compact(dropCompletedIntents(out)), nil
}

// line is an entry as it stands in an object.
type line struct {
	entry
	raw []byte
	key string // of the object
}

// lines gives the entries of a day, of all members or of one.
func (j *Journal) lines(ctx context.Context, at time.Time, member string) ([]line, error) {
	keys, err := j.keys(ctx, at, member)
	if err != nil {
		return nil, err
	}
	var out []line
	for _, key := range keys {
		some, err := j.object(ctx, key)
		if doc.CodeOf(err) == doc.NotFound {
			return j.lines(ctx, at, member) // brought together with others meanwhile
		}
		if err != nil {
			return nil, err
		}
		out = append(out, some...)
	}
	return out, nil
}

func (j *Journal) object(ctx context.Context, key string) ([]line, error) {
	raw, err := blob.ReadAll(ctx, j.cfg.Store, key, maxObject)
	if err != nil {
		return nil, fmt.Errorf("read who did what: %w", err)
	}
	return linesOf(key, raw)
}

func linesOf(key string, raw []byte) ([]line, error) {
	var out []line
	for text := range bytes.Lines(raw) {
		l := line{raw: bytes.TrimSuffix(text, []byte("\n")), key: key}
		err := json.Unmarshal(l.raw, &l.entry)
		if err == nil && l.Number == 0 {
			l.Deeds = make([]doc.Deed, 1)
			err = json.Unmarshal(l.raw, &l.Deeds[0])
		}
		if err != nil {
			return nil, fmt.Errorf("read who did what, in %s: %w", key, err)
		}
		out = append(out, l)
	}
	return out, nil
}

// keys names the objects of a day, of all members or of one.
func (j *Journal) keys(ctx context.Context, at time.Time, member string) ([]string, error) {
	var keys []string
	err := j.cfg.Store.List(ctx, folder(at), "", func(i blob.Info) error {
		if member == "" || strings.Contains(i.Key, "-"+member+"-") {
			keys = append(keys, i.Key)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read who did what: %w", err)
	}
	return keys, nil
}

// tidy brings the deeds that this member wrote on each past day together in one object.
func (j *Journal) tidy(ctx context.Context) {
	days, err := j.days(ctx)
	today := time.Now().UTC().Format(time.DateOnly)
	for _, day := range days {
		at, bad := time.Parse(time.DateOnly, day)
		if err != nil || bad != nil || day >= today {
			continue
		}
		err = j.join(ctx, at)
	}
	if err != nil && ctx.Err() == nil {
		j.cfg.Logger.Warn("the journal of past days is not tidied up; it is complete all the same", "error", err)
	}
}

func (j *Journal) join(ctx context.Context, day time.Time) error {
	keys, err := j.keys(ctx, day, j.cfg.Member)
	if err != nil || len(keys) < 2 {
		return err
	}
	lines, err := j.lines(ctx, day, j.cfg.Member)
	if err != nil || len(lines) == 0 {
		return err
	}
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Or(cmp.Compare(a.Number, b.Number), bytes.Compare(a.raw, b.raw)) })
	lines = slices.CompactFunc(lines, func(a, b line) bool { return bytes.Equal(a.raw, b.raw) })
	var body bytes.Buffer
	for _, l := range lines {
		body.Write(append(l.raw, '\n'))
	}
	joined := j.key(lines[0].Deeds[0].At, body.Bytes())
	if err := j.cfg.Store.Put(ctx, joined, bytes.NewReader(body.Bytes()), int64(body.Len())); err != nil {
		return fmt.Errorf("bring together who did what: %w", err)
	}
	for _, key := range keys {
		if key == joined {
			continue
		}
		if err := j.cfg.Store.Delete(ctx, key); err != nil {
			return fmt.Errorf("remove what was brought together: %w", err)
		}
	}
	return nil
}
