"""Rewrites the published detector so that it computes the same map with less work. make.py calls it.

The results differ only by floating-point rounding. The rewrites spare passes over large tensors, in which
ONNX Runtime is limited by memory traffic.
"""
import pathlib
import tempfile

import numpy as np
import numpy.typing as npt
import onnx
import onnxruntime as ort
from onnx import helper, numpy_helper

type Floats = npt.NDArray[np.float32]


class Graph:
    """A graph whose nodes can be replaced. A new node takes over the output of the node that it replaces."""

    def __init__(self, graph: onnx.GraphProto) -> None:
        self.producers = {n.output[0]: n for n in graph.node}
        self.constants = {t.name: numpy_helper.to_array(t) for t in graph.initializer}

    def source(self, node: onnx.NodeProto, index: int = 0) -> onnx.NodeProto:
        """Returns the node that computes an input of node."""
        return self.producers[node.input[index]]

    def weights(self, node: onnx.NodeProto, index: int = 1) -> Floats:
        """Returns a constant input of node."""
        return np.asarray(self.constants[node.input[index]], np.float32)

    def add(self, kind: str, *inputs: str | Floats, output: str = "", **attributes: object) -> str:
        """Adds a node and returns its output. An array among the inputs becomes a constant."""
        names = []
        for value in inputs:
            names.append(value if isinstance(value, str) else f"constant{len(self.constants)}")
            if not isinstance(value, str):
                self.constants[names[-1]] = value
        output = output or f"{kind}{len(self.producers)}"
        self.producers[output] = helper.make_node(kind, names, [output], **attributes)
        return output

    def needed(self, name: str, found: dict[str, onnx.NodeProto]) -> dict[str, onnx.NodeProto]:
        """Adds the nodes that compute name to found, in an order in which they can run."""
        if name in self.producers and name not in found:
            for given in self.producers[name].input:
                self.needed(given, found)
            found[name] = self.producers[name]
        return found


def fold_gates(g: Graph) -> None:
    """Replaces y + y·gate, where y is a 1×1 convolution without a bias, by one convolution with scaled weights."""
    for total in [n for n in g.producers.values() if n.op_type == "Add" and n.input[1] in g.producers]:
        conv, product = g.source(total), g.source(total, 1)
        if product.op_type != "Mul" or product.input[0] != conv.output[0]:
            continue
        factors = g.add("Add", product.input[1], np.ones(1, np.float32))
        weights = g.weights(conv)
        if weights.shape[0] < weights.shape[1]:  # y is smaller than the convolution's input
            g.add("Mul", conv.output[0], factors, output=total.output[0])
            continue
        mean = next(n for n in g.producers.values() if n.op_type == "GlobalAveragePool" and n.input[0] == conv.output[0])
        g.add("Conv", g.add("ReduceMean", conv.input[0], axes=[2, 3]), conv.input[1], output=mean.output[0])
        g.add("Conv", conv.input[0], g.add("Mul", conv.input[1], g.add("Transpose", factors, perm=[1, 0, 2, 3])), output=total.output[0])


def merge_upsampling(g: Graph, sigmoid: onnx.NodeProto) -> None:
    """Replaces the two transposed convolutions by 1×1 convolutions with a channel for each of 4×4 pixels."""
    second_bias = g.source(sigmoid)
    second = g.source(second_bias)
    first_bias = g.source(g.source(second))
    first = g.source(first_bias)
    channels = g.weights(first).shape[0]
    spread = g.weights(first).transpose(2, 3, 1, 0).reshape(-1, channels, 1, 1)
    hidden = g.add("Relu", g.add("Conv", first.input[0], spread, np.tile(g.weights(first_bias).ravel(), 4)))
    same = np.eye(2, dtype=np.float32)
    pixels = np.einsum("ai,bj,cyx->aybxijc", same, same, g.weights(second)[:, 0]).reshape(16, -1, 1, 1)
    logits = g.add("Conv", hidden, pixels, np.tile(g.weights(second_bias).ravel(), 16))
    g.add("DepthToSpace", g.add("Sigmoid", logits), output=sigmoid.output[0], blocksize=4)


def rewrite(published: bytes) -> onnx.ModelProto:
    """Returns the shipped form of the detector."""
    with tempfile.TemporaryDirectory() as folder:
        options = ort.SessionOptions()
        options.log_severity_level = 3
        options.graph_optimization_level = ort.GraphOptimizationLevel.ORT_ENABLE_BASIC  # folds norms and biases
        options.optimized_model_filepath = str(pathlib.Path(folder) / "folded.onnx")
        ort.InferenceSession(published, options)
        folded = onnx.load(options.optimized_model_filepath).graph
    g, output = Graph(folded), folded.output[0].name
    fold_gates(g)
    merge_upsampling(g, g.producers[output])
    nodes = list(g.needed(output, {}).values())
    constants = [numpy_helper.from_array(g.constants[k], k) for k in sorted({k for n in nodes for k in n.input} & g.constants.keys())]
    graph = helper.make_graph(nodes, "detector", folded.input, folded.output, constants)
    return helper.make_model(graph, opset_imports=[helper.make_opsetid("", 11)], ir_version=10)
