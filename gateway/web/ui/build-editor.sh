#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Builds the FAQ editor's script, the only one that contains npm packages, and lists those with their licences in bundled.json.
# go generate runs this.
set -eu
sh ../../../.ci/npm-packages

rm -f dist/faqeditor-*.js
go run -modfile=../../../.tools/go.mod github.com/evanw/esbuild/cmd/esbuild src/staff/faqeditor.ts --bundle --minify --charset=utf8 \
	--target=es2022 --format=esm --legal-comments=none '--entry-names=[name]-[hash]' --outdir=dist --log-level=warning

node --input-type=module >bundled.json <<'END'
import { readFileSync } from "node:fs";

const { packages } = JSON.parse(readFileSync("package-lock.json", "utf8"));
const bundled = Object.entries(packages)
  .filter(([path, { dev }]) => path !== "" && !dev)
  .map(([path, { version, license }]) => ({
    name: path.split("node_modules/").at(-1),
    version,
    license,
    text: readFileSync(`${path}/LICENSE`, "utf8").trim(),
  }));
console.log(JSON.stringify(bundled, null, 2));
END
