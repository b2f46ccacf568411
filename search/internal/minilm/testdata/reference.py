# SPDX-License-Identifier: Apache-2.0

"""Prints reference.jsonl. It needs the Python package sentence-transformers. Usage: reference.py MODEL"""

import json
import sys

from sentence_transformers import SentenceTransformer

TEXTS = [
    "",
    "wifi",
    "How do I renew a book?",
    "Hi!! I can't open JSTOR off-campus… it says “403” (https://library.example/a_b?c=1&d=$2).",
    "Café\tÜBER naïve İstanbul\r\nsoft\u00adhyphen zero\u200bwidth no\u00a0break \x00\ufffd £5 ½",
    "图书馆几点开门？ Бібліотека مكتبة 도서관 📚 book📚",
    "x" * 100 + " " + "y" * 101 + " ##ing",
    "The interlibrary loan that I ordered in September has not arrived yet. " * 12,
]

model = SentenceTransformer(sys.argv[1], device="cpu")
model.max_seq_length = 128
for text in TEXTS:
    tokens = model.tokenizer(text, truncation=True, max_length=128)["input_ids"]
    vector = [round(float(x), 6) for x in model.encode(text, normalize_embeddings=True)]
    print(json.dumps({"text": text, "tokens": tokens, "vector": vector}, separators=(",", ":")))
