"""A BERT sentence encoder in NumPy, with mean pooling and XLM-R's vocabulary.

PyTorch and ONNX Runtime would hold all weights in memory. Four fifths of them are the
table of tokens, of which a text needs a few rows, so these are read from the file.
"""

import json
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray
from sentencepiece import SentencePieceProcessor

from bot.domain.common.vectors import MAX_COMPONENT, Nearest, best_passage
from bot.embeddings import files

Array = NDArray[np.float32]
_MAX_TOKENS = 128
_START = 0
_END = 2
_UNKNOWN = 3
_HEADER_START = 8  # https://huggingface.co/docs/safetensors/index#format
_TOKEN_TABLE = "embeddings.word_embeddings.weight"  # noqa: S105 - no password


class Encoder:
    """Encodes texts with the model in a folder."""

    def __init__(self, folder: Path) -> None:
        self._config = json.loads((folder / files.CONFIG).read_bytes())
        if (self._config["model_type"], self._config["hidden_act"]) != ("bert", "gelu"):
            raise ValueError("not a BERT model")
        self._tokenizer = SentencePieceProcessor(str(folder / files.TOKENIZER))
        self._path = folder / files.WEIGHTS
        content = np.asarray(np.memmap(self._path, mode="r"))
        start = _HEADER_START + int.from_bytes(content[:_HEADER_START], "little")
        header = json.loads(content[_HEADER_START:start].tobytes())
        self._table_start = start + header[_TOKEN_TABLE]["data_offsets"][0]
        self._weights: dict[str, Array] = {}
        for name, tensor in header.items():
            if tensor.get("dtype") == "F32":
                first, last = tensor["data_offsets"]
                values = content[start + first : start + last].view(np.float32)
                self._weights[name] = values.reshape(tensor["shape"])

    def encode(self, text: str) -> bytes:
        """Return the vector of a text, in the format of ``domain.common.vectors``."""
        vector = self.embed(text)
        scaled = vector * MAX_COMPONENT / np.abs(vector).max()
        return bytes(scaled.round().astype(np.int8).tobytes())

    def nearest(self, text: str, records: Sequence[bytes]) -> list[Nearest]:
        """Return the passage of each record that is most similar to a text."""
        query = self.embed(text)
        query /= np.linalg.norm(query)
        vectors = np.frombuffer(b"".join(records), np.int8).reshape(-1, len(query))
        lengths = np.sqrt(np.einsum("ij,ij->i", vectors, vectors, dtype=np.float32))
        cosines = (np.einsum("ij,j->i", vectors, query) / lengths).tolist()
        results = []
        end = 0
        for record in records:
            start = end
            end += len(record) // len(query)
            results.append(best_passage(cosines[start:end]))
        return results

    def embed(self, text: str) -> Array:
        """Return the vector that sentence-transformers gives for a text."""
        states = self._input(text)
        for number in range(self._config["num_hidden_layers"]):
            layer = f"encoder.layer.{number}"
            attended = self._attention(states, f"{layer}.attention.self")
            states += self._linear(attended, f"{layer}.attention.output.dense")
            states = self._normalise(states, f"{layer}.attention.output.LayerNorm")
            expanded = _gelu(self._linear(states, f"{layer}.intermediate.dense"))
            states += self._linear(expanded, f"{layer}.output.dense")
            states = self._normalise(states, f"{layer}.output.LayerNorm")
        mean: Array = states.mean(axis=0)
        return mean

    def _input(self, text: str) -> Array:
        pieces = self._tokenizer.encode(text)[: _MAX_TOKENS - 2]
        # XLM-R numbers its tokens one higher than SentencePiece, where 0 is unknown.
        tokens = [_START, *(p + 1 if p else _UNKNOWN for p in pieces), _END]
        row_bytes = self._weights[_TOKEN_TABLE].strides[0]
        rows = []
        with self._path.open("rb") as file:
            for token in tokens:
                file.seek(self._table_start + token * row_bytes)
                rows.append(np.frombuffer(file.read(row_bytes), np.float32))
        states = np.stack(rows)
        states += self._weights["embeddings.position_embeddings.weight"][: len(tokens)]
        states += self._weights["embeddings.token_type_embeddings.weight"][0]
        return self._normalise(states, "embeddings.LayerNorm")

    def _attention(self, states: Array, name: str) -> Array:
        shape = (len(states), self._config["num_attention_heads"], -1)
        query, key, value = (
            self._linear(states, f"{name}.{part}").reshape(shape).swapaxes(0, 1)
            for part in ("query", "key", "value")
        )
        scores = query @ key.swapaxes(1, 2) / query.shape[-1] ** 0.5
        weights = np.exp(scores - scores.max(axis=-1, keepdims=True))
        weights /= weights.sum(axis=-1, keepdims=True)
        attended: Array = (weights @ value).swapaxes(0, 1).reshape(states.shape)
        return attended

    def _linear(self, states: Array, name: str) -> Array:
        product = self._weights[f"{name}.weight"] @ states.T
        biased: Array = product.T + self._weights[f"{name}.bias"]
        return biased

    def _normalise(self, states: Array, name: str) -> Array:
        centred = states - states.mean(axis=-1, keepdims=True)
        variance = (centred * centred).mean(axis=-1, keepdims=True)
        scaled: Array = centred / np.sqrt(variance + self._config["layer_norm_eps"])
        return scaled * self._weights[f"{name}.weight"] + self._weights[f"{name}.bias"]


def _gelu(x: Array) -> Array:
    """Use the tanh approximation (arXiv:1606.08415), because NumPy has no erf."""
    result: Array = 0.5 * x * (1 + np.tanh(0.7978845608 * (x + 0.044715 * x * x * x)))
    return result
