package filing

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// phase names the step that a version of an entry announces. The step begins once that version exists.
type phase string

const (
	idle       phase = ""
	staging    phase = "staging"    // a name is claimed and files are staged; none is visible
	publishing phase = "publishing" // the PDF and then the result become visible
	recalling  phase = "recalling"  // the result and then the PDF are taken back
	notifying  phase = "notifying"  // the last of the notices becomes visible
)

// entry records what was filed for one document. That of an erased document holds no value and no name.
type entry struct {
	// Revision and UpdatedAt identify the last revision that has changed the files.
	Revision  uint64    `json:"revision"`
	UpdatedAt time.Time `json:"updated_at"`
	// Sequence is the last number that a result or notice has as its revision. SequenceAt is the time of the revision that it
	// stands for.
	Sequence   uint64    `json:"sequence,omitempty"`
	SequenceAt time.Time `json:"sequence_at,omitzero"`
	Phase      phase     `json:"phase,omitempty"`
	Staging    string    `json:"staging,omitempty"` // in the phase staging, the path of a file

	// IsFiled is set if the destination or the receiver has the version.
	IsFiled bool `json:"is_filed,omitempty"`
	version
	Fields map[string]string `json:"fields,omitempty"` // a digest of each value of the version
	// Facts is a digest of the version's result without its doubts, which depend on what Recto has learned.
	Facts string `json:"facts,omitempty"`
	// Stem is the path of the files without an extension: Name, with a number if Name was taken. NewStem is the path that the
	// last notice has given them.
	Stem    string `json:"stem,omitempty"`
	NewStem string `json:"new_stem,omitempty"`
	// Extension is that of the PDF, or of the original that takes its place.
	Extension string `json:"extension,omitempty"`
	// PDF and Result are the checksums of the files that have not been recalled.
	PDF    string `json:"pdf,omitempty"`
	Result string `json:"result,omitempty"`
	// Claims lists the claims that the document may have made.
	Claims []string `json:"claims,omitempty"`

	// IsCollected is set if the receiver certainly has the PDF. Collected holds the checksums of all PDFs that the receiver
	// may have, or whose results it may have.
	IsCollected bool     `json:"is_collected,omitempty"`
	Collected   []string `json:"collected,omitempty"`
	OwesNotice  bool     `json:"owes_notice,omitempty"`
	Notices     []file   `json:"notices,omitempty"`
	// NoticeAt is the time in the name of the last notice.
	NoticeAt time.Time `json:"notice_at,omitzero"`

	// Strays are the files of interrupted steps, which a former leader may still write.
	Strays []trace `json:"strays,omitempty"`
	// Remains are the removed files of which a bucket keeps versions.
	Remains []trace `json:"remains,omitempty"`
	// ErasedIn is the number of the first version without values. IsPurged is set once all hidden versions have been tried,
	// and Kept describes those that remain.
	ErasedIn uint64     `json:"erased_in,omitempty"`
	IsPurged bool       `json:"is_purged,omitempty"`
	Kept     *remainder `json:"kept,omitempty"`
	// IsExpired is set if retention has erased the document, so that its files have stayed.
	IsExpired bool `json:"is_expired,omitempty"`

	// KeptAgainst is the digest of the wanted version against which a person has decided to keep the files.
	KeptAgainst string `json:"kept_against,omitempty"`
	// Imported is the digest of the last filingentry.Entry that was converted.
	Imported string `json:"imported,omitempty"`
}

// version holds what the files of a document depend on.
type version struct {
	Type   string `json:"type,omitempty"`
	Name   string `json:"name,omitempty"`   // from the pattern, without an extension
	Pages  string `json:"pages,omitempty"`  // a digest
	Values string `json:"values,omitempty"` // a digest
}

func (e *entry) pdf() file    { return file{e.Stem + e.Extension, e.PDF} }
func (e *entry) result() file { return file{e.Stem + resultExtension, e.Result} }

// files returns the result and the PDF, unless they were recalled.
func (e *entry) files() []file {
	return slices.DeleteFunc([]file{e.result(), e.pdf()}, func(f file) bool { return f.Checksum == "" })
}

// claimFiles returns the files of e.Claims.
func (e *entry) claimFiles(id doc.ID) (files []file) {
	for _, name := range e.Claims {
		files = append(files, file{name, digest([]byte(id))})
	}
	return files
}

// stems returns the stems that are to stay reserved.
func (e *entry) stems() []string {
	if !e.IsFiled && !e.OwesNotice {
		return nil
	}
	return slices.DeleteFunc([]string{e.Stem, e.NewStem}, func(stem string) bool { return stem == "" })
}

// records reports whether r is the last revision that has changed the files. A merge may have given r another number.
func (e *entry) records(r doc.Record) bool { return e.Revision > 0 && e.UpdatedAt.Equal(r.UpdatedAt) }

// sequenceFor returns the revision that a result or notice about r shows. It is that of r, unless a restore has reused numbers.
func (e *entry) sequenceFor(r doc.Record) uint64 {
	if e.Sequence > 0 && e.SequenceAt.Equal(r.UpdatedAt) {
		return e.Sequence
	}
	return max(r.Revision, e.Sequence+1)
}

// isErased reports whether the entry is that of an erased document.
func (e *entry) isErased() bool { return e.ErasedIn > 0 && e.Stem == "" }

// noticeTimeFor returns the time in the name of a notice about r. It is that of r, unless the name would then precede that of
// an earlier notice, as after a restore.
func (e *entry) noticeTimeFor(r doc.Record) time.Time {
	switch {
	case !r.UpdatedAt.Before(e.NoticeAt):
		return r.UpdatedAt
	case e.SequenceAt.Equal(r.UpdatedAt): // the notice is repeated
		return e.NoticeAt
	}
	return e.NoticeAt.Add(time.Second)
}

// appendNew returns list with item, which it then holds once.
func appendNew[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
