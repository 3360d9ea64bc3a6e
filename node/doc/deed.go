package doc

import (
	"strconv"
	"strings"
	"time"
)

// Deed is something that somebody did, or tried to do.
type Deed struct {
	At       time.Time `json:"at"`
	By       string    `json:"by"`     // as records name who made them
	Name     string    `json:"name"`   // as people knew them then
	Action   string    `json:"action"` // such as document.review
	Document ID        `json:"document,omitempty"`
	About    string    `json:"about,omitempty"`  // what it was done to, when that is no document: a user, a type
	Detail   string    `json:"detail,omitempty"` // what was set, or which documents a search found
	Status   int       `json:"status"`           // HTTP status; from 400 on it was refused or failed; 102: started, outcome unknown
	From     string    `json:"from,omitempty"`   // address
}

// mostFound is how many of the documents that a search found its deed names.
const mostFound = 10

// FoundDetail is the Detail of a search: how many documents it found and, behind a colon, the first of them.
func FoundDetail(list List) string {
	out := strconv.Itoa(list.Matched)
	for i, d := range list.Documents[:min(len(list.Documents), mostFound)] {
		if i == 0 {
			out += ":"
		}
		out += " " + string(d.ID)
	}
	return out
}

// DeedQuery asks for deeds, the latest first.
type DeedQuery struct {
	Name     string // of who did it; empty: anybody
	Document ID
	About    string    // as Deed has it
	Action   string    // or the part of it before the dot; empty: any
	From, To time.Time // To is not in it any more; zero: from the beginning, up to now
	Limit    int       // at most this many
}

// Matches says whether q asks for d.
func (q DeedQuery) Matches(d Deed) bool {
	kind := len(d.Action) > len(q.Action) && d.Action[:len(q.Action)] == q.Action && d.Action[len(q.Action)] == '.'
	return (q.Name == "" || q.Name == d.Name) && (q.Document == "" || q.Document == d.Document || strings.Contains(d.Detail, string(q.Document))) && (q.About == "" || q.About == d.About) && (q.Action == "" || q.Action == d.Action || kind) &&
		!d.At.Before(q.From) && (q.To.IsZero() || d.At.Before(q.To))
}

// JournalCheck is what a check of the whole journal found.
type JournalCheck struct {
	Members   int      `json:"members"`
	Entries   int      `json:"entries"` // each of one or more deeds that were written together
	Deeds     int      `json:"deeds"`
	Unchained int      `json:"unchained,omitempty"` // deeds of earlier versions, which cannot be checked
	Problems  []string `json:"problems,omitempty"`  // none: the journal is whole
}
