package pdffile

import (
	"bytes"
	"errors"
	"regexp"
	"strconv"
	"strings"
)

// ErrSyntax reports data that this package cannot parse.
var ErrSyntax = errors.New("unsupported PDF syntax")

const (
	maxNesting = 64
	whitespace = "\x00\t\n\f\r "
	delimiters = "()<>[]{}/%"
)

// keyword is an operator, a structural keyword or a closing delimiter. It is empty at the end of the data.
type keyword string

// parser reads objects from data. After the first error it returns only the empty keyword.
type parser struct {
	data []byte
	at   int
	file *File // nil in a content stream, which has no references
	err  error
}

func (p *parser) fail() Object {
	p.at, p.err = len(p.data), ErrSyntax
	return keyword("")
}

func (p *parser) skipSpace() {
	for inComment := false; p.at < len(p.data); p.at++ {
		c := p.data[p.at]
		inComment = c == '%' || inComment && c != '\n' && c != '\r'
		if !inComment && strings.IndexByte(whitespace, c) < 0 {
			return
		}
	}
}

func (p *parser) accept(prefix string) bool {
	ok := bytes.HasPrefix(p.data[p.at:], []byte(prefix))
	if ok {
		p.at += len(prefix)
	}
	return ok
}

// word returns the characters up to the next space or delimiter.
func (p *parser) word() string {
	from := p.at
	for p.at < len(p.data) && strings.IndexByte(whitespace+delimiters, p.data[p.at]) < 0 {
		p.at++
	}
	return string(p.data[from:p.at])
}

func (p *parser) next(depth int) Object {
	p.skipSpace()
	switch {
	case depth > maxNesting:
		return p.fail()
	case p.at == len(p.data):
		return keyword("")
	case p.accept("/"):
		return unescapeName(p.word())
	case p.accept("<<"):
		return p.dict(depth)
	case p.accept(">>"):
		return keyword(">>")
	case p.accept("["):
		return p.until("]", depth)
	case p.accept("]"):
		return keyword("]")
	case p.data[p.at] == '(' || p.data[p.at] == '<':
		return p.text()
	}
	return p.scalar()
}

func (p *parser) scalar() Object {
	word := p.word()
	switch {
	case word == "":
		return p.fail()
	case word == "null":
		return nil
	case word == "true" || word == "false":
		return word == "true"
	case strings.Trim(word, "+-.0123456789") != "":
		return keyword(word)
	}
	if n, err := strconv.Atoi(word); err == nil {
		if p.file != nil && p.accept(" 0 R") {
			return Ref{p.file, n}
		}
		return n
	}
	if v, err := strconv.ParseFloat(word, 64); err == nil {
		return v
	}
	return p.fail()
}

// until returns the objects before the keyword end.
func (p *parser) until(end keyword, depth int) Array {
	items := Array{}
	for {
		o := p.next(depth + 1)
		if k, ok := o.(keyword); ok {
			if k != end {
				p.fail()
			}
			return items
		}
		items = append(items, o)
	}
}

func (p *parser) dict(depth int) Object {
	d := Dict{}
	for items := p.until(">>", depth); len(items) > 0; items = items[2:] {
		key, ok := items[0].(Name)
		if !ok || len(items) < 2 {
			return p.fail()
		}
		d[key] = items[1]
	}
	return d
}

// text returns a string in parentheses or angle brackets.
func (p *parser) text() Object {
	from, isHex := p.at, p.data[p.at] == '<'
	for depth := 0; p.at < len(p.data); p.at++ {
		switch c := p.data[p.at]; {
		case isHex && c == '>', !isHex && c == ')' && depth == 1:
			p.at++
			return Literal(p.data[from:p.at])
		case c == '\\':
			p.at++
		case c == '(':
			depth++
		case c == ')':
			depth--
		}
	}
	return p.fail()
}

var nameEscape = regexp.MustCompile(`#[[:xdigit:]]{2}`)

func unescapeName(s string) Name {
	if !strings.Contains(s, "#") {
		return Name(s)
	}
	return Name(nameEscape.ReplaceAllStringFunc(s, func(escape string) string {
		c, _ := strconv.ParseUint(escape[1:], 16, 8) // the pattern admits only valid digits
		return string([]byte{byte(c)})
	}))
}
