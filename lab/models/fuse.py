#!/usr/bin/env python3
"""Rewrites the 8-bit recogniser into the form in which it is shipped. It changes no weight and no result.

    lab/models/.venv/bin/python lab/models/fuse.py QUANTISED.onnx embedded/onnx/models/rec.onnx

Each 8-bit 1×1 convolution with the GELU that follows it becomes one operator, and so does the multiplication in each
squeeze-and-excite gate. embedded/onnx/qconv has kernels for these operators. The model also defines them as functions
of ONNX Runtime's own operators, so it runs without those kernels.
"""
import pathlib
import sys
import tempfile

import numpy as np
import numpy.typing as npt
import onnx
import onnxruntime as ort
from onnx import helper, numpy_helper

DOMAIN = "recto"
MICROSOFT = "com.microsoft"
SCRIPT_FEATURES = "Add.125_QuantizeLinear_Output"  # the tensor that scripts.onnx reads
STEM_CHANNELS = 48
CONV_INPUTS = ["x", "x_scale", "x_zero", "w", "w_scale", "w_zero", "y_scale", "y_zero", "bias"]
GELU_INPUTS = ["table", "sigmoid_scale", "gelu_scale", "gelu_zero"]
GATE_INPUTS = ["x", "x_scale", "x_zero", "gates", "y_scale", "y_zero"]
OPSETS = [helper.make_opsetid("", 17), helper.make_opsetid(MICROSOFT, 1)]

Constants = dict[str, npt.NDArray[np.generic]]


def lower(model: onnx.ModelProto) -> onnx.ModelProto:
    """Returns model with ONNX Runtime's 8-bit operators, the channels last. Optimisations for one processor are left to load time."""
    model.graph.output.append(helper.make_tensor_value_info(SCRIPT_FEATURES, onnx.TensorProto.UINT8, None))
    with tempfile.TemporaryDirectory() as folder:
        options = ort.SessionOptions()
        options.log_severity_level = 3
        options.optimized_model_filepath = str(pathlib.Path(folder) / "lowered.onnx")
        ort.InferenceSession(model.SerializeToString(), options, disabled_optimizers=["NchwcTransformer", "ConvActivationFusion", "ConvAddActivationFusion"])
        lowered = onnx.load(options.optimized_model_filepath)
    lowered.graph.output.pop()
    return lowered


def gelu_nodes(x: str, y: str) -> list[onnx.NodeProto]:
    """Returns the nodes that compute x·σ(1.702x) as quantise.gelus does."""
    return [
        helper.make_node("Constant", [], ["unit"], value=numpy_helper.from_array(np.array(1 / 255, np.float32))),
        helper.make_node("Constant", [], ["zero"], value=numpy_helper.from_array(np.array(0, np.uint8))),
        helper.make_node("QLinearSigmoid", [x, "sigmoid_scale", "y_zero", "unit", "zero"], ["share"], domain=MICROSOFT),
        helper.make_node("QLinearMul", [x, "y_scale", "y_zero", "share", "unit", "zero", "gelu_scale", "gelu_zero"], [y], domain=MICROSOFT),
    ]


def gelu_table(parameters: Constants) -> npt.NDArray[np.uint8]:
    """Returns the result of gelu_nodes for each 8-bit value."""
    x, y = (helper.make_tensor_value_info(name, onnx.TensorProto.UINT8, [256]) for name in "xy")
    graph = helper.make_graph(gelu_nodes("x", "y"), "gelu", [x], [y], [numpy_helper.from_array(v, k) for k, v in parameters.items()])
    session = ort.InferenceSession(helper.make_model(graph, opset_imports=OPSETS, ir_version=10).SerializeToString())
    return np.asarray(session.run(None, {"x": np.arange(256, dtype=np.uint8)})[0], np.uint8)


