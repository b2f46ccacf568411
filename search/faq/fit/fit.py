# SPDX-License-Identifier: Apache-2.0

"""Fits the weights in rank.go and rerank.go. Usage: fit.py COLLECTIONS, after TestExportFeatures has run on them."""

import copy
import json
import sys
from pathlib import Path

import numpy as np
from scipy.optimize import minimize
from scipy.special import logsumexp, softmax

# Each feature's bounds, in the order of rank.go. README.md explains those other than zero.
BOUNDS = {
    "similarity": (0, None),
    "partSimilarity": (0, None),
    "topicOverlap": (12, None),
    "familiarity": (0, None),
    "coverage": (0, None),
    "sentenceCoverage": (0, None),
    "rareTermShare": (1.8, None),
    "questionLength": (None, -0.25),
    "lexicalCosine": (0, None),
    "bm25Gap": (None, -0.15),
    "nearDuplicate": (6, None),
    "nameMismatch": (None, 0),
    "offTopicCosine": (0, None),
    "bias": (None, None),
}

# The same for rerank.go.
RERANK_BOUNDS = {
    "baseWeight": (0, None),
    "cosineWeight": (2, None),
    "gapWeight": (None, 0),
    "leadWeight": (0, None),
    "rerankBias": (None, None),
}

# The training collections and their shares of the loss. All others are held out.
TRAINING = {
    "lincoln": 1, "lincoln-wrapped": 0.5, "arlington": 1, "arlington-wrapped": 0.5, "demo": 1, "demo-wrapped": 1,
    "stackfaq": 1, "hint3-sofmattress": 1, "hint3-powerplay11": 1, "cisi": 0.5,
}

L2 = 0.0007
CANDIDATES = 24
IMPOSSIBLE = -1e6  # added to a score to leave it out of a softmax


class Collection:
    """Features and labels, by query and candidate. The last candidate is "no answer", which scores 0."""

    def __init__(self, directory):
        queries = json.loads((directory / "features.json").read_text())
        relevant = {}
        for line in (directory / "qrels.tsv").read_text().splitlines():
            query, doc, _ = line.split("\t")
            relevant.setdefault(query, set()).add(doc)

        self.x = np.zeros((len(queries), CANDIDATES + 1, len(BOUNDS)))
        self.encoded = np.zeros((len(queries), CANDIDATES + 1, len(RERANK_BOUNDS) - 1))
        self.offset = np.full(self.x.shape[:2], IMPOSSIBLE)
        self.right = np.zeros(self.x.shape[:2], bool)
        self.relevant = np.array([len(relevant.get(query, ())) for query in queries])
        for i, (query, candidates) in enumerate(queries.items()):
            for j, (doc, features) in enumerate(candidates.items()):
                self.x[i, j] = features[:len(BOUNDS) - 1] + [1]
                if encoded := features[len(BOUNDS) - 1:]:
                    self.encoded[i, j] = encoded + [1]
                self.offset[i, j] = 0
                self.right[i, j] = doc in relevant.get(query, ())

        # Without unanswerable queries, a collection says nothing about when to show no answer.
        if not self.relevant.all():
            self.offset[:, -1] = 0
            self.right[:, -1] = ~self.right.any(1)

    def loss(self, weights):
        """Returns the mean negative log-likelihood of a right candidate, and its gradient."""
        usable = self.right.any(1)
        scores = (self.x @ weights + self.offset)[usable]
        right = scores + IMPOSSIBLE * ~self.right[usable]
        gradient = np.tensordot(softmax(scores, 1) - softmax(right, 1), self.x[usable]) / len(scores)
        return np.mean(logsumexp(scores, 1) - logsumexp(right, 1)), gradient

    def for_reranking(self, weights):
        """Returns the collection with rerank.go's features. Candidates that the model skips keep their score."""
        scores = self.x @ weights
        applies = self.encoded[..., -1]
        reranked = copy.copy(self)
        reranked.x = np.dstack([scores * applies, self.encoded])
        reranked.offset = self.offset + scores * (1 - applies)
        return reranked


class Ranking:
    """The quality of a collection's ranking with the given weights."""

    def __init__(self, collection, weights):
        scores = (collection.x @ weights + collection.offset)[:, :-1]
        hits = np.take_along_axis(collection.right, np.argsort(-scores)[:, :10], 1)
        self.answerable = collection.relevant > 0
        self.score = scores.max(1)
        self.first = hits[:, 0]

        discount = 1 / np.log2(np.arange(2, 12))
        self.ndcg = (hits @ discount / discount.cumsum()[collection.relevant.clip(1, 10) - 1])[self.answerable].mean()
        shown = self.score >= 0
        self.suggested = (self.first & shown)[self.answerable].mean()
        self.wrong = (shown & ~self.first).sum() / max(shown.sum(), 1)

    def suggested_at(self, wrong):
        """Returns the share of right suggestions at the best threshold with at most this share of wrong ones."""
        right = self.first[np.argsort(-self.score)].cumsum()
        shown = np.arange(1, len(right) + 1)
        return right[(shown - right) / shown <= wrong].max(initial=0) / self.answerable.sum()

    def __str__(self):
        first = self.first[self.answerable].mean()
        return f"nDCG@10 {self.ndcg:.3f}  first {first:.1%}  suggested {self.suggested:.1%}  wrong {self.wrong:.1%}"


def fit(collections, bounds):
    def objective(weights):
        penalised = np.append(weights[:-1], 0)  # all but the bias
        total, gradient = L2 * penalised @ penalised, 2 * L2 * penalised
        for name, collection in collections.items():
            loss, slope = collection.loss(weights)
            total += TRAINING[name] * loss
            gradient += TRAINING[name] * slope
        return total, gradient

    return minimize(objective, np.zeros(len(bounds)), jac=True, bounds=list(bounds.values())).x.round(2)


def source(name):
    """Returns the training collection whose questions a collection has, or None."""
    return name.removesuffix("-wrapped") if name in TRAINING else None


def fit_both(collections, held_out):
    training = {name: c for name, c in collections.items() if source(name) not in (None, held_out)}
    weights = fit(training, BOUNDS)
    training.pop("cisi", None)  # its abstracts and queries are often longer than the encoder reads
    return weights, fit({name: c.for_reranking(weights) for name, c in training.items()}, RERANK_BOUNDS)


def rank_both(collection, weights, rerank_weights):
    return Ranking(collection, weights), Ranking(collection.for_reranking(weights), rerank_weights)


def main(directory):
    collections = {path.name: Collection(path) for path in sorted(directory.iterdir())}
    fits = {held_out: fit_both(collections, held_out) for held_out in {None, *map(source, collections)}}
    for name, weight in zip(BOUNDS | RERANK_BOUNDS, np.concatenate(fits[None])):
        print(f"{name}: {weight:g},")

    for name, collection in collections.items():
        plain, reranked = rank_both(collection, *fits[None])
        print(f"{name}\n  without the model  {plain}\n  with the model     {reranked}")

        plain, reranked = rank_both(collection, *fits[source(name)])
        before = plain.suggested_at(plain.wrong)
        after = reranked.suggested_at(plain.wrong)
        print(f"  held out           suggested {before:.1%} -> {after:.1%} ({100 * (after - before):+.1f}) at {plain.wrong:.1%} wrong")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
