#!/bin/sh
# Usage, from the repository root: dist.sh DIR OS/ARCH...
# Writes one archive per platform and their SHA256SUMS to DIR. Needs tar, and zip for Windows.
set -eu
out=$1
shift
version=$(go run ./cmd/mirrorsim --version)
version=$(echo "$version" | cut -d' ' -f3)
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
mkdir -p "$out" "$stage/archives"

for platform; do
	os=${platform%/*} arch=${platform#*/}
	name=mirrorsim_${version}_${os}_$arch
	CGO_ENABLED=0 GOOS=$os GOARCH=$arch go build -trimpath -ldflags='-s -w' -o "$stage/$name/" ./cmd/mirrorsim
	# The manual links to source files, and the help examples read scenarios and logs among them.
	cp -R README.md CHANGELOG.md FINDINGS.md SCENARIOS.md Makefile go.mod go.sum checkers cmd docs faults model scenarios sim "$stage/$name"
	if [ "$os" = windows ]; then
		(cd "$stage" && zip -qr "archives/$name.zip" "$name")
	else
		tar -C "$stage" -czf "$stage/archives/$name.tar.gz" "$name"
	fi
done

sha256=$(command -v sha256sum || echo shasum -a 256)
(cd "$stage/archives" && $sha256 mirrorsim_* >SHA256SUMS)
mv "$stage"/archives/* "$out"
cat "$out/SHA256SUMS"
