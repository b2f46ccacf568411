# SPDX-License-Identifier: Apache-2.0

"""Converts FAQs and labelled questions to the format of `refdesk search eval`.

Usage: prepare.py SOURCES COLLECTIONS. README.md lists the checkouts that SOURCES must contain.
"""

import csv
import json
import re
import sys
from pathlib import Path

import openpyxl
import yaml

# Model-written text to put around a question, as patrons do.
WRAPPERS = [
    "Hi there, quick question. {}? Thanks!",
    "Good afternoon, I started here in September and am still finding my way around. {}? Many thanks for any advice.",
    "Dear team, I hope this is the right place to ask, and apologies if not. {}. I look forward to your reply. Best wishes, Sam",
]


def write(directory, docs, queries):
    """Writes a collection. A query is (text, document ID), and unanswerable if there is no such document."""
    directory.mkdir(parents=True, exist_ok=True)
    ids = {doc["id"] for doc in docs}
    files = {
        "docs.jsonl": [json.dumps(doc) for doc in docs],
        "queries.jsonl": [json.dumps({"id": str(n), "text": text}) for n, (text, _) in enumerate(queries)],
        "qrels.tsv": [f"{n}\t{answer}\t1" for n, (_, answer) in enumerate(queries) if answer in ids],
    }
    for name, lines in files.items():
        (directory / name).write_text("\n".join(lines) + "\n")


def from_paraphrases(groups):
    """Makes an FAQ of each (questions, answer). Every fourth is left out, so that its questions are unanswerable."""
    docs, queries = [], []
    for n, (questions, answer) in enumerate(groups):
        title, *others = dict.fromkeys(questions)
        if n % 4 != 3:
            docs.append({"id": str(n), "title": title, "body": answer})
        queries += [(text, str(n)) for text in others[:12]]
    return docs, queries


def lincoln(source):
    """Reads the spreadsheet's library section, without its small talk and COVID sections."""
    groups, section = [], None
    for kind, number, question, answer in openpyxl.load_workbook(source / "Knowledge_Base.xlsx").active.values:
        if kind != "-":
            section = kind
        if section == "Library" and number != "-":
            groups.append(([question], answer))
        elif section == "Library":
            groups[-1][0].append(question)
    return from_paraphrases(groups)


def arlington(source):
    """Reads the intents of a Rasa bot that have a fixed answer."""
    small_talk = {"affirm", "deny", "goodbye", "greet", "thanks", "acknowledge", "insult", "other"}
    templates = yaml.safe_load((source / "domain.yml").read_text())["templates"]
    replies = dict(re.findall(r"^\* (\w+)\s+- (utter_\w+)", (source / "data/stories.md").read_text(), re.M))

    groups = []
    for intent, block in re.findall(r"^## intent:(\w+)(.*?)(?=^##|\Z)", (source / "data/nlu.md").read_text(), re.M | re.S):
        reply = templates.get(replies.get(intent, "utter_" + intent))
        questions = re.findall(r"^- (.+)", re.sub(r"\[(.*?)\]\(.*?\)", r"\1", block), re.M)
        if reply and questions and intent not in small_talk:
            groups.append((questions, reply[0].get("text", "")))
    return from_paraphrases(groups)


def hint3(source, name):
    """Makes an FAQ of each intent's training sentences, and asks the answerable test sentences."""
    def rows(part):
        with open(source / f"dataset/v2/{part}/{name}_{part}.csv") as file:
            return [(row["sentence"], row["label"]) for row in csv.DictReader(file)]

    intents = {}
    for text, label in rows("train"):
        intents.setdefault(label, []).append(text)
    docs = [{"id": label, "title": texts[0], "body": " . ".join(texts[1:])} for label, texts in intents.items()]
    return docs, [row for row in rows("test") if row[1] in intents]


def demo(name):
    directory = Path(__file__).parent / "demo"
    faqs = re.findall(r"^# (.+)\nalso: (.+)\ntopics: .+\n((?:(?!# ).*\n)+)", (directory / "faqs.txt").read_text(), re.M)
    docs = [{"id": title, "title": title, "also": also.split("; "), "body": body} for title, also, body in faqs]

    queries, answer = [], None
    for kind, text in re.findall(r"^([^#:\n]+): (.+)", (directory / name).read_text(), re.M):
        if kind == "F":
            answer = text
        else:
            queries.append((text, answer))
    return docs, queries


def main(sources, out):
    libraries = {
        "lincoln": lincoln(sources / "Libot-UoL-Library-Chatbot-"),
        "arlington": arlington(sources / "library-chatbot"),
        "demo": demo("questions.txt"),
    }
    for name, (docs, queries) in libraries.items():
        write(out / name, docs, queries)
        wrapped = [(WRAPPERS[n % len(WRAPPERS)].format(text), answer) for n, (text, answer) in enumerate(queries)]
        write(out / f"{name}-wrapped", docs, wrapped)

    write(out / "demo-blind", *demo("questions_blind.txt"))
    for name in ["sofmattress", "powerplay11"]:
        write(out / f"hint3-{name}", *hint3(sources / "HINT3", name))


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
