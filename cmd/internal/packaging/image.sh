#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# image.sh ENGINE ARCH DIR: builds the image localhost/refdesk from the archive in DIR. It gets this machine's CAs and time zone data.
set -eu
engine=$1 arch=$2 dist=$3
context=$(mktemp -d)
trap 'rm -rf "$context"' EXIT
cp "$dist"/refdesk-*-linux-"$arch".tar.gz "$dist/Containerfile" "$context"
version=$(basename "$context"/refdesk-*.tar.gz "-linux-$arch.tar.gz")
if [ -d /usr/share/zoneinfo ]; then
	cp -R /usr/share/zoneinfo/. "$context/zoneinfo"
	chmod -R u+w,a+rX "$context/zoneinfo"
	echo "The image gets this machine's time zone data, so keep tzdata up to date here."
else
	echo "This machine has no time zone data, so the image uses Go's, which may be outdated. Install tzdata and build it again." >&2
fi
# podman and buildah default to the OCI image format, which has no health check.
export BUILDAH_FORMAT=docker
# podman's layered build loses a directory that only WORKDIR creates.
export BUILDAH_LAYERS=false
for bundle in "${AUTHORITIES:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/ca-bundle.pem /etc/ssl/cert.pem; do
	if [ -n "${AUTHORITIES:-}" ] || [ -s "$bundle" ]; then
		install -m 644 "$bundle" "$context/ca-certificates.crt"
		$engine build --file "$context/Containerfile" --platform "linux/$arch" --build-arg "TARGETARCH=$arch" \
			--build-arg "VERSION=${version#refdesk-}" --tag localhost/refdesk "$context"
		exit
	fi
done
echo "This machine has no list of certificate authorities. Install ca-certificates, or name a file: make image AUTHORITIES=FILE" >&2
exit 1
