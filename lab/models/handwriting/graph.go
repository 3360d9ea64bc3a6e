package main

import (
	"encoding/binary"
	"slices"
)

// encodeBackbone returns backbone.onnx. Like scripts.onnx, it is appended to rec.onnx and adds nodes to that graph. Its
// output has, for each step, the values of "steps", and then the mean activations of the backbone's last two stages.
func encodeBackbone() []byte {
	const graphField, initialiserField, outputField, float32Type, int64Type = 7, 5, 12, 1, 7
	axes := slices.Concat(encodeInt(1, 1), encodeInt(2, int64Type), encodeInt(7, 2), encodeBytes(8, []byte("backbone.axes")))
	outputType := encodeBytes(2, encodeBytes(1, encodeInt(1, float32Type)))
	return encodeBytes(graphField,
		encodeNode("Cast", []string{"Add.125_QuantizeLinear_Output"}, "backbone.float", intAttribute("to", float32Type)),
		encodeNode("AveragePool", []string{"backbone.float"}, "backbone.pooled", intsAttribute("kernel_shape", 2, 2), intsAttribute("strides", 2, 2)),
		encodeNode("Concat", []string{"backbone.pooled", "p2o.pd_op.pool2d.1.0"}, "backbone.stages", intAttribute("axis", 1)),
		encodeNode("Squeeze", []string{"backbone.stages", "backbone.axes"}, "backbone.channels"),
		encodeNode("Transpose", []string{"backbone.channels"}, "backbone.steps", intsAttribute("perm", 0, 2, 1)),
		encodeNode("Concat", []string{"steps", "backbone.steps"}, "steps_with_backbone", intAttribute("axis", 2)),
		encodeBytes(initialiserField, axes),
		encodeBytes(outputField, encodeBytes(1, []byte("steps_with_backbone")), outputType),
	)
}

// The numbers below are those of the fields and enumerations in onnx.proto.

func encodeNode(operator string, inputs []string, output string, attributes ...[]byte) []byte {
	var fields [][]byte
	for _, name := range inputs {
		fields = append(fields, encodeBytes(1, []byte(name)))
	}
	fields = append(fields, encodeBytes(2, []byte(output)), encodeBytes(4, []byte(operator)))
	return encodeBytes(1, append(fields, attributes...)...)
}

func intAttribute(name string, value uint64) []byte {
	return encodeBytes(5, encodeBytes(1, []byte(name)), encodeInt(3, value), encodeInt(20, 2))
}

func intsAttribute(name string, values ...uint64) []byte {
	fields := [][]byte{encodeBytes(1, []byte(name))}
	for _, v := range values {
		fields = append(fields, encodeInt(8, v))
	}
	return encodeBytes(5, append(fields, encodeInt(20, 7))...)
}

// encodeInt returns a varint field of Protocol Buffers.
func encodeInt(field, value uint64) []byte {
	return binary.AppendUvarint(binary.AppendUvarint(nil, field<<3), value)
}

// encodeBytes returns a length-delimited field of Protocol Buffers.
func encodeBytes(field uint64, parts ...[]byte) []byte {
	value := slices.Concat(parts...)
	return append(binary.AppendUvarint(binary.AppendUvarint(nil, field<<3|2), uint64(len(value))), value...)
}
