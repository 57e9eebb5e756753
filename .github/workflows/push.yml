# Checks each push and pull request on three systems, and publishes the site on GitHub Pages if the check on Linux has passed.
# It names no owner and no repository, so it works in any fork.
# Learners push this file to their own repositories, too. So the jobs run only where Pages is on, or if started by hand.
# Turn the site on once: Settings > Pages > Source: GitHub Actions. docs/publishing.md has the details.
name: Check and publish
on: [push, pull_request, workflow_dispatch]
permissions:
  contents: read
defaults:
  run:
    # On Windows, this is Git's bash.
    shell: bash
jobs:
  linux:
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: .ci/portable
  # A job of its own, because the site can wait only for a whole job, and not for one entry of a matrix.
  other-systems:
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: .ci/portable
  # On the runner's own engine, which is newer than Debian's.
  docker:
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      # The runner's own kubectl has another version than the recordings.
      - uses: azure/setup-kubectl@v5
        with:
          version: v1.32.4
      - run: npm ci --ignore-scripts
      - run: sudo apt-get update && sudo apt-get install --yes busybox-static nftables
      # As root, as in .ci/run. With --quick, it installs no browsers. With CI set, a test that lacks a tool fails.
      - run: sudo env CI=true "PATH=$PATH" npm test -- --quick --project docker .docker.test
      - run: sudo env CI=true "PATH=$PATH" npm test -- --quick network/network.docker volume-walls.docker
  # The README's commands as on a Mac or Windows: the components run in a container, whose image is built on the real
  # base image with Debian's packages. The site does not wait for this job.
  components-in-container:
    if: github.event.repository.has_pages || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - uses: azure/setup-kubectl@v5
        with:
          version: v1.32.4
      - run: npm ci --ignore-scripts
      - run: npm test -- --quick host/desktop.docker
        env:
          TEST_ENGINE_SOCKET: /run/docker.sock
  build:
    needs: linux
    # Where Pages is off, a run that is started by hand only checks.
    if: >-
      github.event.repository.has_pages && (github.event_name == 'workflow_dispatch' ||
      (github.event_name == 'push' && github.ref_name == github.event.repository.default_branch))
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci --omit=dev --ignore-scripts
      - run: npm run site -- --out "$RUNNER_TEMP/site"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
  deploy:
    needs: build
    runs-on: ubuntu-latest
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
