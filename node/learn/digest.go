package learn

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/digestcodec"
)

// DigestName is the name under which the document index stores the result of Digest. Raise its number when a change
// alters what summariseTeacher returns or how it is encoded: each node then derives the digests again, once.
const DigestName = "learn4"

// Digest returns what a Learner needs to know of r at start-up, or nil if r teaches nothing.
func Digest(r doc.Record, _ []byte) []byte {
	s := summariseTeacher(r)
	if s.typeName == "" {
		return nil
	}
	return digestcodec.Encode(s.code)
}

// teacherSummary is what a Learner knows of every teacher, including those that are too old to be remembered.
type teacherSummary struct {
	typeName      string // empty if the document teaches nothing
	at            time.Time
	reviewed      bool
	isUnconfirmed bool
	verdicts      []verdict
}

// summariseTeacher returns the summary of the revision r.
func summariseTeacher(r doc.Record) teacherSummary {
	s := teacherSummary{typeName: teachingType(r), reviewed: r.Review != nil, isUnconfirmed: isUnconfirmed(r)}
	if s.at, _ = taughtAt(r); s.reviewed {
		s.verdicts = verdictsOf(r)
	}
	return s
}

func (s *teacherSummary) code(c *digestcodec.Codec) {
	c.Strings(&s.typeName)
	c.Time(&s.at)
	c.Flags(&s.reviewed, &s.isUnconfirmed)
	digestcodec.Slice(c, &s.verdicts, func(v *verdict, c *digestcodec.Codec) {
		c.Strings(&v.model, &v.value, &v.label, &v.sample.Group, &v.sample.Field)
		c.Flags(&v.known, &v.sample.Right)
		c.Float(&v.sample.Score)
	})
}
