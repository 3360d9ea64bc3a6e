// Package mailheader reads the header of an e-mail or of a MIME part, even if some of its lines are malformed.
package mailheader

import (
	"bufio"
	"errors"
	"io"
	"net/mail"

	"github.com/jhillyerd/enmime/v2"
)

// Message is an e-mail or a MIME part.
type Message struct {
	Header mail.Header
	Body   io.Reader
	// Damaged reports that a malformed line was dropped from Header, or joined to the line before it.
	Damaged bool
}

// Read reads the header at the start of r. It fails if r begins with something else. An empty header is valid.
func Read(r io.Reader) (Message, error) {
	body := bufio.NewReader(r)
	var problems collector
	header, err := enmime.ReadHeader(body, &problems)
	if err == nil && problems.found && len(header) == 0 {
		err = errors.New("no line is a header field")
	}
	if err != nil {
		return Message{}, err
	}
	return Message{Header: mail.Header(header), Body: body, Damaged: problems.found}, nil
}

// collector is an enmime.ErrorCollector that records only whether there was a problem.
type collector struct{ found bool }

// AddError implements enmime.ErrorCollector.
func (c *collector) AddError(string, string, ...any) { c.found = true }

// AddWarning implements enmime.ErrorCollector.
func (c *collector) AddWarning(string, string, ...any) { c.found = true }
