package filing

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"
)

// trace lets a file be found again without recording its name, which holds values of a document that may be erased.
type trace struct {
	// Trail has a hash of each part of the path. The hashes are too short to identify a name, but lead to few files.
	Trail    string `json:"trail"`
	Checksum string `json:"sha256,omitempty"`
	// Until is when a stray is no longer looked for, or when the lock of a remaining version ends.
	Until time.Time `json:"until,omitzero"`
}

const trailDigits = 4

func trailOf(name string) string {
	parts := strings.Split(name, "/")
	for i, part := range parts {
		parts[i] = digest([]byte(part))[:trailDigits]
	}
	return strings.Join(parts, "/")
}

func (t trace) leadsTo(f file) bool { return t.Checksum == f.Checksum && t.Trail == trailOf(f.Name) }

// withTrace returns traces with one trace of f.
func withTrace(traces []trace, f file, until time.Time) []trace {
	traces = slices.DeleteFunc(slices.Clone(traces), func(t trace) bool { return t.leadsTo(f) })
	return append(traces, trace{trailOf(f.Name), f.Checksum, until})
}

// follow returns the files to which t may lead. Their content is not checked.
func (t trace) follow(ctx context.Context, list func(context.Context, string) ([]string, error)) ([]file, error) {
	found := []file{{".", t.Checksum}}
	for hash := range strings.SplitSeq(t.Trail, "/") {
		var next []file
		for _, dir := range found {
			names, err := list(ctx, dir.Name)
			if err != nil {
				return nil, err
			}
			for _, name := range names {
				if trailOf(name) == hash {
					next = append(next, file{path.Join(dir.Name, name), t.Checksum})
				}
			}
		}
		found = next
	}
	return found, nil
}
