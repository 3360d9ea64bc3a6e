package pdffile

import (
	"bytes"
	"compress/zlib"
	"encoding/ascii85"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"regexp"

	"golang.org/x/image/tiff/lzw"
)

// Decode returns the data of a stream without its Flate, LZW, run-length and ASCII filters. It returns an error for other filters,
// and for more than limit bytes. Like PDF viewers, it accepts compressed data whose end or checksum is missing.
func (s *Stream) Decode(limit int) ([]byte, error) { return s.decode(limit, false) }

// decode implements Decode. If isLenient is set, damaged data ends at the damage, without an error.
func (s *Stream) decode(limit int, isLenient bool) ([]byte, error) {
	for _, parameters := range List(s.Dict["DecodeParms"]) {
		if d := As[Dict](parameters); As[int](d["Predictor"]) > 1 || Resolve(d["EarlyChange"]) == Object(0) {
			return nil, fmt.Errorf("decode a stream with unusual parameters: %w", ErrSyntax)
		}
	}
	data := s.Data
	for _, filter := range List(s.Dict["Filter"]) {
		r, err := newDecoder(As[Name](filter), data)
		if data = nil; err == nil {
			data, err = io.ReadAll(io.LimitReader(r, int64(limit)+1))
		}
		if errors.Is(err, ErrSyntax) || err != nil && !isLenient && !errors.Is(err, zlib.ErrChecksum) && !errors.Is(err, io.ErrUnexpectedEOF) {
			return nil, fmt.Errorf("decode a stream: %w", err)
		}
		if len(data) > limit {
			break
		}
	}
	if len(data) > limit {
		return nil, fmt.Errorf("decode a stream of more than %d bytes: %w", limit, ErrSyntax)
	}
	return data, nil
}

func newDecoder(filter Name, data []byte) (io.Reader, error) {
	switch filter {
	case "FlateDecode", "Fl":
		return zlib.NewReader(bytes.NewReader(data))
	case "LZWDecode", "LZW":
		return lzw.NewReader(bytes.NewReader(data), lzw.MSB, 8), nil
	case "RunLengthDecode", "RL":
		return &runLengthReader{data: data}, nil
	case "ASCII85Decode", "A85":
		data, _, _ = bytes.Cut(data, []byte("~"))
		return ascii85.NewDecoder(bytes.NewReader(data)), nil
	case "ASCIIHexDecode", "AHx":
		data, _, _ = bytes.Cut(data, []byte(">"))
		return hex.NewDecoder(bytes.NewReader(append(bytes.Join(bytes.Fields(data), nil), '0'))), nil // the zero completes an odd number of digits
	}
	return nil, fmt.Errorf("filter %s: %w", filter, ErrSyntax)
}

// runLengthReader decodes data with the filter RunLengthDecode.
type runLengthReader struct{ data, run []byte }

// Read implements io.Reader.
func (r *runLengthReader) Read(p []byte) (int, error) {
	const endOfData = 128
	switch {
	case len(r.run) > 0:
	case len(r.data) < 2 || r.data[0] == endOfData:
		return 0, io.EOF
	case r.data[0] < endOfData:
		end := min(int(r.data[0])+2, len(r.data))
		r.run, r.data = r.data[1:end], r.data[end:]
	default:
		r.run, r.data = bytes.Repeat(r.data[1:2], 257-int(r.data[0])), r.data[2:]
	}
	n := copy(p, r.run)
	r.run = r.run[n:]
	return n, nil
}

// joinContent returns the decoded data of contents, a stream or an array of streams. It subtracts the decoded size from
// budget, and returns an error if the size exceeds the budget.
func joinContent(contents Object, budget *int, isLenient bool) (content []byte, err error) {
	for _, o := range List(contents) {
		if s := As[*Stream](o); s != nil {
			data, err := s.decode(*budget, isLenient)
			if err != nil {
				return nil, err
			}
			content, *budget = append(append(content, data...), '\n'), *budget-len(data)-1
		}
	}
	return content, nil
}

// visitNames calls visit for everything in contents that may be a name. Unlike ParseContent, it accepts any syntax, and damaged data.
func visitNames(contents Object, budget *int, visit func(Name)) (err error) {
	var p parser
	for p.data, err = joinContent(contents, budget, true); p.at < len(p.data); {
		if p.at++; p.data[p.at-1] == '/' {
			visit(unescapeName(p.word()))
		}
	}
	return err
}

// Operation is an operator of a content stream with its operands. An inline image is the operator EI, with a Literal
// that holds everything before it.
type Operation struct {
	Operator string
	Operands Array
}

// Name returns the first operand if it is a name, or "".
func (o Operation) Name() Name {
	if len(o.Operands) == 0 {
		return ""
	}
	return As[Name](o.Operands[0])
}

var inlineImageEnd = regexp.MustCompile(`[\s>]EI(?:\s|$)`)

// ParseContent returns the operations in contents, a stream or an array of streams. It subtracts the decoded size from
// budget, and returns an error if the size exceeds the budget.
func ParseContent(contents Object, budget *int) (operations []Operation, err error) {
	var p parser
	if p.data, err = joinContent(contents, budget, false); err != nil {
		return nil, err
	}
	var operands Array
	for {
		o := p.next(0)
		operator, ok := o.(keyword)
		switch {
		case !ok:
			operands = append(operands, o)
			continue
		case operator == "":
			return operations, p.err
		case operator == "BI":
			end := inlineImageEnd.FindIndex(p.data[p.at:])
			if end == nil {
				return nil, fmt.Errorf("find the end of an inline image: %w", ErrSyntax)
			}
			operator, operands = "EI", Array{Literal(p.data[p.at-len("BI") : p.at+end[0]+1])}
			p.at += end[1]
		}
		operations, operands = append(operations, Operation{string(operator), operands}), nil
	}
}

// FormatContent returns the data of a content stream.
func FormatContent(operations []Operation) (data []byte) {
	var w Writer // operands have no streams or references, so nothing is written
	for _, o := range operations {
		for _, operand := range o.Operands {
			data = append(w.appendObject(data, operand), ' ')
		}
		data = append(append(data, o.Operator...), '\n')
	}
	return data
}