def functions() -> list[onnx.FunctionProto]:
    """Returns the definitions of QConv, QConvGelu and QGate."""
    conv = helper.make_node("QLinearConv", CONV_INPUTS, ["y"], domain=MICROSOFT, channels_last=1)
    gate = [
        helper.make_node("DequantizeLinear", GATE_INPUTS[:3], ["numbers"]),
        helper.make_node("Mul", ["numbers", "gates"], ["products"]),
        helper.make_node("QuantizeLinear", ["products", *GATE_INPUTS[4:]], ["y"]),
    ]
    return [
        helper.make_function(DOMAIN, "QGate", GATE_INPUTS, ["y"], gate, OPSETS),
        helper.make_function(DOMAIN, "QConv", CONV_INPUTS, ["y"], [conv], OPSETS),
        helper.make_function(DOMAIN, "QConvGelu", CONV_INPUTS + GELU_INPUTS, ["z"], [conv, *gelu_nodes("y", "z")], OPSETS),
    ]


def is_pointwise(node: onnx.NodeProto, constants: Constants) -> bool:
    """Reports whether node is an 8-bit 1×1 convolution after the stem. The stem's activations are too large for the kernel's 16-bit sums."""
    shape: tuple[int, ...] = constants[node.input[3]].shape if node.op_type == "QLinearConv" else ()
    return shape[2:] == (1, 1) and shape[1] > STEM_CHANNELS


def fuse_convolution(conv: onnx.NodeProto, users: list[onnx.NodeProto], constants: Constants) -> onnx.NodeProto:
    """Returns the operator for a QLinearConv and its GELU, if users are a GELU. It adds the GELU's table to constants."""
    if constants[conv.input[5]].any():
        raise ValueError(f"{conv.name}: the kernel needs weights without a zero point")
    kind, inputs, outputs = "QConv", list(conv.input), conv.output
    if [n.op_type for n in users] == ["QLinearSigmoid", "QLinearMul"]:
        sigmoid, product = users
        names = {"y_scale": conv.input[6], "y_zero": conv.input[7], "sigmoid_scale": sigmoid.input[1]}
        names |= {"gelu_scale": product.input[6], "gelu_zero": product.input[7]}
        table = product.output[0] + "_table"
        constants[table] = gelu_table({k: constants[name] for k, name in names.items()})
        kind, inputs, outputs = "QConvGelu", [*inputs, table, *(names[k] for k in GELU_INPUTS[1:])], product.output
    return helper.make_node(kind, inputs, outputs, conv.name, domain=DOMAIN)


def fuse_gates(nodes: list[onnx.NodeProto]) -> list[onnx.NodeProto]:
    """Returns nodes with a QGate in the place of each sequence of DequantizeLinear, Mul and QuantizeLinear."""
    producers = {n.output[0]: n for n in nodes}
    for rounding in [n for n in nodes if n.op_type == "QuantizeLinear"]:
        product = producers.get(rounding.input[0])
        if product and product.op_type == "Mul":
            numbers = producers[product.input[0]]
            gate = helper.make_node("QGate", [*numbers.input, product.input[1], *rounding.input[1:]], rounding.output, product.name, domain=DOMAIN)
            nodes = [gate if n is rounding else n for n in nodes if n is not numbers and n is not product]
    return nodes


def fuse(model: onnx.ModelProto) -> onnx.ModelProto:
    """Returns the shipped form of a model that quantise.quantise wrote."""
    graph = lower(model).graph
    constants: Constants = {t.name: numpy_helper.to_array(t) for t in graph.initializer}
    nodes = fuse_gates([
        fuse_convolution(n, [m for m in graph.node if n.output[0] in m.input], constants) if is_pointwise(n, constants) else n
        for n in graph.node if n.op_type not in ("QLinearSigmoid", "QLinearMul")
    ])
    used = {name for n in nodes for name in (*n.input, *n.output)}
    weights = [numpy_helper.from_array(v, k) for k, v in sorted(constants.items()) if k in used]
    shapes = sorted((v for v in graph.value_info if v.name in used and v.name not in constants), key=lambda v: v.name)
    fused = helper.make_graph(nodes, "recogniser", graph.input, graph.output, weights, value_info=shapes)
    return helper.make_model(fused, opset_imports=[*OPSETS, helper.make_opsetid(DOMAIN, 1)], ir_version=10, functions=functions())


if __name__ == "__main__":
    onnx.save(fuse(onnx.load(sys.argv[1])), sys.argv[2])
