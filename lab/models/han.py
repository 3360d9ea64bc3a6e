#!/usr/bin/env python3
"""Writes embedded/onnx/models/han.onnx and han.charset.txt: the recogniser's original output layer, rounded to 8 bits.

    lab/models/.venv/bin/python lab/models/han.py

The layer maps the 120 features of each step of rec.onnx to Chinese characters, kana and the characters of rec.charset.txt.
The output has three values for each step: the most likely class, its posterior, and the posterior of the space.
"""
# make.py has no annotations.
# mypy: allow-untyped-calls
import unicodedata

import make
import numpy as np
import onnx
from onnx import TensorProto, helper, numpy_helper


def wanted(char: str) -> bool:
    """Reports whether the character is Latin, Chinese or Japanese, or a sign that their business documents use."""
    return make.wanted(char) or len(char) == 1 and (unicodedata.east_asian_width(char) in "WF" and unicodedata.category(char) != "So" or char in "〒㈱※○△▲")


def main() -> None:
    source = onnx.load_from_string(make.fetch(*make.RECOGNISER))
    keys = [""] + next(p.value for p in source.metadata_props if p.key == "character").split("\n") + [" "]
    keep = [i for i, k in enumerate(keys) if i == 0 or wanted(k)]
    weight, bias = (next(numpy_helper.to_array(t)[..., keep] for t in source.graph.initializer if t.name == name) for name in ("linear_8.w_0", "linear_8.b_0"))
    scale = np.abs(weight).max(0) / 127
    constants = {"weight": np.round(weight / scale).astype(np.int8), "scale": scale, "bias": bias, "space": np.int64([len(keep) - 1])}
    nodes = [
        helper.make_node("Cast", ["weight"], ["rounded"], to=TensorProto.FLOAT),
        helper.make_node("Mul", ["rounded", "scale"], ["restored"]),
        helper.make_node("MatMul", ["x", "restored"], ["product"]),
        helper.make_node("Add", ["product", "bias"], ["logits"]),
        helper.make_node("Softmax", ["logits"], ["posteriors"], axis=2),
        helper.make_node("ArgMax", ["posteriors"], ["index"], axis=2),
        helper.make_node("Cast", ["index"], ["class"], to=TensorProto.FLOAT),
        helper.make_node("GatherElements", ["posteriors", "index"], ["best"], axis=2),
        helper.make_node("Gather", ["posteriors", "space"], ["gap"], axis=2),
        helper.make_node("Concat", ["class", "best", "gap"], ["steps"], axis=2),
    ]
    graph = helper.make_graph(nodes, "han", [helper.make_tensor_value_info("x", TensorProto.FLOAT, [1, "steps", len(weight)])],
                              [helper.make_tensor_value_info("steps", TensorProto.FLOAT, [1, "steps", 3])],
                              [numpy_helper.from_array(v, k) for k, v in constants.items()])
    onnx.save(helper.make_model(graph, opset_imports=[helper.make_opsetid("", 17)], ir_version=10), make.OUT / "han.onnx")
    (make.OUT / "han.charset.txt").write_text("".join(keys[i] for i in keep[1:]), encoding="utf-8")
    print(len(keep), "of", len(keys), "classes")


if __name__ == "__main__":
    main()
