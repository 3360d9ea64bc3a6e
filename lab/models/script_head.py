#!/usr/bin/env python3
"""Trains the script head on the lines of script_lines.py, and writes embedded/onnx/models/scripts.onnx.

    lab/models/.venv/bin/python lab/models/script_head.py EPOCHS

The file is no model by itself. Appended to the bytes of rec.onnx, it adds its nodes to that graph, because Protocol
Buffers merge concatenated messages. The output "steps" has, for each step: the recogniser's posteriors, the 120 features
from which they are computed, the posteriors of CLASSES, and those of no capital and of each of CAPITALS.
"""
import pickle
import random
import sys
from typing import Any

import numpy as np
import onnx
import torch
import truth
from onnx import helper, numpy_helper
from script_lines import CAPITALS, CLASSES, FEATURES, IGNORED, RECOGNISER
from torch import nn
from torch.nn import functional

WIDTH, DILATIONS, BATCH = 96, (1, 2, 4), 32
ZERO, SPREAD = 98, 16  # of the 8-bit features
NECK = "p2o.pd_op.squeeze.0.0"


class Head(nn.Module):  # type: ignore[misc]  # the type checker runs without torch
    def __init__(self) -> None:
        super().__init__()
        self.first = nn.Conv2d(192, WIDTH, 2, 2)
        self.context = nn.ModuleList(nn.Conv2d(WIDTH, WIDTH, (1, 3), padding=(0, d), dilation=(1, d)) for d in DILATIONS)
        self.last = nn.Conv2d(WIDTH, len(CLASSES) + 1 + len(CAPITALS), 1)

    def forward(self, x: torch.Tensor, inside: torch.Tensor) -> tuple[torch.Tensor, ...]:
        x = torch.relu(self.first((x.float() - ZERO) / SPREAD)) * inside
        x = functional.dropout1d(x[:, :, 0], 0.05, self.training)[:, :, None]
        for conv in self.context:
            x = x + torch.relu(conv(x)) * inside
        return tuple(self.last(x)[:, :, 0].split([len(CLASSES), 1 + len(CAPITALS)], 1))


def batches(lines: list[tuple[np.ndarray, np.ndarray]]) -> list[tuple[torch.Tensor, ...]]:
    """Returns padded batches of lines of similar widths: features, labels, and which steps lie inside a line."""
    lines, out = sorted(lines, key=lambda l: l[1].shape[1]), []
    for i in range(0, len(lines), BATCH):
        part = lines[i:i + BATCH]
        steps = part[-1][1].shape[1]
        x, y = np.full((len(part), 192, 2, 2 * steps), ZERO, np.uint8), np.full((len(part), 2, steps), IGNORED, np.int64)
        inside = np.zeros((len(part), 1, 1, steps), np.float32)
        for k, (features, labels) in enumerate(part):
            n = labels.shape[1]
            x[k, ..., :2 * n], y[k, :, :n], inside[k, ..., :n] = features, labels, 1
        out.append(tuple(map(torch.from_numpy, (x, y, inside))))
    return out


def train(lines: list[tuple[np.ndarray, np.ndarray]], epochs: int) -> Head:
    head, training, held = Head(), batches(lines[400:]), batches(lines[:400])
    optimiser = torch.optim.AdamW(head.parameters(), weight_decay=0.1)
    schedule = torch.optim.lr_scheduler.OneCycleLR(optimiser, 3e-3, total_steps=epochs * len(training), pct_start=0.15)
    for epoch in range(epochs):
        random.shuffle(training)
        head.train()
        for x, y, inside in training:
            scripts, capitals = head(x, inside)
            loss = functional.cross_entropy(scripts, y[:, 0]) + 3 * functional.cross_entropy(capitals, y[:, 1])
            optimiser.zero_grad()
            loss.backward()
            optimiser.step()
            schedule.step()
        head.eval()
        with torch.no_grad():
            got = torch.cat([torch.stack([o.argmax(1).flatten() for o in head(x, inside)]) for x, _, inside in held], 1)
        want = torch.cat([y.transpose(0, 1).flatten(1) for _, y, _ in held], 1)
        recall = {name: round((got[0][want[0] == i] == i).float().mean().item(), 2) for i, name in enumerate(CLASSES)}
        print(epoch, recall, "capitals", round((got[1] == want[1])[want[1] > 0].float().mean().item(), 2), flush=True)
    return head


def export(head: Head) -> bytes:
    """Returns the nodes that rec.onnx lacks, as a serialised ModelProto."""
    graph = onnx.GraphProto()

    def constant(value: np.ndarray | np.generic) -> str:
        graph.initializer.append(numpy_helper.from_array(np.asarray(value), f"head.c{len(graph.initializer)}"))
        return str(graph.initializer[-1].name)

    def node(op: str, *inputs: str, name: str | None = None, **attributes: Any) -> str:
        graph.node.append(helper.make_node(op, inputs, [name or f"head.n{len(graph.node)}"], **attributes))
        return str(graph.node[-1].output[0])

    def conv(x: str, layer: nn.Conv2d, rows: slice = slice(None)) -> str:
        weight, bias = (constant(p.detach().numpy()[rows]) for p in (layer.weight, layer.bias))
        return node("Conv", x, weight, bias, strides=layer.stride, dilations=layer.dilation, pads=layer.padding * 2)

    x = node("Div", node("Sub", node("Cast", FEATURES, to=onnx.TensorProto.FLOAT), constant(np.float32(ZERO))), constant(np.float32(SPREAD)))
    x = node("Relu", conv(x, head.first))
    for layer in head.context:
        x = node("Add", x, node("Relu", conv(x, layer)))
    outputs = []
    for rows in (slice(len(CLASSES)), slice(len(CLASSES), None)):
        logits = node("Squeeze", conv(x, head.last, rows), constant(np.int64([2])))
        outputs.append(node("Softmax", node("Transpose", logits, perm=[0, 2, 1]), axis=2))
    node("Concat", "fetch_name_0", node("Transpose", NECK, perm=[0, 2, 1]), *outputs, name="steps", axis=2)
    graph.output.append(helper.make_tensor_value_info("steps", onnx.TensorProto.FLOAT, None))
    return bytes(onnx.ModelProto(graph=graph).SerializeToString())


if __name__ == "__main__":
    torch.set_num_threads(1)
    torch.manual_seed(1)
    random.seed(1)
    all_lines = [l for path in sorted(truth.WORK.glob("script-lines-*.pickle")) for l in pickle.loads(path.read_bytes())]
    trained = train(all_lines, int(sys.argv[1]))
    torch.save(trained.state_dict(), truth.WORK / "script-head.pt")
    RECOGNISER.with_name("scripts.onnx").write_bytes(export(trained))
