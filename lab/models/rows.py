#!/usr/bin/env python3
"""Teaches the recogniser in 8 bits to see 32 rows of a line as it sees 48, on two cores in half an hour.

    RECTO_DATA=FOLDER lab/models/.venv/bin/python lab/models/rows.py [--kept]

Starts from .work/eight.onnx and .work/eight.json, which eight.py writes, and writes .work/rows.onnx and .work/rows.json for
make.py. A third of a strip is paper above and below the print. The product leaves it out (node/extract/read/ocr/band.go), and the
net's last two stages learn to give from the rest what the net gave for the whole strip, averaged over its rows: no labels are
needed. The stem and the first stage stay as they are.
"""
import json
import math

import cv2
import numpy as np
import onnx
import onnxruntime as ort
import torch

import eight
import net
import quantise
import rounding
import train
import truth

ROWS = 32        # that the net is to see
MARK = 5         # rows of paper between a letter and its mark, at the most
FROM = "Add.43"  # what the first stage makes
STEPS = 700      # of training, three times
RATE = 2e-4      # at the most; more than twice as much undoes what the net knows


def band(image):
    """The rows of a strip that hold its line, from and up to; the same as in band.go."""
    gray = (image.astype(np.float32) @ np.array([0.114, 0.587, 0.299], np.float32)).astype(np.uint8)
    _, ink = cv2.threshold(gray, 0, 1, cv2.THRESH_BINARY_INV + cv2.THRESH_OTSU)
    counts = (1 - ink if ink.mean() > 0.5 else ink).sum(1)
    edges = np.flatnonzero(np.diff(np.concatenate([[0], counts >= 2, [0]])))
    runs = list(zip(edges[::2].tolist(), edges[1::2].tolist()))
    if not runs:
        return 0, len(image)
    core = max(range(len(runs)), key=lambda i: counts[slice(*runs[i])].sum())
    top, bottom = runs[core]
    for a, b in reversed(runs[:core]):
        if a == 0 or top - b > MARK:
            break
        top = a
    for a, b in runs[core + 1:]:
        if b == len(image) or a - bottom > MARK:
            break
        bottom = b
    top, bottom = max(0, top - 1), min(len(image), bottom + 1)
    if bottom - top < ROWS:
        top = max(0, min(len(image) - ROWS, math.floor((top + bottom - ROWS + 1) / 2)))
        bottom = top + ROWS
    return top, bottom


def snug(image):
    top, bottom = band(image)
    return cv2.resize(image[top:bottom], (image.shape[1], ROWS), interpolation=cv2.INTER_LINEAR)


def session(path, output):
    """The net in 8 bits up to one of its tensors, for strips of any height."""
    model = onnx.load(path)
    made, wanted, used = {o: n for n in model.graph.node for o in n.output}, [output], []
    while wanted:
        n = made.pop(wanted.pop(), None)
        if n is not None:
            used.append(n)
            wanted += n.input
    quantise.replace(model.graph.node, [n for n in model.graph.node if n in used])
    quantise.replace(model.graph.output, [onnx.helper.make_tensor_value_info(output, onnx.TensorProto.FLOAT, None)])
    del model.graph.value_info[:]
    model.graph.input[0].type.tensor_type.shape.dim[2].dim_param = "rows"
    quiet = ort.SessionOptions()
    quiet.log_severity_level = 3
    whole = ort.InferenceSession(model.SerializeToString(), quiet)
    return lambda images: torch.from_numpy(whole.run(None, {"x": train.tensor(images).numpy()})[0])


def lower(source, target):
    """The same net for ROWS rows, of which two are left in the end where there were three."""
    model = onnx.load(source)
    model.graph.input[0].type.tensor_type.shape.dim[2].dim_value = ROWS
    for a in next(n for n in model.graph.node if n.op_type == "AveragePool").attribute:
        if a.name in ("kernel_shape", "strides"):
            a.ints[0] = 2
    known = [onnx.helper.make_tensor_value_info(v.name, v.type.tensor_type.elem_type, None) for v in model.graph.value_info]
    quantise.replace(model.graph.value_info, known)  # their shapes were those of 48 rows
    onnx.save(model, target)


def main():
    torch.manual_seed(1)
    truth.export_all()
    source, target = truth.WORK / "eight.onnx", truth.WORK / "rows.onnx"
    ranges = json.loads(source.with_suffix(".json").read_text())
    quantise.quantise(source, truth.WORK / "whole.onnx", ranges)
    lower(source, target)
    full = net.Net(target)
    start, end = (next(i for i, n in enumerate(full.nodes) if test(n)) for test in (lambda n: n.input[0] == FROM, lambda n: n.op_type == "AveragePool"))
    unit = net.Unit(full, start, end + 1)
    batches = eight.sample(train.charset(), 2)
    before, after = (session(truth.WORK / "whole.onnx", k) for k in (FROM + "_DequantizeLinear_Output", unit.made))
    given, wanted = [before([snug(i) for i in b]) for b in batches], [after(b) for b in batches]
    weights = {k: full.parameter(k).detach().clone() for k in full.names}
    rounded = rounding.Rounding(full, quantise.rounded(full.model.graph))
    rounded.ranges.update(ranges)
    for _ in range(3):
        with torch.no_grad():
            rounded.learn(lambda x=x: unit(x, weights, rounded) for x in given[::7])
        eight.fit(unit, weights, rounded, given, wanted, STEPS, RATE)
    full.save(target, {full.names[k]: v for k, v in weights.items()})
    target.with_suffix(".json").write_text(json.dumps(rounded.ranges))


if __name__ == "__main__":
    main()
