package pdffile

import (
	"bytes"
	"compress/zlib"
	"encoding/ascii85"
	"fmt"
	"io"
	"regexp"
)

// Decode returns the data of a stream without its Flate and ASCII85 filters. It returns an error for other filters, and
// for more than limit bytes.
func (s *Stream) Decode(limit int) ([]byte, error) {
	for _, parameters := range List(s.Dict["DecodeParms"]) {
		if As[int](As[Dict](parameters)["Predictor"]) > 1 {
			return nil, fmt.Errorf("decode a stream with a predictor: %w", ErrSyntax)
		}
	}
	data := s.Data
	for _, filter := range List(s.Dict["Filter"]) {
		var r io.Reader
		var err error
		switch name := As[Name](filter); name {
		case "FlateDecode":
			r, err = zlib.NewReader(bytes.NewReader(data))
		case "ASCII85Decode":
			data, _, _ = bytes.Cut(data, []byte("~"))
			r = ascii85.NewDecoder(bytes.NewReader(data))
		default:
			err = fmt.Errorf("filter %s: %w", name, ErrSyntax)
		}
		if err == nil {
			data, err = io.ReadAll(io.LimitReader(r, int64(limit)+1))
		}
		if err != nil {
			return nil, fmt.Errorf("decode a stream: %w", err)
		}
	}
	if len(data) > limit {
		return nil, fmt.Errorf("decode a stream of more than %d bytes: %w", limit, ErrSyntax)
	}
	return data, nil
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
	for _, o := range List(contents) {
		if s := As[*Stream](o); s != nil {
			data, err := s.Decode(*budget)
			if err != nil {
				return nil, err
			}
			p.data, *budget = append(append(p.data, data...), '\n'), *budget-len(data)-1
		}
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
