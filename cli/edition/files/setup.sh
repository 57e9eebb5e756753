#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image in which submissions are graded.
set -euo pipefail
autograder=${AUTOGRADER:-/autograder}
downloads=${NODE_DOWNLOADS:-https://nodejs.org/dist/latest-v26.x}

# The system's own Node may be missing or too old.
if ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)'; then
  case $(uname -m) in aarch64) cpu=arm64 ;; *) cpu=x64 ;; esac
  cd "$(mktemp -d)"
  curl -fsSLO "$downloads/SHASUMS256.txt"
  archive=$(grep -o "node-v.*-linux-$cpu.tar.gz" SHASUMS256.txt)
  curl -fsSLO "$downloads/$archive"
  grep " $archive\$" SHASUMS256.txt | sha256sum --check
  tar -xzf "$archive" --strip-components=1 --no-same-owner -C /usr/local
  # bash remembers where it has found the old Node.
  hash -r
  # The official build needs this library, which a minimal image lacks.
  if ! node --version; then
    apt-get update
    apt-get install --yes libatomic1
  fi
fi

cd "$autograder/source"
node --input-type=module --eval '
  import { installPackages } from "./cli/install/install-packages.mjs"
  installPackages(process.cwd())'
